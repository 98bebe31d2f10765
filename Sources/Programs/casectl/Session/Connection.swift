import CaseClient
import FoundationEssentials

/// The address and the credentials for one run.
///
/// Each value comes from the first place that has it: an option, the profile that `--profile`
/// names, the environment, the current profile, the data directory of a node on this machine.
struct Connection {
    /// The default data directory of a node.
    private static let localDirectory = "casenode-data"
    /// The data directory of the node that the Debian package runs.
    private static let serviceDirectory = "/var/lib/casenode"

    private(set) var settings: Profile
    /// The name of the profile in use.
    private(set) var profile: String?
    /// The origin of the token, for people: an option, a variable, a profile or a file.
    private(set) var tokenSource = "nowhere"
    /// The directory with the default token and certificates. It is the installed service's only
    /// if no server is named, so that its admin token is never sent to another cluster.
    let dataDirectory: String

    init(
        _ options: GlobalOptions,
        _ variables: [String: String] = ProcessInfo.processInfo.environment
    ) throws {
        let environment = options.profile == nil ? variables : [:]
        let server = options.server ?? environment["CASECTL_SERVER"]
        let profiles = try Profiles.load(variables)
        profile = options.profile ?? environment["CASECTL_PROFILE"]
        // A profile's token goes to no other nodes than those it was saved with.
        func isOwn(_ profile: Profile?) -> Bool {
            Set(server?.commaSeparated ?? []).isSubset(of: profile?.server.commaSeparated ?? [])
        }
        if profile == nil, let current = profiles.current, isOwn(profiles.saved[current]) {
            profile = current
        }
        let saved = try profile.map(profiles.named)
        let isService =
            server == nil && !Files.exists(Self.localDirectory)
            && Files.exists(Self.serviceDirectory)
        let directory = isService ? Self.serviceDirectory : Self.localDirectory
        func found(_ file: String) -> String? {
            saved == nil && Files.exists("\(directory)/\(file)") ? "\(directory)/\(file)" : nil
        }
        dataDirectory = directory
        settings = Profile(
            server: server ?? saved?.server ?? "127.0.0.1:\(CaseEndpoint.portDefault)",
            ca: options.ca ?? environment["CASECTL_CA"] ?? saved?.ca ?? found("tls/ca.pem"),
            cert: options.cert ?? environment["CASECTL_CERT"] ?? saved?.cert,
            certKey: options.certKey ?? environment["CASECTL_CERT_KEY"] ?? saved?.certKey,
            plaintext: options.plaintext
        )
        if saved?.plaintext == true, settings.ca == nil { settings.plaintext = true }
        if let token = options.token {
            (settings.token, tokenSource) = (token, "--token")
        } else if let path = options.tokenFile {
            (settings.token, tokenSource) = (try Files.token(in: path), Files.name(path))
        } else if let token = environment["CASECTL_TOKEN"], !token.isEmpty {
            (settings.token, tokenSource) = (token, "CASECTL_TOKEN")
        } else if let path = environment["CASECTL_TOKEN_FILE"] {
            (settings.token, tokenSource) = (try Files.token(in: path), "CASECTL_TOKEN_FILE")
        } else if let profile {
            guard isOwn(saved) else {
                throw Failure(
                    .usage,
                    "profile \(profile) is for \(saved?.server ?? ""), not for \(settings.server)",
                    hints: [
                        "leave out the server or the profile, or give a token with --token-file"
                    ]
                )
            }
            (settings.token, tokenSource) = (saved?.token, "profile \(profile)")
        } else if let path = found("admin.token") {
            (settings.token, tokenSource) = (try Files.token(in: path), path)
        }
    }

    /// Whether the client falls back to plain text because no trusted certificates are configured.
    var lacksRoots: Bool { settings.ca == nil && !settings.plaintext }

    func clientConfiguration(deadline: Duration) throws -> CaseClientConfiguration {
        let endpoints = try settings.server.commaSeparated.map { try CaseEndpoint($0) }
        var configuration = CaseClientConfiguration(endpoints: endpoints)
        configuration.security =
            if settings.plaintext { .plaintextToAnyAddress } else if let roots = settings.ca {
                .tls(roots: roots, certificate: settings.cert, key: settings.certKey)
            } else { .plaintext }
        configuration.token = settings.token
        configuration.deadline = deadline
        return configuration
    }
}
