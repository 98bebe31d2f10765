import CaseDirectory
import CaseRuntime
import CaseStore
import Foundation
import Glibc
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import ReplicaStore
import ReplicationLog
import ShardRuntime
import Synchronization

/// The opened and recovered components that a node's replicas and services share.
final class NodeAssembly: Sendable {
    let configuration: NodeConfiguration
    let directory: DataDirectory
    let logger: Logger
    let group: MultiThreadedEventLoopGroup
    let readers: NIOThreadPool
    let log: LogWriter
    let rollbackWatch: RollbackWatch
    let clock: SystemClock
    let transferTargets = TransferTargets()
    let lanes: [SerialThread]
    let checkpointLane = SerialThread(name: "checkpoint")
    let snapshotLane = SerialThread(name: "snapshot")
    let indexer: SearchIndexer
    let ticker: ReplicaTicker
    let phases: PhaseReport?
    let certificates: CertificateWatch
    let metrics = MetricRegistry()
    let meters: ReplicaMeters
    let calls: CallMeters
    let listenerLimits: ListenerLimits
    let receivers = ReceiverTable()
    let recovery: ReplicaRecovery
    private let systemStore: SystemStore
    let systemMachine: SystemMachine
    /// The address advertised to clients.
    let clientAddress: String
    let onFailure: @Sendable (any Error) -> Void

    init(
        _ configuration: NodeConfiguration,
        _ directory: DataDirectory,
        fileSystem: any LogFileSystem,
        clock machine: any MachineClock,
        _ logger: Logger
    ) throws {
        guard access(directory.rolledBackPath, F_OK) != 0 else {
            throw RollbackError(evidence: "an earlier run found that")
        }
        self.configuration = configuration
        self.directory = directory
        self.logger = logger
        certificates = CertificateWatch(logger: logger, ownFolder: directory.tlsPath)
        certificates.renewOwn()
        meters = ReplicaMeters(metrics)
        calls = CallMeters(metrics, log: RateLimitedLogger(logger))
        phases =
            configuration.phaseReportPath.isEmpty
            ? nil : PhaseReport(path: configuration.phaseReportPath)
        let (phases, metered) = (phases, meters.logObserver())
        let isFounded = access(directory.foundedPath, F_OK) == 0
        let (log, recovered) = try ReplicationLog.open(
            directory: directory.logPath,
            fileSystem: fileSystem,
            configuration: configuration.logRetention.log,
            identity: LogIdentity(cluster: directory.clusterID, node: directory.nodeID),
            opening: isFounded ? .existing : .createIfMissing,
            phaseObserver: { phase, edge in
                metered(phase, edge)
                phases?.observe(phase, edge)
            }
        )
        if let tail = recovered.report.tornTail {
            logger.notice(
                "truncated a torn write at the end of the log; it was never acknowledged",
                metadata: [
                    "file": "\(tail.file)", "offset": "\(tail.offset)", "bytes": "\(tail.bytes)",
                ]
            )
        }
        let onFailure: @Sendable (any Error) -> Void = { [mark = directory.rolledBackPath] error in
            if let rollback = error as? RollbackError {
                NodeAssembly.stop(for: rollback, mark, logger)
            }
            // No response may be sent after a failed write, so exit immediately without cleanup.
            logger.critical(
                "disk failure: stopping so that no unsafe write is acknowledged",
                metadata: ["error": "\(error)"]
            )
            _exit(NodeExit.storage)
        }
        self.onFailure = onFailure
        self.log = LogWriter(
            log: log,
            isDiskLow: { [path = directory.path] in NodeAssembly.spaceProblem(at: path) != nil },
            onFailure: onFailure
        ) { isFull in
            if isFull {
                logger.error(
                    "disk full or stalled: rejecting writes until it recovers; reads continue"
                )
            } else {
                logger.notice("disk recovered: accepting writes again")
            }
        }
        rollbackWatch = RollbackWatch(log: self.log, onFailure: onFailure)
        recovery = ReplicaRecovery(node: directory.nodeID, log: self.log)
        let systemLocation = StoreLocation(directory: directory.storePath, name: "system")
        try recovery.finishInstallation(of: .system, at: systemLocation, .system)
        systemStore = try SystemStore(at: systemLocation, configuration: configuration.store)
        systemMachine = try SystemMachine(store: systemStore)
        let members = systemMachine.state
        clientAddress = Self.clientAddress(configuration, members, directory.nodeID)
        let others = members.nodesForReplicas.filter {
            $0 != directory.nodeID && members.hasTakenPart($0)
        }
        clock = SystemClock(
            floor: systemMachine.time,
            isAlone: others.isEmpty,
            hadStep: access(directory.clockStepPath, F_OK) == 0,
            machine: machine
        )
        let shares = DescriptorLimits(
            descriptors: DescriptorLimits.raiseLimit(),
            shards: max(members.shardCount, configuration.shardCount),
            loops: configuration.loopThreads + 2 * System.coreCount
        )
        if shares.isTight {
            logger.error(
                "the open file limit is too low for this many shards: raise it (LimitNOFILE, ulimit -n)"
            )
        }
        listenerLimits = ListenerLimits(shares, meters: calls)
        lanes = (0..<configuration.storeThreads).map { SerialThread(name: "store-\($0)") }
        indexer = SearchIndexer(logger: logger)
        group = MultiThreadedEventLoopGroup(numberOfThreads: configuration.loopThreads)
        ticker = ReplicaTicker(eventLoop: group.next(), node: directory.nodeID)
        readers = NIOThreadPool(numberOfThreads: max(2, configuration.storeThreads))
        readers.start()
    }

