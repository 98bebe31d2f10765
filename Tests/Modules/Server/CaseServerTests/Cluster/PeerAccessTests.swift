import CaseAPI
import Foundation
import HTTP2Server
import HTTP2Transport
import NIOCore
import NIOPosix
import Primitives
import ProcessSupport
import RPC
import TestTraits
import Testing

@testable import CaseServer
@testable import ShardRuntime

/// Tests access control of the peer service on real nodes.
@Suite(.short, .timeLimit(.minutes(2))) struct PeerAccessTests {
    /// Reads the method names from peer.proto, so that new methods are tested automatically.
    private static func methods() throws -> [String] {
        try Checkout.text("Protocol/casecluster/v1/peer.proto").split(separator: "\n")
            .compactMap { $0.firstMatch(of: /^  rpc (\w+)\(/).map { String($0.1) } }
    }

    /// Goal: the disk of a replaced node, which also holds the authority's key, opens no peer port.
    /// Method: empty node 2, so that it comes back as node 4. Then call each method of each node
    /// without a body, because the refusal must come before any of it is read.
    @Test func aRemovedNodesKeysAreRefusedEverywhere() async throws {
        let rig = try await ClusterRig.start(shards: 1)
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor)
        let id = try await rig.nodes[0].create("precious", token: supervisor).idText
        try await rig.nodes[1].stop()
        let stolen = rig.directory.path + "/stolen"
        try FileManager.default.moveItem(atPath: rig.directory.path + "/data-2", toPath: stolen)
        let nodes: [UInt64: RunningNode] = [
            1: rig.nodes[0], 3: rig.nodes[2], 4: try await rig.restart(2),
        ]
        let authority = try #require(try NodeTLS.authority(in: stolen + "/tls"))
        let roots = PEMSource.bytes(authority.certificatePEM)
        func forged(_ node: UInt64, by signer: CertificateAuthority) throws -> TLSConfiguration {
            let issued = try signer.issue(peer: PeerName.of(NodeID(node)))
            return .client(
                roots: roots,
                certificate: .bytes(issued.certificatePEM),
                key: .bytes(issued.keyPEM)
            )
        }
        let own = TLSConfiguration.client(
            roots: roots,
            certificate: .file(stolen + "/tls/peer.pem"),
            key: .file(stolen + "/tls/peer.key")
        )
        let foreign = try CertificateAuthority.make(commonName: "elsewhere", days: 1)
        let methods = try Self.methods()
        #expect(methods.count >= 8 && methods.contains("Snapshot"))
        for (number, node) in nodes {
            try await eventually {
                try await node.call(ClusterMethods.status, token: token).isSettled(on: [1, 3, 4])
            }
            let peer = try #require(RPCTarget(node.node.address))
            let target = RPCTarget(
                host: peer.host,
                port: peer.port + SidePort.peerOffset,
                serverName: PeerName.of(NodeID(number))
            )
            var callers: [(TLSConfiguration, RPCStatusCode)] = [
                (own, PeerService.removedCode), (try forged(3, by: foreign), .unavailable),
            ]
            callers += try [1, 2, 3, 4, 9].map {
                (try forged($0, by: authority), .permissionDenied)
            }
            for (index, (tls, expected)) in callers.enumerated() {
                let client = RPCClient(
                    RPCClient.Configuration(targets: [target], tls: try TLSContext(tls)),
                    group: NIOSingletons.posixEventLoopGroup
                )
                for method in methods {
                    let call = client.stream("/casecluster.v1.Peer/\(method)")
                    let found = await thrown(RPCStatus.self) {
                        for try await _ in call.messages {}
                    }
                    #expect(found?.code == expected, "node \(number), caller \(index), \(method)")
                }
                await client.shutdown(within: .zero)
            }
            #expect(try await node.get(id, token: supervisor).version == 1)
        }
        for node in nodes.values { try await node.stop() }
    }
}
