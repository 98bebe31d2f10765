import BinaryCoding
import Primitives

/// The contents of the log's metadata file.
struct Metadata: Equatable {
    /// Incremented on each write. The file holds two copies of the metadata, and the one with the
    /// higher number is current.
    var sequence: UInt64
    /// The oldest live segment. All earlier segments are retired.
    var firstGeneration: UInt64
    /// All data before this position is known to be durable. Its generation is 0 while the log is
    /// being created.
    var mark: LogPosition
}

/// The metadata file. Its two slots are written alternately, so that a torn write leaves one slot
/// intact.
final class MetadataFile {
    static let name = "log.meta"
    static let slotBytes = 512
    /// The distance between the two copies of the metadata, in bytes. Each copy has its own disk
    /// page.
    static let slotStride = 4096
    static let fileBytes = 2 * slotStride

    private let file: any LogFile
    private let path: String
    private let identity: LogIdentity
    private let buffer = RawBuffer(count: slotBytes)
    private(set) var current: Metadata

    /// Creates the file under a temporary name and then renames it, so that a crash cannot leave a
    /// file without valid metadata.
    static func create(
        in directory: String,
        fileSystem: any LogFileSystem,
        identity: LogIdentity
    ) throws(LogError) -> MetadataFile {
        let path = "\(directory)/\(name)"
        let file = try fileSystem.create("\(path).new")
        try file.preallocate(bytes: UInt64(fileBytes))
        let first = Metadata(
            sequence: 0,
            firstGeneration: 1,
            mark: LogPosition(generation: 0, offset: 0)
        )
        let metadata = MetadataFile(file: file, path: path, identity: identity, current: first)
        try metadata.write(first)
        try fileSystem.rename("\(path).new", to: path)
        try fileSystem.synchronizeDirectory(directory)
        return metadata
    }

    /// Opens the file, which holds two copies (slots) of the metadata, and reads the newest valid
    /// copy.
    static func open(
        in directory: String,
        fileSystem: any LogFileSystem,
        identity: LogIdentity
    ) throws(LogError) -> MetadataFile {
        let path = "\(directory)/\(name)"
        let file = try fileSystem.open(path)
        let size = try file.size()
        guard size == UInt64(fileBytes) else {
            throw .corrupted(
                file: path,
                offset: min(size, UInt64(fileBytes)),
                reason: "the file has \(size) bytes, not \(fileBytes)"
            )
        }
        let buffer = RawBuffer(count: slotBytes)
        var best: Metadata?
        for slot in 0..<2 {
            let offset = UInt64(slot * slotStride)
            guard try file.read(into: buffer.bytes, at: offset) == slotBytes else { continue }
            guard let found = try decode(buffer, slot: slot, identity: identity, path: path) else {
                continue
            }
            if found.sequence > best?.sequence ?? 0 { best = found }
        }
        guard let best else {
            throw .corrupted(file: path, offset: 0, reason: "neither slot has a right checksum")
        }
        // After a process crash, the metadata just read may exist only in the page cache. Sync it
        // first, because recovery relies on it to delete old segments.
        try file.synchronize()
        return MetadataFile(file: file, path: path, identity: identity, current: best)
    }

    private init(file: any LogFile, path: String, identity: LogIdentity, current: Metadata) {
        self.file = file
        self.path = path
        self.identity = identity
        self.current = current
    }

    /// Overwrites the older of the two metadata copies and syncs the file.
    func write(firstGeneration: UInt64, mark: LogPosition) throws(LogError) {
        assert(firstGeneration >= current.firstGeneration && mark >= current.mark)
        var next = current
        next.firstGeneration = firstGeneration
        next.mark = mark
        try write(next)
    }

    private func write(_ metadata: Metadata) throws(LogError) {
        var next = metadata
        next.sequence += 1
        let slot = Int(next.sequence % 2)
        buffer.clear(0, Self.slotBytes)
        Prologue.write(magic: LogFormat.metadataMagic, to: buffer, at: 0)
        buffer.put(next.sequence, at: 16)
        buffer.put(next.firstGeneration, at: 24)
        buffer.put(next.mark.generation, at: 32)
        buffer.put(next.mark.offset, at: 40)
        identity.write(to: buffer, at: 48)
        buffer.put(Self.checksum(buffer, slot: slot), at: Self.slotBytes - 4)
        try file.write(buffer.slice(0, Self.slotBytes), at: UInt64(slot * Self.slotStride))
        try file.synchronize()
        current = next
    }

    private static func decode(
        _ buffer: RawBuffer,
        slot: Int,
        identity: LogIdentity,
        path: String
    ) throws(LogError) -> Metadata? {
        let bytes = buffer.slice(0, slotBytes)
        guard try Prologue.check(bytes, magic: LogFormat.metadataMagic, file: path),
            bytes.word32(at: slotBytes - 4) == checksum(buffer, slot: slot)
        else { return nil }
        try identity.require(LogIdentity(bytes.part(48, LogIdentity.encodedBytes)), file: path)
        return Metadata(
            sequence: bytes.word64(at: 16),
            firstGeneration: bytes.word64(at: 24),
            mark: LogPosition(generation: bytes.word64(at: 32), offset: bytes.word64(at: 40))
        )
    }

    private static func checksum(_ buffer: RawBuffer, slot: Int) -> UInt32 {
        let seed = LogFormat.seed(generation: 0, offset: UInt64(slot * slotStride))
        return CRC32C.checksum(buffer.slice(16, slotBytes - 20), seed: seed)
    }

    func close() { file.close() }
}
