import Primitives

/// The pool of spare segment files: retired segments and new zero-filled files.
///
/// Writing to them allocates no space and changes no metadata, so syncing a batch is a single data
/// flush. Merely preallocating a file would not achieve this, because the first sync of each new
/// extent would go through the file system's journal.
///
/// The last `reserveSegments` files are kept for recording terms, votes and compactions when the
/// disk is full. New entries cannot use them.
final class FreeFiles {
    struct File: Equatable {
        var name: String
        /// True if the file was used for an earlier segment.
        var isReused: Bool
    }

    private static let prefix = "free-"
    private static let zeroedSuffix = ".zero"
    private static let reusedSuffix = ".used"

    private let fileSystem: any LogFileSystem
    private let directory: String
    private let segmentBytes: UInt64
    /// The target number of spare files: the reserve, plus one for the next segment.
    let wanted: Int
    /// The maximum number of spare files. It is `wanted + 1`, so that a freed segment file can be
    /// kept for reuse even when the pool is already at its target size.
    private var keptMax: Int { wanted + 1 }
    private(set) var files: [File] = []
    private var nextNumber: UInt64 = 1
    private var building: ZeroFill?
    /// Runs the writing of zeros for files that are not needed yet.
    var background: BackgroundWork = { $0() }

    init(fileSystem: any LogFileSystem, directory: String, configuration: LogConfiguration) {
        self.fileSystem = fileSystem
        self.directory = directory
        segmentBytes = UInt64(configuration.segmentBytes)
        wanted = configuration.reserveSegments + 1
    }

    private func path(_ name: String) -> String { "\(directory)/\(name)" }

    private static func number(of name: String) -> UInt64? {
        guard name.hasPrefix(prefix), name.hasSuffix(zeroedSuffix) || name.hasSuffix(reusedSuffix)
        else { return nil }
        return UInt64(name.dropFirst(prefix.count).dropLast(zeroedSuffix.count))
    }

    /// Adopts the spare files from a previous run. Deletes surplus files and files of the wrong
    /// size.
    func adopt(_ names: [String]) throws(LogError) {
        for name in names.sorted() {
            guard let number = Self.number(of: name) else { continue }
            nextNumber = max(nextNumber, number + 1)
            let file = try fileSystem.open(path(name))
            let size = try file.size()
            file.close()
            if size == segmentBytes, files.count < keptMax {
                files.append(File(name: name, isReused: name.hasSuffix(Self.reusedSuffix)))
            } else {
                try fileSystem.remove(path(name))
            }
        }
    }

    /// Returns a retired segment's file to the pool, or deletes it if the pool is full.
    func give(back name: String, bytes: UInt64) throws(LogError) {
        guard bytes == segmentBytes, files.count < keptMax else {
            try fileSystem.remove(path(name))
            return
        }
        let free = "\(Self.prefix)\(nextNumber)\(Self.reusedSuffix)"
        nextNumber += 1
        try fileSystem.rename(path(name), to: path(free))
        files.append(File(name: free, isReused: true))
    }

    /// Deletes a retired segment's file instead of reusing it.
    func remove(_ name: String) throws(LogError) { try fileSystem.remove(path(name)) }

    /// The number of zero bytes that one call to `replaceUsed` adds to a new spare file.
    private static let replacedBytesMax: UInt64 = 4 << 20

    private var newFiles: Int { files.count { !$0.isReused } }

    /// Replaces spare files that still contain old log data with zero-filled files, a few steps per
    /// call.
    ///
    /// New files are created before old ones are deleted, so that a spare file is always available.
    /// If the disk is full, the old files are zeroed in place instead.
    /// - Returns: Whether the replacement is complete.
    func replaceUsed() throws(LogError) -> Bool {
        do {
            while newFiles < wanted {
                try prepare(bytes: (building?.filledBytes ?? 0) + Self.replacedBytesMax)
                guard building == nil else { break }
            }
            guard newFiles >= wanted else { return false }
        } catch {
            guard case .diskFull = error else { throw error }
            for slot in files.indices where files[slot].isReused { try overwrite(slot) }
            return true
        }
        for file in files where file.isReused { try remove(file.name) }
        files.removeAll(where: \.isReused)
        return true
    }

    /// Overwrites a spare segment file with zeros. Unlike creating a new file, this needs no free
    /// disk space. A crash is harmless, because the file's contents are no longer needed.
    private func overwrite(_ slot: Int) throws(LogError) {
        let old = files[slot].name
        let fill = ZeroFill(try fileSystem.open(path(old)), name: old, bytes: segmentBytes)
        defer { fill.close() }
        try fill.finish()
        let name = String(old.dropLast(Self.reusedSuffix.count)) + Self.zeroedSuffix
        try fileSystem.rename(path(old), to: path(name))
        files[slot] = File(name: name, isReused: false)
    }

    /// Deletes spare files in excess of `count`, including a partly built file.
    func trim(to count: Int) throws(LogError) {
        if let spare = building, files.count >= count {
            building = nil
            spare.close()
            try fileSystem.remove(path(spare.name + ".new"))
        }
        while files.count > count { try fileSystem.remove(path(files.removeLast().name)) }
    }

    /// Removes and returns the oldest spare file.
    func take() -> File? { files.isEmpty ? nil : files.removeFirst() }

    /// Creates spare files until the pool has `count` of them.
    func fill(to count: Int) throws(LogError) {
        while files.count < count {
            try build { fill throws(LogError) in
                try fill.finish()
                return true
            }
        }
    }

    /// Has the next spare file filled up to `bytes` in the background, without waiting for it.
    func prepare(bytes: UInt64) throws(LogError) {
        try build { fill throws(LogError) in try fill.advance(to: bytes, by: background) }
    }

    /// Works on the next spare file, and adds it to the pool if `isComplete` says so. If the disk is
    /// full, deletes the partial file and throws `LogError.diskFull`.
    private func build(_ isComplete: (ZeroFill) throws(LogError) -> Bool) throws(LogError) {
        do {
            if building == nil {
                let name = "\(Self.prefix)\(nextNumber)\(Self.zeroedSuffix)"
                nextNumber += 1
                let file = try fileSystem.create(path(name + ".new"))
                building = ZeroFill(file, name: name, bytes: segmentBytes)
                try file.preallocate(bytes: segmentBytes)
            }
            guard let fill = building, try isComplete(fill) else { return }
            close()
            try fileSystem.rename(path(fill.name + ".new"), to: path(fill.name))
            files.append(File(name: fill.name, isReused: false))
        } catch {
            if let broken = building {
                close()
                // Delete the partial file only if the error is a full disk. Any other error stops
                // the log, and the next startup deletes the file.
                if case .diskFull = error { try fileSystem.remove(path(broken.name + ".new")) }
            }
            throw error
        }
    }

    func close() {
        building?.close()
        building = nil
    }
}
