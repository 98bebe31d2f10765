import CaseClient
import Foundation
import ProcessSupport
import TestTraits
import Testing

/// Tests the exit codes and output of the real command-line program.
@Suite(.long, .timeLimit(.minutes(2))) struct TerminalTests {
    private let options: NodeProcess.Options

    init() throws { options = try NodeProcess.Options(["--shards", "2"], hasTLS: true) }

    private func casectl(
        _ arguments: String...,
        without variable: String = ""
    ) async throws -> Command.Outcome {
        try await options.casectl(arguments, without: variable)
    }

    /// `cluster status --wait` waits for the node to start. Other commands fail immediately if no
    /// node is running.
    @Test func firstCommandWaitsForTheNodeAndOthersFailFast() async throws {
        // A command that waited for its timeout would outlast the test.
        let early = try await casectl(
            "case",
            "list",
            "--plaintext",
            "--timeout",
            "10m",
            without: "CASECTL_TOKEN_FILE"
        )
        #expect(early.status == 69 && early.errors.contains("is a node running"), "\(early)")
        async let waiting = casectl("cluster", "status", "--wait", "30s")
        let node = try await NodeProcess.start(options)
        let status = try await waiting
        #expect(status.status == 0, "\(status)")
        let foreign = try await casectl("case", "list", without: "CASECTL_CA")
        #expect(foreign.status != 0 && foreign.errors.contains("--ca"), "\(foreign)")
        try await node.stop()
    }

    /// Goal: `add` never replaces an existing entry, and `set` changes only the given fields.
    @Test func addNeverReplacesAndSetChangesOnlyGivenFields() async throws {
        let node = try await NodeProcess.start(options)
        for (add, again, set, change) in [
            (
                ["team", "add", "night"], ["--display-name", "x"], ["--display-name", "The night"],
                "night: display name (none) -> The night"
            ),
            (
                ["agent", "add", "sam", "--role", "supervisor", "--team", "night"],
                ["--display-name", "x"], ["--display-name", "Sam Berg"],
                "sam: display name (none) -> Sam Berg"
            ),
            (
                ["requester", "add", "rolf", "--email", "rolf@example.com"],
                ["--display-name", "x"], ["--phone", "+46701234567"],
                "rolf: phones (none) -> +46701234567"
            ),
            (
                ["queue", "add", "billing", "--team", "night", "--address", "billing@example.com"],
                ["--display-name", "x"], ["--display-name", "Money"],
                "billing: display name (none) -> Money"
            ),
        ] {
            let added = try await options.casectl(add)
            #expect(added.status == 0, "\(added)")
            let refused = try await options.casectl(add + again)
            #expect(refused.status != 0 && refused.errors.contains("exists"), "\(refused)")
            let done = try await options.casectl([add[0], "set", add[2]] + set)
            #expect(done.status == 0 && done.output == change + "\n", "\(done)")
            let same = try await options.casectl([add[0], "set", add[2]] + set)
            #expect(same.output == "\(add[2]) is as it was\n", "\(same)")
            let missing = try await options.casectl([add[0], "set", "nobody"] + set)
            #expect(missing.status != 0 && missing.errors.contains("nobody"), "\(missing)")
        }
        let admin = try node.admin()
        let sam = try await admin.directory.users().first { $0.name == "sam" }
        #expect(sam?.role == .supervisor && sam?.teams == ["night"])
        let billing = try await admin.directory.queues().first { $0.name == "billing" }
        #expect(billing?.addresses == ["mailto:billing@example.com"] && billing?.team == "night")
        await admin.shutdown()
        try await node.stop()
    }

    /// Goal: a newcomer who types the examples of `casectl --help` in order meets no error, and one
    /// who skips the sign-in is told what to type.
    @Test func examplesOfTheHelpWorkWithTheFirstToken() async throws {
        let node = try await NodeProcess.start(options)
        let home = options.directory.path
        try FileManager.default.createSymbolicLink(
            atPath: home + "/casenode-data",
            withDestinationPath: options.dataDirectory
        )
        var environment = [
            "PATH": NodeProcess.programs, "XDG_CONFIG_HOME": home, "TZ": "JST-9",
            "CASECTL_SERVER": "127.0.0.1:\(options.port)",
        ]
        func type(_ line: String, in directory: String? = nil) async throws -> Command.Outcome {
            try await Command.run(
                "/bin/sh",
                ["-c", line],
                environment: environment,
                directory: directory ?? home
            )
        }
        let early = try await type("casectl case list")
        #expect(
            early.status == 77 && early.errors.contains("\n  casectl login --as sam"),
            "\(early)"
        )
        let help = try await type("casectl --help").output.split(separator: "\n")
        var id = ""
        for line in help where line.hasPrefix("  casectl ") {
            let done = try await type(line.replacing(" ID", with: " " + id).description)
            #expect(done.status == 0 && done.errors.isEmpty, "\(line): \(done)")
            if line.contains("case create") { id = String(done.output.prefix(13)) }
        }
        let file = try FileManager.default.attributesOfItem(atPath: home + "/casectl/profiles.json")
        #expect(file[.posixPermissions] as? Int == 0o600)

        // From here on only the profile can name the server, the token and the certificate.
        environment["CASECTL_SERVER"] = nil
        let nextYear = Calendar.current.component(.year, from: .now + 7 * 86_400) + 1
        for (line, status, expected) in [
            ("whoami", 0, "token from  profile sam"), ("case list", 0, "Eva Lind"),
            ("team add night", 77, "hint: to act as somebody else, add --profile admin"),
            ("case list --queue defualt", 65, "hint: did you mean 'default'?"),
            ("case resolve \(id) Again", 76, "casectl: resolve is not possible in status resolved"),
            ("login --as sam --name admin --profile admin", 76, "keeps your own sign-in"),
            ("case reopen \(id) Stuck", 0, "open"),
            ("case park \(id) Later --until \(nextYear)-01-02", 0, "parked"),
            ("case history \(id)", 0, "→ \(nextYear)-01-02 00:00"),
            ("case show \(id)", 0, "-01-02 00:00:00"),
            ("case show \(id) -o json", 0, "-01-01T15:00:00.000Z"),
            ("profile use admin", 0, "admin"), ("whoami -o json", 0, #""role":"admin""#),
            ("logout", 0, "admin is removed"), ("whoami --profile admin", 66, "no profile"),
        ] {
            let done = try await type("casectl " + line, in: "/")
            #expect(
                done.status == status && (done.output + done.errors).contains(expected),
                "\(line): \(done)"
            )
        }
        try await node.stop()
    }
}
