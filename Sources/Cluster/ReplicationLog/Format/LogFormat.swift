import BinaryCoding
import Primitives

/// The constants of the on-disk format, which is specified in `Protocol/Specs/log.md`.
enum LogFormat {
    static let version: UInt32 = 1
    /// The magic numbers that appear in the files as `CCLOGSEG` and `CCLOGMET`.
    static let segmentMagic: UInt64 = 0x4745_5347_4F4C_4343
    static let metadataMagic: UInt64 = 0x5445_4D47_4F4C_4343
    /// The magic number that appears in the file as `CCBT`.
    static let batchMagic: UInt32 = 0x5442_4343
    /// The header has its own page, so that rewriting it in a reused segment cannot damage a batch.
    static let segmentHeaderBytes = 4096
    static let batchHeaderBytes = 32
    static let recordHeaderBytes = 16
    /// The largest fixed size of any record, including its header. The group state record is the
    /// largest.
    static let recordBytesOverheadMax = recordHeaderBytes + GroupState.fixedBytes
    static let entryFixedBytes = 16
    /// Batches start at offsets that are multiples of this value.
    static let alignment = 8

    /// Derives a checksum seed from a log position. Data then passes its checksum only at the
    /// position it was written for. This detects misplaced writes, and leftover data in a reused
    /// segment file.
    static func seed(generation: UInt64, offset: UInt64) -> UInt32 {
        withUnsafeBytes(of: (generation.littleEndian, offset.littleEndian)) { CRC32C.checksum($0) }
    }

    static func aligned(_ count: Int) -> Int { (count + alignment - 1) / alignment * alignment }
}

/// A position in the log: a segment's generation and a byte offset in that segment.
package struct LogPosition: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// Identifies the segment. Generations only increase and are never reused.
    package var generation: UInt64
    /// Bytes from the segment's start.
    package var offset: UInt64

    package init(generation: UInt64, offset: UInt64) {
        self.generation = generation
        self.offset = offset
    }

    /// Orders positions from oldest to newest.
    package static func < (left: LogPosition, right: LogPosition) -> Bool {
        (left.generation, left.offset) < (right.generation, right.offset)
    }

    package var description: String { "\(generation):\(offset)" }
}

/// The first 16 bytes of every log file: magic, version and checksum. The layout is the same in all
/// format versions. The checksum keeps a flipped bit from being mistaken for a newer version.
enum Prologue {
    static let bytes = 16

    static func write(magic: UInt64, to buffer: RawBuffer, at offset: Int) {
        buffer.put(magic, at: offset)
        buffer.put(LogFormat.version, at: offset + 8)
        buffer.put(CRC32C.checksum(buffer.slice(offset, 12)), at: offset + 12)
    }

    /// Returns whether the file's first 16 bytes have the expected magic number and checksum.
    /// Throws if they do but the format version is newer than this program supports.
    static func check(
        _ bytes: UnsafeRawBufferPointer,
        magic: UInt64,
        file: String
    ) throws(LogError) -> Bool {
        guard bytes.count >= Self.bytes, bytes.word64(at: 0) == magic,
            bytes.word32(at: 12) == CRC32C.checksum(bytes.part(0, 12))
        else { return false }
        let version = bytes.word32(at: 8)
        guard version <= LogFormat.version else {
            throw .newerFormat(file: file, version: version, known: LogFormat.version)
        }
        return version >= 1
    }
}

extension LogIdentity {
    static let encodedBytes = clusterBytes + 8

    func write(to buffer: RawBuffer, at offset: Int) {
        buffer.put(cluster, at: offset)
        buffer.put(node.rawValue, at: offset + Self.clusterBytes)
    }

    init(_ bytes: UnsafeRawBufferPointer) {
        cluster = Array(bytes.part(0, Self.clusterBytes))
        node = NodeID(bytes.word64(at: Self.clusterBytes))
    }

    func require(_ found: LogIdentity, file: String) throws(LogError) {
        guard found.cluster == cluster else {
            throw .foreign(file: file, reason: "it belongs to another cluster")
        }
        guard found.node == node else {
            throw .foreign(file: file, reason: "it belongs to node \(found.node), not \(node)")
        }
    }
}

/// The first page of a segment.
struct SegmentHeader: Equatable {
    var generation: UInt64
    var segmentBytes: UInt64
    /// The end offset of the previous segment, which was fully durable before this header was
    /// written. It is 0 in the first segment.
    var previousEnd: UInt64
    /// The maximum batch size in this segment, which bounds the length of a torn write.
    var batchBytesMax: UInt64
    /// True if the file was used for an earlier segment. The space after the last batch then holds
    /// old data instead of zeros.
    var isReused: Bool
    var identity: LogIdentity

