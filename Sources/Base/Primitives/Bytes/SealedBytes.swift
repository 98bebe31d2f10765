import COpenSSL

/// Authenticated encryption (AES-256-GCM, RFC 5288) for data that an untrusted party stores. The
/// data can't be read or forged without the key.
public enum SealedBytes {
    /// The key size in bytes.
    public static let keyBytes = 32
    /// The nonce size in bytes. Never reuse a nonce with the same key.
    public static let nonceBytes = 12
    private static let tagBytes = 16

    /// Encrypts and authenticates `plain`. The result is `nonceBytes + 16` bytes longer than the
    /// input.
    public static func seal(_ plain: [UInt8], key: [UInt8], nonce: [UInt8]) -> [UInt8] {
        precondition(key.count == keyBytes && nonce.count == nonceBytes)
        let context = newContext()
        defer { EVP_CIPHER_CTX_free(context) }
        var sealed = [UInt8](repeating: 0, count: plain.count)
        var tag = [UInt8](repeating: 0, count: tagBytes)
        var count: Int32 = 0
        let isSealed =
            EVP_EncryptInit_ex(context, EVP_aes_256_gcm(), nil, key, nonce) == 1
            && EVP_EncryptUpdate(context, &sealed, &count, plain, Int32(plain.count)) == 1
            && EVP_EncryptFinal_ex(context, &tag, &count) == 1
            && EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, Int32(tagBytes), &tag) == 1
        precondition(isSealed, "libcrypto can't encrypt: no memory")
        return nonce + sealed + tag
    }

    /// Decrypts the output of `seal`. Returns nil if the key is wrong or the data was modified.
    public static func open(_ sealed: [UInt8], key: [UInt8]) -> [UInt8]? {
        precondition(key.count == keyBytes)
        guard sealed.count >= nonceBytes + tagBytes else { return nil }
        let nonce = Array(sealed.prefix(nonceBytes))
        let body = Array(sealed[nonceBytes..<sealed.count - tagBytes])
        var tag = Array(sealed.suffix(tagBytes))
        let context = newContext()
        defer { EVP_CIPHER_CTX_free(context) }
        var plain = [UInt8](repeating: 0, count: body.count)
        var rest = [UInt8](repeating: 0, count: tagBytes)
        var count: Int32 = 0
        let isGenuine =
            EVP_DecryptInit_ex(context, EVP_aes_256_gcm(), nil, key, nonce) == 1
            && EVP_DecryptUpdate(context, &plain, &count, body, Int32(body.count)) == 1
            && EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, Int32(tagBytes), &tag) == 1
            && EVP_DecryptFinal_ex(context, &rest, &count) == 1
        return isGenuine ? plain : nil
    }

    private static func newContext() -> OpaquePointer {
        guard let context = EVP_CIPHER_CTX_new() else {
            preconditionFailure("libcrypto has no memory")
        }
        return context
    }
}
