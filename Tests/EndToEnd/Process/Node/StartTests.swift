import CaseClient
import CaseServer
import Foundation
import Glibc
import ProcessSupport
import TestTraits
import Testing

/// Goal: a node starts without options and stops cleanly. It rejects unusable data with a specific
/// error and leaves that data unchanged.
/// Method: run the real program, check its exit code and output, and compare the directory before
/// and after.
@Suite(.short, .timeLimit(.minutes(2)))
struct StartTests {
    static let configurationCode: Int32 = 78

    // MARK: With nothing said

    @Test func startWithoutFlagsCreatesAClusterOnLoopback() async throws {
        let directory = try TemporaryDirectory()
        // Override the port only if another test or program is using the default.
        let isDefaultFree = isFree(port: 7_400)
        let port = isDefaultFree ? 7_400 : freePort()
        var options = Command.options("casenode", [])
        if !isDefaultFree { options.environment["CASENODE_LISTEN_PORT"] = String(port) }
        options.directory = directory.path
        options.errors = ChildProcess.nowhere
        let (process, output) = try ChildProcess.piped(options)
        defer { process.signal(SIGKILL) }
        let words = await [output.nextLine(), output.nextLine()]
        #expect(words.first == "casenode listens on 127.0.0.1:\(port), TLS", "\(words)")
        let data = directory.path + "/casenode-data"
        let tokenPath = data + "/admin.token"
        // The second line gives the token's path, relative to the working directory.
        #expect(words.last == "admin token: ./casenode-data/admin.token", "\(words)")
        let mode = try FileManager.default.attributesOfItem(atPath: tokenPath)[.posixPermissions]
        #expect(mode as? Int == 0o600)

        let token = try NodeProcess.adminToken(in: data)
        let endpoint = CaseEndpoint(host: "127.0.0.1", port: port)
        let client = try CaseClient(
            CaseClientConfiguration(
                endpoints: [endpoint],
                security: .tls(roots: data + "/tls/ca.pem"),
                token: token
            )
        )
        let status = try await client.cluster.status()
        #expect(status.shardCount == 16 && status.nodes.count == 1)
        #expect(try await client.directory.put(Team.with { $0.name = "first" }) > 0)
        // A client that uses plaintext or does not trust the node's CA cannot connect.
        let plain = try CaseClient(
            CaseClientConfiguration(
                endpoints: [endpoint],
                security: .plaintext,
                token: token,
                retry: .none
            )
        )
        #expect(await refusal { try await plain.cluster.status() } != nil)
        process.signal(SIGTERM)
        #expect(await process.end() == 0)
    }

    private func isFree(port: Int) -> Bool {
        do {
            _ = try RawSocket(port: port)
            return false
        } catch {
            return error.errno == ECONNREFUSED
        }
    }

    // MARK: Asked to stop

    @Test func aStopUnderLoadLosesNothing() async throws {
        let options = try NodeProcess.Options(["--shards", "4"])
        var node = try await NodeProcess.start(options)
        let load = try await ReplyLoad(node.enrol("load", .agent), workers: 32)
        for _ in 0..<3 {
            await load.advance(by: 150)
            try await node.stop()
            node = try await NodeProcess.start(options)
        }
        await load.advance(by: 32)
        try await load.expectIntact()
        try await node.stop()
    }

    // MARK: Directories that are not its own

    /// Checks that the node refuses to start on this directory and leaves it unchanged.
    private func refuse(_ options: NodeProcess.Options, _ words: String) async throws {
        let data = options.dataDirectory
        let before = try FileTree(data)
        try await options.expectRefusal(Self.configurationCode, saying: [words, data])
        #expect(before.changes(to: try FileTree(data)) == [], "\(words)")
    }

