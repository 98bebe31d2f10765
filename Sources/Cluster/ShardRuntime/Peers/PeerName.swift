import HTTP2Transport
import Primitives

/// The DNS name in a node's certificate, which identifies the node to its peers.
package enum PeerName {
    /// The maximum length of a cluster name, which is the limit for a DNS label.
    package static let tokenCharactersMax = 63

    /// Returns a node's name, such as `node-2.casecluster`.
    package static func of(_ node: NodeID, in token: String) -> String { "node-\(node).\(token)" }

    /// Extracts the node ID from a verified certificate's DNS names, such as `node-2.casecluster`.
    /// Uses the first name that belongs to the cluster `token`. Returns nil if there is none.
    package static func node(in token: String, _ identity: PeerIdentity?) -> NodeID? {
        for name in identity?.dnsNames ?? [] {
            let label = name.prefix { $0 != "." }.split(
                separator: "-",
                omittingEmptySubsequences: false
            )
            guard label.count == 2, let id = UInt64(label[1]), id > 0,
                name == of(NodeID(id), in: token)
            else { continue }
            return NodeID(id)
        }
        return nil
    }

    /// Whether `text` is a valid cluster name. It must be a lower-case DNS label, so that names can
    /// be compared byte by byte.
    package static func isToken(_ text: String) -> Bool {
        let isLabel = text.utf8.allSatisfy { byte in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
                || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || byte == UInt8(ascii: "-")
        }
        return isLabel && (1...tokenCharactersMax).contains(text.utf8.count)
            && !text.hasPrefix("-") && !text.hasSuffix("-")
    }
}
