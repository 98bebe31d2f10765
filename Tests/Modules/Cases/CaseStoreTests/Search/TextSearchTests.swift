import CaseModel
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

@Suite(.short) struct TextSearchTests {
    private let fixture: IndexFixture

    init() throws { fixture = try IndexFixture() }

    @Test func everySpellingIsFoundBeforeAndAfterItIsIndexed() throws {
        let ids = try fixture.create(searchSpellings.map(\.text))
        for _ in 1...2 {
            for (spelling, id) in zip(searchSpellings, ids) {
                #expect(try fixture.page(spelling.typed).records.map(\.id) == [id], "\(spelling)")
            }
            try fixture.catchUp()
        }
        #expect(fixture.index.reach.followed == fixture.shard.store.state.feedPosition)
    }

    @Test func wordsMayBeInDifferentMessagesButAPhraseKeepsItsOrder() throws {
        let ids = try fixture.create(["a green sofa", "sofa, green"])
        try fixture.catchUp()
        try fixture.shard.succeed(People.anna, .note("warehouse"), on: ids[0])
        #expect(try fixture.find("sofa warehouse") == [ids[0]])
        try fixture.catchUp()
        #expect(try fixture.find("sofa warehouse") == [ids[0]])
        #expect(try fixture.find("green sofa") == ids.reversed())
        #expect(try fixture.find("green-sofa") == [ids[0]])
    }

    /// Otherwise an agent could work out the words of other teams' cases from her own hits.
    @Test func aPrefixFindsItsWordsHoweverManyOthersBeginWithIt() throws {
        let old = try fixture.create(["73999", "order 73998"])
        let others = (0..<IndexFile.expansionsMax).map { "7399\($0)0" }.joined(separator: " ")
        try fixture.create([others], queue: People.otherQueue)
        // After so many rows without the prefix, FTS5's own prefix query takes over.
        try fixture.create(Array(repeating: "hay", count: 45))
        let new = try fixture.create(["73997"])
        try fixture.catchUp()
        #expect(try fixture.find("7399", as: People.anna) == new + old.reversed())
        #expect(try fixture.find("order-7399", as: People.anna) == [old[1]])
        let many = SearchTerm.terms(in: "7399* (7399* [7399*", endsInPrefix: true)
        #expect(try fixture.find("", as: People.anna) { $0.terms = many } == new + old.reversed())
    }

    @Test func aPageEndsWhenItsTextsAreTooLongToCheck() throws {
        fixture.restart { $0.checkedBytesMax = 1 }
        let ids = try fixture.create(["green sofa", "sofa green", "green sofa"])
        try fixture.catchUp()
        var (pages, below): ([[CaseID]], CaseID?) = ([], nil)
        repeat {
            let page = try fixture.page("green-sofa") { $0.below = below }
            (pages, below) = (pages + [page.records.map(\.id)], page.next)
        } while below != nil
        #expect(pages == [[ids[2]], [], [ids[0]], []])
    }

    @Test func noTermIsSyntax() throws {
        try fixture.create(["near or not"])
        try fixture.catchUp()
        #expect(try fixture.find("NEAR( OR \"NOT* ^").count == 1)
        for text in ["a b", "a\" OR \"near", "text:x", "a\0"] {
            let term = try #require(SearchTerm(phrase: text))
            #expect(try fixture.find("") { $0.terms = [term] }.isEmpty)
        }
    }

    /// A list has no labels, so it shows whether they exclude a case that they must not.
    @Test func rightsAndFiltersAreThoseOfAList() throws {
        for text in ["one", "two", "three"] {
            try fixture.create([text], queue: People.otherQueue)
        }
        let ids = try fixture.create(["a", "b", "c", "d"])
        try fixture.shard.succeed(People.lee, newCase(by: People.lee, tags: ["VIP"]))
        try fixture.shard.succeed(People.kim, newCase(alsoFor: [People.otherQueue]))
        try fixture.catchUp()
        try fixture.shard.succeed(People.anna, .close(notes: "done"), on: ids[0])
        try fixture.shard.archive(before: noon + .seconds(3_600))
        try fixture.shard.succeed(People.anna, .close(notes: "done"), on: ids[1])
        try fixture.shard.succeed(People.anna, .assignToMe, on: ids[2])
        try fixture.catchUp()
        let filters: [(inout CaseQuery) -> Void] = [
            { _ in }, { $0.queue = People.otherQueue.id }, { $0.team = People.team },
            { $0.assignee = People.anna.id }, { $0.tag = "VIP" },
            { $0.requesters = [People.lee.id] },
            { $0.statuses = [.closed, .archived] }, { $0.statuses = [.new] },
        ]
        for actor in [People.boss, People.anna, People.sven, People.quality, People.robot] {
            for filter in filters {
                var query = CaseQuery(scope: actor, sort: .createdDescending)
                filter(&query)
                let listed = try fixture.shard.read { try $0.list(query) }.records.map(\.id)
                #expect(try fixture.find("light") { $0.filter = query } == listed, "\(query)")
                #expect(try fixture.find("") { $0.filter = query } == listed, "\(query)")
            }
        }
        #expect(try fixture.find("light") { $0.tags = ["vip"] }.count == 1)
        #expect(try fixture.find("") { $0.customer = SearchTerm.terms(in: "lee") }.count == 1)
        #expect(try fixture.find("") { $0.customer = SearchTerm.terms(in: "light") }.isEmpty)
        #expect(try fixture.find("light", as: People.kim).isEmpty, "only staff search")
    }

