import TestTraits
import Testing

@testable import CaseServer

@Suite(.short) struct ConfigurationTests {
    private func load(
        flags: [String: String] = [:],
        environment: [String: String] = [:],
        file: [String: String] = [:]
    ) throws(ConfigurationError) -> NodeConfiguration {
        try NodeConfiguration(sources: [
            ("flag", { flags[$0.name] }),
            ("environment", { environment[$0.environmentName] }),
            ("node.yaml", { file[$0.name] }),
        ])
    }

    /// A non-default value for each option. The test below fails if an option is missing here.
    private static let others: [String: String] = [
        "data-directory": "/data", "listen-host": "10.0.0.1", "listen-port": "7401",
        "operations-listen-host": "10.0.0.2", "operations-listen-port": "off",
        "console-listen-host": "10.0.0.3", "console-listen-port": "7580",
        "plaintext": "true", "certificate": "c.pem", "key": "k.pem", "client-roots": "r.pem",
        "shards": "1024", "log-segment-bytes": "131072",
        "checkpoint-entries": "16",
        "checkpoint-milliseconds": "100", "retained-log-bytes": "65536", "in-flight-per-shard": "1",
        "store-threads": "64",
        "loop-threads": "64", "log-level": "trace", "phase-report": "phases",
        "peer-listen-host": "0.0.0.0", "advertise": "case2.example.com:7400",
        "admin-token-file": "first.token", "email-secret-file": "relay.secret",
        "peers": "a,b:7401", "cluster-secret-file": "cluster.secret", "bootstrap": "true",
        "certificate-hosts": "help.example.com", "console-plaintext": "true",
        "public-url": "https://help.example.com", "trusted-proxies": "10.0.0.0/8 ::1",
    ]

    @Test func everyOptionCanBeSetAndRead() throws {
        for option in NodeOption.all {
            let value = try #require(Self.others[option.name], "no value for \(option.name)")
            var configuration = NodeConfiguration()
            #expect(option.apply(&configuration, value) == nil, "\(option.name)")
            #expect(option.render(configuration) == value, "\(option.name)")
            #expect(option.defaultValue != value, "\(option.name)")
            // The default value is also accepted when set explicitly.
            #expect(option.apply(&configuration, option.defaultValue) == nil, "\(option.name)")
            #expect(configuration == NodeConfiguration(), "\(option.name)")
        }
        #expect(Set(NodeOption.all.map(\.name)).count == NodeOption.all.count)
        #expect(NodeOption.all.count == Self.others.count)
    }

    @Test func flagsOverrideEnvironmentOverridesFile() throws {
        let environment = ["CASENODE_LISTEN_PORT": "2", "CASENODE_LOG_LEVEL": "debug"]
        let file = ["listen-port": "3", "log-level": "error", "shards": "4"]
        let found = try load(flags: ["listen-port": "1"], environment: environment, file: file)
        #expect(found.listenPort == 1 && found.logLevel == "debug" && found.shardCount == 4)
    }

    @Test(arguments: [
        ("public-url", "help.example.com"), ("trusted-proxies", "caddy"),
        ("listen-port", "65536"), ("listen-port", "x"), ("shards", "0"), ("shards", "1025"),
        ("operations-listen-port", "65536"), ("operations-listen-port", "on"),
        ("plaintext", "yes"), ("log-level", "loud"), ("log-segment-bytes", "1"),
        ("checkpoint-entries", "1"), ("checkpoint-milliseconds", "99"), ("store-threads", "0"),
        ("loop-threads", "65"), ("in-flight-per-shard", "0"), ("advertise", "here"),
    ])
    func anErrorNamesOptionAndSource(option: String, value: String) throws {
        let error = #expect(throws: ConfigurationError.self) {
            _ = try load(file: [option: value])
        }
        let found = try #require(error)
        #expect(found.option == option)
        #expect(found.description.hasPrefix("--\(option): "))
        #expect(found.description.contains("node.yaml"))
    }

    /// Loads a configuration from the flags. Returns the name of the invalid option, or nil if all
    /// are valid.
    private func option(_ flags: [String: String]...) -> String? {
        do {
            _ = try load(flags: flags.reduce([:]) { $0.merging($1) { $1 } })
            return nil
        } catch {
            return error.option
        }
    }

    @Test func aClusterSecretHas32BytesInHexadecimalOrBase64() {
        let hex = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
        let base64 = "n4bQgYhMfWWaL+qgxVrQFaO/TxsrC4Is0V1sFbDwCgg="
        for text in [hex, hex.uppercased(), base64, "\(base64.dropLast())\n\(base64)"] {
            #expect(ClusterSecret.isStrong(Array(text.utf8)), "\(text)")
        }
        let weak = [
            String(hex.prefix(32)), String(hex.prefix(62)), String(base64.prefix(40)),
            String(repeating: "0123", count: 16), "",
            "Correct horse battery staple, and a few more words to make it long",
            "correcthorsebatterystaplecorrecthorsebatterystaple",
        ]
        for text in weak { #expect(!ClusterSecret.isStrong(Array(text.utf8)), "\(text)") }
    }

    @Test func contradictionsAreRefused() throws {
        #expect(option(["plaintext": "true", "listen-host": "0.0.0.0"]) == "plaintext")
        #expect(option(["plaintext": "true", "client-roots": "r.pem"]) == "plaintext")
        #expect(option(["certificate": "c.pem"]) == "key")
        #expect(option(["key": "k.pem"]) == "certificate")
        #expect(option(["data-directory": ""]) == "data-directory")
        #expect(option(["plaintext": "true", "listen-host": "::1"]) == nil)
    }

    @Test func peersNeedASecretAndReachableNames() throws {
        let secret = ["cluster-secret-file": "cluster.secret"]
        #expect(option(["peers": "a,b,c"], secret) == nil)
        #expect(option(["peers": "a,b,c"]) == "cluster-secret-file")
        #expect(option(secret) == "cluster-secret-file")
        #expect(option(["bootstrap": "true"]) == "bootstrap")
        #expect(option(["peers": "a,b,c", "listen-port": "0"], secret) == "listen-port")
        #expect(option(["peers": "a,b,c", "plaintext": "true"], secret) == "plaintext")
        for peers in ["a,a:7400,c", "0.0.0.0,b,c", "127.0.0.1,b,c", "1=a:1"] {
            #expect(option(["peers": peers], secret) == "peers", "\(peers)")
        }
    }

    @Test func advertisedAddressMustBeReachable() throws {
        #expect(try load().clientAddress == "127.0.0.1:7400")
        #expect(try load(flags: ["listen-host": "0.0.0.0"]).clientAddress == nil)
        #expect(option(["advertise": "0.0.0.0:1"]) == "advertise")
    }
}
