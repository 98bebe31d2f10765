import Primitives
import RaftCore
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

/// A follower that the test ticks by hand, and whose leader the test plays.
@Suite(.short, .timeLimit(.minutes(1))) struct RestTests {
    @Test func anIdleFollowerRestsAndStillCampaignsInTime() async throws {
        let (temporary, transport) = (try TemporaryDirectory(), DirectTransport())
        let node = try GroupNode(
            NodeID(2),
            "\(temporary.path)/node",
            founding: Configuration(voters: [NodeID(1), NodeID(2), NodeID(3)]),
            transport: transport,
            board: LeadershipBoard(),
            options: GroupNode.Options()
        )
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
        // The heartbeat may have come up to three ticks after `heard`, by the machine's clock.
        #expect(
            (ReplicaTicker.electionTicks..<2 * ReplicaTicker.electionTicks + 3).contains(
                number - heard
            )
        )
        try node.close()
        transport.close()
    }
}
