import CaseDirectory
import NIOCore
import Primitives
import ReplicaStore

/// The start-up configuration of one node. Cluster-wide settings (reopen window, nightly sweep,
/// time zone) are replicated instead, and changed with `casectl settings set`.
package struct NodeConfiguration: Equatable, Sendable {
    /// The directory in which the node stores its data.
    package var dataDirectory = "./casenode-data"
    /// The host to listen on for clients.
    package var listenHost = "127.0.0.1"
    /// The port to listen on for clients. 0 picks a free port.
    package var listenPort = 7400
    /// The address that probes and metrics are served on, over plain HTTP/1.1.
    package var operationsListenHost = "127.0.0.1"
    /// The port that probes and metrics are served on.
    package var operationsListenPort = SidePort.derived
    /// The host to listen on for the desk (the agents' web UI). A loopback address uses plain HTTP.
    /// Any other address uses TLS, unless `consolePlaintext` is set.
    package var consoleListenHost = "127.0.0.1"
    /// Serves the desk over plain HTTP on any address, for a proxy on a private network.
    package var consolePlaintext = false
    /// Values for cluster settings by their names, which the node sets at each start.
    package var settings: [String: String] = [:]
    /// The port of the agents' web UI.
    package var consoleListenPort = SidePort.derived
    /// Disables TLS. Allowed only if `listenHost` is a loopback address.
    package var plaintext = false
    /// The desk's PEM certificate file. If empty, the desk uses the one that the node generates.
    package var certificatePath = ""
    /// The file with the certificate's private key.
    package var keyPath = ""
    /// The root certificates for verifying clients. If empty, no client certificate is requested.
    package var clientRootsPath = ""
    /// Further names and addresses for the certificate that the node makes, separated by commas.
    package var certificateHosts = ""
    /// Nodes of the cluster, each as `host` or `host:port`. Empty for a single node.
    package var peers: [String] = []
    /// The file with the secret that admits a node.
    package var clusterSecretPath = ""
    /// Allows `peers` to found a cluster if all of them are empty.
    package var mayBootstrap = false
    /// The node's admission, which `Admission` fills in. Nil for a node that began alone.
    var admission: AdmissionRecord?
    /// The host to listen on for peers. If empty, `listenHost` is used.
    package var peerListenHost = ""
    /// The `host:port` advertised to clients. If empty, `listenHost` and `listenPort` are used.
    package var advertise = ""
    /// A file with the first admin's token. If empty, the bootstrapping node generates one.
    package var adminTokenPath = ""
    /// A file with the email relay's password or access token. It is read again for each email.
    package var emailSecretPath = ""
    /// The number of shards in a new cluster. It cannot be changed later.
    package var shardCount = 16
    /// The stores' limits and versions. No option sets them; tests add a next cluster version.
    package var store = StoreConfiguration()
    /// Size of a log segment in bytes.
    package var logSegmentBytes = 64 << 20
    /// A shard starts a checkpoint after it has applied this many entries since the previous one.
    package var checkpointEntries = 20_000
    /// The maximum time before applied entries are checkpointed. It bounds the replay at start-up.
    package var checkpointMilliseconds = 30_000
    /// The budget for the node's log on disk. Checkpointed entries are kept within it while a
    /// follower needs them. A follower that is further behind gets a snapshot.
    package var retainedLogBytes = 1 << 30
    /// The maximum number of commands in flight per shard. Further commands fail with
    /// RESOURCE_EXHAUSTED.
    package var inFlightPerShardMax = 4_096
    /// The number of SQLite threads. Shards are distributed across them.
    package var storeThreads = Self.threadsDefault
    /// The number of event loop threads.
    package var loopThreads = Self.threadsDefault
    /// The minimum log level.
    package var logLevel = "info"
    /// A file in which the node counts how often each phase of log writing and checkpointing has
    /// run. Crash tests read it. If the path is empty, no file is written.
    package var phaseReportPath = ""

    /// The default size of both the event loop pool and the SQLite thread pool: half the cores, at
    /// most eight. The two pools are about equally busy, and more threads would only add context
    /// switches.
    static let threadsDefault = min(8, max(1, System.coreCount / 2))

    /// Creates the default configuration.
    package init() {}
}

/// An invalid configuration. It names the option, its source and the problem.
package struct ConfigurationError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The option's flag, without the leading dashes.
    package let option: String
    package let reason: String

    package init(option: String, reason: String) {
        self.option = option
        self.reason = reason
    }

    package var description: String { "--\(option): \(reason)" }
}

