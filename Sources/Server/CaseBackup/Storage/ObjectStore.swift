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

/// A local or mounted directory. Only the node's user can read its files.
struct DirectoryStore: ObjectStore {
    let root: String
    private let files = SystemFiles()

    func put(_ bytes: [UInt8], as name: String) throws {
        let path = "\(root)/\(name)"
        let folder = (path as NSString).deletingLastPathComponent
        try make(folder)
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

    private func make(_ folder: String) throws {
        guard try !isThere(folder) else { return }
        let parent = (folder as NSString).deletingLastPathComponent
        try make(parent)
        guard mkdir(folder, 0o700) == 0 || errno == EEXIST else { throw failure(folder) }
        try files.syncDirectory(parent)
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
