import Foundation
import Glibc
import HTTP2Server
import HTTP2Transport
import Primitives
import ShardRuntime

/// Provides the node's certificates. The node generates its own, and a certificate authority (CA),
/// on its first start. An operator's certificate is for the desk alone: it has only the public name,
/// and `casectl` calls a node by any of its names.
enum NodeTLS {
    /// A certificate's validity in days: two years, as was once usual for public certificate
    /// authorities.
    static let certificateDays = 730
    /// The authority's validity in days.
    static let authorityDays = 3_650

    /// Returns the paths of the desk's certificate and key: the configured ones, or the node's own.
    /// Nil without TLS.
    static func deskFiles(
        _ configuration: NodeConfiguration,
        _ directory: DataDirectory
    ) -> (path: String, key: String)? {
        if configuration.plaintext { return nil }
        guard configuration.certificatePath.isEmpty else {
            return (configuration.certificatePath, configuration.keyPath)
        }
        return (directory.tlsPath + "/node.pem", directory.tlsPath + "/node.key")
    }

    /// Loads the node's own certificate for the clients' port, and generates it if it is missing.
    static func context(_ parts: NodeAssembly) throws -> TLSContext? {
        let (configuration, folder) = (parts.configuration, parts.directory.tlsPath)
        guard !configuration.plaintext else { return nil }
        try makeIfMissing(folder, hosts: parts.hosts)
        let roots = configuration.clientRootsPath
        return try load(
            roots.isEmpty ? "data-directory" : "client-roots",
            [folder, roots],
            .server(
                certificate: .file(folder + "/node.pem"),
                key: .file(folder + "/node.key"),
                clientRoots: roots.isEmpty ? nil : .file(roots),
                clients: roots.isEmpty ? .none : .required
            )
        )
    }

    /// Loads the configured certificate, so that unusable files stop the start. Nil without one.
    static func configured(_ configuration: NodeConfiguration) throws -> TLSContext? {
        let (certificate, key) = (configuration.certificatePath, configuration.keyPath)
        if certificate.isEmpty { return nil }
        for (option, path) in [("certificate", certificate), ("key", key)] {
            _ = try NodeOption.contents(ofFile: path, for: option)
        }
        return try load(
            "certificate",
            [certificate, key],
            .server(certificate: .file(certificate), key: .file(key))
        )
    }

    /// Creates a context. If a file is unusable, the error names the option and the paths.
    private static func load(
        _ option: String,
        _ paths: [String],
        _ settings: TLSConfiguration
    ) throws -> TLSContext {
        do {
            return try TLSContext(settings)
        } catch {
            switch error {
            case .file(let path, let code):
                throw ConfigurationError(
                    option: option,
                    reason: "\(path): \(String(cString: strerror(code)))"
                )
            case .badCertificate(let reason):
                let places = paths.filter { !$0.isEmpty }.joined(separator: " or ")
                throw ConfigurationError(option: option, reason: "\(places): \(reason)")
            default: throw error
            }
        }
    }

    /// Generates the CA and the certificate if they are missing. Reissues the certificate if the
    /// node has new host names. Never replaces a certificate that an operator installed.
    static func makeIfMissing(_ path: String, hosts: [String]) throws {
        guard access(path + "/node.pem", F_OK) != 0 else { return try renameIfNeeded(path, hosts) }
        if access(path + "/ca.pem", F_OK) != 0 { try install(makeAuthority(), in: path) }
        guard let authority = try authority(in: path) else {
            throw DataDirectoryError.damaged(path: path, reason: "has neither node.pem nor ca.key")
        }
        try DataDirectory.mark(path + "/node.names", true)
        try issue(authority, path, hosts)
    }

    static func makeAuthority() throws -> CertificateAuthority {
        try .make(commonName: "CaseCluster local authority", days: authorityDays)
    }

    /// Returns the authority in a folder, or nil if its certificate or its key is missing.
    static func authority(in path: String) throws -> CertificateAuthority? {
        guard access(path + "/ca.key", R_OK) == 0,
            let key = try DataDirectory.contents(path + "/ca.key"),
            let certificate = try DataDirectory.contents(path + "/ca.pem")
        else { return nil }
        return try CertificateAuthority(certificatePEM: certificate, keyPEM: key)
    }

    /// Makes `authority` the node's own, and drops the certificates of any other. `ca.pem` is
    /// written last, so an interrupted call leaves no authority.
    static func install(_ authority: CertificateAuthority, in path: String) throws {
        guard try self.authority(in: path)?.keyPEM != authority.keyPEM else { return }
        try DataDirectory.makeDirectoryDurably(path)
        for name in ["node.pem", "peer.pem", "ca.pem"] {
            try DataDirectory.removeDurably("\(path)/\(name)")
        }
        try DataDirectory.writeDurably(authority.keyPEM, to: path + "/ca.key", mode: 0o600)
        try DataDirectory.writeDurably(authority.certificatePEM, to: path + "/ca.pem", mode: 0o644)
    }

    /// Renews the certificates that the node's own authority has signed, in the last third of their
    /// lifetime. The keys stay.
    static func renewIfDue(in path: String) throws {
        guard let authority = try authority(in: path) else { return }
        for (name, days) in [
            ("ca", authorityDays), ("node", certificateDays), ("peer", certificateDays),
        ] {
            let file = "\(path)/\(name).pem"
            guard let old = try DataDirectory.contents(file),
                let new = try authority.extendIfDue(old, days: days)
            else { continue }
            try DataDirectory.writeDurably(new, to: file, mode: 0o644)
        }
    }

    /// Issues the node's certificate and key. The file `node.names` is filled last, to mark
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

    /// Issues the certificate with which the node identifies itself to its peers.
    static func issuePeer(_ directory: DataDirectory, key: PrivateKey) throws {
        let path = directory.tlsPath
        guard let authority = try authority(in: path) else {
            throw DataDirectoryError.damaged(path: path + "/ca.pem", reason: "is missing")
        }
        let request = CertificateRequest(
            commonName: "casenode",
            dnsNames: [PeerName.of(directory.nodeID)],
            usage: .both,
            days: certificateDays
        )
        let issued = try authority.issue(request, for: key)
        // The key is written first, because a start that finds no certificate issues one again.
        try DataDirectory.writeDurably(issued.keyPEM, to: path + "/peer.key", mode: 0o600)
        try DataDirectory.writeDurably(issued.certificatePEM, to: path + "/peer.pem", mode: 0o644)
    }

    private static func renameIfNeeded(_ path: String, _ hosts: [String]) throws {
        guard let text = try DataDirectory.contents(path + "/node.names") else { return }
        let names = String(decoding: text, as: UTF8.self).split(separator: "\n").map(String.init)
        guard !Set(hosts).isSubset(of: names), let authority = try authority(in: path) else {
            return
        }
        try issue(authority, path, hosts + names)
    }
}
