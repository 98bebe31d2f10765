import CaseAPI
import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import CaseStore
import Foundation
import HTTP2Server
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import RaftCore
import ReplicaStore
import ReplicationLog
import ServiceLifecycle
import ShardRuntime

/// A cluster node, with its data directory, log, replicas, services and coordinator.
///
/// Every write acknowledged to a client is in the log on stable storage. If a sync or an apply
/// fails, the process exits (`NodeExit.storage`) before it sends another response.
package final class Node: Service, Sendable {
    /// How long calls may continue after a shutdown is requested, in seconds.
    static let drainSeconds: Int64 = 10
    /// The size limit in bytes for health and reflection requests, which need no token. They
    /// contain only the name of a service or protobuf type.
    static let openRequestBytesMax = 4 << 10
    /// The memory limit in bytes for all client connections together; see `MemoryBudget`. It is
    /// enough to receive several emails of the maximum size concurrently.
    static let connectionBytesMax = 256 << 20

    /// The address on which the node listens for clients.
    package let address: String
    /// The time that the node uses for timestamps. It can differ from the machine's clock.
    package var time: Timestamp { context.clock.now() }
    /// The proxies that the web server believes about a browser's address.
    package var trustedProxies: [AddressRange] {
        context.system.machine.state.settings.trustedProxies.compactMap(AddressRange.init)
    }
    /// Makes the URLs of cases and attachments begin with `url` while no public URL is set.
    package func noteDesk(at url: String) { context.noteDesk(at: url) }
    /// The address advertised to clients.
    package let clientAddress: String
    /// The paths of the desk's certificate and key (PEM), or nil without TLS.
    package let certificate: (path: String, key: String)?
    /// The path of the file with the initial admin token.
    package let adminTokenPath: String
    /// The address that serves health probes and metrics, or nil if they are not served.
    package let operationsAddress: String?
    /// The table that tracks and limits connections to the web UI.
    package var deskConnections: ConnectionTable { parts.listenerLimits.desk }
    /// The event loops. They outlive `run`, because the task of an aborted call may still set a
    /// timer. `casenode` lets them end with the process.
    package var eventLoops: any EventLoopGroup { parts.group }

    /// The clients' calls, for the desk, the channels and the HTTP API.
    package let localCalls: LocalCalls

    private let parts: NodeAssembly
    private let network: PeerNetwork?
    private let admission: Admission?
    private let registration: Task<Void, Never>
    private let recovery: Task<Void, Never>
    private let clocks: ClockExchange
    private let replicaManager: ReplicaManager<ReplicaFactory, SystemMachine>
    private let reconciler: MembershipReconciler<ShardMachine, SystemMachine>
    private let removal: Removal
    let context: ServiceContext
    private let coordinator: CoordinatorHost
    private let features: Features
    private let work: Task<Void, Never>
    private let server: RPCServer
    private let health: HealthService
    let operations: Operations

    /// Opens or creates the data directory, recovers its state or bootstraps a new cluster, and
    /// starts listening.
    /// - Parameters:
    ///   - configuration: the node's options.
    ///   - logFiles: the file system for the replication log. Tests can replace it.
    ///   - clock: the machine's clock. Tests can replace it.
    ///   - logger: the node's logger. It receives only ids, never case content.
    /// - Returns: the listening node.
    /// - Throws: typed errors that say what to do. A directory that has unrelated files or a newer
    ///   format is left unchanged.
    package static func start(
        _ configuration: NodeConfiguration,
        logFiles: any LogFileSystem = POSIXFileSystem(),
        clock: any MachineClock = OwnMachineClock(),
        logger: Logger
    ) async throws -> Node {
        TLSContext.disableCleanupAtExit()
        var configuration = configuration
        // The port is checked before any file is created, and must be known before the node
        // listens, because bootstrapping records the members' addresses.
        let reserved = try ReservedPort(configuration.listenHost, configuration.listenPort)
        defer { reserved.release() }
        configuration.listenPort = reserved.port
        let admission =
            configuration.peers.isEmpty ? nil : try await Admission(configuration, logger: logger)
        // An empty node may wait long for its admission, and must answer probes meanwhile.
        let operations = try await Operations.start(configuration, logger: logger)
        do {
            let (directory, configuration) =
                try await admission?.open(operations.health) ?? openDirectory(configuration)
            let assembly = try NodeAssembly(
                configuration,
                directory,
                fileSystem: logFiles,
                clock: clock,
                logger
            )
            var network: PeerNetwork?
            do {
                network = try PeerNetwork.make(assembly)
                return try await Node(assembly, network, operations, admission)
            } catch {
                // The event loops stay, as after `run`: NIO warns of a task on a stopped loop, and
                // traps if a full disk refuses that warning.
                await network?.stop()
                assembly.ticker.abandon()
                await assembly.close {}
                throw error
            }
        } catch {
            await admission?.stop()
            await operations.stop()
            throw error
        }
    }

    private static func openDirectory(
        _ configuration: NodeConfiguration
    ) throws(DataDirectoryError) -> (DataDirectory, NodeConfiguration) {
        let directory = try DataDirectory(
            path: configuration.dataDirectory,
            newNodeID: NodeID(1),
            newClusterID: ServiceContext.randomBytes(ClusterFounding.idBytes)
        )
        try directory.requireNoUnfinishedRestore()
        return (directory, configuration)
    }

    private init(
        _ parts: NodeAssembly,
        _ network: PeerNetwork?,
        _ operations: Operations,
        _ admission: Admission?
    ) async throws {
        self.admission = admission
        self.operations = operations
        operationsAddress = operations.address
        self.parts = parts
        let (configuration, group, log) = (parts.configuration, parts.group, parts.log)
        adminTokenPath = parts.adminTokenPath
        clientAddress = parts.clientAddress
        certificate = NodeTLS.deskFiles(configuration, parts.directory)
        let startedAt = SystemClock.monotonicMilliseconds()
        self.network = network
        let node = parts.directory.nodeID
        let removal = Removal(node: node)
        self.removal = removal
        network?.links.whenRemoved { removal.happened() }
        let calls = network.map { RPCPeerClient(links: $0.links) }
        let peers: any PeerClient = calls ?? NoPeers()
        let factory = ReplicaFactory(parts, peers: network?.links ?? NoPeers())
        let system = Self.route(try await Self.system(factory, network, admission), node, peers)
        replicaManager = try Self.replicaManager(factory, system)
        context = ServiceContext(
            node: node,
            shards: replicaManager.routes,
            system: system,
            clock: parts.clock,
            readers: parts.readers,
            secretKeys: try parts.directory.secretKeys(),
            logger: parts.logger,
            isAlive: { network?.links.isAlive($0) ?? ($0 == node) }
        )
        network?.serve(context)
        coordinator = CoordinatorHost(
            node: node,
            shards: context.shards,
            system: context.system,
            clock: context.clock,
            peers: peers,
            metrics: parts.metrics,
            logger: parts.logger,
            zones: ZoneFiles.rules,
            read: { [context] in context.readDispatch($0, from: $1, $2) }
        )
        let coordinator = coordinator
        network?.routes.forward(to: coordinator)
        var router = RPCRouter(
            refusal: { RPCStatus(WireError($0)) },
            explanation: { $0.withFieldPath(in: $1) }
        )
        features = Features(
            context,
            router: &router,
            coordinator: coordinator,
            cluster: ClusterService(
                context: context,
                log: log,
                startedAt: startedAt,
                calls: calls,
                load: { [health = operations.health] in try await health.sources?.load() },
                logger: parts.logger
            ),
            mailSecretPath: configuration.emailSecretPath,
            scratchPath: parts.directory.scratchPath,
            rescue: RescueStorage(parts.directory) { admission?.secret },
            machineProblems: { parts.machineProblems },
            metrics: parts.metrics,
            logger: parts.logger
        )
        factory.setListeners(features.listeners + [coordinator])
        replicaManager.start()
        // Register the health and reflection services without authentication, because their clients
        // have no token.
        router.gate = nil
        router.messageBytesMax = Self.openRequestBytesMax
        health = HealthService()
        health.set("", serving: true)
        for name in Features.services { health.set(name, serving: true) }
        health.register(in: &router)
        ReflectionService.register(describing: ProtocolFile.all, in: &router)
        var listening = RPCServer.Configuration(
            host: configuration.listenHost,
            port: configuration.listenPort,
            tls: try NodeTLS.context(parts)
        )
        listening.connections = parts.listenerLimits.calls
        listening.http2.memory = MemoryBudget(bytesMax: Self.connectionBytesMax)
        parts.certificates.add(listening.tls)
        parts.certificates.add(try NodeTLS.configured(configuration))
        listening.observer = parts.calls
        localCalls = LocalCalls(router: router, observer: parts.calls)
        server = try await RPCServer.start(listening, router: router, group: group)
        address = "\(configuration.listenHost):\(server.port)"
        registration = Task { [context] in
            await Registration.run(parts, context, publicKey: admission?.publicKey)
            await Registration.applySettings(parts, context.system)
        }
        if let network { admission?.serve(context, network.links) }
        let served = context
        recovery = Task { await AdminTokenRecovery.finish(parts, served.system) }
        clocks = ClockExchange(
            node: served.node,
            peers: peers,
            system: served.system.machine,
            clock: served.clock,
            transferTargets: parts.transferTargets,
            rollbackWatch: parts.rollbackWatch,
            logger: parts.logger,
            handOver: served.handOver
        )
        clocks.start(on: group.next())
        parts.certificates.start(on: group.next(), files: parts.readers)
        coordinator.start()
        reconciler = MembershipReconciler(
            shards: context.shards,
            system: context.system,
            logger: parts.logger
        )
        reconciler.start()
        work = Task { [features] in await features.work() }
        let livenessCheck = LivenessCheck(loops: group, log: log, metrics: parts.metrics)
        let readerCheck = LivenessCheck(readers: parts.readers)
        operations.health.started(
            NodeHealth.Running(
                livenessCheck: livenessCheck,
                readerCheck: readerCheck,
                context: context,
                metrics: MetricSources(
                    registry: parts.metrics,
                    meters: parts.meters,
                    calls: parts.calls,
                    context: context,
                    log: log,
                    links: network?.links,
                    clocks: clocks,
                    health: operations.health,
                    certificates: parts.certificates,
                    backup: features.backup,
                    indexer: parts.indexer,
                    connections: { [server, desk = parts.listenerLimits.desk] in
                        server.connections + desk.count
                    },
                    watches: { [features] in features.watchCount },
                    dataDirectory: configuration.dataDirectory,
                    startedAt: Double(SystemClock.wall().rawValue) / 1_000
                )
            )
        )
        operations.watch([livenessCheck, readerCheck])
    }

    /// The secret of the setup link. Nil once the cluster has an account.
    package var setupSecret: String? { context.setupSecret }

    /// Watches the certificate of a TLS context created outside the node, such as the desk's.
    /// Reloads it when it is renewed, and warns before it expires.
    package func watchCertificate(of context: TLSContext?) { parts.certificates.add(context) }

    /// Serves until a graceful shutdown is requested, then stops cleanly.
    package func run() async throws {
        let (log, clock, logger) = (parts.log, context.clock, parts.logger)
        let steps = ClockStepReport(parts)
        let marking = AlignedTimer(on: parts.group.next(), node: context.node)
        marking.start {
            log.tick()
            steps.poll()
            guard let behind = clock.changedAlarm() else { return LogWriter.idleMarkMilliseconds }
            if behind > TimeSpan(milliseconds: 0) {
                logger.error(
                    "system clock is behind the latest stored timestamp; timestamps will not go backwards",
                    metadata: ["behind": "\(behind)"]
                )
            } else {
                logger.notice("system clock has caught up with the latest stored timestamp")
            }
            return LogWriter.idleMarkMilliseconds
        }
        do {
            try await removal.orGracefulShutdown()
        } catch {
            marking.stop()
            // A removed node leads no group and its peers ignore it, so there is no leadership to
            // transfer.
            await stop(handsOver: false)
            throw error
        }
        marking.stop()
        await stop(handsOver: network?.hasCompany == true)
    }

    private func stop(handsOver: Bool) async {
        let identity: Logger.Metadata = ["node": "\(parts.directory.nodeID)"]
        parts.logger.info("stopping", metadata: identity)
        operations.health.stops()
        network?.leadsNoMore()
        health.shutDown()
        coordinator.stop()
        reconciler.stop()
        registration.cancel()
        recovery.cancel()
        work.cancel()
        // Transfer leadership first, while still serving calls. A node that leads no group can stop
        // without disruption.
        if handsOver { await LeadershipDrain(context: context).run(parts.logger) }
        await admission?.stop()
        await work.value
        clocks.stop()
        parts.certificates.stop()
        features.endWatches()
        await server.drain(within: .seconds(Self.drainSeconds))
        await features.backup.finish()
        replicaManager.stop()
        for shard in context.shards { shard.local?.stop() }
        context.system.replica.stop()
        await network?.stop()
        parts.ticker.stop()
        await operations.leaveAlone()
        await parts.close {
            for shard in context.shards { try shard.local?.machine.close() }
            try context.system.machine.close()
        }
        await operations.stop()
        parts.logger.info("stopped", metadata: identity)
    }
}

