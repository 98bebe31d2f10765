import ArgumentParser
import Foundation
import TestTraits
import Testing

@testable import casectl

/// Tests casectl's help and its messages for wrong usage.
@Suite(.short) struct CasectlHelpTests {
    private static func commands(
        _ command: any ParsableCommand.Type = Casectl.self
    ) -> [any ParsableCommand.Type] {
        [command] + command.configuration.subcommands.flatMap { commands($0) }
    }

    /// The arguments that a shell would pass to casectl: up to a pipe, a redirection or a comment.
    private func arguments(_ line: Substring) -> [String] {
        line.matches(of: /"([^"]*)"|(\S+)/).dropFirst()
            .prefix { !["|", "<", ">", ">>", "&&", "#"].contains($0.2 ?? "") }
            .map { String($0.1 ?? $0.2 ?? "") }
    }

    @Test func everyExampleParsesAsPrinted() {
        var count = 0
        for command in Self.commands() {
            let help = Casectl.helpMessage(for: command, columns: 80)
            for line in command.configuration.discussion.split(separator: "\n")
            where line.hasPrefix("  ") {
                #expect(help.contains("\n\(line)\n"), "the help breaks this line: \(line)")
            }
            for line in help.replacing("\\\n", with: "").split(separator: "\n")
            where line.hasPrefix("  casectl ") {
                let invocation = Invocation(arguments(line))
                #expect(throws: Never.self, "\(line)") { _ = try invocation.parse() }
                count += 1
            }
        }
        #expect(count > 80)
    }

    @Test func noCommandHasASecondName() {
        for command in Self.commands() {
            #expect(command.configuration.aliases.isEmpty, "\(command._commandName)")
        }
    }

    @Test(arguments: [
        "board", "mail list", "intake mail -", "case take X", "case comment X Hi",
        "case propose-solution X", "case tag X vip", "case create --message Hi",
        "case note X Hi --file a", "case park X --reason stock", "case list --owner me",
        "queue set a --helper sam", "brand set --colour #000000", "article change a",
    ])
    func anOldNameIsWrongUsage(line: String) throws {
        let invocation = Invocation(line.split(separator: " ").map(String.init))
        let error = try #require(#expect(throws: (any Error).self) { _ = try invocation.parse() })
        #expect(invocation.failure(for: error).status == .usage)
    }

    @Test(arguments: [
        ("cse list", "unknown command 'cse'. Did you mean 'case'?", "casectl"),
        ("case reslove X", "unknown command 'reslove'. Did you mean 'resolve'?", "casectl case"),
        ("case asign-to-me X", "Did you mean 'assign-to-me'?", "casectl case"),
        ("case frobnicate", "unknown command 'frobnicate'", "casectl case"),
        ("case list --stauts new", "Did you mean '--status'?", "casectl case list"),
        ("case list --status opne", "Did you mean 'open'?", "casectl case list"),
        ("case list -o jsn", "Did you mean 'json'?", "casectl case list"),
        ("case reply X", "or - for standard input", "casectl case reply"),
    ])
    func wrongUsageSaysWhatToDo(line: String, ending: String, command: String) throws {
        let invocation = Invocation(line.split(separator: " ").map(String.init))
        let error = try #require(#expect(throws: (any Error).self) { _ = try invocation.parse() })
        let failure = invocation.failure(for: error)
        #expect(failure.status == .usage)
        #expect(failure.lines[0].hasPrefix("casectl: ") && failure.lines[0].hasSuffix(ending))
        #expect(failure.lines.dropFirst() == ["hint: see '\(command) --help'"])
    }
}

/// Tests where the server and the token come from.
@Suite(.short) final class ConnectionTests {
    private let home = NSTemporaryDirectory() + UUID().uuidString

    init() throws {
        try Files.createDirectory(home + "/casectl")
        let profiles = Profiles(
            current: "a",
            saved: [
                "a": Profile(server: "a:1", token: "A"), "b": Profile(server: "b:1", token: "B"),
            ]
        )
        try JSONEncoder().encode(profiles).write(to: URL(filePath: home + "/casectl/profiles.json"))
    }

    deinit {
        do { try FileManager.default.removeItem(atPath: home) } catch { Issue.record(error) }
    }

    private func found(_ line: String, _ variables: [String: String] = [:]) throws -> String {
        let options = try GlobalOptions.parse(line.split(separator: " ").map(String.init))
        let settings = try Connection(options, variables.merging(["XDG_CONFIG_HOME": home]) { $1 })
            .settings
        return "\(settings.server) \(settings.token ?? "none")"
    }

    @Test func optionsOverrideTheEnvironmentWhichOverridesTheCurrentProfile() throws {
        let environment = ["CASECTL_SERVER": "e:1", "CASECTL_TOKEN": "E"]
        #expect(try found("") == "a:1 A")
        #expect(try found("", ["CASECTL_PROFILE": "b"]) == "b:1 B")
        #expect(try found("", ["CASECTL_TOKEN": "E"]) == "a:1 E")
        #expect(try found("", environment) == "e:1 E")
        #expect(try found("--profile b", environment) == "b:1 B")
        #expect(try found("--server o:1 --token O", environment) == "o:1 O")
        #expect(throws: Failure.self) { try self.found("--profile c") }
    }

    @Test func aProfilesTokenGoesToNoOtherServer() throws {
        #expect(try found("--server a:1") == "a:1 A")
        #expect(try found("--server o:1") == "o:1 none")
        #expect(try found("", ["CASECTL_SERVER": "e:1"]) == "e:1 none")
        #expect(try found("--profile b --server o:1 --token O") == "o:1 O")
        for line in ["--profile b --server o:1", "--server o:1", "--server b:1,o:1"] {
            #expect(throws: Failure.self) { try self.found(line, ["CASECTL_PROFILE": "b"]) }
        }
    }

    @Test func serversAndTimeoutReachTheClient() throws {
        let options = try GlobalOptions.parse([
            "--server", "127.0.0.1:2, localhost:3", "--timeout", "250ms",
        ])
        let configuration = try Connection(options, [:]).clientConfiguration(
            deadline: options.deadline()
        )
        #expect(configuration.endpoints.map(\.port) == [2, 3])
        #expect(configuration.deadline == .milliseconds(250))
    }
}
