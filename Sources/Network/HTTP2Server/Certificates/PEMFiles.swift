import HTTP2Transport

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Writes certificates and keys to files.
package enum PEMFiles {
    /// Writes a world-readable certificate file. Fails if the file exists.
    package static func write(certificate: [UInt8], to path: String) throws(TransportError) {
        try write(certificate, to: path, mode: 0o644)
    }

    /// Writes a key to a file created with mode 0600. Fails if the file exists, so that a mistyped
    /// command can't overwrite a key.
    package static func write(key: [UInt8], to path: String) throws(TransportError) {
        try write(key, to: path, mode: 0o600)
    }

    /// Atomically replaces a certificate file. The new file is world-readable.
    package static func replace(certificate: [UInt8], at path: String) throws(TransportError) {
        let temporary = path + ".new"
        // Remove any leftover of an interrupted renewal.
        guard unlink(temporary) == 0 || errno == ENOENT else {
            throw .file(path: temporary, errno: errno)
        }
        try write(certificate, to: temporary, mode: 0o644)
        guard rename(temporary, path) == 0 else { throw .file(path: path, errno: errno) }
    }

    private static func write(
        _ bytes: [UInt8],
        to path: String,
        mode: mode_t
    ) throws(TransportError) {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
        guard descriptor >= 0 else { throw .file(path: path, errno: errno) }
        defer { close(descriptor) }
        // Set the exact mode, because the umask may have removed permissions.
        guard fchmod(descriptor, mode) == 0 else { throw .file(path: path, errno: errno) }
        var offset = 0
        while offset < bytes.count {
            let count = bytes.withUnsafeBytes { raw in
                #if canImport(Glibc)
                Glibc.write(descriptor, raw.baseAddress.map { $0 + offset }, raw.count - offset)
                #else
                Darwin.write(descriptor, raw.baseAddress.map { $0 + offset }, raw.count - offset)
                #endif
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .file(path: path, errno: errno) }
            offset += count
        }
        guard fsync(descriptor) == 0 else { throw .file(path: path, errno: errno) }
    }
}
