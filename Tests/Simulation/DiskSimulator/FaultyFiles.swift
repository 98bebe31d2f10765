import Dispatch
import ReplicationLog
import Synchronization

/// The faults that a test injects into the log's files.
package final class FileFaults: Sendable {
    package struct State {
        /// If true, the disk has no space for another file.
        package var isFull = false
        /// If true, the next sync fails with an unrecoverable error.
        package var failsSync = false
        /// If set, syncs block until the stall ends.
        package var stall: StalledSyncs?
        /// Syncs report success and do nothing.
        package var skipsSyncs = false
        var syncs = 0
    }

    private let state = Mutex(State())

    package init() {}

    package var syncs: Int { state.withLock { $0.syncs } }

    package func set(_ change: (inout State) -> Void) { state.withLock { change(&$0) } }

    fileprivate func requireFreeSpace(_ path: String) throws(LogError) {
        if state.withLock({ $0.isFull }) { throw .diskFull(file: path) }
    }

    fileprivate func sync(_ file: any LogFile, _ path: String) throws(LogError) {
        let now = state.withLock { state in
            state.syncs += 1
            return state
        }
        now.stall?.wait()
        if now.failsSync { throw .io(.synchronize, errno: 5, file: path) }
        if !now.skipsSyncs { try file.synchronize() }
    }
}

/// Simulates a stalled disk by blocking syncs until `end` is called.
package final class StalledSyncs: Sendable {
    private let isOver = DispatchSemaphore(value: 0)

    package init() {}

    func wait() {
        isOver.wait()
        isOver.signal()
    }

    package func end() { isOver.signal() }
}

/// Wraps the real file system and injects the configured faults.
package struct FaultyFileSystem: LogFileSystem {
    let faults: FileFaults
    private let base = POSIXFileSystem()

    package init(_ faults: FileFaults) { self.faults = faults }

    package func makeDirectory(_ path: String) throws(LogError) { try base.makeDirectory(path) }

    package func list(_ directory: String) throws(LogError) -> [String] { try base.list(directory) }

    package func create(_ path: String) throws(LogError) -> any LogFile {
        try faults.requireFreeSpace(path)
        return FaultyFile(try base.create(path), faults, path)
    }

    package func open(_ path: String) throws(LogError) -> any LogFile {
        FaultyFile(try base.open(path), faults, path)
    }

    package func remove(_ path: String) throws(LogError) { try base.remove(path) }

    package func rename(_ path: String, to newPath: String) throws(LogError) {
        try base.rename(path, to: newPath)
    }

    package func synchronizeDirectory(_ path: String) throws(LogError) {
        try base.synchronizeDirectory(path)
    }

    package func lock(_ path: String) throws(LogError) -> any LogFile { try base.lock(path) }
}

private final class FaultyFile: LogFile {
    private let base: any LogFile
    private let faults: FileFaults
    private let path: String

    init(_ base: any LogFile, _ faults: FileFaults, _ path: String) {
        self.base = base
        self.faults = faults
        self.path = path
    }

    func size() throws(LogError) -> UInt64 { try base.size() }

    func read(
        into buffer: UnsafeMutableRawBufferPointer,
        at offset: UInt64
    ) throws(LogError) -> Int {
        try base.read(into: buffer, at: offset)
    }

    func write(_ bytes: UnsafeRawBufferPointer, at offset: UInt64) throws(LogError) {
        try base.write(bytes, at: offset)
    }

    func synchronize() throws(LogError) { try faults.sync(base, path) }

    func preallocate(bytes: UInt64) throws(LogError) {
        try faults.requireFreeSpace(path)
        try base.preallocate(bytes: bytes)
    }

    func close() { base.close() }
}