    @Test func foreignOlderAndNewerDirectoriesAreLeftAlone() async throws {
        var foreign = try NodeProcess.Options()
        foreign.dataDirectory = foreign.directory.path
        try foreign.directory.write("sun", to: "holiday.jpg")
        try await refuse(foreign, "holds unrelated files")

        let options = try NodeProcess.Options(["--shards", "1"])
        let node = try await NodeProcess.start(options)
        try await node.stop()
        let identity = options.dataDirectory + "/identity"
        let text = try String(contentsOfFile: identity, encoding: .utf8)
        func rewrite(_ old: String, _ new: String) throws {
            try #require(text.contains(old))
            try Data(text.replacing(old, with: new).utf8).write(to: URL(filePath: identity))
        }
        try rewrite("format 10", "format 11")
        try await refuse(options, "run a newer casenode")
        try rewrite("format 10", "format 4")
        try await refuse(options, "run the casenode that made it")
        try rewrite("format 10", "shape 2")
        try await refuse(options, "has no format")
        try rewrite("casecluster data directory", "somebody's directory")
        try await refuse(options, "holds unrelated files")
        // With another cluster's ID in the identity file, the node rejects the log.
        let line = try #require(text.split(separator: "\n").first { $0.hasPrefix("cluster ") })
        try rewrite(String(line), "cluster 00112233445566778899aabbccddeeff")
        let before = try FileTree(options.dataDirectory)
        try await options.expectRefusal(Self.configurationCode, saying: ["is not this node's log"])
        #expect(before.changes(to: try FileTree(options.dataDirectory)) == [])
        // Sanity check: the node starts again once the original identity file is restored.
        try Data(text.utf8).write(to: URL(filePath: identity))
        try await NodeProcess.start(options).stop()
    }

    @Test func aDirectoryInUseIsRefused() async throws {
        let options = try NodeProcess.Options(["--shards", "1"])
        let node = try await NodeProcess.start(options)
        var second = options
        second.port = 0
        try await second.expectRefusal(
            Self.configurationCode,
            saying: ["in use by another casenode"]
        )
        let client = try node.admin()
        #expect(try await client.cluster.status().shardCount == 1)
        // If the port is in use, the node exits with code 1 instead of the code for configuration
        // errors. The error message includes the port.
        var third = try NodeProcess.Options()
        third.port = options.port
        try await third.expectRefusal(1, saying: ["127.0.0.1:\(options.port)"])
        try await node.stop()
    }

    // MARK: Configuration

    @Test func anUnusableCertificateIsNamed() async throws {
        var options = try NodeProcess.Options()
        options.hasTLS = true
        try options.directory.write("sun", to: "bad.pem")
        for (name, reason) in [("bad.pem", "no certificate"), ("missing.pem", "No such file")] {
            let path = options.directory.path + "/" + name
            for flags in [["--certificate", path, "--key", path], ["--client-roots", path]] {
                options.arguments = ["--shards", "1"] + flags
                try await options.expectRefusal(
                    Self.configurationCode,
                    saying: [flags[0], "\(path): \(reason)"]
                )
            }
        }
        let (readable, missing) = (options.directory.path + "/bad.pem", "missing.key")
        options.arguments = ["--shards", "1", "--certificate", readable, "--key", missing]
        try await options.expectRefusal(Self.configurationCode, saying: ["--key", missing])
    }

    @Test func aGivenAdminTokenMustBeLong() async throws {
        var options = try NodeProcess.Options()
        let folder = options.directory.path
        options.arguments = ["--shards", "1", "--admin-token-file", folder + "/given"]
        for weak in ["", "a\n", String(repeating: "å", count: 32)] {
            try options.directory.write(weak, to: "given")
            try await options.expectRefusal(
                Self.configurationCode,
                saying: ["--admin-token-file", "at least 32"]
            )
        }
        for option in ["--admin-token-file", "--config"] {
            options.arguments = ["--shards", "1", option, folder]
            try await options.expectRefusal(
                Self.configurationCode,
                saying: [option, "\(folder): Is a directory"]
            )
        }
    }

