import Primitives
import RaftCore
import Synchronization
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

/// A follower that the test ticks by hand, and whose leader the test plays.
@Suite(.short, .timeLimit(.minutes(1))) struct RestTests {
    private final class HandClock: MachineClock {
        let milliseconds = Atomic<Int64>(0)

        func wall() -> Timestamp { SystemClock.wall() }
        func monotonicMilliseconds() -> Int64 { milliseconds.load(ordering: .relaxed) }
    }

    private func follower(
        _ temporary: TemporaryDirectory,
        _ transport: DirectTransport,
        _ clock: HandClock
    ) throws -> GroupNode {
        try GroupNode(
            NodeID(2),
            "\(temporary.path)/node",
            founding: Configuration(voters: [NodeID(1), NodeID(2), NodeID(3)]),
            transport: transport,
            board: LeadershipBoard(),
            options: GroupNode.Options(clock: clock)
        )
    }

    @Test func aFollowerDefersNoEntriesAfterItsStartOrWhenItsLeaderFallsSilent() async throws {
        let (temporary, transport, clock) = (
            try TemporaryDirectory(), DirectTransport(), HandClock()
        )
        let node = try follower(temporary, transport, clock)
        let (host, leader, term) = (node.host, NodeID(1), Term(1))
        var number = 0
        func applied(afterTicks count: Int) async -> UInt64 {
            for _ in 0..<count {
                _ = await awaitCallback(host.status)
                _ = await awaitCallback(host.status)
                number += 1
                clock.milliseconds.add(ReplicaTicker.milliseconds, ordering: .relaxed)
                host.tick(number)
            }
            _ = await awaitCallback(host.status)
            return await awaitCallback { reply in
                host.ports.lane.submit { reply(host.machine.applied.index.rawValue) }
            }
        }
        func commit(_ index: UInt64) {
            var heartbeat = Message(.heartbeat, from: leader, to: node.id, term: term)
            (heartbeat.index, heartbeat.commit) = (LogIndex(index), LogIndex(index))
            host.receive(heartbeat)
        }
        host.start()
        var append = Message(.append, from: leader, to: node.id, term: term, commit: LogIndex(1))
        append.entries = (1...3).map { LogEntry(term: term, index: LogIndex($0), payload: []) }
        host.receive(append)
        // All three entries are on disk once the first is applied.
        #expect(await awaitCallback { host.whenApplied(LogIndex(1), $0) } == nil)

        commit(2)
        #expect(await applied(afterTicks: 1) == 2)
        commit(3)
        #expect(await applied(afterTicks: ReplicaTicker.heartbeatTicks) == 2)
        #expect(await applied(afterTicks: ReplicaTicker.heartbeatTicks) == 3)
        try node.close()
        transport.close()
    }

    @Test func anIdleFollowerRestsAndStillCampaignsInTime() async throws {
        let (temporary, transport, clock) = (
            try TemporaryDirectory(), DirectTransport(), HandClock()
        )
        let node = try follower(temporary, transport, clock)
        let (host, term, index) = (node.host, Term(1), LogIndex(1))
        let heartbeat = Message(
            .heartbeat,
            from: NodeID(1),
            to: node.id,
            term: term,
            index: index,
            commit: index
        )
        var number = 0
        func tick() async -> RaftStatus {
            number += 1
            clock.milliseconds.add(ReplicaTicker.milliseconds, ordering: .relaxed)
            host.tick(number)
            // The second reply follows the end of the tick's batch.
            _ = await awaitCallback(host.status)
            return await awaitCallback(host.status)
        }
        func beat() async {
            host.receive(heartbeat)
            for _ in 0..<ReplicaTicker.heartbeatTicks { _ = await tick() }
        }
        host.start()
        var append = Message(.append, from: NodeID(1), to: node.id, term: term, commit: index)
        append.entries = [LogEntry(term: term, index: index, payload: [])]
        host.receive(append)
        #expect(await awaitCallback { host.whenApplied(index, $0) } == nil)
        while !host.ports.link.isResting { await beat() }

        // Heartbeats alone neither wake the replica nor reach the disk.
        let written = node.log.syncedPosition
        for _ in 0..<20 {
            await beat()
            #expect(host.ports.link.isResting)
        }
        #expect(node.log.syncedPosition == written)

        // A stalled process counts one tick for each time that it runs.
        for _ in 0..<8 {
            number += ReplicaTicker.heartbeatTicks - 1
            clock.milliseconds.add(1_000, ordering: .relaxed)
            #expect(await tick().role == .follower)
        }
        await beat()

        // No read waits for a tick, and no heartbeat waits behind another.
        var forRead = heartbeat
        forRead.context = [1]
        #expect(!host.postpone(forRead))
        #expect(host.postpone(heartbeat) && !host.postpone(heartbeat))

        // The leader falls silent. The replica gets every tick again before its timeout.
        let heard = number
        while await tick().role == .follower {
            #expect(number - heard < ReplicaTicker.electionTicks || !host.ports.link.isResting)
        }
        #expect((number - heard) / ReplicaTicker.electionTicks == 1)
        try node.close()
        transport.close()
    }

    /// `phase` is the time from a heartbeat's tick to the leader's heartbeat, in milliseconds.
    @Test(arguments: [0, 60, 110, 190] as [Int64])
    func theIdlePausesDelayAnElectionByAtMostTwoOfThem(phase: Int64) async throws {
        let (temporary, transport, clock) = (
            try TemporaryDirectory(), DirectTransport(), HandClock()
        )
        let node = try follower(temporary, transport, clock)
        let (host, term, index) = (node.host, Term(1), LogIndex(1))
        var heartbeat = Message(.heartbeat, from: NodeID(1), to: node.id, term: term)
        (heartbeat.index, heartbeat.commit) = (index, index)
        let idleBeat =
            Int64(ReplicaTicker.heartbeatTicks) * ReplicaTicker.milliseconds
            + ReplicaTicker.idlePause
        var number = 0
        func beat(after milliseconds: Int64) async {
            number = ReplicaTicker.beat(after: number)
            clock.milliseconds.add(milliseconds, ordering: .relaxed)
            host.ports.link.tick(number, pause: ReplicaTicker.idlePause)
            // The second reply follows the end of the tick's batch.
            _ = await awaitCallback(host.status)
            _ = await awaitCallback(host.status)
        }
        func hearLeader() async {
            clock.milliseconds.add(phase, ordering: .relaxed)
            host.receive(heartbeat)
            await beat(after: idleBeat - phase)
        }
        host.start()
        var append = Message(.append, from: NodeID(1), to: node.id, term: term, commit: index)
        append.entries = [LogEntry(term: term, index: index, payload: [])]
        host.receive(append)
        #expect(await awaitCallback { host.whenApplied(index, $0) } == nil)
        while !host.ports.link.isResting { await hearLeader() }
        for _ in 0..<20 {
            await hearLeader()
            #expect(host.ports.link.isResting)
        }
        #expect(try #require(host.ageMilliseconds) <= 500)

        // The leader falls silent. From the end of the rest, a tick takes its usual time again.
        var silence = idleBeat - phase
        while host.ports.link.isResting {
            await beat(after: idleBeat)
            silence += idleBeat
        }
        #expect(silence <= 500)
        while await awaitCallback(host.status).role == .follower {
            number += 1
            clock.milliseconds.add(ReplicaTicker.milliseconds, ordering: .relaxed)
            host.tick(number)
            _ = await awaitCallback(host.status)
            silence += ReplicaTicker.milliseconds
        }
        let timeout = Int64(ReplicaTicker.electionTicks) * ReplicaTicker.milliseconds
        #expect((timeout...2 * timeout + 2 * ReplicaTicker.idlePause).contains(silence))
        try node.close()
        transport.close()
    }
}
