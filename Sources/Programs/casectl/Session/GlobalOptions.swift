import ArgumentParser
import Primitives
import Translations

/// The options of all commands that call the cluster. `Connection` fills in what they leave out.
struct GlobalOptions: ParsableArguments {
    @Option(name: .shortAndLong, help: OutputFormat.help)
    var output: OutputFormat = .table

    @Option(help: "A saved sign-in; see casectl profile --help. [env: CASECTL_PROFILE]")
    var profile: String?

    @Option(
        help: .init(
            "Nodes, separated by commas. [env: CASECTL_SERVER; default: 127.0.0.1:7400]",
            valueName: "host:port"
        )
    )
    var server: String?

    @Option(
        help: "The access token; --token-file keeps it out of process lists. [env: CASECTL_TOKEN]"
    )
    var token: String?

    @Option(
        help: Self.path("A file with the access token. [env: CASECTL_TOKEN_FILE]"),
        completion: .file()
    )
    var tokenFile: String?

    @Option(
        help: Self.path("The certificates to trust, PEM. [env: CASECTL_CA]"),
        completion: .file()
    )
    var ca: String?

    @Option(
        help: Self.path("The client certificate, PEM. [env: CASECTL_CERT]"),
        completion: .file()
    )
    var cert: String?

    @Option(help: Self.path("Its key, PEM. [env: CASECTL_CERT_KEY]"), completion: .file())
    var certKey: String?

    @Flag(help: "Disable TLS for any address. Use only on a protected network.")
    var plaintext = false

    @Option(help: "How long a call may take, as 10s or 500ms. Slow calls get at least a minute.")
    var timeout: String = "10s"

    @Option(
        help: "The language of labels in tables, such as sv. (default: en)",
        transform: Language.parse
    )
    var language: Language?

    private static func path(_ help: String) -> ArgumentHelp { .init(help, valueName: "path") }

    func validate() throws {
        _ = try deadline()
        guard token == nil || tokenFile == nil else {
            throw ValidationError("--token and --token-file exclude each other")
        }
    }

    func deadline() throws -> Duration {
        guard let span = TimeSpan(timeout), span.milliseconds > 0 else {
            throw ValidationError("--timeout: '\(timeout)' is not a time: write 10s, 500ms or 2m")
        }
        return .milliseconds(span.milliseconds)
    }
}

enum OutputFormat: String, ExpressibleByArgument, CaseIterable {
    case table
    case json

    static let help: ArgumentHelp = "A table for people, or JSON for programs."
}

/// The `--idempotency-key` option, which sets a command's idempotency key.
struct KeyOption: ParsableArguments {
    @Option(
        help: """
            The command's idempotency key, to repeat it safely in another run; without one a \
            random key is used, and shown if the outcome stays unknown.
            """
    )
    var idempotencyKey: String?
}
