import CaseStore
import DiskSimulator
import ReplicaStore

/// The snapshot installer's view of a simulated disk.
///
/// `@unchecked Sendable`: the simulated world has one thread.
package struct SimulatedStoreFiles: StoreFiles, @unchecked Sendable {
    private let disk: SimulatedDisk
    private let life: UInt64

    /// Gives access to the files on `disk`. All operations fail once the simulated machine has
    /// crashed.
    package init(_ disk: SimulatedDisk) {
        self.disk = disk
        life = disk.life
    }

    /// Returns the names of a directory's direct children, sorted bytewise.
    package func names(in directory: String) throws(StoreError) -> [String] {
        try translating { () throws(DiskFault) in
            try disk.check(life)
            return disk.names(in: directory)
        }
    }

    package func exists(_ path: String) throws(StoreError) -> Bool {
        try translating { () throws(DiskFault) in
            try disk.check(life)
            return disk.names[path] != nil
        }
    }

    /// Creates an empty file.
    package func make(_ path: String) throws(StoreError) {
        try translating { () throws(DiskFault) in _ = try disk.create(path, life) }
    }

    /// Removes a file if it exists.
    package func remove(_ path: String) throws(StoreError) {
        try translating { () throws(DiskFault) in
            do throws(DiskFault) {
                try disk.remove(path, life)
            } catch {
                guard error == .missing else { throw error }
            }
        }
    }

    package func rename(_ path: String, to other: String) throws(StoreError) {
        try translating { () throws(DiskFault) in try disk.rename(path, to: other, life) }
    }

    /// Makes a file's content durable.
    package func syncFile(_ path: String) throws(StoreError) {
        try translating { () throws(DiskFault) in
            try disk.sync(try disk.inode(path, life), life)
        }
    }

    /// Makes directory entries durable.
    package func syncDirectory(_ path: String) throws(StoreError) {
        try translating { () throws(DiskFault) in try disk.syncNames(life) }
    }

    private func translating<Value>(
        _ body: () throws(DiskFault) -> Value
    ) throws(StoreError) -> Value {
        do {
            return try body()
        } catch {
            if error == .full { throw .diskFull }
            throw .inputOutput(code: 5, message: "simulated: \(error)")
        }
    }
}
