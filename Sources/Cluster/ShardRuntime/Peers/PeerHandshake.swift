import Foundation
import Primitives
import RPC
import RPCServer

/// Identifies this node to its peers and verifies their identities.
package struct PeerHandshake: Sendable {
    /// The cluster's id, 16 bytes.
    package let cluster: [UInt8]
    package let node: NodeID
    /// Returns the public key that is on record for a node. It is empty for a stranger, and until
    /// a node that began alone has registered its key.
    private let publicKey: @Sendable (NodeID) -> [UInt8]

    package init(
        cluster: [UInt8],
        node: NodeID,
        publicKey: @escaping @Sendable (NodeID) -> [UInt8]
    ) {
        self.publicKey = publicKey
        self.cluster = cluster
        self.node = node
    }

    /// Authenticates the calling node by its certificate, before the request body is read.
    /// - Throws: PERMISSION_DENIED if the caller is not a node of this cluster.
    package func caller(of call: RPCContext) throws(RPCStatus) -> NodeID {
        guard let node = PeerName.node(call.peer.identity) else {
            throw RPCStatus(.permissionDenied, "the certificate names no node")
        }
        // A former member may have the authority's key, and can then sign any name.
        let key = publicKey(node)
        guard key.isEmpty || key == call.peer.identity?.publicKey else {
            throw RPCStatus(.permissionDenied, "the certificate's key is not node \(node)'s")
        }
        return node
    }

    /// Returns the hello message that introduces this node to `peer`.
    func hello(to peer: NodeID) -> PeerHello {
        PeerHello.with {
            $0.clusterID = cluster
            $0.from = node.rawValue
            $0.to = peer.rawValue
            $0.versionNewest = PeerLimits.versionNewest
            $0.versionOldest = PeerLimits.versionOldest
        }
    }

    /// Validates a caller's hello against its authenticated identity.
    /// - Returns: The caller's node ID.
    /// - Throws: A status that describes the mismatch. Retrying the same request does not help.
    package func check(caller hello: PeerHello, _ call: RPCContext) throws(RPCStatus) -> NodeID {
        let from = try check(hello)
        let caller = try caller(of: call)
        guard from == caller else {
            throw RPCStatus(
                .permissionDenied,
                "node \(caller) calls and says that it is node \(from)"
            )
        }
        return from
    }

    /// Validates the hello returned by the called node. Its certificate was already verified while
    /// connecting.
    package func check(answer hello: PeerHello, of peer: NodeID) throws(RPCStatus) {
        guard try check(hello) == peer else {
            throw RPCStatus(
                .failedPrecondition,
                "node \(hello.from) answers in node \(peer)'s place"
            )
        }
    }

    private func check(_ hello: PeerHello) throws(RPCStatus) -> NodeID {
        guard Array(hello.clusterID) == cluster else {
            throw RPCStatus(.failedPrecondition, "node \(hello.from) is of another cluster")
        }
        guard hello.to == node.rawValue else {
            throw RPCStatus(.failedPrecondition, "this is node \(node), not \(hello.to)")
        }
        guard hello.from != 0, hello.from != node.rawValue else {
            throw RPCStatus(.invalidArgument, "from: \(hello.from) is no other node")
        }
        guard hello.versionOldest <= PeerLimits.versionNewest,
            hello.versionNewest >= PeerLimits.versionOldest
        else {
            throw RPCStatus(
                .failedPrecondition,
                "node \(hello.from) speaks versions \(hello.versionOldest) to "
                    + "\(hello.versionNewest), this one \(PeerLimits.versionOldest) to "
                    + "\(PeerLimits.versionNewest): upgrade one node after the other"
            )
        }
        return NodeID(hello.from)
    }
}
