import CaseFeatures
import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import Foundation
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import RPC
import RaftCore
import ReplicaDriver
import ReplicationLog
import ServiceLifecycle
import ShardRuntime
import Synchronization

/// One node: the data directory, the log, the replicas, the services, the coordinator.
///
/// Promises: what a client was told is accepted is in the log on stable storage; a failed sync or a failed
/// apply ends the process (`NodeExit.storage`) before anything else is answered.
package final class Node: Service, Sendable {
    /// How long calls may go on after a stop was asked for, in seconds.
    static let drainSeconds: Int64 = 10
    /// Bytes of a request that nobody needs a token for: the name of a service, or of a message.
    static let openRequestBytesMax = 4 << 10
    /// Bytes that clients' connections may hold together; see `MemoryBudget`. Ten of the largest contacts at once.
    static let connectionBytesMax = 256 << 20

    /// The address that clients reach it at.
    package let address: String
    /// The time that it stamps, which need not be what its machine's clock shows.
    package var time: Timestamp { context.clock.now() }
    /// What clients are told to connect to.
    package let clientAddress: String
    /// Its certificate and key as PEM files; nil without TLS.
    package let certificate: (path: String, key: String)?
    /// Where its first admin token stands.
    package let adminTokenPath: String
    /// Where probes and metrics are served; nil for nowhere.
    package let operationsAddress: String?
    /// The places that the desk's listener has for connections.
    package var deskConnections: ConnectionTable { parts.places.desk }

    private let parts: NodeAssembly
    private let network: PeerNetwork?
    private let registration: Task<Void, Never>?
    private let recovery: Task<Void, Never>
    private let clocks: ClockExchange?
    private let replicaManager: ReplicaManager<ReplicaFactory>
    private let reconciler: MembershipReconciler<ShardMachine>
    private let removal: Removal
    private let context: ServiceContext
    private let coordinator: CoordinatorHost
    private let features: Features
    private let work: Task<Void, Never>
    private let server: RPCServer
    private let health: HealthService
    private let operations: Operations

    /// Opens or makes the data directory, recovers, founds a new cluster, and listens.
    /// - Parameters:
    ///   - configuration: what this process is told.
    ///   - logFiles: the replication log's files; another file system is for tests.
    ///   - logger: where it reports; ids only, never a case's content.
    /// - Returns: the node, listening.
    /// - Throws: typed errors that say what to do; nothing was changed where the directory is foreign or newer.
    package static func start(
        _ configuration: NodeConfiguration,
        logFiles: any LogFileSystem = POSIXFileSystem(),
        logger: Logger
    ) async throws -> Node {
        var configuration = configuration
        if configuration.listenPort == 0 {
            configuration.listenPort = try await freePort(configuration.listenHost)
        }
        // Found out before anything is made or founded.
        try await requireFree(configuration.listenHost, configuration.listenPort)
        let directory = try openDirectory(configuration)
        let operations: Operations
        do {
            operations = try await Operations.start(configuration, logger: logger)
        } catch {
            directory.release()
            throw error
        }
        do {
            let assembly = try NodeAssembly(configuration, directory, fileSystem: logFiles, logger)
            do {
                return try await Node(assembly, operations)
            } catch {
                assembly.ticker.abandon()
                await assembly.close {}
                throw error
            }
        } catch {
            await operations.stop()
            throw error
        }
    }

    private static func openDirectory(
        _ configuration: NodeConfiguration
    ) throws(DataDirectoryError) -> DataDirectory {
        let node = configuration.nodeID > 0 ? NodeID(UInt64(configuration.nodeID)) : nil
        let members = configuration.initialMembers
        let founded =
            members.isEmpty
            ? nil : InitialMembers.clusterID(token: configuration.clusterToken, members)
        let cluster =
            founded ?? (configuration.join.isEmpty ? nil : Hex.decode(configuration.clusterID))
        return try DataDirectory(
            path: configuration.dataDirectory,
            newNodeID: node ?? NodeID(1),
            newClusterID: cluster ?? ServiceContext.randomBytes(16),
            joins: !configuration.join.isEmpty,
            expectedNode: node,
            expectedCluster: cluster
        )
    }

    private static func requireFree(_ host: String, _ port: Int) async throws {
        do {
            try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .bind(host: host, port: port).get().close()
        } catch {
            // Not the configuration's fault: whoever has the port may be about to end.
            throw RPCStatus(
                .unavailable,
                "can't listen on \(host):\(port): \(TransportError.systemWords(error))"
            )
        }
    }

    /// A port that nobody has now. Chosen before anything else, since a founding cluster records its members'
    /// addresses; should another process take it meanwhile, the start fails and says so.
    private static func freePort(_ host: String) async throws -> Int {
        let channel = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .bind(host: host, port: 0).get()
        let port = channel.localAddress?.port
        try await channel.close()
        guard let port else {
            throw ConfigurationError(option: "listen-host", reason: "\(host) has no ports")
        }
        return port
    }

    private init(_ parts: NodeAssembly, _ operations: Operations) async throws {
        self.operations = operations
        operationsAddress = operations.address
        self.parts = parts
        let (configuration, group, log) = (parts.configuration, parts.group, parts.log)
        adminTokenPath = parts.adminTokenPath
        clientAddress = parts.clientAddress
        certificate = NodeTLS.files(configuration, parts.directory)
        let startedAt = SystemClock.monotonicMilliseconds()
        let network = try PeerNetwork.make(parts)
        self.network = network
        let node = parts.directory.nodeID
        let removal = Removal(node: node)
        self.removal = removal
        network?.links.whenRemoved { removal.happened() }
        let calls = network.map { RPCPeerClient(links: $0.links) }
        let peers: any PeerClient = calls ?? NoPeers()
        let factory = ReplicaFactory(parts, peers: network?.links ?? NoPeers())
        let system = Self.route(try await Self.system(factory, network), node, peers)
        replicaManager = try await Self.replicaManager(factory, network, system)
        context = ServiceContext(
            node: node,
            shards: replicaManager.routes,
            system: system,
            clock: parts.clock,
            readers: parts.readers,
            isAlive: { network?.links.isAlive($0) ?? ($0 == node) }
        )
        network?.serve(context)
        coordinator = CoordinatorHost(
            node: node,
            shards: context.shards,
            system: context.system,
            clock: context.clock,
            peers: peers,
            meters: parts.meters,
            logger: parts.logger,
            zones: ZoneFiles.rules,
            read: { [context] in context.readDispatch($0, from: $1, $2) }
        )
        let coordinator = coordinator
        network?.routes.hear(coordinator)
        features = Features(
            context,
            coordinator: coordinator,
            cluster: ClusterService(
                context: context,
                log: log,
                startedAt: startedAt,
                calls: calls,
                load: { [health = operations.health] in try await health.sources?.load() },
                logger: parts.logger
            ),
            mailSecretPath: configuration.mailSecretPath,
            meters: parts.meters,
            logger: parts.logger
        )
        factory.hear(features.listeners + [coordinator])
        replicaManager.start()
        var router = RPCRouter()
        features.register(in: &router)
        // Probes and tools that look around have no token.
        router.gate = nil
        router.messageBytesMax = Self.openRequestBytesMax
        health = HealthService()
        health.set("", serving: true)
        for name in Features.services { health.set(name, serving: true) }
        health.register(in: &router)
        guard let descriptors = Data(base64Encoded: ProtocolDescriptors.fileDescriptorSet) else {
            preconditionFailure("the generated descriptors are base 64")
        }
        try ReflectionService(fileDescriptorSet: [UInt8](descriptors)).register(in: &router)
        var listening = RPCServer.Configuration(
            host: configuration.listenHost,
            port: configuration.listenPort,
            tls: try NodeTLS.context(parts)
        )
        listening.connections = parts.places.calls
        listening.http2.memory = MemoryBudget(bytesMax: Self.connectionBytesMax)
        parts.certificates.add(listening.tls)
        listening.observer = parts.calls
        server = try await RPCServer.start(listening, router: router, group: group)
        address = "\(configuration.listenHost):\(server.port)"
        registration = network?.register(context, clientAddress: parts.clientAddress)
        let served = context
        recovery = Task { await AdminTokenRecovery.finish(parts, served.system) }
        clocks = calls.map {
            ClockExchange(
                node: served.node,
                peers: $0,
                system: served.system.machine,
                clock: served.clock,
                transferTargets: parts.transferTargets,
                logger: parts.logger,
                handOver: served.handOver
            )
        }
        clocks?.start(on: group.next())
        parts.certificates.start(on: group.next(), files: parts.readers)
        coordinator.start()
        reconciler = MembershipReconciler(
            shards: context.shards,
            system: context.system,
            logger: parts.logger
        )
        reconciler.start()
        work = Task { [features] in await features.work() }
        let livenessCheck = LivenessCheck(loops: group, log: log, meters: parts.meters)
        operations.health.started(
            NodeHealth.Running(
                livenessCheck: livenessCheck,
                context: context,
                metrics: MetricSources(
                    meters: parts.meters,
                    calls: parts.calls,
                    context: context,
                    log: log,
                    links: network?.links,
                    clocks: clocks,
                    health: operations.health,
                    connections: { [server, desk = parts.places.desk] in
                        server.connections + desk.count
                    },
                    watches: { [features] in features.watchCount },
                    dataDirectory: configuration.dataDirectory,
                    startedAt: Double(SystemClock.wall().rawValue) / 1_000
                )
            )
        )
        operations.watch(livenessCheck)
    }

    /// Whether a token opens anything: the first admin's may have been revoked.
    package func knows(token text: String) -> Bool {
        let hash = TokenSecret(text: text).hash
        return context.system.machine.state.authenticate(tokenHash: hash, at: context.clock.now())
            != nil
    }

    /// Takes renewed certificates for these too, and warns before they expire.
    package func watchCertificates(_ contexts: [TLSContext]) {
        for context in contexts { parts.certificates.add(context) }
    }

    /// Serves until a graceful shutdown is asked for, then stops cleanly.
    package func run() async throws {
        let (log, clock, logger) = (parts.log, context.clock, parts.logger)
        let steps = ClockStepReport(parts)
        let marking = parts.group.next().scheduleRepeatedTask(
            initialDelay: .milliseconds(LogWriter.idleMarkMilliseconds),
            delay: .milliseconds(LogWriter.idleMarkMilliseconds)
        ) { _ in
            log.tick()
            steps.look()
            guard let behind = clock.changedAlarm() else { return }
            if behind > TimeSpan(milliseconds: 0) {
                logger.error(
                    "the clock is behind what was stamped: time does not go back with it",
                    metadata: ["behind": "\(behind)"]
                )
            } else {
                logger.notice("the clock has caught up with what was stamped")
            }
        }
        do {
            try await removal.orGracefulShutdown()
        } catch {
            marking.cancel()
            // Removed: it leads nothing, and nobody speaks to it.
            await stop(handsOver: false)
            throw error
        }
        marking.cancel()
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
        registration?.cancel()
        recovery.cancel()
        work.cancel()
        // Others take over first, while every call is still served: who leads nothing can go unnoticed.
        if handsOver { await LeadershipDrain(context: context).run(parts.logger) }
        await work.value
        clocks?.stop()
        parts.certificates.stop()
        features.endWatches()
        await server.drain(within: .seconds(Self.drainSeconds))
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
    /// A disk failed while the node ran: what it was doing has no answer.
    package static let storage: Int32 = 74
    /// The log or a store is damaged: nothing was started.
    package static let damaged: Int32 = 65
    /// The node was a member, and was removed: nothing of it is needed any more.
    package static let removed: Int32 = 77
    /// Anything else.
    package static let failure: Int32 = 1
}

extension NodeExit {
    /// The exit code for an error that kept a node from starting or running.
    package static func code(for error: any Error) -> Int32 {
        switch error {
        case DataDirectoryError.failedSync: storage
        case is ConfigurationError, is DataDirectoryError, is TransportError: configuration
        case let error as LogError: code(for: error)
        case is RecoveryError, is RaftError: damaged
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