/// One option of `casenode`. Flags, environment variables, the configuration file and the
/// documentation all use this definition.
package struct NodeOption: Sendable {
    /// The flag without its leading dashes, such as `listen-port`. It is also the key in the
    /// configuration file.
    package let name: String
    /// The value's unit or format, shown in the help text.
    package let unit: String
    package let help: String
    /// Returns the option's value in a configuration, as text.
    package let render: @Sendable (NodeConfiguration) -> String
    /// Parses the text and sets the option. Returns an error message, or nil on success.
    package let apply: @Sendable (inout NodeConfiguration, String) -> String?

    /// The option's environment variable, such as `CASENODE_LISTEN_PORT`.
    package var environmentName: String {
        "CASENODE_"
            + String(
                decoding: name.utf8.map { byte in
                    byte == UInt8(ascii: "-")
                        ? UInt8(ascii: "_")
                        : (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) ? byte - 32 : byte
                },
                as: UTF8.self
            )
    }

    /// The default, as text.
    package var defaultValue: String { render(NodeConfiguration()) }
}

extension NodeOption {
    /// All options, in the order of the help page.
    package static let all: [NodeOption] =
        [
            text(
                "data-directory",
                "path",
                \.dataDirectory,
                "the directory for all of the node's data"
            ),
            text(
                "listen-host",
                "address",
                \.listenHost,
                "the address to listen on for clients; 0.0.0.0 for all interfaces, which is the default with --peers on other machines"
            ),
            number(
                "listen-port",
                "port",
                \.listenPort,
                0...65_535,
                "the port for clients; 0 picks a free port and prints it"
            ),
            text(
                "operations-listen-host",
                "address",
                \.operationsListenHost,
                """
                the address that serves /livez, /readyz and /metrics, in plain HTTP/1.1 without \
                authentication
                """
            ),
            sidePort(
                "operations-listen-port",
                \.operationsListenPort,
                "the port of /livez, /readyz and /metrics",
                offset: SidePort.operationsOffset
            ),
            text(
                "console-listen-host",
                "address",
                \.consoleListenHost,
                """
                the address that serves the browser desk; uses TLS unless it is a loopback address
                """
            ),
            sidePort(
                "console-listen-port",
                \.consoleListenPort,
                "the port of the desk for browsers",
                offset: SidePort.consoleOffset
            ),
            flag(
                "console-plaintext",
                \.consolePlaintext,
                "no TLS for the desk, because only a proxy on a private network reaches it"
            ),
            setting("public-url", "URL", "the desk's public URL, for links"),
            setting(
                "trusted-proxies",
                "addresses",
                "the proxies that are believed about a visitor's address and use of HTTPS"
            ),
            flag("plaintext", \.plaintext, "no TLS; only on a loopback address"),
            text(
                "certificate",
                "PEM file",
                \.certificatePath,
                "the desk's certificate, for browsers and the HTTP API; empty: the node's own in <data>/tls, which casectl always gets"
            ),
            text("key", "PEM file", \.keyPath, "the certificate's key"),
            text(
                "certificate-hosts",
                "NAME,...",
                \.certificateHosts,
                "further names for the certificate that the node makes, such as a load balancer's"
            ),
            text(
                "client-roots",
                "PEM file",
                \.clientRootsPath,
                "ask clients for certificates that these roots signed"
            ),
            number(
                "shards",
                "count",
                \.shardCount,
                1...ShardID.countMax,
                "the number of shards in a new cluster; can't be changed later"
            ),
            text(
                "email-secret-file",
                "path",
                \.emailSecretPath,
                """
                a file with the password or access token of the user in the email-relay setting; \
                read again for each email
                """
            ),
        ] + cluster + [
            number(
                "log-segment-bytes",
                "bytes",
                \.logSegmentBytes,
                64 << 10...1 << 30,
                "size of a segment of the replication log"
            ),
            number(
                "checkpoint-entries",
                "entries",
                \.checkpointEntries,
                16...10_000_000,
                "checkpoint a shard's SQLite file after this many applied entries"
            ),
            number(
                "checkpoint-milliseconds",
                "milliseconds",
                \.checkpointMilliseconds,
                100...86_400_000,
                "checkpoint a shard's applied entries after this time"
            ),
            number(
                "retained-log-bytes",
                "bytes",
                \.retainedLogBytes,
                64 << 10...16 << 30,
                "most log kept on disk for a node that is away or behind, across all shards"
            ),
            number(
                "in-flight-per-shard",
                "commands",
                \.inFlightPerShardMax,
                1...65_536,
                "commands in flight per shard before clients are told to wait"
            ),
            number("store-threads", "threads", \.storeThreads, 1...64, "threads that run SQLite"),
            number(
                "loop-threads",
                "threads",
                \.loopThreads,
                1...64,
                "threads that run event loops"
            ),
            NodeOption(
                name: "log-level",
                unit: "trace|debug|info|notice|warning|error|critical",
                help: "the least important level that is logged, to standard error",
                render: { $0.logLevel },
                apply: { configuration, value in
                    let levels = [
                        "trace", "debug", "info", "notice", "warning", "error", "critical",
                    ]
                    guard levels.contains(value) else {
                        return "is none of \(levels.joined(separator: ", "))"
                    }
                    configuration.logLevel = value
                    return nil
                }
            ),
            text(
                "phase-report",
                "path",
                \.phaseReportPath,
                "for crash tests: a file that records how often each log and checkpoint phase ran"
            ),
        ]

