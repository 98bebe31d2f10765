import Foundation

/// A unique temporary directory that is deleted when this object is released.
package final class TemporaryDirectory: Sendable {
    package let path: String

    /// Creates the directory on disk.
    package init() throws {
        let url = FileManager.default.temporaryDirectory
            .appending(path: "casecluster-\(UUID().uuidString.prefix(13))")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
        path = url.path(percentEncoded: false)
    }

    /// Writes a file and returns its path.
    @discardableResult
    package func write(_ text: String, to name: String) throws -> String {
        try Data(text.utf8).write(to: URL(filePath: "\(path)/\(name)"))
        return "\(path)/\(name)"
    }

    /// Writes a new secret for `--cluster-secret-file`, and returns its path.
    package func writeClusterSecret() throws -> String {
        let bytes = (0..<32).map { _ in UInt8.random(in: 0...255) }
        return try write(Data(bytes).base64EncodedString(), to: "cluster.secret")
    }

    deinit {
        do {
            try FileManager.default.removeItem(atPath: path)
        } catch {
            FileHandle.standardError.write(Data("left behind: \(path)\n".utf8))
        }
    }
}
