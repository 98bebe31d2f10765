import ArgumentParser
import CaseClient
import CaseDesk
import CaseHTTP
import CaseServer
import CaseServices
import Foundation
import Logging
import Primitives
import ServiceLifecycle
import Translations

/// `casenode`: runs one node of the cluster. Without flags it runs a complete single-node cluster
/// on loopback.
@main
struct CaseNodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "casenode",
        abstract:
            "Runs a cluster node. Without flags, runs a complete single-node cluster on loopback.",
        discussion: """
            For a cluster, run the same command on every machine, the first time with --bootstrap:
              casenode --peers case1,case2,case3 --cluster-secret-file cluster.secret

            Each option can also be given as an environment variable (CASENODE_LISTEN_PORT) or in a \
            YAML or JSON file (listen-port: 7400); flags win over the environment, the environment \
            over the file. Cluster-wide settings (reopen-window, archive-time, time-zone) are not here: see \
            `casectl settings list`.

            Exit codes: 0 stopped as asked; 65 the data is damaged, or its disk was rolled back; \
            74 a disk failed while running; 77 this node was removed from its cluster; 78 the \
            configuration or the data directory can't be used; 1 anything else.
            """,
        version: ProgramVersion.text,
        subcommands: [
            HealthCommand.self, RestoreCommand.self, RecoverCommand.self, AdminTokenCommand.self,
            DebugCommand.self,
        ]
    )

    @OptionGroup var options: NodeFlags

    func run() async throws {
        let code = await Self.serve(options)
        if code != 0 { throw ExitCode(code) }
    }

    private static func serve(_ options: NodeFlags) async -> Int32 {
        #if CASECLUSTER_FAULTS
        if let name = ProcessInfo.processInfo.environment[DeliberateNodeFault.variable],
            !DeliberateNodeFault.putIn(name)
        {
            complain("there is no fault named \(name)")
            return NodeExit.configuration
        }
        #endif
        let configuration: NodeConfiguration
        do {
            configuration = try ConfigurationLoader.load(options)
        } catch {
            complain(error)
            return NodeExit.configuration
        }
        return await serve(configuration)
    }

    /// Runs a node until it is stopped. The startup message names the file of the admin token,
    /// or the token file `readerToken` if given.
    static func serve(_ configuration: NodeConfiguration, readerToken: String? = nil) async -> Int32
    {
        LoggingSystem.bootstrap { label in
            var handler = StreamLogHandler.standardError(label: label)
            handler.logLevel = Logger.Level(rawValue: configuration.logLevel) ?? .info
            return handler
        }
        let logger = Logger(label: "casenode")
        for error in Language.loadingErrors {
            logger.error("a language is left out", metadata: ["reason": "\(error)"])
        }
        do {
            // A container's first process ignores signals without a handler, and a node may wait
            // long for its cluster. Stopping at any point of the start is safe.
            let signals = getpid() == 1 ? [SIGTERM, SIGINT] : []
            for number in signals { signal(number) { _ in _exit(0) } }
            let node = try await Node.start(configuration, logger: logger)
            for number in signals { signal(number, SIG_DFL) }
            let console = await console(configuration, node, logger)
            let transport = configuration.plaintext ? "plain text" : "TLS"
            let token = readerToken ?? node.adminTokenPath
            let greeting = """
                casenode listens on \(node.address), \(transport)
                \(readerToken == nil ? "admin" : "reader") token: \(token)
                \(operations(node))
                desk: \(console.map { address(of: $0, node, configuration) } ?? "off")

                """
            // Services stop in reverse order. The web UI must stop first because it depends on the
            // node.
            let group = ServiceGroup(
                services: [AnnouncingNode(node: node, greeting: greeting)]
                    + [console].compactMap { $0 },
                gracefulShutdownSignals: [.sigterm, .sigint]
                    + (readerToken == nil ? [] : [.sighup]),
                logger: logger
            )
            try await group.run()
            return 0
        } catch {
            complain(error)
            return NodeExit.code(for: error)
        }
    }

    /// Starts the server for the agents' web UI. If that fails, logs the reason and returns nil,
    /// and the node runs without the web UI.
    static func console(
        _ configuration: NodeConfiguration,
        _ node: Node,
        _ logger: Logger
    ) async -> DeskServer? {
        guard let port = configuration.consolePort else { return nil }
        let hasTLS = configuration.consoleHasTLS
        if !hasTLS, !configuration.certificatePath.isEmpty {
            logger.warning("the desk uses plain HTTP, not --certificate: see --console-listen-host")
        }
        do {
            let console = try await DeskServer(
                DeskServer.Configuration(
                    host: configuration.consoleListenHost,
                    port: port,
                    tls: hasTLS ? node.certificate.map { ($0.path, $0.key) } : nil,
                    connections: node.deskConnections,
                    // Other machines reach a desk without TLS only through its proxy.
                    nodeHost: try hasTLS ? CaseEndpoint(node.clientAddress).host : "localhost",
                    makeClient: { CaseClient(local: node.localCalls.channel()) },
                    api: HTTPAPI(node.localCalls),
                    now: { Date(timeIntervalSince1970: Double(node.time.rawValue) / 1_000) },
                    trustedProxies: { node.trustedProxies }
                ),
                logger: logger
            )
            node.watchCertificate(of: console.tls)
            node.noteDesk(at: console.address)
            return console
        } catch {
            logger.error(
                "failed to start the desk; running without it",
                metadata: ["reason": "\(error)"]
            )
            return nil
        }
    }

    /// Returns the desk's URL, which is the setup link until the first account exists. No token is
    /// ever printed, because the output may be a log.
    private static func address(
        of desk: DeskServer,
        _ node: Node,
        _ configuration: NodeConfiguration
    ) -> String {
        let address = configuration.settings["public-url"] ?? desk.address
        return address + (node.setupSecret.map { "/setup#\($0)" } ?? "")
    }

    private static func operations(_ node: Node) -> String {
        node.operationsAddress.map { "health and metrics: http://\($0)/readyz, /livez, /metrics" }
            ?? "health and metrics: off"
    }

    static func complain(_ error: some Sendable) {
        do {
            try FileHandle.standardError.write(contentsOf: Data("casenode: \(error)\n".utf8))
        } catch {
            // Standard error is closed, so only the exit code reports the failure.
        }
    }
}

/// Runs the node, and prints the startup message only after the signal handlers are installed. A
/// script may send SIGTERM as soon as it sees the message.
private struct AnnouncingNode: Service {
    let node: Node
    let greeting: String

    func run() async throws {
        do {
            try FileHandle.standardOutput.write(contentsOf: Data(greeting.utf8))
        } catch {
            // The node keeps running even if standard output is closed.
        }
        try await node.run()
    }
}

/// Runs a subcommand, and turns its error into a message and an exit code.
func reportingErrors(_ body: () async throws -> Void) async throws {
    do { try await body() } catch  where !(error is ExitCode) {
        CaseNodeCommand.complain(error)
        throw ExitCode(NodeExit.code(for: error))
    }
}
