import CaseClient
import ProcessSupport
import TestTraits
import Testing

/// Goal: all nodes lead the same number of shards, also after a node was down.
/// Method: kill and restart a node under load, then poll until leadership is balanced again.
@Suite(.long, .timeLimit(.minutes(5)))
struct LeaderSpreadTests {
    static let shards = 6
    static let workers = 12

    @Test func leadershipRebalancesAfterANodeRestarts() async throws {
        let nodes = try await LocalCluster(["--shards", "\(Self.shards)"])
        let load = try await nodes.load(workers: Self.workers, shards: Self.shards)
        // Leadership must become balanced regardless of the first election results.
        try await eventually { try await led(nodes, at: 1) == [2, 2, 2] }
        try await nodes.kill(1)
        try await eventually { try await led(nodes, at: 2)[0] == 0 }
        try await nodes.start(1)
        try await eventually { try await led(nodes, at: 2) == [2, 2, 2] }
        await load.stop()
        #expect(load.total.firstErrors.isEmpty)
        try await nodes.expectEqualReplicas()
        try await nodes.stopAll()
    }

    /// How many shards each node leads.
    private func led(_ nodes: LocalCluster, at id: UInt64) async throws -> [Int] {
        let shards = try await nodes.status(at: id).groups.filter { $0.group > 0 }
        return (1...3).map { node in shards.count { $0.leader == node } }
    }

}
