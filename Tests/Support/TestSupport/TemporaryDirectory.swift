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

    /// Returns the arguments that let loopback nodes authenticate each other without TLS, using a
    /// secret stored in this directory.
    package func peerSecret() throws -> [String] {
        let file = path + "/peer.secret"
        if !FileManager.default.fileExists(atPath: file) {
            let secret = Data((0..<32).map { _ in UInt8.random(in: .min ... .max) })
            guard
                FileManager.default.createFile(
                    atPath: file,
                    contents: secret,
                    attributes: [.posixPermissions: 0o600]
                )
            else { throw CocoaError(.fileWriteUnknown) }
        }
        return ["--peer-secret-file", file]
    }

    deinit {
        do {
            try FileManager.default.removeItem(atPath: path)
        } catch {
            FileHandle.standardError.write(Data("left behind: \(path)\n".utf8))
        }
    }
}