    typealias Path<Value> = WritableKeyPath<NodeConfiguration, Value> & Sendable

    static func text(
        _ name: String,
        _ unit: String,
        _ path: Path<String>,
        _ help: String
    ) -> NodeOption {
        NodeOption(name: name, unit: unit, help: help, render: { $0[keyPath: path] }) {
            $0[keyPath: path] = $1
            return nil
        }
    }

    static func number(
        _ name: String,
        _ unit: String,
        _ path: Path<Int>,
        _ range: ClosedRange<Int>,
        _ help: String
    ) -> NodeOption {
        NodeOption(name: name, unit: unit, help: help, render: { String($0[keyPath: path]) }) {
            guard let value = Int($1), range.contains(value) else {
                return "must be a number from \(range.lowerBound) to \(range.upperBound)"
            }
            $0[keyPath: path] = value
            return nil
        }
    }

    static func sidePort(
        _ name: String,
        _ path: Path<SidePort>,
        _ help: String,
        offset: Int
    ) -> NodeOption {
        NodeOption(
            name: name,
            unit: "port|off",
            help:
                """
                \(help); derived: --listen-port plus \(offset); 0 picks a free port and prints it; \
                off: disabled
                """,
            render: { $0[keyPath: path].description }
        ) {
            guard let port = SidePort($1) else {
                return "must be a number from 0 to 65535, off or derived"
            }
            $0[keyPath: path] = port
            return nil
        }
    }

    /// An option that gives its value to the cluster setting of the same name.
    static func setting(_ name: String, _ unit: String, _ help: String) -> NodeOption {
        NodeOption(
            name: name,
            unit: unit,
            help: "\(help); changes the cluster's setting of this name at each start",
            render: { $0.settings[name] ?? "" }
        ) { configuration, value in
            var settings = ClusterSettings()
            do {
                try settings.set(name, to: value)
            } catch {
                return
                    "takes \(ClusterSettings.descriptions.first { $0.name == name }?.form ?? unit)"
            }
            configuration.settings[name] = value.isEmpty ? nil : settings.value(of: name)
            return nil
        }
    }

    static func flag(_ name: String, _ path: Path<Bool>, _ help: String) -> NodeOption {
        NodeOption(
            name: name,
            unit: "true|false",
            help: help,
            render: { String($0[keyPath: path]) }
        ) {
            guard let value = Bool($1) else { return "must be true or false" }
            $0[keyPath: path] = value
            return nil
        }
    }
}

extension NodeConfiguration {
    /// Takes each option from the first source that has it.
    /// - Parameter sources: named sources, highest precedence first. Each returns an option's text,
    ///   or nil if it is not set.
    /// - Throws: an error that names the option, its source and the problem.
    package init(
        sources: [(name: String, value: (NodeOption) -> String?)]
    ) throws(ConfigurationError) {
        self.init()
        for option in NodeOption.all {
            for source in sources {
                guard let text = source.value(option) else { continue }
                if let reason = option.apply(&self, text) {
                    throw ConfigurationError(
                        option: option.name,
                        reason: "\(reason) (\(source.name))"
                    )
                }
                break
            }
        }
        let isHostGiven = NodeOption.all.contains { option in
            option.name == "listen-host" && sources.contains { $0.value(option) != nil }
        }
        if !isHostGiven, peerTargets.contains(where: { !$0.isLoopback }) { listenHost = "0.0.0.0" }
        try validate()
    }
}
