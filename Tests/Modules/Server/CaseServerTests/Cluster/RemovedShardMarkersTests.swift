import CaseAPI
import CaseStore
import Foundation
import Primitives
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseServer
@testable import ShardRuntime

/// After a shard moves to another node, the old node deletes its data, even if it crashes while
/// doing so. The old node never bootstraps that shard again.
@Suite(.short, .timeLimit(.minutes(1))) struct RemovedShardMarkersTests {
    @Test func shardRemovalIsRecordedPermanently() throws {
        let temporary = try TemporaryDirectory()
        let shard = StoreLocation(directory: temporary.path, name: "shard-0003")
        let other = StoreLocation(directory: temporary.path, name: "shard-0004")
        try RemovedShardMarkers(files: SystemFiles()).begin(shard)
        let again = RemovedShardMarkers(files: SystemFiles())
        #expect(try again.isLeaving(shard) && again.hasLeft(shard))
        #expect(try !again.isLeaving(other) && !again.hasLeft(other))
        try again.finish(shard)
        try again.finish(shard)
        #expect(try !again.isLeaving(shard) && again.hasLeft(shard))
    }

    /// Simulates a crash after the node decided to drop a shard but before it finished the removal.
    @Test func startupFinishesAnInterruptedShardRemoval() async throws {
        let temporary = try TemporaryDirectory()
        let path = temporary.path + "/data"
        let first = try await RunningNode.start(in: temporary)
        let token = try first.adminToken()
        try await first.stop()
        let store = path + "/store"
        for word in ["left", "leaving"] {
            try Data().write(to: URL(filePath: "\(store)/\(word)-0001"))
        }
        let second = try await RunningNode.start(in: temporary)
        let status = try await statusHoldingAll(second, token)
        // The node must not recreate the shard as a new Raft group with itself as the voter. It
        // waits for the shard's leader to send the data.
        #expect(status.groups.map(\.group) == [0, 1, 2])
        #expect(status.groups[1].voters == [1])
        #expect(status.groups[2].voters.isEmpty && status.groups[2].appliedIndex == 0)
        let names = try FileManager.default.contentsOfDirectory(atPath: store)
        #expect(names.contains("left-0001") && !names.contains("leaving-0001"))
        try await second.stop()
        // The shard's old log entries do not reappear after another restart.
        let third = try await RunningNode.start(in: temporary)
        let again = try await statusHoldingAll(third, token)
        #expect(again.groups[2].voters.isEmpty && again.groups[2].appliedIndex == 0)
        try await third.stop()
    }

    /// Polls until the node has a replica of every group. A shard that moves back to this node is
    /// opened in the background. Until it is open, the reported status comes from the shard map
    /// instead of the replica.
    private func statusHoldingAll(
        _ node: RunningNode,
        _ token: String
    ) async throws -> StatusResponse {
        while true {
            let status = try await node.call(ClusterMethods.status, token: token)
            if status.groups.allSatisfy(\.held) { return status }
        }
    }

    @Test func aJoinersDirectoryRemembersThatItJoined() throws {
        let temporary = try TemporaryDirectory()
        for joins in [true, false] {
            let path = "\(temporary.path)/\(joins)"
            for start in [joins, false] {
                let directory = try DataDirectory(
                    path: path,
                    newNodeID: NodeID(2),
                    newClusterID: Array(repeating: 7, count: 16),
                    joins: start
                )
                #expect(directory.isJoiner == joins)
                directory.release()
            }
        }
    }
}