    /// More than a thousand candidates take other paths than a few.
    @Test(arguments: [6, 1_100]) func aListHoldsWhatItsSearchFindsInItsOwnOrder(count: Int) throws {
        let texts = (0..<count).map {
            $0 % 50 == 1 ? "hay" : $0 == 2 ? "refund, denied" : "refunded"
        }
        var ids: [CaseID] = []
        for start in stride(from: 0, to: count, by: 500) {
            fixture.shard.log.now = fixture.shard.log.now + .seconds(60)
            ids += try fixture.create(Array(texts[start...].prefix(500)))
        }
        try fixture.shard.succeed(People.boss, .close(notes: "done"), on: ids[4])
        try fixture.shard.archive(before: fixture.shard.log.now + .seconds(1))
        try fixture.catchUp()
        // The index has not read this note.
        try fixture.shard.succeed(People.anna, .note("refunds"), on: ids[1])
        let wanted = Set(ids.indices.filter { texts[$0] == "refunded" || $0 == 1 }.map { ids[$0] })
        var text = TextQuery(filter: CaseQuery(scope: nil), terms: SearchTerm.terms(in: "refund"))
        text.excluded = SearchTerm.terms(in: "denied")
        func listed(_ first: CaseQuery, _ search: ListSearch? = nil) throws -> [CaseID] {
            var (query, found): (CaseQuery, [CaseID]) = (first, [])
            repeat {
                let asked = query
                let page = try fixture.shard.store.read(with: fixture.index) {
                    reader throws(StoreError) in try reader.list(asked, search)
                }
                (found, query.after) = (found + page.records.map(\.id), page.next)
            } while query.after != nil
            return found
        }
        let few: [CaseSort] = [.created, .updatedDescending, .work]
        for sort in [.createdDescending, .activeFirst] + (count < 100 ? few : []) {
            var query = CaseQuery(scope: People.anna, sort: sort, limit: count < 100 ? 2 : 1_000)
            let all = try listed(query)
            let search = ListSearch(query: text, textsMax: 0)
            #expect(try listed(query, search) == all.filter(wanted.contains), "\(sort)")
            query.scope = People.sven
            #expect(try listed(query, search).isEmpty, "another team's agent")
        }
    }

    @Test func pagesGiveEachCaseOnceNewestFirst() throws {
        let old = try fixture.create(Array(repeating: "sofa", count: 9))
        fixture.shard.log.now = noon + .days(1)
        try fixture.catchUp()
        // The index knows neither the new cases nor the old one's note.
        let ids = try old + fixture.create(Array(repeating: "sofa", count: 4))
        try fixture.shard.succeed(People.anna, .note("again"), on: old[1])
        var (found, below): ([CaseID], CaseID?) = ([], nil)
        repeat {
            let page = try fixture.page("sofa") { ($0.limit, $0.below) = (3, below) }
            (found, below) = (found + page.records.map(\.id), page.next)
        } while below != nil
        #expect(found == ids.reversed())
        #expect(try fixture.find("sofa") { $0.createdBefore = noon + .days(1) } == old.reversed())
        #expect(try fixture.find("sofa") { $0.createdSince = noon + .days(1) }.count == 4)
        for (shard, count) in [(ShardID(6), 0), (ShardID(8), 9)] {
            let cursor = CaseID(tick: old[0].tick, shard: shard, sequence: 0)
            #expect(try fixture.find("sofa") { $0.below = cursor }.count == count)
        }
    }

    @Test func anIndexThatIsBehindSaysSoAndCatchesUpBelowTheFeedsFloor() throws {
        var retention = StoreRetention()
        (retention.feedRowsMax, retention.feedPageMax) = (10, 5)
        let fixture = try IndexFixture(retention: retention)
        let ids = try fixture.create(["needle"] + Array(repeating: "hay", count: 50))
        #expect(fixture.shard.store.state.feedFloor > 0)
        #expect(try fixture.page("needle") == TextPage(behindSince: noon))
        try fixture.catchUp()
        #expect(try fixture.page("needle") == TextPage(records: [fixture.shard.record(ids[0])]))
    }

    @Test func aLargeCaseIsWrittenLessOftenAndARestartLosesNothing() throws {
        let ids = try fixture.create(["small", "large"])
        for _ in 1...3 {
            let text = String(repeating: "upholstery ", count: 3_000)
            try fixture.shard.succeed(People.anna, .note(text), on: ids[1])
        }
        try fixture.catchUp()
        for id in ids.reversed() { try fixture.shard.succeed(People.anna, .note("later"), on: id) }
        try fixture.catchUp()
        #expect(try fixture.find("later") == [ids[0]])
        #expect(fixture.index.dueAt(fixture.shard.store.state) ?? 0 > fixture.now + 1_000)
        fixture.restart()
        try fixture.catchUp()
        #expect(try fixture.find("later") == ids.reversed())
    }
}
