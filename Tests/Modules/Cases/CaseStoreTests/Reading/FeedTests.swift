import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// The change feed is ordered and bounded, and reports when requested items have expired.
@Suite(.short) struct FeedTests {
    private func feed(_ fixture: ShardFixture, after: UInt64, limit: Int = 1_000) throws -> FeedPage
    {
        try fixture.read { try $0.feed(after: after, limit: limit) }
    }

    @Test func itemsComeAsTheyWereApplied() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        fixture.log.add(command(People.anna, .assignToMe, on: made.id))
        fixture.log.add(command(People.anna, .accept, on: made.id))
        fixture.log.add(command(People.anna, .note("n"), on: made.id))
        let results = try fixture.applyPending()
        // The refused command produces no feed item.
        #expect(results.map(\.changes.count) == [1, 0, 1])
        let items = try fixture.feedItems(after: 0)
        #expect(items.map(\.position) == [1, 2, 3])
        #expect(items.map(\.version) == [1, 2, 3])
        #expect(items.map(\.action) == [.create, .assignToMe, .note])
        #expect(Array(items.dropFirst()) == results.flatMap(\.changes))
        #expect(items[1].before?.assignee == nil && items[1].after.assignee == People.anna.id)
        #expect(items[2].before == nil)
        #expect(try feed(fixture, after: 1, limit: 1) == .items([items[1]]))
        #expect(try feed(fixture, after: 3) == .items([]))
        #expect(try feed(fixture, after: 4) == .ahead(last: 3))
    }

    @Test func aCaseThatLeavesAScopeIsGone() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        try fixture.succeed(
            People.boss,
            .transferToQueue(People.otherQueue, reason: "r"),
            on: made.id
        )
        try fixture.succeed(People.sven, .note("n"), on: made.id)
        let items = try fixture.feedItems(after: 0)
        #expect(items.map { $0.view(for: People.anna) } == [.changed, .gone, .hidden])
        #expect(items.map { $0.view(for: People.sven) } == [.hidden, .changed, .changed])
        #expect(items.map { $0.view(for: People.robot) } == [.changed, .gone, .hidden])
        #expect(items.map { $0.view(for: People.boss) } == [.changed, .changed, .changed])
    }

    @Test func theFeedIsBoundedByItsRows() throws {
        var retention = StoreRetention()
        retention.feedRowsMax = 10
        retention.feedPageMax = 4
        let fixture = try ShardFixture(retention: retention)
        let made = try fixture.succeed(People.kim, newCase())
        for _ in 0..<20 { try fixture.succeed(People.boss, .note("n"), on: made.id) }
        let state = fixture.store.state
        #expect(state.feedPosition == 21)
        #expect(state.feedPosition - state.feedFloor < 14)
        #expect(try feed(fixture, after: state.feedFloor - 1) == .tooOld(last: 21))
        let items = try fixture.feedItems(after: state.feedFloor)
        #expect(items.first?.position == state.feedFloor + 1)
        #expect(items.last?.position == 21)
        try fixture.reopen()
        #expect(fixture.store.state.feedFloor == state.feedFloor)
    }

    @Test func theFeedIsBoundedByItsAge() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        for _ in 0..<3 { try fixture.succeed(People.boss, .note("n"), on: made.id) }
        let end = noon + StoreLimits.feedLifetime + StoreLimits.feedSlack
        fixture.log.now = end + TimeSpan(milliseconds: -1)
        try fixture.succeed(People.boss, .note("n"), on: made.id)
        #expect(fixture.store.state.feedFloor == 0)
        fixture.log.now = end
        try fixture.apply(.assigneeBack(epoch: firstEpoch, user: People.bo.id))
        // Feed items 1 to 4 have expired. A client can no longer resume from position 0, but one
        // that has read all four can resume from position 4.
        #expect(fixture.store.state.feedFloor == 4)
        #expect(try feed(fixture, after: 0) == .tooOld(last: 5))
        let items = try fixture.feedItems(after: 4)
        #expect(items.map(\.position) == [5])
    }

    /// Each case command tells the shard how long to keep feed items and idempotency keys. The
    /// shard uses these settings until a later command changes them.
    @Test func retentionFollowsTheSettingsInCommands() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        func note(feedFor hours: Int64) throws {
            var note = command(People.boss, .note("n"), on: made.id)
            note.retention = Retention(keys: .days(1), feed: .seconds(hours * 3_600))
            fixture.log.add(note)
            _ = try fixture.applyPending()
        }
        try note(feedFor: 2)
        fixture.log.now = noon + .seconds(3 * 3_600)
        try fixture.apply(.assigneeBack(epoch: firstEpoch, user: People.bo.id))
        #expect(fixture.store.state.feedFloor == 2)
        try fixture.reopen()
        fixture.log.now = noon + .seconds(4 * 3_600)
        try note(feedFor: 50)
        fixture.log.now = noon + .seconds(30 * 3_600)
        try fixture.apply(.assigneeBack(epoch: firstEpoch, user: People.bo.id))
        #expect(fixture.store.state.feedFloor == 2)
    }

    @Test func applyReportsTheDueTime() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.anna, newCase(assignToMe: true))
        let until = noon + .seconds(60)
        fixture.log.add(
            command(People.anna, .park(reason: "r", until: until), on: made.id)
        )
        #expect(try fixture.applyPending().map(\.dueAt) == [until])
        let next = try fixture.read { try $0.nextDueAt() }
        #expect(next == until)
    }
}
