import COpenSSL
import HTTP2Transport

/// A key that exists before its certificate does.
package struct PrivateKey: Sendable {
    /// The unencrypted key. Store it in a file with mode 0600.
    package let pem: [UInt8]
    /// The public key in DER, as in `PeerIdentity.publicKey`.
    package let publicKey: [UInt8]

    /// Reads a key, or generates a P-256 key if `pem` is nil.
    package init(pem: [UInt8]?) throws(TransportError) {
        try self.init(freeing: X509Builder.makeKey(pem))
    }

    /// Derives an Ed25519 key from 32 secret bytes. The same bytes give the same key.
    package init(seed: [UInt8]) throws(TransportError) {
        guard let key = EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nil, seed, seed.count) else {
            throw .openSSL(OpenSSLErrors.take())
        }
        try self.init(freeing: key)
    }

    private init(freeing key: OpaquePointer) throws(TransportError) {
        defer { EVP_PKEY_free(key) }
        pem = try X509Builder.pem(key: key)
        publicKey = X509Fields.publicKey(key)
    }
}
