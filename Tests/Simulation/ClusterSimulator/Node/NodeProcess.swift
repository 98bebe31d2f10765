import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import CaseStore
import DiskSimulator
import Logging
import NIOCore
import NextVersion
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import ShardRuntime

/// A node's process, from start to exit. It runs the server's log writer, replicas, routes, clocks
/// and coordinator on simulated threads, event loops and network links.
final class NodeProcess: @unchecked Sendable {
    unowned let world: World
    let node: SimulatedNode
    private(set) var isAlive = true
    /// The process runs no events before this time.
    var pausedUntil: Int64 = 0
    /// Raft messages that arrive before this time are lost.
    var unreachableUntil: Int64 = 0
    /// No disk sync completes before this time.
    var stalledUntil: Int64 = 0
    private var ticks = 0
    let opened: ReplicationLog
    /// The last synced log index of each group.
    private var durable: [GroupID: LogIndex] = [:]
    private let meters = ReplicaMeters()
    private let snapshotSlots = SnapshotSlots()
    private let transferTargets = TransferTargets()
    private(set) lazy var peers = SimulatedPeers(self)
    private(set) lazy var log = LogWriter(
        log: opened,
        lane: SimulatedLane(self) { $0.syncTime() },
        spareLane: SimulatedLane(self) { $0.applyTime() },
        observer: self,
        onFailure: { [weak self] in self?.failed($0) },
        onFull: { [weak self] isFull in
            if isFull { self?.world.coverage[.diskFull] += 1 }
        }
    )
    private(set) lazy var rollbackWatch = RollbackWatch(log: log) { [weak self] in
        self?.failed($0)
    }
    private lazy var checkpoints = SimulatedLane(self) {
        $0.slowed($0.world.draw($0.world.options.checkpointTime))
    }
    private lazy var copies = SimulatedLane(self) { $0.applyTime() }
    private(set) var system: GroupRoute<SystemMachine>?
    /// The request router of each shard, indexed by shard number. Empty until the cluster is
    /// bootstrapped.
    private(set) var shards: [GroupRoute<CheckedShard>] = []
    private var shardReplicas: [ReplicaHost<CheckedShard>] = []
    /// The replicas that this process has dropped.
    private var retired: [ReplicaHost<CheckedShard>] = []
    private var replicaManager: ReplicaManager<NodeProcess, SystemMachine>?
    private var reconciler: MembershipReconciler<CheckedShard, SystemMachine>?
    private(set) lazy var recovery = ReplicaRecovery(
        node: node.id,
        log: log,
        files: SimulatedStoreFiles(node.disk),
        loadedBytesMax: UInt64(world.options.cachedBytesMax)
    )
    private(set) var coordinator: CoordinatorHost?
    private var clock: SystemClock?
    private var clocks: ClockExchange?
    private var mails: OutboxScheduler<SimulatedCarrier>?
    private(set) var presence: NodePresence?
    private var absent: AbsentAssignees<CheckedShard>?
    private var leaderReturns: UInt64 = 0

    init(_ world: World, _ node: SimulatedNode) throws {
        self.world = world
        self.node = node
        let (log, recovered) = try ReplicationLog.open(
            directory: node.logPath,
            fileSystem: SimulatedLogFiles(node.disk),
            configuration: world.options.logConfiguration,
            identity: LogIdentity(cluster: World.clusterID, node: node.id),
            phaseObserver: { [unowned world] phase, edge in
                if phase == .retire, edge == .end { world.coverage[.segmentRetired] += 1 }
            }
        )
        opened = log
        if recovered.report.tornTail != nil { world.coverage[.tornTailCut] += 1 }
        do {
            try recover(recovered)
        } catch {
            end()
            throw error
        }
    }

    // MARK: Recovery, in the server's order

