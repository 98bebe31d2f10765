import Foundation

/// Helpers that read files and standard input with a size limit.
enum Files {
    /// Bytes read at a time.
    static let chunkBytes = 64 * 1_024

    /// Reads a whole file, or standard input if `path` is `-`.
    static func read(_ path: String, bytesMax: Int) throws(Failure) -> [UInt8] {
        var bytes: [UInt8] = []
        try chunks(path) { (chunk) throws(Failure) in
            bytes += chunk
            guard bytes.count <= bytesMax else {
                throw Failure(.badInput, "\(name(path)): more than \(bytesMax) bytes")
            }
        }
        return bytes
    }

    /// The size limit of a file with a password or a key.
    private static let secretBytesMax = 4_096

    /// Reads a password or a key: the file's first line.
    static func secret(in path: String) throws -> String {
        String(
            String(decoding: try read(path, bytesMax: secretBytesMax), as: UTF8.self).prefix {
                !$0.isNewline
            }
        )
    }

    /// Reads a file and passes each chunk to `take`.
    static func chunks(
        _ path: String,
        _ take: ([UInt8]) throws(Failure) -> Void
    ) throws(Failure) {
        let handle = try open(path)
        defer { close(handle, path) }
        while true {
            let chunk = try next(handle, path)
            guard !chunk.isEmpty else { return }
            try take(chunk)
        }
    }

    /// Opens a file for reading.
    static func open(_ path: String) throws(Failure) -> FileHandle {
        if path == "-" { return .standardInput }
        var isDirectory: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) else {
            throw Failure(.notFound, "\(path): no such file")
        }
        guard !isDirectory.boolValue, let handle = FileHandle(forReadingAtPath: path) else {
            throw Failure(
                .badInput,
                "\(path): can't be read: is it a file, and do you have permission?"
            )
        }
        return handle
    }

    /// Reads the next chunk. Returns an empty array at the end of the file.
    static func next(_ handle: FileHandle, _ path: String) throws(Failure) -> [UInt8] {
        do {
            return Array(try handle.read(upToCount: chunkBytes) ?? Data())
        } catch {
            throw Failure(.badInput, "\(name(path)): can't be read: \(error.localizedDescription)")
        }
    }

    /// Closes a handle returned by `open`. A failure is only reported, because a read-only file
    /// can't lose data.
    static func close(_ handle: FileHandle, _ path: String) {
        guard path != "-" else { return }
        do { try handle.close() } catch { Terminal.note("\(path): \(error.localizedDescription)") }
    }

    /// Returns the name to use for `path` in messages.
    static func name(_ path: String) -> String { path == "-" ? "standard input" : path }

    /// Fails if there is a file already: secrets are never overwritten.
    static func requireAbsent(_ path: String) throws(Failure) {
        guard access(path, F_OK) != 0 else {
            throw Failure(.badInput, "\(path): already exists; name a new file")
        }
    }

    /// Writes `text` to a new file that only its owner can read. Never overwrites a file.
    static func writeSecret(_ text: String, to path: String) throws(Failure) {
        let descriptor = path.withCString {
            Foundation.open($0, O_WRONLY | O_CREAT | O_EXCL, 0o600)
        }
        guard descriptor >= 0 else {
            throw Failure(.badInput, "\(path): \(String(cString: strerror(errno)))")
        }
        let handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        do {
            try handle.write(contentsOf: Data(text.utf8))
            try handle.synchronize()
            try handle.close()
        } catch {
            throw Failure(.badInput, "\(path): \(error.localizedDescription)")
        }
    }
}
