import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Tests the tables behind the reports on the AI agent.
@Suite(.short) struct AssistanceStoreTests {
    private let mark = AssistanceMark(.inserted, "fuse")
    private let today = AssistanceMark.day(at: noon)

    private func answeredCase(in shard: ShardFixture) throws -> CaseID {
        let id = try shard.succeed(People.kim, newCase()).id
        var reply = command(People.anna, .reply(CaseMessage(text: "The fuse.")), on: id)
        reply.articles = ArticleUse(article: .init(slug: "fuse"))
        shard.log.add(reply)
        try shard.applyPending()
        return id
    }

    /// Returns the listed cases, and checks that the count agrees with them.
    private func cases(in shard: ShardFixture, since day: Int64) throws -> [CaseID] {
        try shard.read { reader in
            let ids = try reader.cases(marked: mark, since: day, limit: 10).map(\.id)
            let counts = try reader.assistanceCounts(since: day).map(\.count)
            #expect(counts == (ids.isEmpty ? [] : [UInt64(ids.count)]))
            return ids
        }
    }

    @Test func marksFollowTheirCaseIntoTheArchiveAndTheTrash() throws {
        let shard = try ShardFixture()
        #expect(try cases(in: shard, since: today).isEmpty)
        let old = try answeredCase(in: shard)
        try shard.succeed(People.anna, .close(notes: "Done."), on: old)
        shard.log.now = noon + .days(1)
        try shard.archive(before: shard.log.now)
        let new = try answeredCase(in: shard)
        #expect(try shard.record(old).status == .archived)
        #expect(try cases(in: shard, since: today) == [new, old])
        #expect(try cases(in: shard, since: today + 1) == [new])
        let older = try shard.read {
            try $0.cases(marked: mark, since: today, before: new, limit: 9)
        }
        #expect(older.map(\.id) == [old])

        try shard.succeed(People.boss, .delete(reason: ""), on: new)
        #expect(try cases(in: shard, since: today) == [old])
        try shard.succeed(People.boss, .restore, on: new)
        #expect(try cases(in: shard, since: today) == [new, old])
        for id in [old, new] { try shard.succeed(People.boss, .erase(reason: ""), on: id) }
        #expect(try cases(in: shard, since: today).isEmpty)
        #expect(try shard.record(old).assistance == nil)
    }
}
