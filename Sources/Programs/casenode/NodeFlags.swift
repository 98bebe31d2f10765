import ArgumentParser
import CaseServer

/// The command-line flags. A test checks that there is one for each row of `NodeOption.all`, which
/// defines their meaning, unit and default.
struct NodeFlags: ParsableArguments {
    @Option(
        help: "A YAML or JSON file with any of the options below. (environment: CASENODE_CONFIG)"
    )
    var config: String?

    @Option(help: NodeFlags.help("data-directory")) var dataDirectory: String?
    @Option(help: NodeFlags.help("listen-host")) var listenHost: String?
    @Option(help: NodeFlags.help("listen-port")) var listenPort: String?
    @Option(help: NodeFlags.help("operations-listen-host")) var operationsListenHost: String?
    @Option(help: NodeFlags.help("operations-listen-port")) var operationsListenPort: String?
    @Option(help: NodeFlags.help("console-listen-host")) var consoleListenHost: String?
    @Option(help: NodeFlags.help("console-listen-port")) var consoleListenPort: String?
    @Flag(help: NodeFlags.help("console-plaintext")) var consolePlaintext = false
    @Option(help: NodeFlags.help("public-url")) var publicUrl: String?
    @Option(help: NodeFlags.help("trusted-proxies")) var trustedProxies: String?
    @Flag(help: NodeFlags.help("plaintext")) var plaintext = false
    @Option(help: NodeFlags.help("certificate")) var certificate: String?
    @Option(help: NodeFlags.help("key")) var key: String?
    @Option(help: NodeFlags.help("certificate-hosts")) var certificateHosts: String?
    @Option(help: NodeFlags.help("client-roots")) var clientRoots: String?
    @Option(help: NodeFlags.help("shards")) var shards: String?
    @Option(help: NodeFlags.help("email-secret-file")) var emailSecretFile: String?
    @Option(help: NodeFlags.help("peers")) var peers: String?
    @Option(help: NodeFlags.help("cluster-secret-file")) var clusterSecretFile: String?
    @Flag(help: NodeFlags.help("bootstrap")) var bootstrap = false
    @Option(help: NodeFlags.help("peer-listen-host")) var peerListenHost: String?
    @Option(help: NodeFlags.help("advertise")) var advertise: String?
    @Option(help: NodeFlags.help("admin-token-file")) var adminTokenFile: String?
    @Option(help: NodeFlags.help("log-segment-bytes")) var logSegmentBytes: String?
    @Option(help: NodeFlags.help("checkpoint-entries")) var checkpointEntries: String?
    @Option(help: NodeFlags.help("checkpoint-milliseconds")) var checkpointMilliseconds: String?
    @Option(help: NodeFlags.help("retained-log-bytes")) var retainedLogBytes: String?
    @Option(help: NodeFlags.help("in-flight-per-shard")) var inFlightPerShard: String?
    @Option(help: NodeFlags.help("store-threads")) var storeThreads: String?
    @Option(help: NodeFlags.help("loop-threads")) var loopThreads: String?
    @Option(help: NodeFlags.help("log-level")) var logLevel: String?
    @Option(help: NodeFlags.help("phase-report")) var phaseReport: String?

    /// The values of the flags that were passed, keyed by option name.
    var values: [String: String] {
        var values: [String: String] = [:]
        for case (let label?, let flag as Option<String?>) in Mirror(reflecting: self).children {
            // The wrapper of `listenPort` has the label `_listenPort`.
            let name = label.dropFirst().map { $0.isUppercase ? "-\($0.lowercased())" : "\($0)" }
            values[name.joined()] = flag.wrappedValue
        }
        values["config"] = nil
        values["plaintext"] = plaintext ? "true" : nil
        values["console-plaintext"] = consolePlaintext ? "true" : nil
        values["bootstrap"] = bootstrap ? "true" : nil
        return values
    }

    private static func help(_ name: String) -> ArgumentHelp {
        guard let option = NodeOption.all.first(where: { $0.name == name }) else {
            preconditionFailure("\(name) is not in the table of options")
        }
        let value = option.defaultValue.isEmpty ? "none" : option.defaultValue
        return ArgumentHelp(
            "\(option.help). (default: \(value); environment: \(option.environmentName))",
            valueName: option.unit.replacing(" ", with: "-")
        )
    }
}
