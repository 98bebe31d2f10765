import CaseStore
import Foundation
import ReplicaStore

/// Stores named objects in folders. Every method is blocking and thread-safe.
protocol ObjectStore: Sendable {
    /// Stores an object atomically and durably, replacing any of the same name.
    func put(_ bytes: [UInt8], as name: String) throws
    /// Returns nil if there is no such object.
    func get(_ name: String) throws -> [UInt8]?
    /// Returns the sorted names of a folder's objects and subfolders, relative to that folder.
    func list(_ folder: String) throws -> [String]
    /// Removes an object if it exists.
    func remove(_ name: String) throws
}

/// A local or mounted directory. Only the node's user can read its files. Its first object must lie
/// in the root, as the manifest does.
struct DirectoryStore: ObjectStore {
    let root: String
    private let files = SystemFiles()

    func put(_ bytes: [UInt8], as name: String) throws {
        let path = "\(root)/\(name)"
        let folder = (path as NSString).deletingLastPathComponent
        if name.contains("/") {
            try makeInside((name as NSString).deletingLastPathComponent)
        } else {
            try make(root)
        }
        let temporary = "\(folder)/.\(UUID())"
        let descriptor = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0, let stream = fdopen(descriptor, "w") else { throw failure(folder) }
        defer { fclose(stream) }
        guard fwrite(bytes, 1, bytes.count, stream) == bytes.count, fflush(stream) == 0,
            fsync(fileno(stream)) == 0, rename(temporary, path) == 0
        else {
            defer { unlink(temporary) }
            throw failure(folder)
        }
        try files.syncDirectory(folder)
    }

    func get(_ name: String) throws -> [UInt8]? {
        let path = "\(root)/\(name)"
        guard try isThere(path) else { return nil }
        var file = stat()
        guard stat(path, &file) == 0 else { throw failure(path) }
        guard file.st_mode & S_IFMT == S_IFREG, file.st_size <= BackupLimits.objectBytesMax else {
            throw Damage("\(path) is too large, or is not a file")
        }
        do { return Array(try Data(contentsOf: URL(filePath: path))) } catch {
            guard try isThere(path) else { return nil }
            throw Damage("\(path) can't be read")
        }
    }

    func list(_ folder: String) throws -> [String] {
        let path = "\(root)/\(folder)"
        guard try isThere(path) else { return [] }
        return try files.names(in: path).filter { !$0.hasPrefix(".") && $0 != "lost+found" }
    }

    func remove(_ name: String) throws {
        let path = "\(root)/\(name)"
        try files.remove(path)
        // Remove the folder if it is now empty, as S3 does. If it still has files, `rmdir` fails
        // harmlessly.
        rmdir((path as NSString).deletingLastPathComponent)
    }

    /// Makes a folder of the backup. A volume that is unmounted during a round leaves no root, or an
    /// empty one. Objects that were written there would count as stored, and be missing later.
    private func makeInside(_ folder: String) throws {
        guard try !isThere("\(root)/\(folder)") else { return }
        if folder.contains("/") {
            try makeInside((folder as NSString).deletingLastPathComponent)
        } else if try list("").isEmpty {
            throw BackupError.noBackup(in: root)
        }
        try makeOne("\(root)/\(folder)")
    }

    private func make(_ path: String) throws {
        guard try !isThere(path) else { return }
        try make((path as NSString).deletingLastPathComponent)
        try makeOne(path)
    }

    private func makeOne(_ path: String) throws {
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else { throw failure(path) }
        try files.syncDirectory((path as NSString).deletingLastPathComponent)
    }

    private func isThere(_ path: String) throws -> Bool {
        if access(path, R_OK) == 0 { return true }
        guard errno == ENOENT else { throw failure(path) }
        return false
    }

    private func failure(_ path: String) -> BackupError {
        BackupError("\(path): \(String(cString: strerror(errno)))")
    }
}