    /// Flags override environment variables, which override the configuration file. Each source
    /// sets a different invalid host, so the start-up error shows which source was used.
    @Test func flagsWinOverTheEnvironmentOverTheFile() async throws {
        let directory = try TemporaryDirectory()
        let yaml = directory.path + "/node.yaml"
        let json = directory.path + "/node.json"
        try Data("listen-host: file.example\nlisten-port: 7499\nplaintext: true\n".utf8)
            .write(to: URL(filePath: yaml))
        try Data(
            #"{"listen-host": "json.example", "listen-port": 7499, "plaintext": true}"#.utf8
        ).write(to: URL(filePath: json))
        let environment = ["CASENODE_LISTEN_HOST": "environment.example"]
        let flag = ["--listen-host", "flag.example"]
        for (arguments, environment, winner) in [
            (["--config", yaml] + flag, environment, "flag.example"),
            (["--config", yaml], environment, "environment.example"),
            (["--config", yaml], [:], "file.example"),
            (["--config", json], [:], "json.example"),
            ([], ["CASENODE_CONFIG": json], "json.example"),
            (["--plaintext"] + flag, environment, "flag.example"),
        ] as [([String], [String: String], String)] {
            let outcome = try await Command.run(
                "casenode",
                arguments,
                environment: environment,
                directory: directory.path
            )
            #expect(outcome.status == Self.configurationCode, "\(arguments): \(outcome)")
            #expect(
                outcome.errors.contains("--plaintext") && outcome.errors.contains(winner),
                "\(arguments): \(outcome)"
            )
        }
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/casenode-data"))
    }

    @Test func aBadValueNamesOptionAndSource() async throws {
        let directory = try TemporaryDirectory()
        let yaml = try directory.write("shards: many\n", to: "node.yaml")
        let broken = try directory.write("{\"shards\": ", to: "broken.json")
        let unknownYAML = try directory.write(
            "# a comment\nshards: 4\n\"listen-prot\": 7401\n",
            to: "unknown.yaml"
        )
        let unknownJSON = try directory.write(
            "{\"shards\": 4, \"listen_port\": 7401}",
            to: "unknown.json"
        )
        let list = try directory.write("shards: [4, 8]\n", to: "list.yaml")
        let missing = directory.path + "/missing.yaml"
        for (arguments, environment, words) in [
            (["--shards", "0"], [:], ["--shards", "flag", "1 to 1024"]),
            ([], ["CASENODE_LISTEN_PORT": "70000"], ["--listen-port", "environment", "65535"]),
            (["--config", yaml], [:], ["--shards", yaml, "number"]),
            (["--config", broken], [:], ["--config", broken]),
            (["--config", unknownYAML], [:], ["--config", unknownYAML, "listen-prot"]),
            (["--config", unknownJSON], [:], ["--config", unknownJSON, "listen_port"]),
            (["--config", list], [:], ["--config", list, "shards takes a single value"]),
            (["--config", missing], [:], ["--config", missing]),
            (
                [], ["CASENODE_LISTEN_PROT": "7401"],
                ["--config", "environment", "CASENODE_LISTEN_PROT"]
            ),
            (["--log-level", "loud"], [:], ["--log-level", "flag", "critical"]),
            (["--data-directory", ""], [:], ["--data-directory", "empty"]),
            (["--certificate", "c.pem"], [:], ["--key", "together"]),
            (["--plaintext", "--listen-host", "0.0.0.0"], [:], ["--plaintext", "0.0.0.0"]),
            (
                [], ["CASENODE_PLAINTEXT": "perhaps"],
                ["--plaintext", "environment", "true or false"]
            ),
        ] as [([String], [String: String], [String])] {
            let outcome = try await Command.run(
                "casenode",
                arguments,
                environment: environment,
                directory: directory.path
            )
            #expect(
                outcome.status == Self.configurationCode,
                "\(arguments) \(environment): \(outcome)"
            )
            for word in words {
                #expect(outcome.errors.contains(word), "\(arguments) \(environment): \(outcome)")
            }
        }
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/casenode-data"))
    }

    @Test func helpNamesEveryOptionWithItsDefault() async throws {
        let outcome = try await Command.run("casenode", ["--help"])
        #expect(outcome.status == 0)
        // Normalize whitespace, because the help text is line-wrapped.
        let words = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(NodeOption.all.count > 10)
        for option in NodeOption.all {
            let value = option.defaultValue.isEmpty ? "none" : option.defaultValue
            #expect(words.contains("--\(option.name) "), "\(option.name)")
            #expect(
                words.contains("(default: \(value); environment: \(option.environmentName))"),
                "\(option.name)"
            )
        }
        #expect(try await Command.run("casenode", ["--nonsense"]).status == 64)
    }
}
