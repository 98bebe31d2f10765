import BinaryCoding
import CaseAPI
import CaseModel
import Primitives
import Synchronization

/// Encodes opaque tokens as URL-safe base64 (RFC 4648) without padding.
enum PageToken {
    /// The maximum token length. The longest real token, a feed position for 1,024 shards, is under
    /// 12 KiB.
    static let bytesMax = RequestLimits.tokenBytesMax

    private static let alphabet = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8
    )

    static func encode(_ bytes: [UInt8]) -> String {
        var text: [UInt8] = []
        for start in stride(from: 0, to: bytes.count, by: 3) {
            let chunk = bytes[start..<min(start + 3, bytes.count)]
            var word = chunk.reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
            word <<= 8 * UInt32(3 - chunk.count)
            for position in 0...chunk.count {
                text.append(alphabet[Int(word >> UInt32(18 - 6 * position) & 63)])
            }
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Returns nil if `text` is not a valid token.
    static func decode(_ text: String) -> [UInt8]? {
        let characters = Array(text.utf8)
        guard characters.count <= bytesMax, characters.count % 4 != 1 else { return nil }
        var bytes: [UInt8] = []
        for start in stride(from: 0, to: characters.count, by: 4) {
            let chunk = characters[start..<min(start + 4, characters.count)]
            var word: UInt32 = 0
            for character in chunk {
                guard let value = alphabet.firstIndex(of: character) else { return nil }
                word = word << 6 | UInt32(value)
            }
            word <<= 6 * UInt32(4 - chunk.count)
            // The last character's spare bits must be zero, so that a token has only one spelling.
            guard word.trailingZeroBitCount >= 8 * (4 - chunk.count) else { return nil }
            for position in 0..<chunk.count - 1 {
                bytes.append(UInt8(truncatingIfNeeded: word >> UInt32(16 - 8 * position)))
            }
        }
        return bytes
    }
}

/// Encrypts the tokens that the cluster gives to clients. Any node can decrypt them, but clients
/// learn nothing from them.
final class TokenSeal: Sendable {
    private let key: @Sendable () -> [UInt8]
    /// A random value per process. Each encryption nonce is the hash of this value and `counter`,
    /// so a nonce does not reveal how many tokens were issued.
    private let salt = ServiceContext.randomBytes(32)
    private let counter = Atomic<UInt64>(0)

    /// `key` returns the current key, of 32 bytes.
    init(key: @escaping @Sendable () -> [UInt8]) { self.key = key }

    func seal(_ bytes: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(reserving: 40)
        writer.write(raw: salt)
        writer.write(fixed: counter.add(1, ordering: .relaxed).newValue)
        let nonce = SHA256Digest(hashing: writer.bytes).bytes.prefix(SealedBytes.nonceBytes)
        return SealedBytes.seal(bytes, key: key(), nonce: Array(nonce))
    }

    /// Decrypts `sealed`. Returns nil if no node of this cluster sealed it.
    func open(_ sealed: [UInt8]) -> [UInt8]? { SealedBytes.open(sealed, key: key()) }

    /// The secret of the cluster's setup link. It is 128 bits, so that the link fits a line.
    var setupSecret: TokenSecret {
        let digest = SHA256Digest(hashing: key() + SHA256Digest(hashing: Array("setup".utf8)).bytes)
        return TokenSecret(text: Hex.encode(Array(digest.bytes.prefix(16))))
    }

    /// Derives the key that encrypts a user's drafts in the browser. It is unique to the user and
    /// the same on every node.
    func draftKey(of user: UserID) -> [UInt8] {
        let person = SHA256Digest(hashing: Array("draft \(user.rawValue)".utf8))
        return SHA256Digest(hashing: key() + person.bytes).bytes
    }
}

/// A client's position in the change feed of every shard.
///
/// Clients receive it as an encrypted token of fixed length. Plain positions would let them count
/// the changes and learn how busy the help desk is.
struct FeedPosition: Equatable, BinaryCodable {
    private static let formatVersion: UInt8 = 2

    /// Increases with each restore from backup. Positions from before a restore are invalid,
    /// because they would refer to different changes.
    var incarnation: UInt64
    /// For each shard, the position of the last change feed item sent to the client.
    var positions: [UInt64]

    init(incarnation: UInt64, positions: [UInt64]) {
        self.incarnation = incarnation
        self.positions = positions
    }

    func encode(to writer: inout ByteWriter) {
        writer.write(byte: Self.formatVersion)
        writer.write(fixed: incarnation)
        for position in positions { writer.write(fixed: position) }
    }

    init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard try reader.byte() == Self.formatVersion else {
            throw reader.malformed("an unknown token format")
        }
        incarnation = try reader.fixed64()
        positions = []
        while reader.remaining > 0 { positions.append(try reader.fixed64()) }
    }

    func token(_ seal: TokenSeal) -> String { PageToken.encode(seal.seal(encodedBytes)) }

    /// Decodes a client's resume token.
    init(token: String, shardCount: Int, seal: TokenSeal) throws(WireError) {
        let invalid = RequestError("resume_token", "was not issued by this cluster")
        guard let bytes = PageToken.decode(token).flatMap(seal.open) else {
            throw WireError(invalid)
        }
        do {
            try self.init(decoding: bytes)
        } catch { throw WireError(invalid) }
        guard positions.count == shardCount else { throw WireError(invalid) }
    }
}
