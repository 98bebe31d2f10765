import CaseDirectory
import CaseServices
import CaseStore
import Glibc
import HTTP2Server
import HTTP2Transport
import Primitives

/// The files by which an empty directory becomes a member's.
///
/// The whole response is saved first, and deleted before the node takes part. A crash therefore
/// leaves an empty node or a member, and a key that has voted never asks for admission again.
struct AdmissionFiles: Sendable {
    /// The files that may be there before the directory has an identity.
    static let pending = ["admission.next", "admission.key"]

    let configuration: NodeConfiguration

    private func path(_ name: String) -> String { "\(configuration.dataDirectory)/\(name)" }
    private func read(_ name: String) throws -> [UInt8]? { try DataDirectory.contents(path(name)) }

    private func write(_ bytes: [UInt8], to name: String) throws {
        try DataDirectory.writeDurably(bytes, to: path(name), mode: 0o600)
    }

    var isEmpty: Bool {
        ["identity", "restored", "admission.next"].allSatisfy { access(path($0), F_OK) != 0 }
    }

    /// Returns the key with which an empty node asks for admission.
    func newKey() throws -> PrivateKey {
        let key = try PrivateKey(pem: read("admission.key"))
        try write(key.pem, to: "admission.key")
        return key
    }

    /// Returns a founder's own admission. An authority that the operator has put in `tls` is used.
    func founding(_ members: [Member]) throws -> AdmissionResponse {
        let authority = try NodeTLS.authority(in: path("tls")) ?? NodeTLS.makeAuthority()
        return AdmissionResponse(
            record: AdmissionRecord(
                cluster: ServiceContext.randomBytes(ClusterFounding.idBytes),
                node: members[0].id,
                members: members,
                isFounder: true
            ),
            authority: authority.certificatePEM,
            authorityKey: authority.keyPEM,
            secretKeys: SecretKeyList(keys: [ServiceContext.randomBytes(SealedBytes.keyBytes)])
                .encodedBytes,
            adminToken: configuration.adminTokenPath.isEmpty
                ? Array((TokenSecret.make().text + "\n").utf8) : []
        )
    }

    /// Returns the admission of another node, with this member's keys.
    func response(_ record: AdmissionRecord) throws -> AdmissionResponse {
        try AdmissionResponse(
            record: record,
            authority: read("tls/ca.pem") ?? [],
            authorityKey: read("tls/ca.key") ?? [],
            secretKeys: read("secret.keys") ?? [],
            adminToken: read("admin.token.next") ?? read("admin.token") ?? []
        )
    }

    func save(_ response: AdmissionResponse) throws {
        _ = try CertificateAuthority(
            certificatePEM: response.authority,
            keyPEM: response.authorityKey
        )
        try write(response.encodedBytes, to: "admission.next")
    }

    /// Opens the directory, and completes a saved admission.
    /// - Returns: also the node's admission, which is nil if it began alone.
    func open() throws -> (DataDirectory, AdmissionRecord?, PrivateKey) {
        let saved = try read("admission.next").map { try AdmissionResponse(decoding: $0) }
        let directory = try DataDirectory(
            path: configuration.dataDirectory,
            newNodeID: saved?.record?.node ?? NodeID.none,
            newClusterID: saved?.record?.cluster
                ?? ServiceContext.randomBytes(ClusterFounding.idBytes),
            joins: saved?.record?.isFounder == false
        )
        try directory.requireNoUnfinishedRestore()
        if let saved, let record = saved.record, record.cluster == directory.clusterID {
            try NodeTLS.install(
                CertificateAuthority(certificatePEM: saved.authority, keyPEM: saved.authorityKey),
                in: directory.tlsPath
            )
            try NodeTLS.issuePeer(directory, key: newKey())
            try directory.secretKeys().add(file: saved.secretKeys)
            if !saved.adminToken.isEmpty { try write(saved.adminToken, to: "admin.token") }
            try write(record.encodedBytes, to: "admission")
        }
        for name in Self.pending { try DataDirectory.removeDurably(path(name)) }
        let record = try read("admission").map { try AdmissionRecord(decoding: $0) }
        // Such a node would found a cluster of its own.
        guard record != nil || directory.hasData else {
            throw DataDirectoryError.damaged(
                path: directory.path,
                reason: "has an identity but no data: empty it, and the node joins anew"
            )
        }
        if directory.origin == .alone { try NodeTLS.makeIfMissing(directory.tlsPath, hosts: []) }
        guard try NodeTLS.authority(in: directory.tlsPath) != nil else {
            throw ConfigurationError(
                option: "peers",
                reason:
                    "needs the cluster's authority: copy its ca.pem and ca.key to \(directory.tlsPath)"
            )
        }
        let key = try PrivateKey(pem: read("tls/peer.key"))
        if try read("tls/peer.pem") == nil {
            try NodeTLS.issuePeer(directory, key: key)
        }
        return (directory, record, key)
    }
}
