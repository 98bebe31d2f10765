import CaseModel
import GRDB
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Tests that the index of mentions follows the cases.
@Suite(.short) struct MentionListTests {
    private let fixture: ShardFixture

    init() throws {
        fixture = try ShardFixture()
    }

    private func query() -> CaseQuery {
        var query = CaseQuery(scope: People.bo)
        query.mentioned = People.bo.id
        return query
    }

    private func mentionedCase() throws -> CaseID {
        let id = try fixture.succeed(People.kim, newCase()).id
        var note = command(People.anna, .note("@bo"), on: id)
        note.named = [People.bo]
        try fixture.apply(.onCase(note, fixture.log.scope(note, key: "note \(id)")))
        return id
    }

    private func expect(listed: [CaseID], rows: Int) throws {
        #expect(try fixture.read { try $0.list(query()).records.map(\.id) } == listed)
        #expect(try fixture.read { try $0.counts([query()]) } == [UInt64(listed.count)])
        #expect(
            try fixture.read { try Int.fetchOne($0.db, sql: "SELECT count(*) FROM mentions") }
                == rows
        )
    }

    @Test func caseLeavesTheListWhenReadRedactedOutOfReachErasedOrArchived() throws {
        let ids = try (0..<5).map { _ in try mentionedCase() }
        try fixture.succeed(People.kim, newCase())
        try expect(listed: ids, rows: 5)
        let (before, feed) = (try fixture.record(ids[0]), try fixture.feedItems())
        try fixture.apply(.readMention(ids[0], by: People.bo.id, through: before.entryCount))
        #expect(try fixture.record(ids[0]).version == before.version && fixture.feedItems() == feed)
        try expect(listed: Array(ids[1...]), rows: 4)
        try fixture.succeed(People.boss, .redact(entry: 2, attachment: 0), on: ids[1])
        try expect(listed: Array(ids[2...]), rows: 3)
        try fixture.succeed(
            People.boss,
            .transferToQueue(People.otherQueue, reason: "r"),
            on: ids[2]
        )
        try expect(listed: Array(ids[3...]), rows: 3)
        try fixture.succeed(People.boss, .delete(reason: "r"), on: ids[3])
        try fixture.succeed(People.boss, .erase(reason: "r"), on: ids[3])
        try fixture.succeed(People.boss, .close(notes: "n"), on: ids[4])
        try expect(listed: [ids[4]], rows: 2)
        fixture.log.now = fixture.log.now + .days(1)
        try fixture.archive(before: fixture.log.now)
        try expect(listed: [], rows: 1)
    }

    @Test func listAndCountScanNoTable() throws {
        let selection = try #require(CaseSelection(query(), of: .all))
        #expect(selection.walk == nil && CaseSelection(query(), of: .archived) == nil)
        for plan in [
            selection.ids(limit: 9),
            selection.count(byQueue: false),
        ] {
            let steps = try fixture.read { reader in
                let explain = try reader.statement("EXPLAIN QUERY PLAN " + plan.sql, plan.values)
                defer { explain.reset() }
                var steps: [String] = []
                while try explain.step() { steps.append(explain.text(3)) }
                return steps
            }
            #expect(steps.contains { $0.hasPrefix("SEARCH mentions") }, "\(steps)")
            #expect(!steps.contains { $0.hasPrefix("SCAN") }, "\(steps)")
        }
    }
}
