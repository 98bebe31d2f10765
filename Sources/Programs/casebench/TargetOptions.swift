import ArgumentParser
import CaseClient
import FoundationEssentials

/// The options that say how to reach the cluster.
struct TargetOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Nodes to connect to, separated by commas; connections are spread over them.",
            valueName: "host:port"
        )
    )
    var server: String = "127.0.0.1:7400"

    @Option(
        help: ArgumentHelp("A file with an admin's token.", valueName: "path"),
        completion: .file()
    )
    var adminTokenFile: String = "casenode-data/admin.token"

    @Option(
        help: ArgumentHelp(
            """
            The certificates to trust, PEM. [default: casenode-data/tls/ca.pem, if it exists; \
            without any, plain text to loopback]
            """,
            valueName: "path"
        ),
        completion: .file()
    )
    var ca: String?

    @Flag(help: "Disable TLS for any address.")
    var plaintext = false

    @Option(help: "Connections that the callers share; 0 for one to each node.")
    var connections: Int = 0

    func validate() throws {
        guard (0...256).contains(connections) else {
            throw ValidationError("--connections: 0 to 256")
        }
    }

    /// Creates clients that use the admin's token. Each client has its own connections. The clients
    /// start at different nodes, in round-robin order.
    func clients() throws -> [CaseClient] {
        let endpoints = try server.split(separator: ",").map { try CaseEndpoint(String($0)) }
        guard let bytes = FileManager.default.contents(atPath: adminTokenFile) else {
            throw ValidationError("--admin-token-file: \(adminTokenFile) can't be read")
        }
        let token = String(decoding: bytes, as: UTF8.self)
            .filter { !$0.isWhitespace }
        let standard = "casenode-data/tls/ca.pem"
        let ca = ca ?? (FileManager.default.fileExists(atPath: standard) ? standard : nil)
        let security: CaseClientSecurity =
            if plaintext { .plaintextToAnyAddress } else if let ca { .tls(roots: ca) } else {
                .plaintext
            }
        let count = connections == 0 ? max(1, endpoints.count) : connections
        return try (0..<count).map { index in
            let first = endpoints.isEmpty ? 0 : index % endpoints.count
            let turned = Array(endpoints[first...] + endpoints[..<first])
            return try CaseClient(
                CaseClientConfiguration(endpoints: turned, security: security, token: token)
            )
        }
    }
}
