import CaseCoordinator
import CaseDirectory
import CaseModel
import Primitives
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore
@testable import NaiveShard

/// Compares lists with a naive filter, and paged results with the complete result.
@Suite(.short) struct ListTests {
    private func store(_ log: RandomLog) throws -> (TemporaryDirectory, ShardStore) {
        let directory = try TemporaryDirectory()
        let store = try ShardStore(at: directory.location(), shard: shardUnderTest)
        _ = try store.apply(log.entries)
        return (directory, store)
    }

    private func drawQuery(_ random: inout SeededGenerator) -> CaseQuery {
        let actors: [Actor?] = [
            nil, People.kim, People.anna, People.sven, People.robot, People.boss, People.quality,
        ]
        // Many filters together seldom match a case, so half of the queries have few.
        let odds = Bool.random(using: &random) ? 3 : 8
        func maybe<Value>(_ values: [Value], _ random: inout SeededGenerator) -> Value? {
            Int.random(in: 0..<odds, using: &random) == 0
                ? values.randomElement(using: &random) : nil
        }
        var query = CaseQuery(scope: actors.randomElement(using: &random) ?? nil)
        query.sort = CaseSort.allCases.randomElement(using: &random) ?? .created
        // Only staff may sort by SLA deadline, by stage or as a queue is served.
        if query.scope?.role == .requester, [.due, .work, .queue].contains(query.sort) {
            query.sort = .created
        }
        if Bool.random(using: &random) {
            query.statuses = CaseStatus.allCases.filter { _ in Bool.random(using: &random) }
            if Bool.random(using: &random) { query.statuses.removeAll { !$0.isLive } }
        }
        query.queue = maybe([People.queue.id, People.otherQueue.id], &random)
        query.team = maybe([People.team, People.otherTeam], &random)
        query.assignee = maybe([People.anna.id, People.bo.id], &random)
        if let requester = maybe([People.kim.id, People.lee.id], &random) {
            query.requesters = [requester]
        }
        query.alertedIn = maybe([[], [People.queue.id]], &random).map { QueueList($0) }
        query.channel = maybe([.email, .chat], &random)
        query.priorities = maybe([[.urgent], [.low, .high]], &random) ?? []
        query.tag = Int.random(in: 0..<3, using: &random) == 0 ? "vip" : nil
        query.updatedSince = maybe([noon + .days(3)], &random)
        return query
    }

    private func plainly(_ query: CaseQuery, _ records: [CaseRecord]) -> [CaseRecord] {
        records.filter { record in
            if let scope = query.scope, !CaseMachine.maySee(scope, record) { return false }
            if query.statuses.isEmpty, record.status == .deleted { return false }
            if record.isErased { return false }
            if !query.statuses.isEmpty, !query.statuses.contains(record.status) { return false }
            if query.sort == .queue, record.status != .new, record.status != .escalated {
                return false
            }
            if query.sort == .due, record.slaDueAt == nil { return false }
            if let queues = query.alertedIn?.queues,
                record.alertedSince == nil || !queues.contains(record.queue)
            {
                return false
            }
            let requester = record.requester.identity
            return query.queue.map { $0 == record.queue } ?? true
                && query.team.map { $0 == record.team } ?? true
                && query.assignee.map { $0 == record.assignee } ?? true
                && (query.requesters.isEmpty || query.requesters.contains(requester))
                && (query.priorities.isEmpty || query.priorities.contains(record.priority))
                && query.channel.map { $0 == record.channel } ?? true
                && query.tag.map { record.tags.contains($0) } ?? true
                && query.updatedSince.map { $0 <= record.updatedAt } ?? true
        }
        .sorted { precedes($0, $1, query.sort) }
        .map { query.scope?.role == .requester ? $0.redactedForRequester() : $0 }
    }

