import CaseRuntime
import CaseServices
import CaseStore
import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ShardRuntime
import Synchronization

/// Creates replicas at startup and when a shard is assigned to the node later.
final class ReplicaFactory: ShardFactory {
    let parts: NodeAssembly
    /// The transport to the replicas on other nodes.
    private let peers: any PeerTransport
    private let snapshotSlots = SnapshotSlots()
    private let listeners = Mutex<[any ShardListener]>([])

    init(_ parts: NodeAssembly, peers: any PeerTransport) {
        self.parts = parts
        self.peers = peers
    }

    var recovery: ReplicaRecovery { parts.recovery }

    private var retention: LogRetention { parts.configuration.logRetention }

    /// Creates the system group's replica. `founding` is the membership to use if none is stored:
    /// the initial members for a new cluster, or empty for a joining node.
    func system(
        _ machine: SystemMachine,
        founding: Configuration
    ) throws -> ReplicaHost<SystemMachine> {
        let start = try recovery.start(
            of: .system,
            applied: machine.applied,
            membership: machine.membership,
            founding: founding
        )
        // Tell followers about commits immediately. Every node checks permissions against its own
        // replica of the system group, so that replica must stay current.
        var limits = limits(groups: 1)
        limits.noticesAreHeld = false
        return try host(.system, machine, start, lane: parts.lanes[0], limits: limits)
    }

    // MARK: Shards

    var eventLoop: any EventLoop { parts.group.next() }

    func location(of shard: ShardID) -> StoreLocation {
        StoreLocation(
            directory: parts.directory.storePath,
            name: parts.directory.shardStoreName(shard)
        )
    }

    func machine(of shard: ShardID, at location: StoreLocation) throws -> ShardMachine {
        let store = try ShardStore(
            at: location,
            shard: shard,
            configuration: parts.configuration.store
        )
        let index = SearchIndex(beside: store) { [weak indexer = parts.indexer] in indexer?.wake() }
        return ShardMachine(store: store, index: index) {
            [onFailure = parts.onFailure] error in
            onFailure(DamagedStore(path: location.path, error: error))
        }
    }

    func host(
        _ machine: ShardMachine,
        of shard: ShardID,
        from start: (log: MemoryLog, hardState: HardState),
        count: Int
    ) throws -> ReplicaHost<ShardMachine> {
        let lane = parts.lanes[Int(shard.rawValue) % parts.lanes.count]
        let limits = limits(groups: count + 1)
        return try host(GroupID(shard: shard), machine, start, lane: lane, limits: limits)
    }

    /// Sets the listeners for all changes to local shards. Call this before any shard starts.
    func setListeners(_ listeners: [any ShardListener]) {
        self.listeners.withLock { $0 = listeners }
    }

    func introduce(_ replica: ReplicaHost<ShardMachine>) {
        for listener in listeners.withLock({ $0 }) { replica.machine.listen(listener) }
        parts.indexer.add(replica.machine)
        parts.receivers.add(replica, group: replica.group)
    }

    func dismiss(_ replica: ReplicaHost<ShardMachine>) {
        parts.receivers.remove(replica.group)
        parts.indexer.remove(replica.machine.shard)
    }

    func failed(_ error: any Error) { parts.onFailure(error) }

    // MARK: All groups

    private func limits(groups: Int) -> DriverLimits {
        retention.limits(groups: groups, inFlightMax: parts.configuration.inFlightPerShardMax)
    }

    private func host<Machine: StateMachine>(
        _ id: GroupID,
        _ machine: Machine,
        _ recovered: (log: MemoryLog, hardState: HardState),
        lane: SerialThread,
        limits: DriverLimits
    ) throws -> ReplicaHost<Machine> {
        var settings = RaftConfiguration(
            id: parts.directory.nodeID,
            group: id,
            seed: ServiceContext.randomBytes(8).reduce(0) { $0 << 8 | UInt64($1) }
        )
        settings.electionTicks = ReplicaTicker.electionTicks
        settings.heartbeatTicks = ReplicaTicker.heartbeatTicks
        // Allow only one log write per group at a time. See "Writes of one group" in the module's
        // documentation.
        settings.asyncStorageWrites = false
        let host = try ReplicaHost(
            settings: settings,
            limits: limits,
            recovered: recovered,
            machine: machine,
            environment: ReplicaHost<Machine>.Environment(
                eventLoop: parts.group.next(),
                clock: parts.clock,
                transferTargets: parts.transferTargets,
                log: parts.log,
                storeLane: lane,
                checkpointLane: parts.checkpointLane,
                snapshotLane: parts.snapshotLane,
                snapshotSlots: snapshotSlots,
                peers: peers,
                checkpointEntries: parts.configuration.checkpointEntries,
                checkpointMilliseconds: parts.configuration.checkpointMilliseconds,
                onCheckpoint: { [phases = parts.phases] in phases?.observeCheckpoint($0) },
                meters: parts.meters,
                onFailure: parts.onFailure
            ),
            onLeadership: { _ in }
        )
        parts.ticker.add(host)
        return host
    }
}

/// A store that could not be read.
struct DamagedStore: Error, CustomStringConvertible {
    let path: String
    let error: StoreError
    var description: String { "\(path): \(error)" }
}
