/// An error of a simulated disk. Each file system adapter translates it to its own error type.
package enum DiskFault: Error, Equatable, Sendable {
    /// The power is off, or the handle was opened before the last crash.
    case off
    /// The disk is full.
    case full
    /// There is no such file.
    case missing
    /// The device failed.
    case device
    /// Another handle holds the lock.
    case locked
}

/// An in-memory disk that tracks which data is synced and can lose the rest in a power cut.
///
/// For both file contents and directory entries, it keeps the durable state and the changes since
/// the last sync. Running code sees the current state. A power cut keeps any subset of a file's
/// changes, down to single sectors. It keeps a prefix of the directory changes, as a journaling
/// file system does.
///
/// Nothing depends on hash order, so a seed produces the same disk in every run.
package final class SimulatedDisk {
    /// The unit in which a power cut keeps or loses an unsynced write. It is the smallest sector
    /// size of real disks, so the simulation also covers disks with larger sectors.
    package static let sectorBytes = 512

    enum Change {
        case write(offset: Int, bytes: [UInt8])
        case resize(Int)
    }

    enum NameChange {
        case set(String, Inode)
        case rename(String, String)
        case remove(String)
    }

    /// A file's contents, independent of its name.
    package final class Inode {
        var durable: [UInt8] = []
        package internal(set) var current: [UInt8] = []
        var pending: [Change] = []
        /// SQLite's locks and shared memory. A crash resets them.
        package internal(set) var sharing = FileSharing()
    }

    var durableNames: [String: Inode] = [:]
    package internal(set) var names: [String: Inode] = [:]
    var pendingNames: [NameChange] = []
    var locks: Set<String> = []
    /// The number of SQLite handles opened so far. Each handle uses its number as its lock holder
    /// ID.
    package var holders: UInt64 = 0
    /// Incremented on each crash, which invalidates older handles.
    package internal(set) var life: UInt64 = 0

    /// The capacity of the disk.
    package var bytesMax = Int.max
    /// The number of mutating operations until a power cut interrupts one. Nil if no cut is
    /// planned.
    package var operationsUntilCut: Int?
    /// If set, a power cut interrupts the next log write to a file whose path has this suffix.
    package var cutSuffix: String?
    /// If set, writes to files whose path has this suffix fail with a disk-full error.
    package var fullSuffix: String?
    /// The number of syncs until one fails, or nil for no failure. The data of a failed sync can be
    /// lost in a power cut.
    package var syncsUntilFailure: Int?
    /// Whether the power is off. All operations fail until the test simulates a restart.
    package internal(set) var isOff = false
    /// The number of mutating operations started.
    package private(set) var operations = 0
    /// The number of syncs, which are also counted in `operations`.
    package private(set) var syncs = 0
    /// The number of unsynced writes that partly survived a power cut.
    package internal(set) var tornWrites: UInt64 = 0
    /// The number of unsynced writes that were completely lost in a power cut.
    package internal(set) var lostWrites: UInt64 = 0
    /// The number of operations that failed because the disk was full.
    package private(set) var fullErrors: UInt64 = 0
    package private(set) var failedSyncs: UInt64 = 0

    package init() {}

    /// The total size of all files, including unsynced data.
    package var bytesUsed: Int { names.values.reduce(0) { $0 + $1.current.count } }

    /// All file paths, sorted.
    package var paths: [String] { names.keys.sorted() }

    // MARK: File operations

    package func check(_ life: UInt64) throws(DiskFault) {
        guard !isOff, life == self.life else { throw .off }
    }

    /// Counts an operation that changes the disk.
    /// - Returns: true if the simulated power cut happens during this operation. The caller must
    ///   then still make its change before it throws.
    func begin(_ life: UInt64) throws(DiskFault) -> Bool {
        try check(life)
        operations += 1
        guard let left = operationsUntilCut else { return false }
        operationsUntilCut = left - 1
        isOff = left <= 1
        return isOff
    }

    private func beginSync(_ life: UInt64) throws(DiskFault) {
        if try begin(life) { throw .off }
        syncs += 1
        guard let left = syncsUntilFailure else { return }
        syncsUntilFailure = left - 1
        guard left <= 1 else { return }
        failedSyncs += 1
        throw .device
    }

    package func inode(_ path: String, _ life: UInt64) throws(DiskFault) -> Inode {
        try check(life)
        guard let inode = names[path] else { throw .missing }
        return inode
    }

    package func create(_ path: String, _ life: UInt64) throws(DiskFault) -> Inode {
        let isCut = try begin(life)
        let inode = Inode()
        change(.set(path, inode))
        if isCut { throw .off }
        return inode
    }

    package func remove(_ path: String, _ life: UInt64) throws(DiskFault) {
        let isCut = try begin(life)
        guard names[path] != nil else { throw .missing }
        change(.remove(path))
        if isCut { throw .off }
    }

    package func rename(_ path: String, to newPath: String, _ life: UInt64) throws(DiskFault) {
        let isCut = try begin(life)
        guard names[path] != nil else { throw .missing }
        change(.rename(path, newPath))
        if isCut { throw .off }
    }

    /// Simulates a directory sync. As on a journaling file system, it makes the changes to all
    /// directories durable at once.
    package func syncNames(_ life: UInt64) throws(DiskFault) {
        try beginSync(life)
        durableNames = names
        pendingNames = []
    }

    package func write(
        _ bytes: UnsafeRawBufferPointer,
        to inode: Inode,
        at offset: Int,
        _ life: UInt64
    ) throws(DiskFault) {
        let isCut = try begin(life)
        try reserve(inode, offset + bytes.count)
        change(inode, .write(offset: offset, bytes: Array(bytes)))
        if isCut { throw .off }
    }

    package func resize(_ inode: Inode, to bytes: Int, _ life: UInt64) throws(DiskFault) {
        let isCut = try begin(life)
        try reserve(inode, bytes)
        change(inode, .resize(bytes))
        if isCut { throw .off }
    }

    package func sync(_ inode: Inode, _ life: UInt64) throws(DiskFault) {
        try beginSync(life)
        for change in inode.pending { Self.apply(change, to: &inode.durable) }
        inode.pending.removeAll(keepingCapacity: true)
        assert(inode.durable.count == inode.current.count)
    }

    private func reserve(_ inode: Inode, _ end: Int) throws(DiskFault) {
        let more = end - inode.current.count
        guard more <= 0 || bytesMax == .max || more <= bytesMax - bytesUsed else {
            fullErrors += 1
            throw .full
        }
    }

    private func change(_ inode: Inode, _ change: Change) {
        Self.apply(change, to: &inode.current)
        inode.pending.append(change)
    }

    private func change(_ change: NameChange) {
        Self.apply(change, to: &names)
        pendingNames.append(change)
    }
}
