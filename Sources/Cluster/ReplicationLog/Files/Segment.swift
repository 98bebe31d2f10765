import Primitives

/// One open segment file.
final class Segment {
    let generation: UInt64
    let path: String
    let file: any LogFile
    let header: SegmentHeader
    /// Where the last durable batch ends.
    var end: UInt64

    init(header: SegmentHeader, path: String, file: any LogFile, end: UInt64) {
        generation = header.generation
        self.path = path
        self.file = file
        self.header = header
        self.end = end
    }

    /// The bytes still available for batches.
    var freeBytes: UInt64 { header.segmentBytes - end }

    var name: String { Self.name(of: generation) }

    private static let suffix = ".log"
    private static let digits = 20

    /// Returns the file name for a generation. It is padded to twenty digits, so that names sort in
    /// generation order.
    static func name(of generation: UInt64) -> String {
        let number = String(generation)
        return String(repeating: "0", count: digits - number.count) + number + suffix
    }

    static func generation(of name: String) -> UInt64? {
        guard name.hasSuffix(suffix), name.count == digits + suffix.count else { return nil }
        return UInt64(name.dropLast(suffix.count))
    }

    /// Turns a spare file into a segment. Its name and header are durable on return.
    static func create(
        from free: FreeFiles.File,
        header: SegmentHeader,
        in directory: String,
        fileSystem: any LogFileSystem,
        scratch: RawBuffer
    ) throws(LogError) -> Segment {
        let unnamed = try fileSystem.open("\(directory)/\(free.name)")
        header.write(to: scratch)
        try unnamed.write(scratch.slice(0, LogFormat.segmentHeaderBytes), at: 0)
        try unnamed.synchronize()
        unnamed.close()
        let path = "\(directory)/\(name(of: header.generation))"
        try fileSystem.rename("\(directory)/\(free.name)", to: path)
        #if CASECLUSTER_FAULTS
        let skipsSync = DeliberateFault.skipsDirectorySync.isOn
        #else
        let skipsSync = false
        #endif
        if !skipsSync { try fileSystem.synchronizeDirectory(directory) }
        return Segment(
            header: header,
            path: path,
            // Reopen the file, so that errors report its new name.
            file: try fileSystem.open(path),
            end: UInt64(LogFormat.segmentHeaderBytes)
        )
    }

    /// Opens a segment and validates its header and size. Its batches are not read.
    static func open(
        generation: UInt64,
        in directory: String,
        fileSystem: any LogFileSystem,
        identity: LogIdentity,
        scratch: RawBuffer
    ) throws(LogError) -> Segment {
        let path = "\(directory)/\(name(of: generation))"
        let file = try fileSystem.open(path)
        let count = try file.read(into: scratch.region(0, LogFormat.segmentHeaderBytes), at: 0)
        let header = try SegmentHeader(
            scratch.slice(0, count),
            generation: generation,
            file: path
        )
        try identity.require(header.identity, file: path)
        let size = try file.size()
        guard size == header.segmentBytes,
            header.segmentBytes <= UInt64(LogConfiguration.segmentBytesMax)
        else {
            throw .corrupted(
                file: path,
                offset: min(size, header.segmentBytes),
                reason: "the file has \(size) bytes, not \(header.segmentBytes)"
            )
        }
        return Segment(
            header: header,
            path: path,
            file: file,
            end: UInt64(LogFormat.segmentHeaderBytes)
        )
    }
}
