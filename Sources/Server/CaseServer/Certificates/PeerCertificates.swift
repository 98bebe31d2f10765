import Foundation
import Glibc
import HTTP2Server
import HTTP2Transport
import Primitives
import ShardRuntime

/// The credentials with which this node authenticates to its peers and verifies them.
enum PeerCertificates {
    /// The way in which peer links are secured.
    enum Protection {
        /// Unencrypted links between nodes on one machine, used in tests. The value is the hash of
        /// their shared secret.
        case secret(SHA256Digest)
        case certificates(certificate: PEMSource, key: PEMSource, roots: PEMSource)
    }

    /// Returns the configured peer credentials. If none are configured, a node without peers issues
    /// itself a certificate from its own CA, so that other nodes can join later without a restart.
    /// - Returns: nil if the node can't talk to peers: either it has peers but no credentials, or
    ///   its CA key was removed.
    static func find(
        _ configuration: NodeConfiguration,
        _ directory: DataDirectory,
        hosts: [String] = [],
        isAlone: Bool = true
    ) throws -> Protection? {
        if configuration.hasPeerTLS {
            return .certificates(
                certificate: .file(configuration.peerCertificatePath),
                key: .file(configuration.peerKeyPath),
                roots: .file(configuration.peerRootsPath)
            )
        }
        if !configuration.peerSecretPath.isEmpty {
            return .secret(try secret(configuration.peerSecretPath))
        }
        let files = Files(directory: directory.tlsPath)
        if access(files.certificate, F_OK) != 0 {
            guard isAlone else { return nil }
            try NodeTLS.makeIfMissing(directory.tlsPath, hosts: hosts)
            guard access(files.authorityKey, R_OK) == 0 else { return nil }
            try make(configuration, directory)
        }
        return .certificates(
            certificate: .file(files.certificate),
            key: .file(files.key),
            roots: .file(files.authority)
        )
    }

    private static func secret(_ path: String) throws(ConfigurationError) -> SHA256Digest {
        func invalid(_ reason: String) -> ConfigurationError {
            ConfigurationError(option: "peer-secret-file", reason: "\(path): \(reason)")
        }
        var status = stat()
        guard stat(path, &status) == 0 else { throw invalid(String(cString: strerror(errno))) }
        guard status.st_mode & 0o077 == 0 else {
            throw invalid("must be readable only by its owner: chmod 600")
        }
        let bytes: Data
        do {
            bytes = try Data(contentsOf: URL(filePath: path))
        } catch { throw invalid("can't be read: \(error.localizedDescription)") }
        guard bytes.count >= secretBytesMin else {
            throw invalid("has fewer than \(secretBytesMin) bytes")
        }
        return SHA256Digest(hashing: [UInt8](bytes))
    }

    /// The minimum length of the secret in bytes, so that it can't be guessed.
    private static let secretBytesMin = 32

    private struct Files {
        let directory: String
        var authority: String { directory + "/ca.pem" }
        var authorityKey: String { directory + "/ca.key" }
        var certificate: String { directory + "/peer.pem" }
        var key: String { directory + "/peer.key" }
    }

    /// Issues the node's peer certificate with its own authority, for `key` or for a new key.
    static func make(
        _ configuration: NodeConfiguration,
        _ directory: DataDirectory,
        key: PrivateKey? = nil
    ) throws {
        let files = Files(directory: directory.tlsPath)
        let name = PeerName.of(directory.nodeID, in: configuration.clusterToken)
        guard let authority = try NodeTLS.authority(in: files.directory) else {
            throw DataDirectoryError.damaged(path: files.authority, reason: "is missing")
        }
        let issued = try authority.issue(
            CertificateRequest(
                commonName: "casenode",
                dnsNames: [name],
                usage: .both,
                days: NodeTLS.certificateDays
            ),
            for: key
        )
        // Write the key first. If the process stops between the two writes, the next start finds no
        // certificate and generates both files again.
        try DataDirectory.writeDurably(issued.keyPEM, to: files.key, mode: 0o600)
        try DataDirectory.writeDurably(issued.certificatePEM, to: files.certificate, mode: 0o644)
    }
}