    private func recover(_ recovered: RecoveredLog) throws {
        // The watch notes the log's position before any replica writes.
        _ = rollbackWatch
        for group in recovered.groups { durable[group.group] = group.last.index }
        for group in world.groups {
            if let shard = group.shard, isLeaving(shard) { world.checks.forget(node.id, group) }
            try world.checks.recovered(node.id, group, recovered[group], opened)
            let storeLocation = group.shard.map(location) ?? location("system")
            if try recovery.finishInstallation(of: group, at: storeLocation, StoreKind(group)) {
                world.coverage[.installationResumed] += 1
            }
        }
        let store = try SystemStore(at: location("system"), configuration: Self.storeLimits)
        let machine = try SystemMachine(store: store, files: recovery.files)
        let members = machine.state
        let hasOthers = members.nodesForReplicas.contains {
            $0 != node.id && members.hasTakenPart($0)
        }
        let clock = SystemClock(
            floor: machine.time,
            isAlone: !hasOthers,
            machine: SimulatedMachineClock(node: node, world: world)
        )
        self.clock = clock
        let start = try recovery.start(
            of: .system,
            applied: machine.applied,
            membership: machine.membership,
            founding: founding
        )
        let replica = try replica(.system, machine, start)
        let system = GroupRoute(
            .system,
            replica: replica,
            node: node.id,
            eventLoop: SimulatedLoop(self),
            peers: peers
        ) { [unowned world] in world.nodes.map(\.id) }
        self.system = system
        system.machine.listen { [weak self] in self?.systemChanged($0) }
        replica.start()
        try serveIfFounded()
        planTick()
        planLogTick()
        planDuties()
    }

    /// The initial members of a group. Empty if this node joins an existing cluster.
    private var founding: Configuration {
        node.isFounder ? Configuration(voters: world.founders) : Configuration()
    }

    /// Returns whether this node's previous process stopped while it was deleting its replica of
    /// the shard.
    private func isLeaving(_ shard: ShardID) -> Bool {
        node.disk.names(in: node.storePath).contains("leaving-\(shard)")
    }

    /// Opens the shards and starts the coordinator host once the cluster is bootstrapped.
    private func serveIfFounded() throws {
        guard coordinator == nil, let system, let clock,
            !world.options.placesReplicas || system.machine.state.cluster != nil
        else { return }
        let logger = Logger(label: "simulated") { _ in SwiftLogNoOpLogHandler() }
        if world.options.placesReplicas {
            let lane = SimulatedLane(self) { $0.applyTime() }
            let replicaManager = try ReplicaManager(
                self,
                system: system,
                lane: lane,
                logger: logger
            )
            (self.replicaManager, shards) = (replicaManager, replicaManager.routes)
        } else {
            // Without `placesReplicas`, the simulator itself moves shards between nodes. Open a
            // replica of every shard now, so that this node can be given any of them.
            shards = try (0..<world.options.shards).map { position in
                let shard = ShardID(UInt16(position))
                let count = world.options.shards
                let replica = try recovered(shard, of: count, founding: founding)
                return GroupRoute(
                    replica.group,
                    replica: replica,
                    node: node.id,
                    eventLoop: SimulatedLoop(self),
                    peers: peers
                ) { [unowned world] in world.nodes.map(\.id) }
            }
        }
        let coordinator = CoordinatorHost(
            node: node.id,
            shards: shards,
            system: system,
            clock: clock,
            peers: peers,
            metrics: MetricRegistry(),
            logger: logger,
            zones: { _ in .utc },
            read: { [weak self] in self?.readDispatch($0, $1, $2) },
            presenceTimes: World.presenceTimes
        )
        self.coordinator = coordinator
        if let replicaManager {
            replicaManager.start()
            let reconciler = MembershipReconciler(shards: shards, system: system, logger: logger)
            self.reconciler = reconciler
            reconciler.start()
        } else {
            for (position, replica) in shards.compactMap(\.local).enumerated() {
                introduce(replica)
                replica.start()
                // Distribute preferred leaders in the same way as the coordinator.
                replica.prefer(world.founders[position % world.founders.count])
            }
        }
        coordinator.start()
        let clocks = ClockExchange(
            node: node.id,
            peers: peers,
            system: system.machine,
            clock: clock,
            transferTargets: transferTargets,
            rollbackWatch: rollbackWatch,
            logger: logger,
            handOver: { [weak self] in self?.handOver() }
        )
        clocks.start(on: SimulatedLoop(self))
        self.clocks = clocks
        if world.options.givesCasesOut {
            let presence = NodePresence(node: node.id, clock: clock, times: World.presenceTimes)
            self.presence = presence
            absent = makeAbsentAssignees(presence, system, clock, coordinator)
            absent?.start()
        }
        if world.options.sendsMail {
            let mails = OutboxScheduler(
                shards,
                clock: clock,
                eventLoop: SimulatedLoop(self),
                transport: SimulatedCarrier(self),
                tryTime: .seconds(3)
            )
            self.mails = mails
            mails.wake()
        }
    }

