import CaseAPI
import DiskSimulator
import Foundation
import Primitives
import ProcessSupport
import ReplicationLog
import Testing

@testable import CaseServer

/// An in-process cluster that is formed with `--peers`. Node N is at index N - 1.
struct ClusterRig: Sendable {
    let directory: TemporaryDirectory
    let nodes: [RunningNode]
    /// Starts the stopped node with the given ID again.
    let restart: @Sendable (Int) async throws -> RunningNode

    /// Starts the three founders concurrently, because no node finishes starting without a quorum. `faults`
    /// are injected into the nodes' log files.
    static func start(
        _ count: Int = 3,
        shards: Int = 4,
        faults: [FileFaults] = []
    ) async throws -> ClusterRig {
        let directory = try TemporaryDirectory()
        let secret = try directory.writeClusterSecret()
        // Founders get their ids in the order of their addresses.
        let ports = (0..<count).map { _ in freePort() }.sorted()
        let launch: @Sendable (Int) async throws -> RunningNode = { id in
            let files = FaultyFileSystem(faults.isEmpty ? FileFaults() : faults[id - 1])
            return try await RunningNode.start(in: directory, name: "data-\(id)", files: files) {
                $0.peers = ports.prefix(3).map { "127.0.0.1:\($0)" }
                $0.clusterSecretPath = secret
                $0.mayBootstrap = true
                $0.listenPort = ports[id - 1]
                $0.shardCount = shards
            }
        }
        let founders = (1...3).map { id in Task { try await launch(id) } }
        var nodes: [RunningNode] = []
        for founder in founders { nodes.append(try await founder.value) }
        while nodes.count < count { nodes.append(try await launch(nodes.count + 1)) }
        let rig = ClusterRig(directory: directory, nodes: nodes, restart: launch)
        try await rig.settle()
        return rig
    }

    /// Waits until all nodes are connected, know each other's client addresses and agree on the
    /// leaders. Nodes serve calls before that, as soon as there is a quorum.
    private func settle() async throws {
        let token = try adminToken()
        let addresses = nodes.map { $0.node.address }
        try await eventually {
            var leaders: [UInt32: Set<UInt64>] = [:]
            var isSettled = true
            for index in nodes.indices {
                do {
                    let status = try await status(index, token)
                    isSettled =
                        isSettled && status.nodes.allSatisfy(\.alive)
                        && status.nodes.map(\.address) == addresses
                        && status.isSettled(on: Array(1...UInt64(nodes.count)))
                    let own = status.groups.filter { $0.voters.contains(UInt64(index + 1)) }
                    for group in own { leaders[group.group, default: []].insert(group.leader) }
                } catch let refused as Refused
                    where [.unavailable, .unauthenticated].contains(refused.code)
                {
                    isSettled = false
                }
            }
            return isSettled && leaders.values.allSatisfy { $0.count == 1 && $0 != [0] }
        }
    }

    func adminToken() throws -> String { try nodes[0].adminToken() }

    func status(_ index: Int, _ token: String) async throws -> StatusResponse {
        try await nodes[index].call(ClusterMethods.status, token: token)
    }

    func stop() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for node in nodes { group.addTask { try await node.stop() } }
            try await group.waitForAll()
        }
    }
}
