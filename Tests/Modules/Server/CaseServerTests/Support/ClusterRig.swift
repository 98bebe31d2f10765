import CaseAPI
import DiskSimulator
import Foundation
import HTTP2Server
import HTTP2Transport
import Primitives
import ProcessSupport
import ReplicationLog
import Testing

@testable import CaseServer

/// An in-process cluster of several nodes that authenticate each other with certificates.
struct ClusterRig: Sendable {
    let directory: TemporaryDirectory
    let nodes: [RunningNode]

    /// Starts all nodes concurrently, because no node finishes starting without a quorum. `faults`
    /// are injected into the nodes' log files.
    static func start(
        _ count: Int = 3,
        shards: Int = 4,
        faults: [FileFaults] = []
    ) async throws -> ClusterRig {
        let directory = try TemporaryDirectory()
        let authority = try CertificateAuthority.make(commonName: "test", days: 1)
        try PEMFiles.write(certificate: authority.certificatePEM, to: directory.path + "/ca.pem")
        var members: [InitialMember] = []
        for id in 1...count {
            let issued = try authority.issue(peer: UInt64(id), in: "rig")
            let stem = "\(directory.path)/node-\(id)"
            try PEMFiles.write(certificate: issued.certificatePEM, to: stem + ".pem")
            try PEMFiles.write(key: issued.keyPEM, to: stem + ".key")
            let address = "127.0.0.1:\(freePort())"
            members.append(InitialMember(id: NodeID(UInt64(id)), peerAddress: address))
        }
        let founders = members
        let starts = (1...count).map { id in
            let files = FaultyFileSystem(faults.isEmpty ? FileFaults() : faults[id - 1])
            return Task {
                try await start(id, of: founders, in: directory, shards: shards, files: files)
            }
        }
        var nodes: [RunningNode] = []
        for start in starts { nodes.append(try await start.value) }
        let rig = ClusterRig(directory: directory, nodes: nodes, members: founders, shards: shards)
        try await rig.settle()
        return rig
    }

    /// Waits until all nodes are connected, know each other's client addresses and agree on the
    /// leaders. Nodes serve calls before that, as soon as there is a quorum.
    private func settle() async throws {
        let token = try adminToken()
        let addresses = nodes.map { $0.node.address }
        while true {
            var leaders: [UInt32: Set<UInt64>] = [:]
            var isSettled = true
            for index in nodes.indices {
                do {
                    let status = try await status(index, token)
                    isSettled =
                        isSettled && status.nodes.allSatisfy(\.alive)
                        && status.nodes.map(\.address) == addresses
                    let own = status.groups.filter { $0.voters.contains(UInt64(index + 1)) }
                    for group in own { leaders[group.group, default: []].insert(group.leader) }
                } catch let refused as Refused
                    where [.unavailable, .unauthenticated].contains(refused.code)
                {
                    isSettled = false
                }
            }
            if isSettled, leaders.values.allSatisfy({ $0.count == 1 && $0 != [0] }) { return }
        }
    }

    private let members: [InitialMember]
    private let shards: Int

    /// Restarts the stopped node with the given ID.
    func restart(_ id: Int) async throws -> RunningNode {
        try await Self.start(id, of: members, in: directory, shards: shards)
    }

    private static func start(
        _ id: Int,
        of members: [InitialMember],
        in directory: TemporaryDirectory,
        shards: Int,
        files: any LogFileSystem = POSIXFileSystem()
    ) async throws -> RunningNode {
        let path = directory.path
        return try await RunningNode.start(in: directory, name: "data-\(id)", files: files) {
            configuration in
            configuration.nodeID = id
            configuration.initialMembers = members
            configuration.clusterToken = "rig"
            configuration.peerCertificatePath = "\(path)/node-\(id).pem"
            configuration.peerKeyPath = "\(path)/node-\(id).key"
            configuration.peerRootsPath = "\(path)/ca.pem"
            configuration.shardCount = shards
        }
    }

    /// The first admin's token; exactly one node has it.
    func adminToken() throws -> String {
        let holders = nodes.filter {
            FileManager.default.fileExists(atPath: $0.node.adminTokenPath)
        }
        #expect(holders.count == 1)
        return try #require(holders.first).adminToken()
    }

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