    private func location(_ name: String) -> StoreLocation {
        StoreLocation(directory: node.storePath, name: name, vfs: SimulatedVFS.name)
    }

    /// Uses small caches, so that their limits are reached and the many simulated stores fit in
    /// memory.
    private static let storeLimits: StoreConfiguration = {
        var limits = StoreConfiguration()
        limits.writerCacheKiB = 256
        limits.readerCacheKiB = 64
        limits.readersMax = 1
        limits.walBytesMax = 256 << 10
        // These limits use real time, which must not affect a simulation, so make them very long.
        limits.readerAgeMax = .seconds(86_400)
        limits.snapshotAgeMax = .seconds(86_400)
        return limits
    }()

    private func replica<Machine: StateMachine>(
        _ group: GroupID,
        _ machine: Machine,
        _ start: (log: MemoryLog, hardState: HardState)
    ) throws -> ReplicaHost<Machine> {
        guard let clock else { preconditionFailure("a node has its clock before its replicas") }
        if machine.applied.index < start.log.last.index { world.coverage[.recoveredBehind] += 1 }
        world.checks.started(node.id, group, start.log)
        let options = world.options
        return try ReplicaHost(
            settings: options.raftConfiguration(node.id, group, seed: world.drawSeed()),
            limits: options.driverLimits,
            recovered: start,
            machine: machine,
            environment: ReplicaHost<Machine>.Environment(
                eventLoop: SimulatedLoop(self),
                clock: clock,
                transferTargets: transferTargets,
                log: log,
                storeLane: SimulatedLane(self) { $0.applyTime() },
                checkpointLane: checkpoints,
                snapshotLane: copies,
                snapshotSlots: snapshotSlots,
                peers: peers,
                checkpointEntries: Int(options.checkpointEntries),
                checkpointMilliseconds: Int(options.checkpointTicks * ReplicaTicker.milliseconds),
                meters: meters,
                observer: self,
                onFailure: { [weak self] in self?.failed($0) }
            ),
            onLeadership: { _ in }
        )
    }

    // MARK: Time

    /// All running replicas, starting with the system group's.
    var replicas: [any ReplicaEndpoint] {
        var all: [any ReplicaEndpoint] = []
        if let replica = system?.local { all.append(replica) }
        all += shardReplicas
        return all.filter(\.isRunning)
    }

    func replica(of group: GroupID) -> (any ReplicaEndpoint)? {
        replicas.first { $0.group == group }
    }

    /// Schedules an action. It is dropped if the process exits, and postponed while the process is
    /// paused.
    func plan(after time: Int64, _ action: @escaping () -> Void) {
        world.plan(after: time) { [weak self] in
            guard let self, isAlive else { return }
            if pausedUntil > world.now {
                plan(after: pausedUntil - world.now, action)
            } else {
                action()
                if node.disk.isOff { world.powerWent(node) }
            }
        }
    }

    private func planTick() {
        plan(after: Int64(Double(world.options.tick) * node.tickFactor)) { [self] in
            ticks += 1
            let replicas = replicas
            let returns = replicas.reduce(0) { $0 + $1.leaderReturns }
            world.coverage[.leadershipGivenBack] += returns - min(returns, leaderReturns)
            leaderReturns = returns
            for replica in replicas {
                if replica.givesWay { world.coverage[.fullDiskGaveWay] += 1 }
                replica.tick(ticks)
            }
            planTick()
        }
    }

    private func planLogTick() {
        plan(after: LogWriter.idleMarkMilliseconds * 1_000) { [self] in
            log.tick()
            planLogTick()
        }
    }

