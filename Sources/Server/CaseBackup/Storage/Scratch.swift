import Foundation

/// A private directory for the temporary files of one job.
package struct Scratch: Sendable {
    /// The disk space that a job must leave free, so that it can't fill a running node's disk.
    private static let reserveBytes: UInt64 = 256 << 20

    package let path: String

    /// Runs `body` in an empty directory. Removes the directory afterwards, because it holds
    /// customer data.
    package static func with<Value>(
        _ path: String,
        _ body: (Scratch) throws -> Value
    ) throws -> Value {
        try empty(path)
        let result = Result { try body(Scratch(path: path)) }
        try remove(path)
        return try result.get()
    }

    /// Creates a private directory, in place of any that exists.
    package static func empty(_ path: String) throws {
        try remove(path)
        try FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
    }

    /// Removes a directory if it exists.
    package static func remove(_ path: String) throws {
        if FileManager.default.fileExists(atPath: path) {
            try FileManager.default.removeItem(atPath: path)
        }
    }

    func requireFreeSpace(for bytes: UInt64 = 0) throws {
        var disk = statvfs()
        guard statvfs(path, &disk) == 0,
            UInt64(disk.f_bavail) * UInt64(disk.f_frsize) >= bytes + Self.reserveBytes
        else {
            throw BackupError("\(path): the disk has too little free space")
        }
    }
}