    func write(to buffer: RawBuffer) {
        precondition(buffer.count >= LogFormat.segmentHeaderBytes)
        buffer.clear(0, LogFormat.segmentHeaderBytes)
        Prologue.write(magic: LogFormat.segmentMagic, to: buffer, at: 0)
        buffer.put(generation, at: 16)
        buffer.put(segmentBytes, at: 24)
        buffer.put(previousEnd, at: 32)
        buffer.put(batchBytesMax, at: 40)
        buffer.put(UInt32(isReused ? 1 : 0), at: 48)
        identity.write(to: buffer, at: 56)
        let end = LogFormat.segmentHeaderBytes - 4
        let seed = LogFormat.seed(generation: generation, offset: 0)
        buffer.put(CRC32C.checksum(buffer.slice(16, end - 16), seed: seed), at: end)
    }
}

extension SegmentHeader {
    /// Parses a segment header. `generation` is the expected generation, taken from the file name.
    init(
        _ bytes: UnsafeRawBufferPointer,
        generation: UInt64,
        file: String
    ) throws(LogError) {
        let end = LogFormat.segmentHeaderBytes - 4
        guard bytes.count >= LogFormat.segmentHeaderBytes else {
            throw .corrupted(file: file, offset: UInt64(bytes.count), reason: "header is cut off")
        }
        guard try Prologue.check(bytes, magic: LogFormat.segmentMagic, file: file) else {
            throw .corrupted(file: file, offset: 0, reason: "not the start of a segment")
        }
        let seed = LogFormat.seed(generation: generation, offset: 0)
        guard bytes.word32(at: end) == CRC32C.checksum(bytes.part(16, end - 16), seed: seed),
            bytes.word64(at: 16) == generation
        else {
            throw .corrupted(file: file, offset: 16, reason: "the header's checksum is wrong")
        }
        self.generation = generation
        segmentBytes = bytes.word64(at: 24)
        previousEnd = bytes.word64(at: 32)
        batchBytesMax = bytes.word64(at: 40)
        isReused = bytes.word32(at: 48) & 1 == 1
        identity = LogIdentity(bytes.part(56, LogIdentity.encodedBytes))
    }
}

/// The header of a batch. A batch is written and synced as a unit, and is recovered either
/// completely or not at all.
struct BatchHeader: Equatable {
    /// The total size of the header, records and padding.
    var bytes: Int
    var records: Int
    /// All data in the segment before this offset was durable before this batch was written.
    var durableBefore: UInt64

    /// Writes the header and checksum at the start of `buffer`, which must already contain the
    /// records.
    func write(to buffer: RawBuffer, position: LogPosition) {
        buffer.put(LogFormat.batchMagic, at: 4)
        buffer.put(UInt32(bytes), at: 8)
        buffer.put(UInt32(records), at: 12)
        buffer.put(durableBefore, at: 16)
        buffer.put(position.generation, at: 24)
        let seed = LogFormat.seed(generation: position.generation, offset: position.offset)
        buffer.put(CRC32C.checksum(buffer.slice(4, bytes - 4), seed: seed), at: 0)
    }

    /// Parses the batch header at `offset`. Returns nil unless a complete, valid batch starts
    /// there.
    init?(_ segment: UnsafeRawBufferPointer, at offset: Int, generation: UInt64, bytesMax: Int) {
        guard Self.claims(segment, at: offset, generation: generation) else { return nil }
        bytes = Int(segment.word32(at: offset + 8))
        records = Int(segment.word32(at: offset + 12))
        durableBefore = segment.word64(at: offset + 16)
        guard bytes >= LogFormat.batchHeaderBytes, bytes % LogFormat.alignment == 0,
            bytes <= min(bytesMax, segment.count - offset), durableBefore <= UInt64(offset)
        else { return nil }
        let seed = LogFormat.seed(generation: generation, offset: UInt64(offset))
        #if CASECLUSTER_FAULTS
        let isTrusted = DeliberateFault.acceptsDamagedBatches.isOn
        let sum =
            isTrusted
            ? segment.word32(at: offset)
            : CRC32C.checksum(segment.part(offset + 4, bytes - 4), seed: seed)
        #else
        let sum = CRC32C.checksum(segment.part(offset + 4, bytes - 4), seed: seed)
        #endif
        guard sum == segment.word32(at: offset) else { return nil }
    }

    init(bytes: Int, records: Int, durableBefore: UInt64) {
        self.bytes = bytes
        self.records = records
        self.durableBefore = durableBefore
    }

    /// Whether a batch of this generation starts at `offset`, even if it is incomplete.
    static func claims(
        _ segment: UnsafeRawBufferPointer,
        at offset: Int,
        generation: UInt64
    ) -> Bool {
        offset + LogFormat.batchHeaderBytes <= segment.count
            && segment.word32(at: offset + 4) == LogFormat.batchMagic
            && segment.word64(at: offset + 24) == generation
    }
}