    /// Schedules a periodic task that does an admin's initial setup: it initializes the cluster and
    /// sets the nightly schedule.
    private func planDuties() {
        plan(after: PlannerLimits.tickMillisecondsMax * 1_000) { [self] in
            defer { planDuties() }
            do {
                try serveIfFounded()
            } catch {
                return failed(error)
            }
            if replicaManager == nil { followWorld() }
            guard let system, system.isLeader else { return }
            let state = system.machine.state
            if state.cluster == nil {
                system.ask(StampedSystemCommand(at: .zero, command: .initialize(world.founding))) {
                    _ in
                }
            } else if state.settings.archiveTime != .every(seconds: world.options.nightSeconds) {
                let night = NamedValue("archive-time", "every \(world.options.nightSeconds)s")
                system.ask(StampedSystemCommand(at: .zero, command: .setSettings([night]))) { _ in }
            }
        }
    }

    /// Updates the node's routes to match each shard's current membership. A node that was removed
    /// from a shard then forwards requests, even if its replica has not yet learned of the removal.
    private func followWorld() {
        for (route, replica) in zip(shards, shardReplicas) {
            guard let leader = world.leader(of: route.group) else { continue }
            let belongs = leader.view.configuration.contains(node.id)
            if belongs, route.local == nil {
                route.open(replica)
            } else if !belongs {
                _ = route.close()
            }
        }
    }

    var monotonicMilliseconds: Int64 { node.clock.monotonicMilliseconds(at: world.now) }

    func loopTime() -> Int64 { world.draw(0...200) }

    func applyTime() -> Int64 { slowed(world.draw(world.options.applyTime)) }

    private func slowed(_ time: Int64) -> Int64 { Int64(Double(time) * node.workFactor) }

    func syncTime() -> Int64 {
        let time = slowed(world.draw(world.options.syncTime))
        return max(time, stalledUntil - world.now)
    }

    // MARK: The outside

    func receive(_ message: Message, _ group: GroupID) {
        guard world.now >= unreachableUntil else { return }
        plan(after: 0) { [self] in
            peers.heard(message.from)
            replica(of: group)?.receive(message)
        }
    }

    func answerPropose(
        _ command: [UInt8],
        of group: GroupID,
        within time: TimeAmount,
        _ reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError) {
        if let shard = group.shard {
            guard !shards.isEmpty else { return reply(.failure(.notLeader(leader: nil))) }
            try shards[Int(shard.rawValue)].answerPropose(command, within: time, reply: reply)
        } else {
            try system?.answerPropose(command, within: time, reply: reply)
        }
    }

    func answerReadIndex(
        of group: GroupID,
        _ reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {
        if let shard = group.shard {
            guard !shards.isEmpty else { return reply(.failure(.notLeader(leader: nil))) }
            shards[Int(shard.rawValue)].answerReadIndex(reply: reply)
        } else {
            system?.answerReadIndex(reply: reply)
        }
    }

    /// Runs a store read. A failure terminates the process.
    func onStore<Value>(_ body: () throws(StoreError) -> Value) -> Value? {
        do {
            return try body()
        } catch {
            failed(error)
            return nil
        }
    }

    /// Reads a case from the local replica without contacting the leader. Checks that the result is
    /// no staler than the replica reports, using the case versions that clients have seen.
    func readStale(_ id: CaseID) {
        guard !shards.isEmpty, let replica = shards[Int(id.shard.rawValue)].local,
            replica.isRunning, let age = replica.ageMilliseconds
        else { return }
        let record = onStore { () throws(StoreError) in
            try replica.machine.machine.read { reader throws(StoreError) in try reader.record(id) }
        }
        guard let record else { return }
        world.coverage[.readStale] += 1
        world.book.sawAlone(id, record?.version ?? 0, age: age)
    }

    /// Transfers leadership of all groups to other nodes, because this node's clock is wrong.
    private func handOver() {
        for replica in replicas where replica.leadership.leader == node.id {
            world.coverage[.wrongClockGaveUp] += 1
            replica.handOver()
        }
    }

    /// The poll interval and the total timeout for leadership transfer at shutdown, in
    /// microseconds.
    private static let resignTime: (poll: Int64, all: Int64) = (50_000, 3_000_000)

    /// Shuts down gracefully: transfers leadership before the process exits.
    func resign() {
        for replica in replicas { replica.resign() }
        endWhenOthersLead(by: world.now + Self.resignTime.all)
    }

    private func endWhenOthersLead(by deadline: Int64) {
        plan(after: Self.resignTime.poll) { [self] in
            let leads = replicas.contains { $0.leadership.leader == node.id }
            if leads, world.now < deadline { return endWhenOthersLead(by: deadline) }
            world.killed(node)
        }
    }

    private func systemChanged(_ state: SystemState) {
        world.epochSeen(state.epoch)
        guard let machine = system?.machine else { return }
        if let hash = onStore({ () throws(StoreError) in try machine.replicaChecksum() }) {
            world.checks.rows(node.id, .system, machine.applied.index, hash)
        }
    }

    /// Terminates the process immediately after a storage failure. Pending messages are never sent.
    func failed(_ error: any Error) { world.processFailed(self, error) }

    /// Terminates the process. Its scheduled actions no longer run.
    func end() {
        isAlive = false
        world.coverage[.proposalRefused] += meters.failed[.overloaded]
        world.coverage[.outcomeUnknown] += meters.failed[.outcomeUnknown]
        if shardReplicas.contains(where: \.machine.hasUnwrittenAnswer) {
            world.coverage[.crashedBeforeRow] += 1
        }
        world.bury(replicas + retired)
        system = nil
        (shards, shardReplicas, retired) = ([], [], [])
        (replicaManager, reconciler, coordinator, mails) = (nil, nil, nil, nil)
        (presence, absent) = (nil, nil)
        clocks = nil
    }
}

/// Lets the server's `ReplicaManager` open and drop shards on this node.
extension NodeProcess: ShardFactory {
    var eventLoop: any EventLoop { SimulatedLoop(self) }

