import HTTP2Transport
import NIOCore
import Primitives

/// The remote end of a call's connection.
package struct RPCPeer: Sendable {
    /// The identity in the peer's verified certificate, or nil without mutual TLS.
    package let identity: PeerIdentity?
    /// The peer's socket address as text.
    package let address: String
    /// The peer's IP address, or nil if it has none.
    package let host: HostAddress?
    /// Whether the peer connects from a loopback address.
    package let isLoopback: Bool
    /// Whether the connection uses TLS.
    package let isEncrypted: Bool
    /// Whether another server of this process has received the request.
    package let isInProcess: Bool

    /// The sender of a request that another server of this process has received.
    package init(host: HostAddress?, isEncrypted: Bool) {
        (identity, self.host, self.isEncrypted) = (nil, host, isEncrypted)
        (address, isLoopback, isInProcess) = (host?.description ?? "unknown", false, true)
    }

    init(identity: PeerIdentity?, address: SocketAddress?, isEncrypted: Bool) {
        self.identity = identity
        (self.isEncrypted, isInProcess) = (isEncrypted, false)
        let ip = address?.ipAddress ?? ""
        self.address = address.map { "\($0.ipAddress ?? "?"):\($0.port ?? 0)" } ?? "unknown"
        host = HostAddress(ip)
        isLoopback = ip.hasPrefix("127.") || ip == "::1" || ip.hasPrefix("::ffff:127.")
    }
}
