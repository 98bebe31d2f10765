import COpenSSL

/// The contents of a configuration's PEM sources. Comparing them detects changed files.
struct TLSMaterial: Equatable, Sendable {
    let certificate: [UInt8]
    let key: [UInt8]
    let roots: [UInt8]

    init(_ configuration: TLSConfiguration) throws(TransportError) {
        certificate = try configuration.certificate?.contents() ?? []
        key = try configuration.key?.contents() ?? []
        roots = try configuration.roots?.contents() ?? []
    }
}

extension TLSContext {
    /// Keeps OpenSSL from freeing its locks in `exit`, where an event loop that is still closing a
    /// connection would crash on them. It has an effect only before the process first uses OpenSSL.
    package static func disableCleanupAtExit() {
        OPENSSL_init_crypto(UInt64(OPENSSL_INIT_NO_ATEXIT), nil)
    }

    /// The keys and certificates from one load of the PEM sources.
    ///
    /// `@unchecked Sendable`: the SSL_CTX is never modified after `init`, and OpenSSL locks its own
    /// caches.
    final class Loaded: @unchecked Sendable {
        let material: TLSMaterial
        let validities: [CertificateValidity]
        let context: OpaquePointer

        init(
            _ configuration: TLSConfiguration,
            _ material: TLSMaterial
        ) throws(TransportError) {
            self.material = material
            validities = material.validities(configuration)
            OpenSSLErrors.clear()
            let method =
                configuration.role == .server ? TLS_server_method() : TLS_client_method()
            guard let made = SSL_CTX_new(method) else { throw .openSSL(OpenSSLErrors.take()) }
            context = made
            // From here on, `deinit` frees the context, even if the code below throws.
            guard shim_SSL_CTX_tls13_only(context) == 1 else {
                throw .openSSL(OpenSSLErrors.take())
            }
            shim_SSL_CTX_release_buffers(context)
            // Disable session resumption. Connections are long-lived, and a ticket would remain
            // valid after trust is revoked.
            SSL_CTX_set_num_tickets(context, 0)
            try loadIdentity(configuration)
            try loadRoots(configuration)
            if configuration.role == .server, configuration.speaksHTTP2 {
                Self.selectHTTP2(context)
            }
        }

        deinit { SSL_CTX_free(context) }

        private func loadIdentity(_ configuration: TLSConfiguration) throws(TransportError) {
            guard configuration.certificate != nil, configuration.key != nil else {
                guard configuration.role == .client, configuration.certificate == nil,
                    configuration.key == nil
                else {
                    throw .badCertificate("a certificate and its key are needed together")
                }
                return
            }
            let chain = try PEM.certificates(material.certificate)
            defer { for link in chain { X509_free(link) } }
            let privateKey = try PEM.key(material.key)
            defer { EVP_PKEY_free(privateKey) }
            guard SSL_CTX_use_certificate(context, chain[0]) == 1,
                SSL_CTX_use_PrivateKey(context, privateKey) == 1,
                SSL_CTX_check_private_key(context) == 1
            else { throw .badCertificate(OpenSSLErrors.take()) }
            for link in chain.dropFirst() where shim_SSL_CTX_add1_chain_cert(context, link) != 1 {
                throw .badCertificate(OpenSSLErrors.take())
            }
        }

        private func loadRoots(_ configuration: TLSConfiguration) throws(TransportError) {
            let wantsRoots = configuration.role == .client || configuration.clients != .none
            guard wantsRoots else { return }
            guard configuration.roots != nil else {
                guard configuration.role == .client else {
                    throw .badCertificate("roots are needed to verify the other side")
                }
                guard SSL_CTX_set_default_verify_paths(context) == 1 else {
                    throw .badCertificate(OpenSSLErrors.take())
                }
                return SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nil)
            }
            let certificates = try PEM.certificates(material.roots)
            defer { for root in certificates { X509_free(root) } }
            let store = SSL_CTX_get_cert_store(context)
            if configuration.role == .client {
                // If the server's own certificate is among the trusted roots, accept it regardless
                // of its issuer and validity period. This lets a node connect to itself even if its
                // clock is years ahead.
                var flags = UInt(X509_V_FLAG_PARTIAL_CHAIN)
                if certificates.allSatisfy({ X509_check_ca($0) == 0 }) {
                    flags |= UInt(X509_V_FLAG_NO_CHECK_TIME)
                }
                X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), flags)
            }
            for root in certificates {
                guard X509_STORE_add_cert(store, root) == 1 else {
                    throw .badCertificate(OpenSSLErrors.take())
                }
                if configuration.role == .server { SSL_CTX_add_client_CA(context, root) }
            }
            var mode = SSL_VERIFY_PEER
            if configuration.clients == .required { mode |= SSL_VERIFY_FAIL_IF_NO_PEER_CERT }
            SSL_CTX_set_verify(context, mode, nil)
        }

        private static func selectHTTP2(_ context: OpaquePointer) {
            SSL_CTX_set_alpn_select_cb(
                context,
                { _, chosen, chosenBytes, offered, offeredBytes, _ in
                    guard let offered, let chosen, let chosenBytes else {
                        return SSL_TLSEXT_ERR_ALERT_FATAL
                    }
                    var index = 0
                    while index < Int(offeredBytes) {
                        let count = Int(offered[index])
                        guard index + 1 + count <= Int(offeredBytes) else { break }
                        if count == 2, offered[index + 1] == 0x68, offered[index + 2] == 0x32 {
                            // Select "h2". OpenSSL allows `chosen` to point into the client's
                            // protocol list, so no copy is needed.
                            chosen.pointee = offered + index + 1
                            chosenBytes.pointee = 2
                            return SSL_TLSEXT_ERR_OK
                        }
                        index += 1 + count
                    }
                    return SSL_TLSEXT_ERR_ALERT_FATAL
                },
                nil
            )
        }
    }
}
