import HTTP2Transport
import Primitives

/// The DNS name in a node's certificate, which identifies the node to its peers.
package enum PeerName {
    /// Returns a node's name, such as `node-2.casecluster`.
    package static func of(_ node: NodeID) -> String { "node-\(node).casecluster" }

    /// Extracts the node ID from a verified certificate's DNS names, such as `node-2.casecluster`.
    /// Returns nil if no name has that form.
    package static func node(_ identity: PeerIdentity?) -> NodeID? {
        for name in identity?.dnsNames ?? [] {
            let label = name.prefix { $0 != "." }.split(
                separator: "-",
                omittingEmptySubsequences: false
            )
            guard label.count == 2, let id = UInt64(label[1]), id > 0,
                name == of(NodeID(id))
            else { continue }
            return NodeID(id)
        }
        return nil
    }
}
