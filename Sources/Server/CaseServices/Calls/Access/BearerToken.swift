import Primitives

/// Extracts the secret from an `authorization` header. Works on bytes for speed, because it runs
/// for every call.
enum BearerToken {
    private static let scheme = Array("bearer ".utf8)

    /// Returns the hash of the text after `Bearer ` (case-insensitive), or nil if the header has no
    /// bearer token.
    static func hash(in header: String) -> SHA256Digest? {
        var header = header
        return header.withUTF8 { bytes in
            guard bytes.count > scheme.count,
                bytes.prefix(scheme.count).elementsEqual(scheme, by: { isSame($0, lower: $1) })
            else { return nil }
            let secret = UnsafeRawBufferPointer(bytes)[scheme.count...]
            return SHA256Digest(hashing: UnsafeRawBufferPointer(rebasing: secret))
        }
    }

    /// Returns the text after `Bearer `, or nil if the header has no bearer token.
    static func secret(in header: String) -> TokenSecret? {
        guard hash(in: header) != nil else { return nil }
        let text = String(decoding: header.utf8.dropFirst(scheme.count), as: UTF8.self)
        return TokenSecret(text: text)
    }

    private static func isSame(_ byte: UInt8, lower: UInt8) -> Bool {
        let isUpper = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
        return (isUpper ? byte + 32 : byte) == lower
    }
}
