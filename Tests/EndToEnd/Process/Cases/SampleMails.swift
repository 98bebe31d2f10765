import Foundation

/// Sample mails from real mail programs. They are not in the repository. An environment variable
/// names their folder, which must exist if the variable is set.
enum SampleMails {
    struct Mail: Sendable {
        let name: String
        let bytes: [UInt8]

        /// The offset at which the header ends. Any sender field lies before it.
        var headerEnd: Int {
            for position in bytes.indices.dropLast() where bytes[position] == 10 {
                let next = bytes[position + 1]
                if next == 10 || next == 13 { return position + 1 }
            }
            return bytes.count
        }

        /// The offset at which the value of the first sender field starts.
        var senderStart: Int {
            var start = 0
            for line in bytes.split(separator: 10, omittingEmptySubsequences: false) {
                let text = String(decoding: line.prefix(16), as: UTF8.self).lowercased()
                for field in ["from:", "sender:", "reply-to:", "return-path:"]
                where text.hasPrefix(field) {
                    return start + field.utf8.count
                }
                start += line.count + 1
            }
            return bytes.count
        }
    }

    struct Missing: Error, CustomStringConvertible {
        let path: String
        var description: String { "CASECLUSTER_SHARED is set, but there are no mails in \(path)" }
    }

    static let shared = ProcessInfo.processInfo.environment["CASECLUSTER_SHARED"]

    static func all() throws -> [Mail] {
        let path = (shared ?? "") + "/intake/mail"
        guard FileManager.default.fileExists(atPath: path) else { throw Missing(path: path) }
        let mails = try FileManager.default.contentsOfDirectory(atPath: path)
            .filter { $0.hasSuffix(".eml") }
            .sorted()
            .map {
                Mail(name: $0, bytes: Array(try Data(contentsOf: URL(filePath: "\(path)/\($0)"))))
            }
        guard !mails.isEmpty else { throw Missing(path: path) }
        return mails
    }
}
