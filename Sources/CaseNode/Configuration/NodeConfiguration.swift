import ClusterPrimitives
import NIOCore

/// What one process of the cluster is told when it starts. Cluster-wide settings (reopen window, night,
/// zone) are not here: they are replicated, and changed with `casectl settings set`.
package struct NodeConfiguration: Equatable, Sendable {
    /// Where the node lives.
    package var dataDirectory = "./casenode-data"
    /// The address that clients reach it at.
    package var listenHost = "127.0.0.1"
    /// The port that clients reach it at; 0 takes a free one.
    package var listenPort = 7400
    /// The address that probes and metrics are served on, over plain HTTP/1.1.
    package var operationsListenHost = "127.0.0.1"
    /// The port that probes and metrics are served on.
    package var operationsListenPort = SidePort.derived
    /// The address that the desk is served on: in plain HTTP where it is a loopback one, otherwise with the node's
    /// certificate.
    package var consoleListenHost = "127.0.0.1"
    /// The port that the desk is served on.
    package var consoleListenPort = SidePort.derived
    /// No TLS. Refused unless `listenHost` is a loopback address.
    package var plaintext = false
    /// PEM files; empty: the node makes a certificate authority and a certificate in its data directory.
    package var certificatePath = ""
    /// The certificate's key.
    package var keyPath = ""
    /// Roots that client certificates are checked against; empty asks for none.
    package var clientRootsPath = ""
    /// This node's id; 0: what the data directory says, or 1 for a new cluster of one node.
    package var nodeID = 0
    /// The nodes that found the cluster together, this one among them; empty: this one alone, without peers.
    package var initialMembers: [InitialMember] = []
    /// The members of a cluster to join, and this node, each with its peer address; empty: joins nothing.
    package var join: [InitialMember] = []
    /// The id of the cluster to join, 32 hexadecimal digits.
    package var clusterID = ""
    /// Tells clusters apart: nodes and certificates of another name are refused.
    package var clusterToken = "casecluster"
    /// The address that other nodes reach it at; empty: `listenHost`.
    package var peerListenHost = ""
    /// The port that other nodes reach it at; 0: the one that `initialMembers` names for this node.
    package var peerListenPort = 0
    /// `host:port` that clients are told; empty: `listenHost` and `listenPort`.
    package var advertise = ""
    /// PEM file; names this node (`PeerName`). Needed for peers; empty beside `peerRootsPath`: `certificatePath`.
    package var peerCertificatePath = ""
    /// The peer certificate's key.
    package var peerKeyPath = ""
    /// Roots that other nodes' certificates are checked against.
    package var peerRootsPath = ""
    /// A file that all nodes of a test have: they speak plain text to each other, and prove themselves by it.
    package var peerSecretPath = ""
    /// A file with the first admin's token; empty: the founding node makes one.
    package var adminTokenPath = ""
    /// A file with the password, or the access token, for the mail relay. Read anew for each mail.
    package var mailSecretPath = ""
    /// Shards of a new cluster; fixed from then on.
    package var shardCount = 16
    /// The newest cluster version that this node admits to know.
    package var clusterVersionMax = Int(ClusterVersion.newest.rawValue)
    /// Size of a log segment in bytes.
    package var logSegmentBytes = 64 << 20
    /// Entries applied to a shard since its last checkpoint that start the next one.
    package var checkpointEntries = 20_000
    /// Time after which whatever was applied is checkpointed, in milliseconds: bounds what a start replays.
    package var checkpointMilliseconds = 30_000
    /// Bytes of log that all replicas together keep in memory behind their checkpoints, for followers that lag:
    /// one that is further behind gets a snapshot.
    package var retainedLogBytes = 128 << 20
    /// Commands in flight per shard; more are refused with RESOURCE_EXHAUSTED.
    package var inFlightPerShardMax = 4_096
    /// Threads that run SQLite; shards are spread over them.
    package var storeThreads = Self.threadsDefault
    /// Threads that run event loops.
    package var loopThreads = Self.threadsDefault
    /// The least important level that is logged.
    package var logLevel = "info"
    /// A file into which phases of the log and the checkpoints are counted, for crash tests; empty for none.
    package var phaseReportPath = ""

    /// Half the cores for the event loops and half for SQLite, which are about equally busy. More threads than
    /// cores only pass work back and forth; more than eight of either have nothing left to spread.
    static var threadsDefault: Int { min(8, max(1, System.coreCount / 2)) }

    /// The defaults.
    package init() {}
}

/// Why a configuration can't be used: which option, from where, and what is wrong.
package struct ConfigurationError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The option's name, as the flag without its dashes.
    package let option: String
    /// What is wrong.
    package let reason: String

    package init(option: String, reason: String) {
        self.option = option
        self.reason = reason
    }

    /// For people.
    package var description: String { "--\(option): \(reason)" }
}

/// One option of `casenode`: the one table that flags, environment, file and documentation share.
package struct NodeOption: Sendable {
    /// The flag without dashes, and the key in a file: `listen-port`.
    package let name: String
    /// The value's unit or form, for help.
    package let unit: String
    package let help: String
    /// Its value in a configuration, as text.
    package let render: @Sendable (NodeConfiguration) -> String
    /// Sets it from text; nil if the text is fine, otherwise what is wrong.
    package let apply: @Sendable (inout NodeConfiguration, String) -> String?

    /// `CASENODE_LISTEN_PORT`.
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
                "the address to listen on for clients; 0.0.0.0 for all interfaces"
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
            flag("plaintext", \.plaintext, "no TLS; only on a loopback address"),
            text(
                "certificate",
                "PEM file",
                \.certificatePath,
                "the node's certificate; empty: the node makes its own in <data>/tls"
            ),
            text("key", "PEM file", \.keyPath, "the certificate's key"),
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
                "mail-secret-file",
                "path",
                \.mailSecretPath,
                """
                a file with the password or access token of the user in the mail-relay setting; \
                read again for each mail
                """
            ),
        ] + cluster + [
            number(
                "cluster-version-max",
                "version",
                \.clusterVersionMax,
                1...Int(ClusterVersion.newest.rawValue),
                """
                behave like an older program that supports no higher cluster version, to rehearse \
                an upgrade
                """
            ),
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
                """
                log kept in memory for lagging followers, across all shards; up to four times as \
                much for followers that are reachable
                """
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
    /// - Parameter sources: named, the strongest first; each answers an option's text or nil.
    /// - Throws: naming the option, its source and what is wrong with it.
    package init(
        sources: [(name: String, value: (NodeOption) -> String?)]
    ) throws(ConfigurationError) {
        self.init()
        for option in NodeOption.all {
            for source in sources {
                guard let text = source.value(option) else { continue }
                if let fault = option.apply(&self, text) {
                    throw ConfigurationError(
                        option: option.name,
                        reason: "\(fault) (\(source.name))"
                    )
                }
                break
            }
        }
        if peerCertificatePath.isEmpty, peerKeyPath.isEmpty, !peerRootsPath.isEmpty {
            // A certificate that `casectl tls node` made is for clients and nodes alike.
            (peerCertificatePath, peerKeyPath) = (certificatePath, keyPath)
        }
        try validate()
    }
}
