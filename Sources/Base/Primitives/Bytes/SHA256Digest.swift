import COpenSSL

/// A SHA-256 digest, computed by libcrypto.
public struct SHA256Digest: Hashable, Sendable, CustomStringConvertible {
    /// The digest's 32 bytes.
    public let bytes: [UInt8]

    /// The cached SHA-256 implementation. libcrypto's one-shot function looks it up on every call,
    /// which takes longer than hashing a short text.
    ///
    /// `nonisolated(unsafe)` is safe because the object is thread-safe and is never changed or
    /// freed.
    private nonisolated(unsafe) static let method: OpaquePointer = {
        guard let method = EVP_MD_fetch(nil, "SHA256", nil) else {
            preconditionFailure("libcrypto has no SHA-256")
        }
        return method
    }()

    /// Hashes `message`.
    public init(hashing message: [UInt8]) {
        self = message.withUnsafeBytes { SHA256Digest(hashing: $0) }
    }

    /// Hashes `message` without retaining the buffer.
    public init(hashing message: UnsafeRawBufferPointer) {
        bytes = [UInt8](unsafeUninitializedCapacity: 32) { digest, count in
            let code = EVP_Digest(
                message.baseAddress,
                message.count,
                digest.baseAddress,
                nil,
                Self.method,
                nil
            )
            precondition(code == 1, "libcrypto can't hash: no memory")
            count = 32
        }
    }

    /// Computes the HMAC (RFC 2104) of `message` with `key`.
    public init(authenticating message: [UInt8], key: [UInt8]) {
        bytes = [UInt8](unsafeUninitializedCapacity: 32) { digest, count in
            let code = HMAC(
                EVP_sha256(),
                key,
                Int32(key.count),
                message,
                message.count,
                digest.baseAddress,
                nil
            )
            precondition(code != nil, "libcrypto can't hash: no memory")
            count = 32
        }
    }

    /// Wraps a digest that was stored; nil unless it has 32 bytes.
    public init?(bytes: [UInt8]) {
        guard bytes.count == 32 else { return nil }
        self.bytes = bytes
    }

    /// The all-zero digest, used as the start of a hash chain.
    public static let zero = SHA256Digest(unchecked: [UInt8](repeating: 0, count: 32))

    private init(unchecked: [UInt8]) { bytes = unchecked }

    /// The first 8 bytes as a big-endian number.
    public var prefix64: UInt64 { bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) } }

    /// The digest in lower-case hexadecimal.
    public var description: String { Hex.encode(bytes) }
}

/// Converts between bytes and lower-case hexadecimal text.
public enum Hex {
    private static let digits = Array("0123456789abcdef".utf8)

    /// Encodes each byte as two hexadecimal digits.
    public static func encode(_ bytes: some Collection<UInt8>) -> String {
        String(unsafeUninitializedCapacity: bytes.count * 2) { buffer in
            var cursor = 0
            for byte in bytes {
                buffer[cursor] = digits[Int(byte >> 4)]
                buffer[cursor + 1] = digits[Int(byte & 15)]
                cursor += 2
            }
            return cursor
        }
    }

    /// Decodes hexadecimal text. Returns nil unless `text` is an even number of hexadecimal digits.
    public static func decode(_ text: String) -> [UInt8]? {
        let values = text.utf8.compactMap(nibble)
        guard values.count == text.utf8.count, values.count % 2 == 0 else { return nil }
        return stride(from: 0, to: values.count, by: 2).map { values[$0] << 4 | values[$0 + 1] }
    }

    /// Returns the value of one hexadecimal digit.
    package static func nibble(_ character: UInt8) -> UInt8? {
        switch character {
        case UInt8(ascii: "0")...UInt8(ascii: "9"): character - UInt8(ascii: "0")
        case UInt8(ascii: "a")...UInt8(ascii: "f"): character - UInt8(ascii: "a") + 10
        case UInt8(ascii: "A")...UInt8(ascii: "F"): character - UInt8(ascii: "A") + 10
        default: nil
        }
    }

    /// Undoes percent-encoding (RFC 3986, 2.1). A `%` without two hex digits after it is kept.
    package static func percentDecoded(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
        guard bytes.contains(UInt8(ascii: "%")) else { return Array(bytes) }
        var output: [UInt8] = []
        var index = bytes.startIndex
        while index < bytes.endIndex {
            if bytes[index] == UInt8(ascii: "%"), index + 2 < bytes.endIndex,
                let high = nibble(bytes[index + 1]), let low = nibble(bytes[index + 2])
            {
                output.append(high << 4 | low)
                index += 3
            } else {
                output.append(bytes[index])
                index += 1
            }
        }
        return output
    }
}
