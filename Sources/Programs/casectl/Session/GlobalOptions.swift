import ArgumentParser
import CaseClient
import Foundation
import Primitives

/// The options shared by all commands: the cluster's address, the credentials and the output
/// format.
struct GlobalOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            """
            Nodes to connect to, separated by commas. [env: CASECTL_SERVER; default: 127.0.0.1:7400]
            """,
            valueName: "host:port"
        )
    )
    var server: String?

    @Option(
        help:
            "The access token; --token-file keeps it out of process lists. [env: CASECTL_TOKEN]"
    )
    var token: String?

    @Option(
        help: ArgumentHelp(
            """
            A file with the access token. [env: CASECTL_TOKEN_FILE; default: \
            admin.token in casenode-data or, without --server, in /var/lib/casenode]
            """,
            valueName: "path"
        ),
        completion: .file()
    )
    var tokenFile: String?

    @Option(
        help: ArgumentHelp(
            """
            The certificates to trust, PEM. [env: CASECTL_CA; default: tls/ca.pem in \
            casenode-data or, without --server, in /var/lib/casenode; \
            without any, plain text to loopback]
            """,
            valueName: "path"
        ),
        completion: .file()
    )
    var ca: String?

    @Option(
        help: ArgumentHelp(
            "The client certificate, PEM. [env: CASECTL_CERT]",
            valueName: "path"
        ),
        completion: .file()
    )
    var cert: String?

    @Option(
        help: ArgumentHelp(
            "The certificate's key, PEM. [env: CASECTL_CERT_KEY]",
            valueName: "path"
        ),
        completion: .file()
    )
    var certKey: String?

    @Flag(help: "Disable TLS for any address. Use only on a protected network.")
    var plaintext = false

    @Option(help: "How long a call may take, retries included, as 10s or 500ms.")
    var timeout: String = "10s"

    @Option(help: "A table for people, or JSON for programs.")
    var output: OutputFormat = .table

    @Option(help: "The language of labels in tables.")
    var language: Language = .en

    func validate() throws {
        _ = try deadline()
        guard token == nil || tokenFile == nil else {
            throw ValidationError("--token and --token-file exclude each other")
        }
    }
}

enum OutputFormat: String, ExpressibleByArgument, CaseIterable {
    case table
    case json
}

/// The language of the labels in table output.
enum Language: String, ExpressibleByArgument, CaseIterable {
    case en
    case sv
}

/// The `--key` option, which sets a command's idempotency key.
struct KeyOption: ParsableArguments {
    @Option(
        help: """
            The command's idempotency key, to repeat it safely in another run; without one a \
            random key is used, and shown if the outcome stays unknown.
            """
    )
    var key: String?
}

extension GlobalOptions {
    /// The default data directory of a node.
    private static let localDirectory = "casenode-data"
    /// The data directory of the node that the Debian package runs.
    private static let serviceDirectory = "/var/lib/casenode"

    /// Returns the directory that holds the default token and certificates. The installed service's
    /// directory (`/var/lib/casenode`) is used only if no server is specified, so that its admin
    /// token is never sent to another cluster.
    func dataDirectory(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> String {
        let files = FileManager.default
        guard server == nil, environment["CASECTL_SERVER"] == nil,
            !files.fileExists(atPath: Self.localDirectory),
            files.fileExists(atPath: Self.serviceDirectory)
        else { return Self.localDirectory }
        return Self.serviceDirectory
    }

    func deadline() throws -> Duration {
        guard let span = TimeSpan(timeout), span.milliseconds > 0 else {
            throw ValidationError("--timeout: '\(timeout)' is not a time: write 10s, 500ms or 2m")
        }
        return .milliseconds(span.milliseconds)
    }

    /// Builds the client configuration. Options take precedence over environment variables, and
    /// those over default files.
    func clientConfiguration(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> CaseClientConfiguration {
        var configuration = CaseClientConfiguration(endpoints: try endpoints(environment))
        configuration.security = security(environment)
        configuration.token = try token(environment)
        configuration.deadline = try deadline()
        return configuration
    }

    /// How long a node may be unreachable before a command fails. It is short because a user is
    /// waiting at the prompt.
    static let unreachableDeadline = Duration.milliseconds(800)

    func servers(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> String {
        server ?? environment["CASECTL_SERVER"] ?? "127.0.0.1:\(CaseEndpoint.portDefault)"
    }

    private func endpoints(_ environment: [String: String]) throws -> [CaseEndpoint] {
        try servers(environment).split(separator: ",").map {
            try CaseEndpoint($0.trimmingCharacters(in: .whitespaces))
        }
    }

    /// Returns the path of the trusted CA certificates. Nil if none is configured and the default
    /// file does not exist.
    func trustedRoots(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> String? {
        let standard = dataDirectory(environment) + "/tls/ca.pem"
        let found = FileManager.default.fileExists(atPath: standard) ? standard : nil
        return ca ?? environment["CASECTL_CA"] ?? found
    }

    private func security(_ environment: [String: String]) -> CaseClientSecurity {
        if plaintext { return .plaintextToAnyAddress }
        guard let roots = trustedRoots(environment) else { return .plaintext }
        return .tls(
            roots: roots,
            certificate: cert ?? environment["CASECTL_CERT"],
            key: certKey ?? environment["CASECTL_CERT_KEY"]
        )
    }

    /// Whether the client falls back to plain text because no trusted certificates are configured.
    func lacksRoots(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> Bool {
        if case .plaintext = security(environment) { true } else { false }
    }

    private func token(_ environment: [String: String]) throws -> String? {
        if let token { return token }
        if tokenFile == nil, let token = environment["CASECTL_TOKEN"], !token.isEmpty {
            return token
        }
        if let path = tokenFile ?? environment["CASECTL_TOKEN_FILE"] { return try Self.read(path) }
        let standard = dataDirectory(environment) + "/admin.token"
        return FileManager.default.fileExists(atPath: standard) ? try Self.read(standard) : nil
    }

    /// The size limit for a token file, in bytes. A token is one line, so a larger file is the
    /// wrong file.
    private static let tokenBytesMax = 4_096

    static func read(_ path: String) throws -> String {
        let bytes = try Files.read(path, bytesMax: tokenBytesMax)
        let token = String(decoding: bytes, as: UTF8.self)
            .trimmingCharacters(in: .whitespacesAndNewlines)
        guard !token.isEmpty else { throw Failure(.badInput, "\(path): no token in it") }
        return token
    }
}
