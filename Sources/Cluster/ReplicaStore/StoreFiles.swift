import CSQLiteSettings

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// The file operations needed to install a snapshot. The simulator provides its own implementation.
package protocol StoreFiles: Sendable {
    /// The names in a directory, sorted by their bytes.
    func names(in directory: String) throws(StoreError) -> [String]
    func exists(_ path: String) throws(StoreError) -> Bool
    /// Creates an empty file unless the file exists.
    func make(_ path: String) throws(StoreError)
    /// Removes a file if it exists.
    func remove(_ path: String) throws(StoreError)
    /// Renames a file atomically, replacing any file at the destination.
    func rename(_ path: String, to other: String) throws(StoreError)
    /// Makes a file's content durable.
    func syncFile(_ path: String) throws(StoreError)
    /// Makes a directory's entries durable.
    func syncDirectory(_ path: String) throws(StoreError)
}

/// Implements `StoreFiles` on the real file system.
package struct SystemFiles: StoreFiles {
    package init() {}

    /// The names in a directory, sorted by their bytes.
    package func names(in directory: String) throws(StoreError) -> [String] {
        guard let stream = opendir(directory) else { throw failure("list", directory) }
        defer { closedir(stream) }
        var names: [String] = []
        while let entry = readdir(stream) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { bytes in
                String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
            }
            if name != ".", name != ".." { names.append(name) }
        }
        return names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }

    package func exists(_ path: String) throws(StoreError) -> Bool {
        guard access(path, F_OK) != 0 else { return true }
        guard errno == ENOENT else { throw failure("look for", path) }
        return false
    }

    /// Creates an empty file unless the file exists.
    package func make(_ path: String) throws(StoreError) {
        let flags = O_WRONLY | O_CREAT | O_CLOEXEC
        let descriptor = casecluster_open_when_possible(path, flags, 0o644)
        guard descriptor >= 0 else { throw failure("make", path) }
        close(descriptor)
    }

    /// Removes a file if it exists.
    package func remove(_ path: String) throws(StoreError) {
        guard unlink(path) == 0 || errno == ENOENT else { throw failure("remove", path) }
    }

    /// Renames a file, replacing any file at the destination.
    package func rename(_ path: String, to other: String) throws(StoreError) {
        #if canImport(Glibc)
        let code = Glibc.rename(path, other)
        #elseif canImport(Musl)
        let code = Musl.rename(path, other)
        #else
        let code = Darwin.rename(path, other)
        #endif
        guard code == 0 else { throw failure("rename", path) }
    }

    /// Makes a file's content durable.
    package func syncFile(_ path: String) throws(StoreError) { try sync(path, O_RDWR) }

    /// Makes a directory's entries durable.
    package func syncDirectory(_ path: String) throws(StoreError) {
        try sync(path, O_RDONLY | O_DIRECTORY)
    }

    private func sync(_ path: String, _ flags: Int32) throws(StoreError) {
        let descriptor = casecluster_open_when_possible(path, flags | O_CLOEXEC, 0)
        guard descriptor >= 0 else { throw failure("open", path) }
        let code = fsync(descriptor)
        let failed = code == 0 ? nil : failure("sync", path)
        close(descriptor)
        if let failed { throw failed }
    }

    private func failure(_ action: String, _ path: String) -> StoreError {
        errno == ENOSPC ? .diskFull : .inputOutput(code: errno, message: "\(action) \(path)")
    }
}