/// The exit codes of `casenode`.
package enum NodeExit {
    /// The configuration or the data directory can't be used.
    package static let configuration: Int32 = 78
    /// A disk failed while the node was running. Requests in flight got no response.
    package static let storage: Int32 = 74
    /// The log or a store is corrupt, or the disk was rolled back. A restart does not help.
    package static let damaged: Int32 = 65
    /// The node was removed from the cluster. Its data is no longer needed.
    package static let removed: Int32 = 77
    /// Any other failure.
    package static let failure: Int32 = 1
}

extension NodeExit {
    /// The exit code for an error that kept a node from starting or running.
    package static func code(for error: any Error) -> Int32 {
        switch error {
        case DataDirectoryError.failedSync: storage
        case is ConfigurationError, is DataDirectoryError, is TransportError: configuration
        case let error as LogError: code(for: error)
        case is RecoveryError, is RollbackError, is RaftError, is BackupError, is Damage: damaged
        case is NodeRemoved: removed
        case let error as StoreError: code(for: error)
        default: failure
        }
    }

    private static func code(for error: LogError) -> Int32 {
        switch error {
        case .corrupted, .missing: damaged
        case .newerFormat, .foreign, .locked, .invalidConfiguration: configuration
        default: storage
        }
    }

    private static func code(for error: StoreError) -> Int32 {
        switch error {
        case .corrupt, .gap: damaged
        case .foreignFile, .wrongShard, .otherFormat, .undecodableCommand, .newerVersion:
            configuration
        default: storage
        }
    }
}
