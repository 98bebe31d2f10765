import Glibc
import HTTP2Server
import HTTP2Transport

/// Generates the six certificate and key files that a small cluster with its own CA needs.
struct CertificateKit {
    let directory: String

    /// The file names in the order in which they are written, starting with the CA's files.
    static let fileNames = [
        "ca.pem", "ca.key", "node.pem", "node.key", "client.pem", "client.key",
    ]

    /// Generates all certificates and keys, then writes them. Fails without writing if any of the
    /// files exists.
    func write(hosts: [String], days: Int, authority name: String) throws {
        for file in Self.fileNames where Files.exists(path(file)) {
            throw Failure(
                .badInput,
                """
                \(path(file)) already exists: nothing was written. Choose another directory, or \
                remove the old files if no node uses them
                """
            )
        }
        do {
            let authority = try CertificateAuthority.make(commonName: name, days: days)
            let node = try authority.issue(Self.nodeRequest(hosts, days))
            let client = try authority.issue(
                CertificateRequest(commonName: "casecluster-client", usage: .client, days: days)
            )
            try Files.createDirectory(directory)
            try PEMFiles.write(certificate: authority.certificatePEM, to: path("ca.pem"))
            try PEMFiles.write(key: authority.keyPEM, to: path("ca.key"))
            try PEMFiles.write(certificate: node.certificatePEM, to: path("node.pem"))
            try PEMFiles.write(key: node.keyPEM, to: path("node.key"))
            try PEMFiles.write(certificate: client.certificatePEM, to: path("client.pem"))
            try PEMFiles.write(key: client.keyPEM, to: path("client.key"))
        } catch let error as TransportError {
            throw Failure(.badInput, Self.explain(error))
        }
    }

    /// Issues one node's certificate with the CA in the directory, and writes the certificate and
    /// its key.
    /// - Returns: the names of the files written.
    func writeNode(id: UInt64, cluster: String, hosts: [String], days: Int) throws -> [String] {
        let files = ["node-\(id).pem", "node-\(id).key"]
        for file in files where Files.exists(path(file)) {
            throw Failure(.badInput, "\(path(file)) already exists: nothing was written")
        }
        let (_, node) = try issue(id: id, cluster: cluster, hosts: hosts, days: days)
        do {
            try PEMFiles.write(certificate: node.certificatePEM, to: path(files[0]))
            try PEMFiles.write(key: node.keyPEM, to: path(files[1]))
            return files
        } catch {
            throw Failure(.badInput, Self.explain(error))
        }
    }

    /// Issues one node's certificate with the CA in the directory. Returns the CA's certificate and
    /// the node's certificate.
    func issue(
        id: UInt64,
        cluster: String,
        hosts: [String],
        days: Int
    ) throws -> (authority: [UInt8], node: IssuedCertificate) {
        do {
            let authority = try CertificateAuthority(
                certificatePEM: try Files.read(path("ca.pem"), bytesMax: Self.fileBytesMax),
                keyPEM: try Files.read(path("ca.key"), bytesMax: Self.fileBytesMax)
            )
            var request = Self.nodeRequest(hosts, days)
            // Other nodes verify this name. Clients verify the names in `hosts`.
            request.dnsNames.append("node-\(id).\(cluster)")
            return (authority.certificatePEM, try authority.issue(request))
        } catch let error as TransportError {
            throw Failure(.badInput, Self.explain(error))
        }
    }

    /// The size limit for a PEM file. One certificate or key takes a few hundred bytes, so a file
    /// above the limit is the wrong file.
    private static let fileBytesMax = 1 << 16

    private func path(_ file: String) -> String { "\(directory)/\(file)" }

    private static func nodeRequest(_ hosts: [String], _ days: Int) -> CertificateRequest {
        var request = CertificateRequest(commonName: "casecluster-node", usage: .both, days: days)
        request.addresses = hosts.filter(IPAddress.isValid)
        request.dnsNames = hosts.filter { !IPAddress.isValid($0) }
        return request
    }

    static func explain(_ error: TransportError) -> String {
        switch error {
        case .file(let path, let number): "\(path): \(String(cString: strerror(number)))"
        case .badRequest(let field): "not allowed in a certificate: \(field)"
        case .badCertificate(let reason): "no usable certificate: \(reason)"
        default: "\(error)"
        }
    }
}
