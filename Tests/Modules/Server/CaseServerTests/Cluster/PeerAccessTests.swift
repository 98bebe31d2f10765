import CaseAPI
import Foundation
import HTTP2Server
import HTTP2Transport
import NIOCore
import NIOPosix
import Primitives
import ProcessSupport
import RPC
import Testing

@testable import CaseServer
@testable import ShardRuntime

/// Tests access control of the peer service on a real node.
@Suite(.timeLimit(.minutes(1))) struct PeerAccessTests {
    /// Reads the method names from peer.proto, so that new methods are tested automatically.
    private static func methods() throws -> [String] {
        try Checkout.text("Protocol/casecluster/v1/peer.proto").split(separator: "\n")
            .compactMap { $0.firstMatch(of: /^  rpc (\w+)\(/).map { String($0.1) } }
    }

    private struct Caller {
        let node: UInt64
        let authority: CertificateAuthority
        let expected: RPCStatusCode
    }

    /// Goal: every method rejects a non-member before reading any of the request body.
    /// Method: call each method without a body, with certificates of a removed node, a node that
    /// never joined, and another CA.
    @Test func everyMethodRejectsNonMembers() async throws {
        let temporary = try TemporaryDirectory()
        let path = temporary.path + "/data"
        let running = try await RunningNode.start(in: temporary)
        // Add node 2, then replace it with node 3 as if it were lost.
        for (id, lost) in [(UInt64(2), UInt64(0)), (3, 2)] {
            try await running.call(ClusterMethods.addNode) {
                $0.nodeID = id
                $0.peerAddress = "127.0.0.1:\(freePort())"
                $0.replaces = lost
            }
        }
        var shown = StatusResponse()
        // Node 2 stays a member until its replicas have been reassigned.
        repeat {
            shown = try await running.call(ClusterMethods.status)
        } while shown.nodes.contains { $0.nodeID == 2 }
        let own = try #require(shown.nodes.first { $0.nodeID == 1 })
        let target = try #require(RPCTarget(own.peerAddress))
        let authority = try CertificateAuthority(
            certificatePEM: Array(Data(contentsOf: URL(filePath: path + "/tls/ca.pem"))),
            keyPEM: Array(Data(contentsOf: URL(filePath: path + "/tls/ca.key")))
        )
        let foreign = try CertificateAuthority.make(commonName: "elsewhere", days: 1)
        let callers = [
            Caller(node: 2, authority: authority, expected: PeerService.removedCode),
            Caller(node: 9, authority: authority, expected: .permissionDenied),
            Caller(node: 3, authority: foreign, expected: .unavailable),
        ]
        let methods = try Self.methods()
        #expect(methods.count >= 8 && methods.contains("Snapshot"))
        for caller in callers {
            let client = try client(of: caller, trusting: authority, target)
            for method in methods {
                let call = client.stream("/casecluster.v1.Peer/\(method)")
                let found = await thrown(RPCStatus.self) {
                    for try await _ in call.messages {}
                }
                #expect(found?.code == caller.expected, "node \(caller.node), \(method)")
            }
            await client.shutdown(within: .zero)
        }
        try await running.stop()
    }

    private func client(
        of caller: Caller,
        trusting authority: CertificateAuthority,
        _ target: RPCTarget
    ) throws -> RPCClient {
        let issued = try caller.authority.issue(
            peer: caller.node,
            in: NodeConfiguration().clusterToken
        )
        let name = PeerName.of(NodeID(1), in: NodeConfiguration().clusterToken)
        return RPCClient(
            RPCClient.Configuration(
                targets: [RPCTarget(host: target.host, port: target.port, serverName: name)],
                tls: try TLSContext(
                    .client(
                        roots: .bytes(authority.certificatePEM),
                        certificate: .bytes(issued.certificatePEM),
                        key: .bytes(issued.keyPEM)
                    )
                )
            ),
            group: NIOSingletons.posixEventLoopGroup
        )
    }

}