    func location(of shard: ShardID) -> StoreLocation { location("shard-\(shard)") }

    func machine(of shard: ShardID, at storeLocation: StoreLocation) throws -> CheckedShard {
        var limits = Self.storeLimits
        if node.versionKnown != .newest { limits.addNextVersion() }
        let store = try ShardStore(at: storeLocation, shard: shard, configuration: limits)
        let machine = ShardMachine(store: store, files: recovery.files) { [weak self] in
            self?.failed($0)
        }
        machine.listen(OutboxListener(process: self))
        return CheckedShard(machine, self)
    }

    private struct OutboxListener: ShardListener {
        weak var process: NodeProcess?

        func shardChanged(_ shard: ShardID) { process?.mails?.shardChanged(shard) }
    }

    func host(
        _ machine: CheckedShard,
        of shard: ShardID,
        from start: (log: MemoryLog, hardState: HardState),
        count: Int
    ) throws -> ReplicaHost<CheckedShard> {
        try replica(GroupID(shard: shard), machine, start)
    }

    func introduce(_ replica: ReplicaHost<CheckedShard>) {
        if let coordinator { replica.machine.machine.listen(coordinator) }
        shardReplicas.append(replica)
    }

    func dismiss(_ replica: ReplicaHost<CheckedShard>) {
        shardReplicas.removeAll { $0 === replica }
        retired.append(replica)
    }
}

extension NodeProcess: ReplicaObserver {
    func wrote(_ write: ReplicaWrite) {
        if isAlive { world.checks.wrote(node.id, write) }
    }

    func synced(_ receipts: [StorageReceipt]) {
        for receipt in receipts { durable[receipt.group] = receipt.last.index }
    }

    func forgot(_ group: GroupID) {
        world.coverage[.shardGivenAway] += 1
        if isAlive { world.checks.gaveAway(node.id, group) }
    }

    func delivered(_ entries: [LogEntry], of group: GroupID) {
        guard isAlive else { return }
        world.checks.committed(
            node.id,
            group,
            entries.map {
                LogEntry(term: $0.term, index: $0.index, kind: $0.kind, payload: $0.payload)
            },
            durable: durable[group] ?? .zero
        )
        for bytes in entries.compactMap(\.configuration) {
            guard let configuration = try? Configuration(decoding: bytes) else {
                return world.fail("a committed membership can't be decoded")
            }
            guard configuration.isJoint else { continue }
            world.coverage[.jointEntered] += 1
            let leader = group.shard.map { shards[Int($0.rawValue)].leader } ?? system?.leader
            if leader == node.id { world.jointBegan(configuration) }
        }
    }

    func stepped(_ status: RaftStatus) {
        if isAlive { world.checks.stepped(node.id, status) }
    }
}
