import Primitives

/// The address of the browser for which a web server calls the node of its own process.
///
/// The address travels with a secret that only this process has, so no other caller can choose the
/// address by which it is limited. Loopback would prove nothing: a balancer may run on the machine.
package enum RelayedAddress {
    private static let header = "casecluster-relayed-for"
    private static let secret = String(UInt128.random(in: .min ... .max), radix: 36)
    private static let secretDigest = SHA256Digest(hashing: Array(secret.utf8))

    package static func metadata(_ address: String) -> RPCMetadata {
        [header: "\(secret) \(address)"]
    }

    /// Returns nil unless this process has relayed the call.
    package static func address(in metadata: RPCMetadata) -> HostAddress? {
        // Digests are compared, so that the time of the comparison tells nothing of the secret.
        guard let parts = metadata[header]?.split(separator: " ", maxSplits: 1), parts.count == 2,
            SHA256Digest(hashing: Array(parts[0].utf8)) == secretDigest
        else { return nil }
        return HostAddress(parts[1])
    }
}
