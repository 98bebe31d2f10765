import COpenSSL
import HTTP2Transport

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// The purpose of a certificate.
package enum CertificateUsage: Sendable {
    /// A server that clients verify.
    case server
    /// A client that servers verify.
    case client
    /// Both server and client. Nodes need this because they serve clients and call their peers.
    case both
}

/// The names and validity period of a certificate to be issued.
package struct CertificateRequest: Sendable {
    /// The subject's common name, 1 to 64 characters.
    package var commonName: String
    /// The DNS names that the certificate is valid for. A name may start with `*.`.
    package var dnsNames: [String] = []
    /// The IP addresses that the certificate is valid for, as text.
    package var addresses: [String] = []
    /// URIs, such as a node's id.
    package var uris: [String] = []
    package var usage: CertificateUsage
    /// The validity period in days from now, 1 to 3,650.
    package var days: Int

    /// Whether a certificate can hold this host name or IP address.
    package static func isHost(_ text: String) -> Bool {
        IPAddress.isValid(text) || X509Builder.isDNSName(text)
    }

    /// Creates a request. The names are validated when the certificate is issued.
    package init(
        commonName: String,
        dnsNames: [String] = [],
        addresses: [String] = [],
        uris: [String] = [],
        usage: CertificateUsage,
        days: Int
    ) {
        self.commonName = commonName
        self.dnsNames = dnsNames
        self.addresses = addresses
        self.uris = uris
        self.usage = usage
        self.days = days
    }
}

/// A certificate and its key, in PEM.
package struct IssuedCertificate: Sendable {
    package let certificatePEM: [UInt8]
    /// The unencrypted private key. Store it in a file with mode 0600.
    package let keyPEM: [UInt8]
}

/// A certificate authority for one cluster. It uses libcrypto to create P-256 keys and X.509
/// version 3 certificates.
///
/// Nodes trust only their cluster's authority, so a node's certificate proves that it belongs to
/// the cluster. The authority's key is needed only to add nodes or renew certificates.
package struct CertificateAuthority: Sendable {
    /// The authority's certificate. Every node and client uses it as the trusted root.
    package let certificatePEM: [UInt8]
    /// The authority's private key.
    package let keyPEM: [UInt8]

    /// Loads an existing authority.
    ///
    /// - Throws: `.badCertificate` if the certificate and key can't be parsed or don't match.
    package init(certificatePEM: [UInt8], keyPEM: [UInt8]) throws(TransportError) {
        self.certificatePEM = certificatePEM
        self.keyPEM = keyPEM
        try withParsed { certificate, key throws(TransportError) in
            guard X509_check_private_key(certificate, key) == 1, X509_check_ca(certificate) == 1
            else {
                throw .badCertificate("not a certificate authority, or not its key")
            }
        }
    }

    /// Checks a copy for damage that still parses. Loading compares only the public keys, because
    /// a node does that each time it looks for renewals.
    ///
    /// - Throws: `.badCertificate` if the private key or a self-signed certificate was altered.
    package func verify() throws(TransportError) {
        try withParsed { certificate, key throws(TransportError) in
            defer { OpenSSLErrors.clear() }
            guard let context = EVP_PKEY_CTX_new(key, nil) else {
                throw .openSSL(OpenSSLErrors.take())
            }
            defer { EVP_PKEY_CTX_free(context) }
            guard EVP_PKEY_pairwise_check(context) == 1 else {
                throw .badCertificate("the private key does not belong to its public key")
            }
            // An operator's own authority may be signed by another, which is not at hand.
            guard X509_self_signed(certificate, 0) != 1 || X509_verify(certificate, key) == 1 else {
                throw .badCertificate("the certificate's signature is wrong")
            }
        }
    }

    /// Creates a self-signed authority.
    ///
    /// - Throws: `.badRequest` with the name of the invalid field.
    package static func make(
        commonName: String,
        days: Int,
        key: PrivateKey? = nil
    ) throws(TransportError) -> CertificateAuthority {
        let key = try X509Builder.makeKey(key?.pem)
        defer { EVP_PKEY_free(key) }
        let builder = try X509Builder(commonName: commonName, key: key, days: days)
        try builder.setIssuer(nil)
        try builder.addExtension(NID_basic_constraints, "critical,CA:TRUE,pathlen:0", issuer: nil)
        try builder.addExtension(NID_key_usage, "critical,keyCertSign,cRLSign", issuer: nil)
        try builder.addExtension(NID_subject_key_identifier, "hash", issuer: nil)
        try builder.sign(with: key)
        return try CertificateAuthority(
            certificatePEM: try builder.pem(),
            keyPEM: try X509Builder.pem(key: key)
        )
    }

    /// Signs a certificate for `key`, or for a new key.
    ///
    /// - Throws: `.badRequest` with the name of the invalid field, or `.openSSL`.
    package func issue(
        _ request: CertificateRequest,
        for key: PrivateKey? = nil
    ) throws(TransportError) -> IssuedCertificate {
        try withParsed { authority, authorityKey throws(TransportError) in
            let key = try X509Builder.makeKey(key?.pem)
            defer { EVP_PKEY_free(key) }
            let builder = try X509Builder(
                commonName: request.commonName,
                key: key,
                days: request.days
            )
            try builder.setIssuer(authority)
            try builder.addExtension(NID_basic_constraints, "critical,CA:FALSE", issuer: authority)
            try builder.addExtension(NID_key_usage, "critical,digitalSignature", issuer: authority)
            let usage =
                switch request.usage {
                case .server: "serverAuth"
                case .client: "clientAuth"
                case .both: "serverAuth,clientAuth"
                }
            try builder.addExtension(NID_ext_key_usage, usage, issuer: authority)
            try builder.addExtension(NID_subject_key_identifier, "hash", issuer: authority)
            try builder.addExtension(NID_authority_key_identifier, "keyid", issuer: authority)
            try builder.addNames(request)
            try builder.sign(with: authorityKey)
            return IssuedCertificate(
                certificatePEM: try builder.pem(),
                keyPEM: try X509Builder.pem(key: key)
            )
        }
    }

    /// Extends a certificate to `days` days from now, if less than a third of that is left. Its
    /// start stays, so that a clock that is far ahead can't make it invalid for others.
    /// - Returns: nil if it is not due, or another authority has signed it.
    package func extendIfDue(_ text: [UInt8], days: Int) throws(TransportError) -> [UInt8]? {
        try withParsed { _, authorityKey throws(TransportError) -> [UInt8]? in
            let found = try PEM.certificates(text)
            defer { for certificate in found { X509_free(certificate) } }
            defer { OpenSSLErrors.clear() }
            let left = X509Fields.seconds(X509_get0_notAfter(found[0])) - Int64(time(nil))
            guard left < Int64(days) * 86_400 / 3, X509_verify(found[0], authorityKey) == 1 else {
                return nil
            }
            let builder = try X509Builder(renewing: found[0], days: days)
            try builder.keepStart(of: found[0])
            try builder.sign(with: authorityKey)
            return try builder.pem()
        }
    }

    private func withParsed<Result>(
        _ body: (_ certificate: OpaquePointer, _ key: OpaquePointer) throws(TransportError) ->
            Result
    ) throws(TransportError) -> Result {
        let certificates = try PEM.certificates(certificatePEM)
        defer { for certificate in certificates { X509_free(certificate) } }
        let key = try PEM.key(keyPEM)
        defer { EVP_PKEY_free(key) }
        return try body(certificates[0], key)
    }
}
