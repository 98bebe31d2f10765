import Foundation
import HTTP2Transport

/// A temporary folder with a server's certificate, key and trust roots. It is deleted when the
/// object is released.
final class PEMFolder {
    let path: String
    var certificate: String { path + "/node.pem" }
    var key: String { path + "/node.key" }
    var roots: String { path + "/ca.pem" }

    init() throws {
        path = NSTemporaryDirectory() + "casecluster-pem-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
    }

    deinit {
        do {
            try FileManager.default.removeItem(atPath: path)
        } catch {
            // Ignore the error: the system cleans up temporary files.
        }
    }

    /// Writes a certificate for `node.test` signed by `authority`, its key and the trust root.
    func put(_ authority: CertificateAuthority) throws {
        let request = CertificateRequest(
            commonName: "node",
            dnsNames: ["node.test"],
            usage: .both,
            days: 1
        )
        let issued = try authority.issue(request)
        try Data(issued.certificatePEM).write(to: URL(filePath: certificate))
        try Data(issued.keyPEM).write(to: URL(filePath: key))
        try Data(authority.certificatePEM).write(to: URL(filePath: roots))
    }

    func write(_ text: String, to path: String) throws {
        try Data(text.utf8).write(to: URL(filePath: path))
    }
}