    private func precedes(_ left: CaseRecord, _ right: CaseRecord, _ sort: CaseSort) -> Bool {
        switch sort {
        case .created: return left.id < right.id
        case .createdDescending: return left.id > right.id
        case .updated: return (left.updatedAt, left.id) < (right.updatedAt, right.id)
        case .updatedDescending: return (left.updatedAt, left.id) > (right.updatedAt, right.id)
        case .queue:
            if left.priority != right.priority {
                return left.priority.rawValue > right.priority.rawValue
            }
            if left.turn != right.turn { return left.turn > right.turn }
            return (left.queuedAt, left.id) < (right.queuedAt, right.id)
        case .due:
            let (one, other) = (
                left.slaDueAt ?? .distantFuture, right.slaDueAt ?? .distantFuture
            )
            return (one, left.id) < (other, right.id)
        case .work:
            if left.stage != right.stage { return left.stage.rawValue < right.stage.rawValue }
            if left.stage == .done { return precedes(left, right, .updatedDescending) }
            if (left.priority == .urgent) != (right.priority == .urgent) {
                return left.priority == .urgent
            }
            if left.rankedAt != right.rankedAt {
                return (left.rankedAt ?? .distantFuture) < (right.rankedAt ?? .distantFuture)
            }
            return (right.priority.rawValue, left.id) < (left.priority.rawValue, right.id)
        case .activeFirst:
            guard let one = left.closedAt, let other = right.closedAt else {
                return left.closedAt == nil && (right.closedAt != nil || left.id > right.id)
            }
            return (one, left.id) > (other, right.id)
        }
    }