    /// Held by the thread that ends the process. Several replicas can notice a rollback at once.
    private static let stopping = Mutex(())

    /// Exits, and leaves a marker file that refuses later starts. By then the other nodes may have
    /// forgotten what this one had acknowledged.
    private static func stop(for rollback: RollbackError, _ mark: String, _ logger: Logger) {
        stopping.withLock { _ -> Void in
            do {
                try DataDirectory.mark(mark, true)
            } catch {
                logger.error("failed to mark the data as unusable", metadata: ["error": "\(error)"])
            }
            logger.critical("\(rollback)")
            _exit(NodeExit.damaged)
        }
    }

    /// Returns the configured client address. If there is none, uses the host recorded in the
    /// cluster, or loopback as a last resort.
    private static func clientAddress(
        _ configuration: NodeConfiguration,
        _ members: SystemState,
        _ node: NodeID
    ) -> String {
        if let configured = configuration.clientAddress { return configured }
        let known = members.hasTakenPart(node) ? members.member(node)?.member.clientAddress : nil
        let host = known.flatMap { RPCTarget($0)?.host } ?? "127.0.0.1"
        return RPCTarget(host: host, port: configuration.listenPort).description
    }

    /// The address at which other nodes reach this one, once it runs with `--peers`.
    var peerAddress: String { RPCTarget(clientAddress)?.peerAddress ?? clientAddress }

    /// The known host names by which clients may reach this node. They go into the certificate that
    /// the node generates.
    var hosts: [String] {
        let configured = RPCTarget(clientAddress)?.host
        return Set(
            configuration.furtherHosts + [configuration.listenHost] + [configured].compactMap { $0 }
        )
        .filter { !RPCTarget(host: $0, port: 0).isEverywhere }.sorted()
    }

    /// The cluster members stored on this node at startup. Empty in a new cluster.
    var knownMembers: [Member] { systemMachine.state.activeMembers }

    /// The path of the initial admin token on the node that bootstraps the cluster.
    var adminTokenPath: String {
        configuration.adminTokenPath.isEmpty
            ? directory.adminTokenPath : configuration.adminTokenPath
    }

    /// Closes all components but the event loops; see `Node.eventLoops`. `last` must close the
    /// stores; it runs after the worker threads, the log and the readers have stopped.
    func close(_ last: () throws -> Void) async {
        do {
            indexer.stop()
            for lane in lanes { lane.close() }
            checkpointLane.close()
            snapshotLane.close()
            log.close()
            try await readers.shutdownGracefully()
            try last()
        } catch {
            logger.error("shutdown did not complete cleanly", metadata: ["error": "\(error)"])
        }
        directory.release()
    }
}
