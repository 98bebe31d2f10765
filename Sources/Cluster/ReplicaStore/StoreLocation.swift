/// The location of a store's file: its directory, name and SQLite VFS.
///
/// The file is opened through a `file:` URI, so the simulator can select its VFS by name without
/// other code changes.
package struct StoreLocation: Hashable, Sendable {
    /// The directory's path, without a slash at its end.
    package let directory: String
    /// The file's name without `.sqlite`.
    package let name: String
    /// The name of a VFS registered with SQLite, or nil for the default VFS.
    package let vfs: String?

    /// Creates a location without accessing the file system.
    package init(directory: String, name: String, vfs: String? = nil) {
        self.directory = directory
        self.name = name
        self.vfs = vfs
    }

    /// The file's plain path.
    package var path: String { "\(directory)/\(name).sqlite" }

    /// The path of SQLite's write-ahead log.
    package var walPath: String { path + "-wal" }

    /// The path of the write-ahead log's shared-memory index.
    var sharedMemoryPath: String { path + "-shm" }

    /// The URI passed to SQLite.
    package var uri: String {
        let escaped = Self.percentEncoded(path)
        guard let vfs else { return "file:\(escaped)" }
        return "file:\(escaped)?vfs=\(Self.percentEncoded(vfs))"
    }

    /// Returns a location with the same directory and VFS but a different file name.
    func named(_ name: String) -> StoreLocation {
        StoreLocation(directory: directory, name: name, vfs: vfs)
    }

    /// Escapes the characters that are special in SQLite URIs.
    private static func percentEncoded(_ text: String) -> String {
        var encoded: [UInt8] = []
        let digits = Array("0123456789ABCDEF".utf8)
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "%"), UInt8(ascii: "?"), UInt8(ascii: "#"), UInt8(ascii: "&"):
                encoded += [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
            default: encoded.append(byte)
            }
        }
        return String(decoding: encoded, as: UTF8.self)
    }
}
