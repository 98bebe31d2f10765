import COpenSSL
import Synchronization

/// Keys, certificates and settings that are loaded once and shared by all connections until
/// `reload` replaces them.
package final class TLSContext: Sendable {
    /// Whether this context is for a client or a server.
    package let role: HTTP2Handler.Role
    package let configuration: TLSConfiguration
    private let current: Mutex<Loaded>

    /// Loads the configured certificates and key. Later changes to their files take effect only
    /// after `reload`.
    ///
    /// - Throws: `.file`, `.badCertificate` (also if the key does not match the certificate),
    ///   `.openSSL`.
    package init(_ configuration: TLSConfiguration) throws(TransportError) {
        Self.disableCleanupAtExit()
        self.configuration = configuration
        role = configuration.role
        current = Mutex(try Loaded(configuration, TLSMaterial(configuration)))
    }

    /// Reads the files again and uses their contents for new connections. Existing connections are
    /// unaffected. Blocks on file I/O.
    ///
    /// - Returns: Whether the contents have changed.
    /// - Throws: The same errors as `init`. The previous keys and certificates then stay in use.
    package func reload() throws(TransportError) -> Bool {
        let material = try TLSMaterial(configuration)
        guard current.withLock({ $0.material != material }) else { return false }
        let loaded = try Loaded(configuration, material)
        current.withLock { $0 = loaded }
        return true
    }

    /// The validity periods of the certificates in use: this side's certificate and chain, then the
    /// roots.
    package var validities: [CertificateValidity] { current.withLock { $0.validities } }

    /// Whether the TLS handshake must negotiate HTTP/2 (through ALPN).
    var speaksHTTP2: Bool { configuration.speaksHTTP2 }

    /// The protocol list of ALPN: a length byte and "h2".
    static let protocols: [UInt8] = [2, 0x68, 0x32]

    /// Creates the `SSL` object for a new connection. `serverName` is the DNS name or IP address
    /// that a client verifies.
    func makeConnection(serverName: String?) throws(TransportError) -> OpaquePointer {
        OpenSSLErrors.clear()
        // The connection retains its `SSL_CTX`, so a later reload does not free it.
        let loaded = current.withLock { $0 }
        guard let ssl = SSL_new(loaded.context) else { throw .openSSL(OpenSSLErrors.take()) }
        do {
            try prepare(ssl, serverName: serverName)
        } catch {
            SSL_free(ssl)
            throw error
        }
        return ssl
    }

    private func prepare(_ ssl: OpaquePointer, serverName: String?) throws(TransportError) {
        guard let input = BIO_new(BIO_s_mem()), let output = BIO_new(BIO_s_mem()) else {
            throw .openSSL(OpenSSLErrors.take())
        }
        shim_BIO_retry_when_empty(input)
        shim_BIO_retry_when_empty(output)
        SSL_set_bio(ssl, input, output)
        guard role == .client else { return SSL_set_accept_state(ssl) }
        SSL_set_connect_state(ssl)
        guard SSL_set_alpn_protos(ssl, Self.protocols, UInt32(Self.protocols.count)) == 0 else {
            throw .openSSL(OpenSSLErrors.take())
        }
        guard let serverName, !serverName.isEmpty else { throw .badRequest(field: "server name") }
        if IPAddress.bytes(serverName) != nil {
            let parameters = SSL_get0_param(ssl)
            guard X509_VERIFY_PARAM_set1_ip_asc(parameters, serverName) == 1 else {
                throw .badRequest(field: "server name")
            }
        } else {
            SSL_set_hostflags(ssl, UInt32(X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS))
            guard SSL_set1_host(ssl, serverName) == 1,
                shim_SSL_set_server_name(ssl, serverName) == 1
            else { throw .badRequest(field: "server name") }
        }
    }
}
