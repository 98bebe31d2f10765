import CaseModel
import CaseProtocol
import ClusterPrimitives
import Synchronization

/// Opaque tokens: bytes in the URL-safe base 64 of RFC 4648, without padding.
enum PageToken {
    /// Longer texts are no tokens: the longest, a feed position of 1,024 shards, has under 12 KiB.
    static let bytesMax = 16 << 10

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

    /// Nil for what `encode` never writes.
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
            for position in 0..<chunk.count - 1 {
                bytes.append(UInt8(truncatingIfNeeded: word >> UInt32(16 - 8 * position)))
            }
        }
        return bytes
    }
}

/// Seals what callers keep for the cluster: any node can open it, and nobody else can tell anything from it.
final class TokenSeal: Sendable {
    private let key: @Sendable () -> [UInt8]
    /// Of this process alone; with the counter it makes nonces that nobody can tell the counter from.
    private let salt = ServiceContext.randomBytes(32)
    private let counter = Atomic<UInt64>(0)

    /// `key` gives the cluster's secret.
    init(key: @escaping @Sendable () -> [UInt8]) { self.key = key }

    func seal(_ bytes: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(reserving: 40)
        writer.write(raw: salt)
        writer.write(fixed: counter.add(1, ordering: .relaxed).newValue)
        let nonce = SHA256Digest(hashing: writer.bytes).bytes.prefix(SealedBytes.nonceBytes)
        return SealedBytes.seal(bytes, key: key(), nonce: Array(nonce))
    }

    /// Nil for what no node of this cluster has sealed.
    func open(_ sealed: [UInt8]) -> [UInt8]? { SealedBytes.open(sealed, key: key()) }

    /// The key of what somebody leaves in a browser: the same at every node, and nobody else's.
    func draftKey(of principal: PrincipalID) -> [UInt8] {
        let person = SHA256Digest(hashing: Array("draft \(principal.rawValue)".utf8))
        return SHA256Digest(hashing: key() + person.bytes).bytes
    }
}

/// Where a consumer stands in the feeds of all shards.
///
/// Of fixed length, and sealed in tokens: its numbers tell how busy the centre is.
struct FeedPosition: Equatable, BinaryCodable {
    private static let formatVersion: UInt8 = 2

    /// The cluster's incarnation: positions from before a restore name other changes.
    var incarnation: UInt64
    /// By shard: the last position that was given out.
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

    init(from reader: inout ByteReader) throws(DecodingFault) {
        guard try reader.byte() == Self.formatVersion else {
            throw reader.fault("an unknown token format")
        }
        incarnation = try reader.fixed64()
        positions = []
        while reader.remaining > 0 { positions.append(try reader.fixed64()) }
    }

    func token(_ seal: TokenSeal) -> String { PageToken.encode(seal.seal(encodedBytes)) }

    /// Reads a client's token.
    init(token: String, shardCount: Int, seal: TokenSeal) throws(WireError) {
        let fault = RequestFault("resume_token", "was not issued by this cluster")
        guard let bytes = PageToken.decode(token).flatMap(seal.open) else {
            throw WireError(fault)
        }
        do {
            try self.init(decoding: bytes)
        } catch { throw WireError(fault) }
        guard positions.count == shardCount else { throw WireError(fault) }
    }
}
