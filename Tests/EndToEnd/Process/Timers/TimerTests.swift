import CaseClient
import Foundation
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Tests the coordinator's timers on three real nodes. One node is killed while overdue cases are
/// being closed.
@Suite(.long, .timeLimit(.minutes(30)))
struct TimerTests {
    /// The number of cases that become due together.
    private static let dueCases = TestSize.number("CASECLUSTER_DUE_CASES", else: 2_000)
    /// The maximum number of attempts to kill the coordinator while it is closing cases. On a busy
    /// machine the kill may come after it has finished, and the test then starts over with new
    /// nodes.
    private static let attemptsMax = 5
    /// 2026-03-08 20:00 UTC.
    private static let begin = Timestamp(millisecondsSince1970: 1_773_000_000_000)

    /// Goal: when many resolved cases are due to close together, each is closed exactly once and
    /// never early. This holds even if the coordinator is killed after closing 10% to 90% of them.
    /// Method: resolve the cases and stop all three nodes. Move the clock seven days ahead, when
    /// all cases are due, and restart the nodes.
    @Test(.release) func eachCaseClosesOnceDespiteACoordinatorKill() async throws {
        for _ in 0..<Self.attemptsMax where try await killsInTime() { return }
        Issue.record("each kill came too late to prove anything")
    }

    /// Runs the scenario and its checks once.
    /// - Returns: true if the coordinator was killed after closing 10% to 90% of the cases, as the
    ///   test requires.
    private func killsInTime() async throws -> Bool {
        let clock = try FakeClock(startingAt: Self.begin)
        let nodes = try await LocalCluster { _ in try clock.environment() }
        let anna = try await nodes.enrol("anna", .agent)
        let sven = try await nodes.enrol("sven", .supervisor)
        let resolved = try await ResolvedCases.make(Self.dueCases, anna)
        try await nodes.kill(1, 2, 3)
        try #require(clock.now < resolved.firstDue, "resolving them took longer than seven days")
        try clock.jump(to: resolved.lastDue)
        try await nodes.startAll()
        let atKill = try await killCoordinatorAmid(nodes)
        let rest = try await writeAlong(sven) { client in
            while try await client.cluster.status().count(.closed) < Self.dueCases {}
        }
        let end = ContinuousClock.now + rest.time
        let calm = try await writeAlong(sven) { client in
            while .now < end { _ = try await client.cluster.status().count(.closed) }
        }
        try await judge(resolved, sven)
        print(
            """
            \(Self.dueCases) due at once, the coordinator killed at \(atKill) closed: each closed once, the last one \
            \(rest.time) after the kill; meanwhile \(rest.writes) replies, in as much time afterwards \(calm.writes)
            """
        )
        try await nodes.startAll()
        try await nodes.expectEqualReplicas()
        try await nodes.stopAll()
        // Use the number of cases that were closed just before the kill. The number can still grow
        // afterwards, because shards finish the commands that they have already received.
        return atKill.lowerBound <= Self.dueCases * 9 / 10
    }

    /// Writes replies sequentially until `isDone` returns.
    /// - Returns: the number of replies and the elapsed time.
    private func writeAlong(
        _ client: CaseClient,
        until isDone: (CaseClient) async throws -> Void
    ) async throws -> (writes: Int, time: Duration) {
        let id = try await client.cases.create(.entered("it squeaks again")).id
        let begin = ContinuousClock.now
        let isOver = Locked(false)
        async let writes = Self.replies(on: id, client) { isOver.withLock { $0 } }
        try await isDone(client)
        let time = ContinuousClock.now - begin
        isOver.withLock { $0 = true }
        return (try await writes, time)
    }

    private static func replies(
        on id: CaseID,
        _ client: CaseClient,
        until isOver: @Sendable () -> Bool
    ) async throws -> Int {
        var count = 0
        while !isOver() {
            try await client.cases.execute(.reply("still"), on: id)
            count += 1
        }
        return count
    }

    private func judge(_ resolved: ResolvedCases, _ client: CaseClient) async throws {
        var query = ListRequest()
        query.statuses = [.closed]
        query.pageSize = 500
        var seen: Set<CaseID> = []
        for try await found in client.cases.all(query) {
            #expect(seen.insert(found.id).inserted, "\(found.id) was listed twice")
            let before = try #require(resolved.records[found.id])
            #expect(before.nextTimerAtMs == before.resolvedAtMs + ResolvedCases.window.milliseconds)
            #expect(found.version == before.version + 1, "\(found.id) was closed once")
            #expect(found.closedAtMs >= before.nextTimerAtMs, "\(found.id) was closed early")
        }
        #expect(seen.count == Self.dueCases)
    }

    /// Kills the coordinator's node partway through closing the due cases, once at least 10% are
    /// closed.
    /// - Returns: the number of closed cases just before and just after the kill.
    private func killCoordinatorAmid(_ nodes: LocalCluster) async throws -> ClosedRange<Int> {
        var status = StatusResponse()
        let client = try nodes.admin()
        while status.count(.closed) < Self.dueCases / 10 {
            status = try await client.cluster.status()
        }
        try await nodes.kill(status.coordinator)
        let after = try await nodes.status(at: status.coordinator % 3 + 1).count(.closed)
        let before = status.count(.closed)
        return before...max(before, after)
    }
}