    @Test(arguments: UInt64(1)...9)
    func listsMatchANaiveFilter(seed: UInt64) throws {
        let log = RandomLog(seed: seed, count: 400, hasChats: seed % 3 == 0)
        let (directory, store) = try store(log)
        defer { withExtendedLifetime(directory) {} }
        var random = SeededGenerator(seed: seed)
        for round in 0..<60 {
            var query = drawQuery(&random)
            let expected = plainly(query, log.naive.cases)
            query.limit = 1_000
            func list(_ query: CaseQuery) throws -> CasePage {
                try store.read { reader throws(StoreError) in
                    var reader = reader
                    reader.gapMax = [0, 2, ListPlan.gapMax][round % 3]
                    return try reader.list(query)
                }
            }
            let whole = try list(query)
            #expect(
                whole.records.map(\.id) == expected.map(\.id),
                "SIM_SEED=\(seed) round=\(round) \(query)"
            )
            let isSame = whole.records == expected
            #expect(isSame, "SIM_SEED=\(seed) round=\(round) the records")
            #expect(whole.next == nil, "SIM_SEED=\(seed) round=\(round)")
            try checkCounts(of: query, store, log.naive.cases, "SIM_SEED=\(seed) round=\(round)")
            query.limit = Int.random(in: 1...7, using: &random)
            var pieces: [CaseRecord] = []
            repeat {
                let page = try list(query)
                #expect(page.records.count <= query.limit)
                pieces += page.records
                query.after = page.next
            } while query.after != nil
            #expect(
                pieces.map(\.id) == expected.map(\.id),
                "SIM_SEED=\(seed) round=\(round) in pages \(query)"
            )
        }
    }

    /// Random filters leave few cases, so this test pages through all of them.
    @Test(arguments: [1, 2, 5, 16])
    func workListPagesCrossTheStages(limit: Int) throws {
        var query = CaseQuery(scope: People.anna)
        (query.sort, query.limit) = (.work, limit)
        // Any change of the rules changes a seed's cases, so the test looks for a usable one.
        var drawn: RandomLog?
        for seed in UInt64(9)...40 where drawn == nil {
            let log = RandomLog(seed: seed, count: 600)
            if Set(plainly(query, log.naive.cases).map(\.stage)).count >= 4 { drawn = log }
        }
        let log = try #require(drawn)
        let (directory, store) = try store(log)
        defer { withExtendedLifetime(directory) {} }
        let expected = plainly(query, log.naive.cases)
        var found: [CaseID] = []
        repeat {
            let page = try store.read { reader throws(StoreError) in try reader.list(query) }
            found += page.records.map(\.id)
            query.after = page.next
        } while query.after != nil
        #expect(found == expected.map(\.id))
        (query.statuses, query.sort) = (CaseStatus.allCases.filter(\.isLive), .created)
        #expect(query.isTallied)
        try checkCounts(of: query, store, log.naive.cases, "live cases")
    }

    /// Checks the request that counts the cases of several queues at once, which the web UI uses.
    private func checkCounts(
        of query: CaseQuery,
        _ store: ShardStore,
        _ records: [CaseRecord],
        _ place: String
    ) throws {
        let queries = [People.queue.id, nil, People.otherQueue.id, QueueID("none")].map { queue in
            var query = query
            query.queue = queue
            return query
        }
        let counts = try store.read { reader throws(StoreError) in try reader.counts(queries) }
        #expect(counts == queries.map { UInt64(plainly($0, records).count) }, "\(place)")
    }

    @Test(arguments: CaseSort.allCases)
    func sortKeysMatchTheListOrder(sort: CaseSort) throws {
        let log = RandomLog(seed: 77, count: 300)
        let records = log.naive.cases.filter { sort != .queue || $0.status.rawValue <= 2 }
        let byKey = records.sorted { CaseSortKey(of: $0, in: sort) < CaseSortKey(of: $1, in: sort) }
        #expect(byKey.map(\.id) == records.sorted { precedes($0, $1, sort) }.map(\.id))
        for record in records {
            let key = CaseSortKey(of: record, in: sort)
            #expect(try CaseSortKey(decoding: key.encodedBytes) == key)
        }
    }

    /// Encoding preserves every field of a query, so a replica on another node runs the same query.
    @Test func queriesRoundTrip() throws {
        var query = CaseQuery(scope: People.boss)
        query.alertedIn = QueueList([People.queue.id])
        query.isUnread = true
        #expect(try CaseQuery(decoding: query.encodedBytes) == query)
    }

    @Test func adminSeesNoCases() throws {
        let (directory, store) = try store(RandomLog(seed: 5, count: 100))
        defer { withExtendedLifetime(directory) {} }
        let admin = Actor(id: UserID("admin"), role: .admin)
        let page = try store.read { reader throws(StoreError) in
            try reader.list(CaseQuery(scope: admin))
        }
        #expect(page == CasePage())
    }

    /// The dispatcher's queries return exactly the new, escalated, assigned and open cases. This
    /// holds both for a full scan and for a read of the change feed. Each page equals the page of
    /// `NaiveShard`, against which the dispatcher is tested.
    @Test func dispatcherFindsExactlyTheLiveCases() throws {
        let log = RandomLog(seed: 9, count: 2_000)
        let (directory, store) = try store(log)
        defer { withExtendedLifetime(directory) {} }
        let live: [CaseStatus] = [.new, .escalated, .assigned, .open]
        let expected = log.naive.cases.filter { live.contains($0.status) }
        var view = log.naive.dispatch
        view.floor = Int(store.state.feedFloor)
        for start in [DispatchCursor.start, .feed(through: 0)] {
            var (found, place) = ([CaseID: DispatchCase](), start)
            while true {
                let page = try store.read { reader throws(StoreError) in
                    try reader.dispatch(from: place)
                }
                var naive = view.page(from: place, limit: 500)
                naive.dueAt = log.naive.timers.map(\.at).min()
                #expect(page == naive)
                for item in page.cases { found[item.id] = item }
                place = page.next
                if page.isLast { break }
            }
            found = found.filter { live.contains($0.value.status) }
            #expect(found.count == expected.count && expected.count > 20)
            for record in expected {
                let item = found[record.id]
                #expect(item?.status == record.status && item?.assignee == record.assignee)
                #expect(item?.queue == record.queue && item?.priority == record.priority)
                #expect(item?.queuedAt == record.queuedAt)
            }
        }
    }

    /// Frequent queries must use their indexes, without scanning the table or sorting.
    @Test func frequentQueriesUseTheirIndexes() throws {
        let fixture = try ShardFixture()
        // This comes before the first read, because EXPLAIN does not notice a changed schema.
        func plan(_ sql: String) throws -> String {
            try fixture.store.read { reader throws(StoreError) in
                let statement = try PreparedStatement(
                    uncached: "EXPLAIN QUERY PLAN \(sql)",
                    in: reader.db
                )
                var lines: [String] = []
                while try statement.step() { lines.append(statement.text(3)) }
                return lines.joined(separator: "; ")
            }
        }
        func walk(_ query: CaseQuery, _ part: CaseSelection.Part = .all) throws -> String {
            try plan(try #require(CaseSelection(query, of: part)?.walk).sql)
        }
        func lookUp(
            _ query: CaseQuery,
            _ part: CaseSelection.Part = .all,
            _ rows: CaseSelection.Rows = .all
        ) throws -> String {
            let selection = try #require(CaseSelection(query, of: part, rows))
            return try plan(selection.ids(limit: 1).sql)
        }
        var queue = CaseQuery(scope: nil)
        queue.queue = People.queue.id
        queue.sort = .queue
        let servedPlan = try walk(queue)
        #expect(servedPlan.contains("cases_waiting") && !servedPlan.contains("TEMP B-TREE"))
        var own = CaseQuery(scope: People.kim)
        own.sort = .createdDescending
        #expect(try lookUp(own).contains("cases_requested"))
        let dueMails = try plan(DeliveryTable.selectDueSQL)
        #expect(dueMails.contains("deliveries_next") && !dueMails.contains("TEMP B-TREE"))
        #expect(
            try plan(
                "SELECT id FROM cases WHERE status = 8 AND closed_at < 1 ORDER BY closed_at, id"
            )
            .contains("cases_closed")
        )
        #expect(
            try plan(
                "SELECT id FROM cases WHERE assignee = 'a' AND status BETWEEN 3 AND 6"
            )
            .contains("cases_owned")
        )
        // Each agent's web UI triggers this query on every change, so the query must not scan a
        // long queue.
        var waiting = CaseQuery(scope: People.anna)
        waiting.sort = .queue
        #expect(waiting.isTallied)
        #expect(try lookUp(waiting, .all, .doubtful).contains("cases_elsewhere"))
        // A search reads only the text index. A customer's cases are found through the requester
        // index.
        var search = CaseQuery(scope: People.anna)
        search.sort = .activeFirst
        for part in [CaseSelection.Part.live, .ended, .archived] {
            let all = try #require(CaseSelection(search, of: part))
            let texts = try plan(all.textSQL)
            #expect(texts.contains("COVERING INDEX") && !texts.contains("TEMP B-TREE"), "\(part)")
            #expect(try plan(all.oneSQL).contains("PRIMARY KEY (rowid=?)"), "\(part)")
            var theirs = search
            theirs.requesters = [People.kim.id]
            #expect(try lookUp(theirs, part).contains("_requested"), "\(part)")
        }
        let inTurn = try walk(waiting)
        #expect(inTurn.contains("cases_in_turn") && !inTurn.contains("TEMP B-TREE"))
        var work = CaseQuery(scope: People.anna)
        (work.sort, work.queue) = (.work, People.queue.id)
        let stage = try walk(work, .stage(.toAnswer, .open))
        #expect(stage.contains("cases_by_urgency") && !stage.contains("TEMP B-TREE"), "\(stage)")
        // In every order a walk sorts nothing, and the lookup of every filter seeks its matches.
        let filters: [(seek: String, set: (inout CaseQuery) -> Void)] = [
            ("queue=? AND status=?", { $0.statuses = [.new, .parked, .archived] }),
            ("queue=? AND status=?", { $0.queue = People.queue.id }),
            ("queue=? AND status=?", { $0.team = People.team }),
            ("status=? AND channel=?", { $0.channel = .phone }),
            ("channel=? AND priority=?", { $0.priorities = [.urgent] }),
            ("_owned (assignee=?", { $0.assignee = People.bo.id }),
            ("_tags USING PRIMARY KEY (tag=?", { $0.tag = "vip" }),
            ("updated_at>?", { $0.updatedSince = noon }),
        ]
        for sort in CaseSort.allCases {
            var parts: [CaseSelection.Part] = [.all, .archived]
            if sort == .activeFirst { parts = [.live, .ended, .archived] }
            if sort == .work { parts.append(.stage(.parked, .parked)) }
            if sort == .queue || sort == .due { parts = [.all] }
            for (seek, set) in filters {
                for (part, scope) in parts.flatMap({ [($0, People.boss), ($0, People.anna)] }) {
                    var query = CaseQuery(scope: scope)
                    query.sort = sort
                    set(&query)
                    let walked = try walk(query, part)
                    #expect(!walked.contains("TEMP B-TREE"), "\(sort) \(part): \(walked)")
                    let found = try lookUp(query, part, query.indexedRows[0])
                    #expect(found.contains(seek), "\(sort) \(part): \(found)")
                }
            }
        }
    }
}
