import Foundation
import Glibc
import HTTP2Transport

/// Provides the node's certificate. Unless one is configured, the node generates a certificate and
/// a certificate authority (CA) on its first start.
enum NodeTLS {
    /// A certificate's validity in days: two years, as was once usual for public certificate
    /// authorities.
    static let certificateDays = 730
    /// The authority's validity in days.
    static let authorityDays = 3_650

    /// Returns the paths of the configured certificate and key, or by default the paths in the data
    /// directory. Nil without TLS.
    static func files(
        _ configuration: NodeConfiguration,
        _ directory: DataDirectory
    ) -> (path: String, key: String)? {
        if configuration.plaintext { return nil }
        guard configuration.certificatePath.isEmpty else {
            return (configuration.certificatePath, configuration.keyPath)
        }
        return (directory.tlsPath + "/node.pem", directory.tlsPath + "/node.key")
    }

    /// Loads the configured certificate. If none is configured, uses the one in the data directory,
    /// and generates that if it is missing.
    static func context(_ parts: NodeAssembly) throws -> TLSContext? {
        let (configuration, directory) = (parts.configuration, parts.directory)
        guard let (certificate, key) = files(configuration, directory) else { return nil }
        if configuration.certificatePath.isEmpty {
            try makeIfMissing(directory.tlsPath, hosts: parts.hosts)
        }
        let roots = configuration.clientRootsPath
        return try TLSContext(
            .server(
                certificate: .file(certificate),
                key: .file(key),
                clientRoots: roots.isEmpty ? nil : .file(roots),
                clients: roots.isEmpty ? .none : .required
            )
        )
    }

    /// Generates the CA and the certificate if they are missing. Reissues the certificate if the
    /// node has new host names. Never replaces a certificate that an operator installed.
    static func makeIfMissing(_ path: String, hosts: [String]) throws {
        guard access(path + "/node.pem", F_OK) != 0 else { return try renameIfNeeded(path, hosts) }
        // Build in a temporary directory and rename it, so that an interrupted first start leaves
        // no partial result.
        let temporary = path + ".new"
        let files = FileManager.default
        if files.fileExists(atPath: temporary) { try files.removeItem(atPath: temporary) }
        try files.createDirectory(
            atPath: temporary,
            withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o700]
        )
        let authority = try CertificateAuthority.make(
            commonName: "CaseCluster local authority",
            days: authorityDays
        )
        try PEMFiles.write(certificate: authority.certificatePEM, to: temporary + "/ca.pem")
        try PEMFiles.write(key: authority.keyPEM, to: temporary + "/ca.key")
        try issue(authority, temporary, hosts)
        guard rename(temporary, path) == 0 else {
            throw DataDirectoryError.io(path: path, reason: String(cString: strerror(errno)))
        }
    }

    /// Issues the node's certificate and key. The file `node.names` is written last, to mark
    /// completion. If the process is interrupted before that, the next start issues both again.
    private static func issue(
        _ authority: CertificateAuthority,
        _ path: String,
        _ hosts: [String]
    ) throws {
        let names = Set(["localhost", "127.0.0.1", "::1"] + hosts).sorted()
        let issued = try authority.issue(
            CertificateRequest(
                commonName: "casenode",
                dnsNames: names.filter { !IPAddress.isValid($0) },
                addresses: names.filter(IPAddress.isValid),
                usage: .both,
                days: certificateDays
            )
        )
        try DataDirectory.writeDurably(issued.keyPEM, to: path + "/node.key", mode: 0o600)
        try DataDirectory.writeDurably(issued.certificatePEM, to: path + "/node.pem", mode: 0o644)
        let text = names.joined(separator: "\n")
        try DataDirectory.writeDurably(Array(text.utf8), to: path + "/node.names", mode: 0o644)
    }

    private static func renameIfNeeded(_ path: String, _ hosts: [String]) throws {
        let files = FileManager.default
        guard files.fileExists(atPath: path + "/node.names"),
            files.fileExists(atPath: path + "/ca.key")
        else { return }
        let text = try String(contentsOfFile: path + "/node.names", encoding: .utf8)
        let names = text.split(separator: "\n").map(String.init)
        guard !Set(hosts).isSubset(of: names) else { return }
        let authority = try CertificateAuthority(
            certificatePEM: Array(try Data(contentsOf: URL(filePath: path + "/ca.pem"))),
            keyPEM: Array(try Data(contentsOf: URL(filePath: path + "/ca.key")))
        )
        try issue(authority, path, hosts + names)
    }
}
