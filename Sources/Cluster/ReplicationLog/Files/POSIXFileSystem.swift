import Glibc

/// A `LogFileSystem` backed by the operating system's files.
package struct POSIXFileSystem: LogFileSystem, Sendable {
    #if CASECLUSTER_FAULTS
    /// `CASECLUSTER_SKIP_SYNC=1` disables all syncs. Use it to check that a crash test really
    /// detects data loss. Production builds do not include this switch.
    static let skipsSync = getenv("CASECLUSTER_SKIP_SYNC").map { String(cString: $0) } == "1"
    #endif

    package init() {}

    /// Creates the directory and its parents with mode 0700, and syncs the parent of each new
    /// directory.
    package func makeDirectory(_ path: String) throws(LogError) {
        var made = path.hasPrefix("/") ? "/" : ""
        for part in path.split(separator: "/") {
            let parent = made.isEmpty ? "." : made
            made += made.isEmpty || made == "/" ? part : "/" + part
            if mkdir(made, 0o700) == 0 {
                try synchronizeDirectory(parent)
            } else if errno != EEXIST {
                throw failure(.open, made)
            }
        }
    }

    /// Lists the directory's entries, excluding `.` and `..`.
    package func list(_ directory: String) throws(LogError) -> [String] {
        guard let stream = opendir(directory) else {
            guard errno == ENOENT else { throw failure(.read, directory) }
            return []
        }
        defer { closedir(stream) }
        var names: [String] = []
        while true {
            errno = 0
            guard let entry = readdir(stream) else {
                guard errno == 0 else { throw failure(.read, directory) }
                return names
            }
            let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
                pointer.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { names.append(name) }
        }
    }

    /// Opens with O_CREAT and O_TRUNC, mode 0600.
    package func create(_ path: String) throws(LogError) -> any LogFile {
        try POSIXFile(path: path, flags: O_RDWR | O_CREAT | O_TRUNC)
    }

    /// Opens for reading and writing.
    package func open(_ path: String) throws(LogError) -> any LogFile {
        try POSIXFile(path: path, flags: O_RDWR)
    }

    package func remove(_ path: String) throws(LogError) {
        guard unlink(path) == 0 else { throw failure(.remove, path) }
    }

    package func rename(_ path: String, to newPath: String) throws(LogError) {
        guard Glibc.rename(path, newPath) == 0 else { throw failure(.rename, path) }
    }

    /// Calls fsync on the directory.
    package func synchronizeDirectory(_ path: String) throws(LogError) {
        #if CASECLUSTER_FAULTS
        if Self.skipsSync { return }
        #endif
        let descriptor = openWhenPossible(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(.synchronizeDirectory, path) }
        defer { Glibc.close(descriptor) }
        guard fsync(descriptor) == 0 else { throw failure(.synchronizeDirectory, path) }
    }

    /// Takes an exclusive `flock` without blocking.
    package func lock(_ path: String) throws(LogError) -> any LogFile {
        let file = try POSIXFile(path: path, flags: O_RDWR | O_CREAT)
        guard flock(file.descriptor, LOCK_EX | LOCK_NB) == 0 else {
            guard errno == EWOULDBLOCK else { throw failure(.open, path) }
            throw .locked(file: path)
        }
        return file
    }
}

/// Opens a file, retrying while the process or the system is out of descriptors. That condition is
/// temporary and is not a disk failure.
private func openWhenPossible(_ path: String, _ flags: Int32) -> Int32 {
    let pauseMicroseconds: UInt32 = 10_000
    while true {
        let descriptor = Glibc.open(path, flags, 0o600)
        guard descriptor < 0, errno == EMFILE || errno == ENFILE else { return descriptor }
        usleep(pauseMicroseconds)
    }
}

private func failure(_ operation: LogOperation, _ path: String) -> LogError {
    let code = errno
    return code == ENOSPC || code == EDQUOT
        ? .diskFull(file: path) : .io(operation, errno: code, file: path)
}

/// A `LogFile` backed by a file descriptor.
private final class POSIXFile: LogFile {
    private let path: String
    private(set) var descriptor: Int32

    init(path: String, flags: Int32) throws(LogError) {
        self.path = path
        descriptor = openWhenPossible(path, flags | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(.open, path) }
    }

    deinit { close() }

    func close() {
        guard descriptor >= 0 else { return }
        // A child process that is just starting shares the descriptor, and would keep its lock.
        flock(descriptor, LOCK_UN)
        // Ignore errors from `close`, because all data that must be durable has already been
        // synced.
        _ = Glibc.close(descriptor)
        descriptor = -1
    }

    func size() throws(LogError) -> UInt64 {
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw failure(.read, path) }
        return UInt64(status.st_size)
    }

    func read(
        into buffer: UnsafeMutableRawBufferPointer,
        at offset: UInt64
    ) throws(LogError) -> Int {
        var done = 0
        while done < buffer.count {
            let rest = UnsafeMutableRawBufferPointer(rebasing: buffer[done...])
            let count = pread(descriptor, rest.baseAddress, rest.count, off_t(offset) + off_t(done))
            if count == 0 { break }
            guard count > 0 || errno == EINTR else { throw failure(.read, path) }
            done += max(0, count)
        }
        return done
    }

    func write(_ bytes: UnsafeRawBufferPointer, at offset: UInt64) throws(LogError) {
        var done = 0
        while done < bytes.count {
            let rest = UnsafeRawBufferPointer(rebasing: bytes[done...])
            let count = pwrite(
                descriptor,
                rest.baseAddress,
                rest.count,
                off_t(offset) + off_t(done)
            )
            guard count > 0 || (count < 0 && errno == EINTR) else { throw failure(.write, path) }
            done += max(0, count)
        }
    }

    /// Calls fdatasync. A failure is never retried, not even EINTR, because the kernel may have
    /// dropped the dirty pages.
    func synchronize() throws(LogError) {
        #if CASECLUSTER_FAULTS
        if POSIXFileSystem.skipsSync { return }
        #endif
        guard fdatasync(descriptor) == 0 else {
            // Report even ENOSPC as an I/O error, not as a full disk. The file system may allocate
            // space only during the sync, so ENOSPC here means that data already written was lost.
            throw .io(.synchronize, errno: errno, file: path)
        }
    }

    func preallocate(bytes: UInt64) throws(LogError) {
        var code = posix_fallocate(descriptor, 0, off_t(bytes))
        while code == EINTR { code = posix_fallocate(descriptor, 0, off_t(bytes)) }
        guard code == 0 else {
            errno = code
            throw failure(.preallocate, path)
        }
    }
}
