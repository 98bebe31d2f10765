/// A server's policy for client certificates.
package enum ClientVerification: Sendable {
    /// Does not request a client certificate.
    case none
    /// Verifies the certificate if the client presents one.
    case optional
    /// Refuses clients without a valid certificate.
    case required
}

/// The TLS 1.3 settings of a client or server. ALPN `h2` is required by default.
package struct TLSConfiguration: Sendable {
    /// Whether this side is the client or the server.
    package var role: HTTP2Handler.Role
    /// This side's certificate, followed by its chain. Nil for a client without a certificate.
    package var certificate: PEMSource?
    /// The key of `certificate`.
    package var key: PEMSource?
    /// The trusted root certificates. A server needs them only to verify clients.
    package var roots: PEMSource?
    /// The policy for client certificates. Only servers use it.
    package var clients: ClientVerification
    /// Whether both sides must negotiate HTTP/2. If false, browsers get HTTP/1.1 even if they offer
    /// HTTP/2.
    package var speaksHTTP2 = true

    /// Returns a server configuration. By default, clients are not verified.
    package static func server(
        certificate: PEMSource,
        key: PEMSource,
        clientRoots: PEMSource? = nil,
        clients: ClientVerification = .none
    ) -> TLSConfiguration {
        TLSConfiguration(
            role: .server,
            certificate: certificate,
            key: key,
            roots: clientRoots,
            clients: clients
        )
    }

    /// Returns a client configuration that verifies the server's certificate and name. Pass a
    /// certificate and key for mutual TLS. Without `roots`, the client trusts the system's.
    package static func client(
        roots: PEMSource?,
        certificate: PEMSource? = nil,
        key: PEMSource? = nil
    ) -> TLSConfiguration {
        TLSConfiguration(
            role: .client,
            certificate: certificate,
            key: key,
            roots: roots,
            clients: .none
        )
    }
}
