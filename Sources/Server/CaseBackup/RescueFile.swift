import CaseAPI
import Foundation
import Primitives

/// All that a restore or a new node needs besides the backup. Every node keeps it up to date as
/// `rescue.json`, and the operator keeps a copy. No call returns it, because it opens the mailboxes.
package struct RescueFile: Codable, Equatable, Sendable {
    /// A backup's place, and the secrets that open it. Unused values are empty.
    package struct Backup: Codable, Equatable, Sendable {
        package var location, endpoint, region, accessKey, secret, sessionToken, key: String

        package init(_ target: StorageTarget, secret: String, sessionToken: String, key: String) {
            (location, endpoint, region, accessKey) = (
                target.location, target.endpoint, target.region, target.accessKey
            )
            (self.secret, self.sessionToken, self.key) = (secret, sessionToken, key)
        }
    }

    private static let bytesMax = 64 << 10

    private var caseclusterRescueFile = 1
    package var backup: Backup?
    package var clusterSecret: Data?
    /// The certificate authority in PEM, if the node has its key.
    package var authority: String?
    package var authorityKey: String?
    /// The keys of `secret.keys`.
    package var secretKeys: [Data] = []

    package init() {}

    package init(_ bytes: [UInt8]) throws(BackupError) {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        // The decoder's error is dropped, because it may quote a secret.
        guard bytes.count <= Self.bytesMax,
            let file = try? decoder.decode(Self.self, from: Data(bytes))
        else {
            throw BackupError("is no rescue file, or is damaged")
        }
        guard file.caseclusterRescueFile == 1 else { throw BackupError("needs a newer casenode") }
        guard file.secretKeys.allSatisfy({ $0.count == SealedBytes.keyBytes }) else {
            throw BackupError("is damaged: secret_keys has a key of the wrong length")
        }
        self = file
    }

    /// True if the bytes are meant as a rescue file, even a damaged one.
    package static func isOne(_ bytes: [UInt8]) -> Bool {
        let text = String(decoding: bytes, as: UTF8.self)
        return text.contains("casecluster_rescue_file") || text.contains("\"authority\"")
    }

    /// Reads a small file, which may be a pipe.
    package static func contents(_ path: String) throws(BackupError) -> [UInt8] {
        guard let stream = fopen(path, "re") else {
            throw BackupError(String(cString: strerror(errno)))
        }
        defer { fclose(stream) }
        var bytes = [UInt8](repeating: 0, count: bytesMax + 1)
        let count = fread(&bytes, 1, bytes.count, stream)
        guard ferror(stream) == 0 else { throw BackupError(String(cString: strerror(errno))) }
        guard count <= bytesMax else { throw BackupError("has more than \(bytesMax) bytes") }
        return Array(bytes[..<count])
    }

    package func encoded() throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return Array(try encoder.encode(self)) + Array("\n".utf8)
    }

    /// Names the parts of `current` that this copy lacks. Certificates are renewed, so they may differ.
    package func lacks(of current: RescueFile) -> [String] {
        func place(_ backup: Backup?) -> [String?] {
            [backup?.location, backup?.endpoint, backup?.region]
        }
        func access(_ backup: Backup?) -> [String?] {
            [backup?.accessKey, backup?.secret, backup?.sessionToken]
        }
        let parts: [(name: String, isThere: Bool)] = [
            ("backup location", place(backup) == place(current.backup)),
            ("backup key", backup?.key == current.backup?.key),
            ("S3 credentials", backup == nil || access(backup) == access(current.backup)),
            ("cluster secret", [nil, clusterSecret].contains(current.clusterSecret)),
            ("certificate authority", [nil, authorityKey].contains(current.authorityKey)),
            ("mailbox keys", current.secretKeys.allSatisfy(secretKeys.contains)),
        ]
        return parts.filter { !$0.isThere }.map(\.name)
    }
}
