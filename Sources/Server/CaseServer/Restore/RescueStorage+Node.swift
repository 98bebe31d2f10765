import CaseBackup
import CaseServices
import Foundation

extension RescueStorage {
    /// Keeps the rescue file in a data directory.
    init(_ directory: DataDirectory, clusterSecret: @escaping @Sendable () -> [UInt8]?) {
        let (path, tls) = (directory.path + "/rescue.json", directory.tlsPath)
        self.init {
            var file = RescueFile()
            file.clusterSecret = clusterSecret().map { Data($0) }
            guard access(tls + "/ca.key", R_OK) == 0 else { return file }
            file.authority = try String(contentsOfFile: tls + "/ca.pem", encoding: .utf8)
            file.authorityKey = try String(contentsOfFile: tls + "/ca.key", encoding: .utf8)
            return file
        } save: { bytes in
            guard try DataDirectory.contents(path) != bytes else { return }
            try DataDirectory.writeDurably(bytes, to: path, mode: 0o600)
        }
    }
}
