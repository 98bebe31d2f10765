import CaseClient
import HTTP2Server
import HTTP2Transport

/// A folder with everything that a new node needs to start: its options, its certificate and key,
/// and the CA certificate.
struct NodeFolder {
    /// The peer port of a node that uses the default client port.
    static let peerPortDefault = CaseEndpoint.portDefault + peerOffset
    /// The offset from a node's client port to its peer port.
    private static let peerOffset = 10
    /// The certificate's validity in days, the same as for `tls node`.
    private static let certificateDays = 825

    let path: String
    let id: UInt64

    /// Returns `host:port`, adding the default peer port if `text` has no port.
    static func address(_ text: String) -> String {
        let isWhole = text.contains(":") && !text.hasSuffix("]")
        return isWhole ? text : "\(text):\(peerPortDefault)"
    }

    /// Creates the folder for a node whose peer address is `address`. `authority` is the directory
    /// with `ca.pem` and `ca.key`. An existing folder is left unchanged, because a running node may
    /// be using it.
    func write(
        _ added: AddNodeResponse,
        join: String,
        address: String,
        authority: String
    ) throws {
        guard !Files.exists(path) else { return }
        let peer = try CaseEndpoint(address)
        let issued = try CertificateKit(directory: authority).issue(
            id: id,
            cluster: "casecluster",
            hosts: Array(Set([peer.host, "localhost", "127.0.0.1", "::1"])).sorted(),
            days: Self.certificateDays
        )
        let port = peer.port > Self.peerOffset ? peer.port - Self.peerOffset : peer.port
        var options = """
            # Node \(id): run "casenode --config casenode.yaml" in this folder.
            node-id: \(id)
            cluster-id: "\(added.clusterID)"
            join: "\(join)"
            listen-port: \(port)
            certificate: node.pem
            key: node.key
            peer-roots: ca.pem

            """
        if !peer.isLoopback {
            options += """
                listen-host: "0.0.0.0"
                console-listen-host: "0.0.0.0"

                """
        }
        do {
            try Files.createDirectory(path)
            try PEMFiles.write(certificate: issued.authority, to: path + "/ca.pem")
            try PEMFiles.write(certificate: issued.node.certificatePEM, to: path + "/node.pem")
            try PEMFiles.write(key: issued.node.keyPEM, to: path + "/node.key")
            try Files.create(path + "/casenode.yaml", with: options, mode: 0o644)
        } catch let error as TransportError {
            throw Failure(.badInput, CertificateKit.explain(error))
        }
    }
}
