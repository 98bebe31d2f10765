import CaseModel
import Foundation
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Tests the word search over active and ended cases.
@Suite(.short) struct SearchTests {
    @Test(arguments: [
        ("lamp", true), ("LAMP kitchen", true), ("kitchen tchen", true), ("lamp cellar", false),
        ("åkerström", true), ("akerstrom", true), ("Åkerstro\u{308}m", true), ("Jørgen", true),
        ("jorgen akerstrom", true), ("j.akerstrom@example.org", true), ("example.org", true),
        ("+46701234567", true), ("+46 (0)70-123 45 67", true), ("0046 70 123 45 67", true),
        ("070-123 45 67", true), ("0701234567", true), ("123 45 67", true), ("45 67", true),
        ("070-123 45 68", false), ("+47 70 123 45 67", false),
    ])
    func aCaseIsFoundHoweverItsWordsAreWritten(words: String, isFound: Bool) {
        let id = CaseID(tick: 5, shard: shardUnderTest, sequence: 0)
        let requester = Requester(
            principal: PrincipalID("tel:+46701234567"),
            name: "Jörgen Åkerström",
            address: "j.akerstrom@example.org",
            phone: "+46701234567"
        )
        var record = CaseRecord(
            id: id,
            requester: requester,
            queue: People.queue.id,
            team: People.team,
            at: noon
        )
        record.title = "Lamp in the kitchen"
        #expect(CaseWords(words).fit(record) == isFound)
        #expect(CaseWords(id.description.lowercased()).fit(record))
    }

    /// Goal: a search lists live cases first. Closed and archived cases follow, with the most
    /// recently ended first.
    @Test func closedCasesRankBelowLiveCases() throws {
        let fixture = try ShardFixture()
        func make(_ title: String) throws -> CaseID {
            fixture.log.now = fixture.log.now + .seconds(60)
            return try fixture.succeed(People.mail, newCase(title)).id
        }
        func end(_ id: CaseID) throws {
            fixture.log.now = fixture.log.now + .seconds(60)
            try fixture.succeed(People.boss, .close(notes: "Done."), on: id)
        }
        let cases = try (0..<6).map { try make("Lamp \($0)") }
        for place in [2, 0] { try end(cases[place]) }
        let boundary = fixture.log.now + .seconds(1)
        try fixture.archive(before: boundary)
        for place in [4, 3] { try end(cases[place]) }
        #expect(try fixture.record(cases[0]).status == .archived)
        try fixture.succeed(
            People.boss,
            .update(FieldUpdate(title: "Lantern")),
            on: cases[1]
        )
        let expected = [5, 3, 4, 0, 2].map { cases[$0] }
        for limit in [1, 2, 100] {
            var query = CaseQuery(scope: People.anna)
            (query.sort, query.words, query.limit) = (.liveFirst, CaseWords("lamp"), limit)
            var found: [CaseID] = []
            repeat {
                let page = try fixture.read { try $0.list(query) }
                found += page.records.map(\.id)
                query.after = page.next
            } while query.after != nil
            #expect(found == expected, "pages of \(limit)")
        }
    }

    /// Goal: a search over many cases stops within its time limit and returns a position from which
    /// the next read continues. Set `SEARCH_CASES` to change the number of cases for benchmarks.
    @Test func aSearchOfManyCasesEndsInTime() throws {
        let count =
            ProcessInfo.processInfo.environment["SEARCH_CASES"].flatMap { Int($0) } ?? 12_000
        let fixture = try ShardFixture()
        for start in stride(from: 0, to: count, by: 1_000) {
            for place in start..<min(start + 1_000, count) {
                fixture.log.now = fixture.log.now + .seconds(10)
                let title = place == 3 ? "A rare word" : "Lamp \(place)"
                fixture.log.add(command(People.mail, newCase(title)))
            }
            try fixture.applyPending()
        }
        let clock = ContinuousClock()
        // Search for a rare word and a common word. Sven may not see any of these cases, so his
        // search never fills a page and must go through all matches.
        for (words, actor, hits) in [
            ("rare", People.anna, 1), ("lamp", People.anna, 50), ("lamp", People.sven, 0),
        ] {
            var query = CaseQuery(scope: actor)
            (query.sort, query.words, query.limit) = (.liveFirst, CaseWords(words), 50)
            var (found, pages, longest) = (0, 0, Duration.zero)
            var last = CaseSortKey([0, .min])
            repeat {
                let begin = clock.now
                let page = try fixture.read { try $0.list(query) }
                longest = max(longest, clock.now - begin)
                (found, pages) = (found + page.records.count, pages + 1)
                if let next = page.next {
                    #expect(next > last, "it goes on")
                    last = next
                }
                query.after = page.next
            } while query.after != nil && found < 50
            #expect(found == hits && longest < .seconds(1))
            #expect(actor.id == People.anna.id || pages > 1, "nobody reads all of them at once")
            print(
                "\(count) cases, '\(words)': \(found) found on \(pages) pages, \(longest) at most"
            )
        }
    }
}
