import Foundation
import HTTP2Server
import HTTP2Transport
import TestSupport

/// A temporary folder with a server's certificate, key and trust roots. It is deleted when the
/// object is released.
struct PEMFolder {
    private let directory: TemporaryDirectory
    var certificate: String { directory.path + "/node.pem" }
    var key: String { directory.path + "/node.key" }
    var roots: String { directory.path + "/ca.pem" }

    init() throws { directory = try TemporaryDirectory() }

    /// Writes a certificate for `node.test` signed by `authority`, its key and the trust root.
    func put(_ authority: CertificateAuthority) throws {
        let issued = try authority.issue("node.test")
        try Data(issued.certificatePEM).write(to: URL(filePath: certificate))
        try Data(issued.keyPEM).write(to: URL(filePath: key))
        try Data(authority.certificatePEM).write(to: URL(filePath: roots))
    }

    func write(_ text: String, to path: String) throws {
        try Data(text.utf8).write(to: URL(filePath: path))
    }
}

extension CertificateAuthority {
    /// Issues a certificate for `name` that is valid for one day.
    func issue(_ name: String) throws -> IssuedCertificate {
        try issue(CertificateRequest(commonName: name, dnsNames: [name], usage: .both, days: 1))
    }
}
