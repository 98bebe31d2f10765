import ArgumentParser
import CaseClient
import FoundationEssentials

struct LoginCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "login",
        abstract: "Check a token and save it as a profile, with the server and certificates.",
        discussion: """
            Later commands use the profile from any folder. With --as, an admin gets a new token \
            for somebody else, and the admin's own sign-in is kept as a second profile.

            EXAMPLES
              casectl login --as sam
              casectl login --server case1.example.com --ca ca.pem --token-file -
            """
    )

    @Option(
        name: .customLong("as"),
        help: .init("Issue a token for this person, and use it.", valueName: "name")
    )
    var person: String?

    @Option(help: "The profile's name. Default: the name of the token's user.")
    var name: String?

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        var profiles = try Profiles.load()
        var profile = session.connection.settings
        for path in [\Profile.ca, \.cert, \.certKey] {
            profile[keyPath: path] = profile[keyPath: path].map(Files.absolute)
        }
        let me = try await session.client.directory.me()
        let user = person ?? me.name
        let saved = name ?? user
        if name == nil, let other = profiles.saved[saved], other.server != profile.server {
            throw Failure(
                .refused,
                "profile \(saved) belongs to \(other.server)",
                hints: ["choose another name with --name, or replace it with --name \(saved)"]
            )
        }
        var text = "signed in to \(profile.server) as \(user); saved as profile \(saved)\n"
        if let person {
            // Without this, the new profile would hide the data directory's token.
            let isTaken = profiles.saved[me.name].map { $0.server != profile.server } ?? false
            let own = isTaken ? "\(me.name)@\(profile.server)" : me.name
            guard own != saved else {
                throw Failure(
                    .refused,
                    "profile \(own) keeps your own sign-in",
                    hints: ["choose another name with --name"]
                )
            }
            profiles.saved[own] = profile
            text += "to act as \(me.name) again, add --profile \(own)\n"
            profile.token = try await session.client.directory.issueToken(for: person).secret
        }
        (profiles.saved[saved], profiles.current) = (profile, saved)
        try profiles.save()
        try session.show(
            ["profile": saved, "name": user, "server": profile.server],
            printable(text, keepLines: true)
        )
        let environment = ProcessInfo.processInfo.environment
        for variable in ["CASECTL_TOKEN", "CASECTL_TOKEN_FILE", "CASECTL_PROFILE"]
        where environment[variable] != nil {
            Terminal.note("hint: \(variable) overrides the profile: unset it")
        }
    }
}

struct LogoutCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logout",
        abstract: "Remove a saved profile. Its token works until it is revoked."
    )

    @Argument(help: "The profile. Default: the current one.") var profile: String?

    func run() throws {
        var profiles = try Profiles.load()
        guard let name = profile ?? profiles.current else {
            throw Failure(
                .notFound,
                "there is no current profile",
                hints: ["see 'casectl profile list'"]
            )
        }
        _ = try profiles.named(name)
        profiles.saved[name] = nil
        if profiles.current == name { profiles.current = nil }
        try profiles.save()
        try Terminal.write("profile \(name) is removed\n")
    }
}

struct WhoamiCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "whoami",
        abstract: "Show your name and role, the server, and where your token comes from."
    )

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let (me, connection) = (try await session.client.directory.me(), session.connection)
        var lines = FieldLines()
        lines.add("name", me.name)
        lines.add("role", session.label(me.role))
        lines.add("teams", me.teams.joined(separator: ", "))
        lines.add("server", connection.settings.server)
        lines.add("token from", connection.tokenSource)
        try session.show(
            me.json + ["server": connection.settings.server, "token_from": connection.tokenSource],
            lines.text
        )
    }
}

struct ProfileCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "profile",
        abstract: "List saved profiles, and switch between them.",
        discussion: """
            "casectl login" saves profiles in ~/.config/casectl/profiles.json, or under \
            XDG_CONFIG_HOME. Only you can read the file.

            The server, the token and the certificates each come from the first of:
              1. their option, such as --server
              2. the profile that --profile names
              3. their environment variable, such as CASECTL_SERVER
              4. the profile that CASECTL_PROFILE names, or else the current profile,
                 unless 1 or 3 name another server than its own
              5. without a profile: admin.token and tls/ca.pem in ./casenode-data or,
                 if no server is named, in /var/lib/casenode

            EXAMPLES
              casectl profile list
              casectl profile use admin
            """,
        subcommands: [List.self, Use.self]
    )

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the saved profiles.")

        @Option(name: .shortAndLong, help: OutputFormat.help)
        var output: OutputFormat = .table

        func run() throws {
            let profiles = try Profiles.load()
            let rows = profiles.saved.sorted { $0.key < $1.key }.map {
                ["name": $0.key, "server": $0.value.server, "current": $0.key == profiles.current]
                    as JSONValue
            }
            try output.show(rows, columns: ["name", "server", "current"])
        }
    }

    struct Use: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Make a profile the current one.")

        @Argument(help: "The profile.") var name: String

        func run() throws {
            var profiles = try Profiles.load()
            let server = try profiles.named(name).server
            profiles.current = name
            try profiles.save()
            try Terminal.write("commands now use profile \(name), at \(server)\n")
        }
    }
}
