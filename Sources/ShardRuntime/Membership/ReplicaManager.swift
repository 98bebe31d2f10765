import CaseModel
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import Logging
import NIOCore
import RaftCore
import ReplicaDriver
import ReplicationLog
import Synchronization

/// How a node makes replicas of shards: where their files are, and what they run on. The server's and the simulator's.
package protocol ShardFactory: Sendable {
    associatedtype Machine: RoutedMachine where Machine.Command == ShardCommand

    var recovery: ReplicaRecovery { get }
    /// The event loop of the next replica, or of the way to one.
    var eventLoop: any EventLoop { get }

    /// A shard's file.
    func location(of shard: ShardID) -> StoreLocation

    /// Opens a shard's file, or makes it.
    func machine(of shard: ShardID, at location: StoreLocation) throws -> Machine

    /// Puts a replica together. The node has `count` shards' replicas at most.
    func host(
        _ machine: Machine,
        of shard: ShardID,
        from start: (log: MemoryLog, hardState: HardState),
        count: Int
    ) throws -> ReplicaHost<Machine>

    /// Lets a replica be found by what comes from others, and by whoever listens to its shard. It starts next.
    func introduce(_ replica: ReplicaHost<Machine>)

    /// A replica is found no more.
    func dismiss(_ replica: ReplicaHost<Machine>)

    /// The disk fails: the node can't go on.
    func failed(_ error: any Error)
}

extension ShardFactory {
    /// Whether the log holds something of a shard.
    fileprivate func isKnown(_ shard: ShardID) throws -> Bool {
        try recovery.found(GroupID(shard: shard)) != nil
    }

    /// A shard's replica as log and store have it; `founding` is its membership if they know nothing of it.
    package func recovered(
        _ shard: ShardID,
        of count: Int,
        founding: Configuration
    ) throws -> ReplicaHost<Machine> {
        let (id, location) = (GroupID(shard: shard), location(of: shard))
        try recovery.finishInstallation(of: id, at: location, .shard(shard))
        let machine = try machine(of: shard, at: location)
        let start = try recovery.start(
            of: id,
            applied: machine.applied,
            membership: machine.file?.membership ?? [],
            founding: founding
        )
        return try host(machine, of: shard, from: start, count: count)
    }

    /// A replica of a shard that this node has nothing of: it waits for a leader to bring it everything.
    fileprivate func fresh(_ shard: ShardID, of count: Int) throws -> ReplicaHost<Machine> {
        // What an earlier attempt may have left, of which the log knows nothing.
        try removeStore(of: shard)
        let machine = try machine(of: shard, at: location(of: shard))
        let nobody = Configuration()
        recovery.log.submit(LogWriter.Job(founding: nobody, of: GroupID(shard: shard)))
        let start = (log: MemoryLog(configuration: nobody), hardState: HardState())
        return try host(machine, of: shard, from: start, count: count)
    }

    fileprivate func removeStore(of shard: ShardID) throws(StoreError) {
        let location = location(of: shard)
        try SnapshotInstaller(location: location, kind: .shard(shard), files: recovery.files)
            .removeStore()
    }
}

/// The shards that this node holds: opens the replicas that the shard map gives it, and lets go of those that
/// the map takes away.
///
/// The map as applied here lags. What it gives may be opened early: an empty replica waits for its group's word. What it
/// takes away may have been given back since, and then the group counts on what is here: so the map is read
/// linearizably before a replica rests, and once more before anything of it is removed. Behind that read nothing brings
/// the shard back but the map: a leader moves members only after it has read it linearizably too (`MembershipReconciler`).
/// Work is done on a lane of its own, in order: opening reads files.
package final class ReplicaManager<Factory: ShardFactory>: Sendable {
    package typealias Machine = Factory.Machine

    /// Until something is tried again that nobody could say, or that had no room, in milliseconds: about an election.
    private static var askMilliseconds: Int64 { 500 }

    private struct State {
        var mapVersion: UInt64?
        /// Being opened, or on their way out.
        var busy: Set<ShardID> = []
        var isStopped = false
    }

    /// All shards, by number.
    package let routes: [GroupRoute<Machine>]
    private let factory: Factory
    private let system: GroupRoute<SystemMachine>
    private let logger: Logger
    private let lane: any Lane
    private let left: LeftShards
    private let state = Mutex(State())

    /// Opens what this node holds already, or founds. Nothing runs yet.
    package init(
        _ factory: Factory,
        system: GroupRoute<SystemMachine>,
        lane: any Lane = SerialThread(name: "replicas"),
        logger: Logger
    ) throws {
        self.factory = factory
        self.system = system
        self.logger = logger
        self.lane = lane
        let left = LeftShards(files: factory.recovery.files)
        self.left = left
        let machine = system.machine
        let state = machine.state
        routes = try state.shardMap.map { placement in
            let shard = placement.shard
            return GroupRoute(
                GroupID(shard: shard),
                replica: try Self.known(placement, state, factory, left),
                node: factory.recovery.node,
                eventLoop: factory.eventLoop,
                peers: system.peers
            ) { machine.state.placement(of: shard)?.voters ?? [] }
        }
    }

    /// What log and store have of a shard; a founder's beginning; nil where the node has no part in it yet.
    private static func known(
        _ placement: ShardPlacement,
        _ state: SystemState,
        _ factory: Factory,
        _ left: LeftShards
    ) throws -> ReplicaHost<Machine>? {
        let shard = placement.shard
        let location = factory.location(of: shard)
        guard try !left.isLeaving(location) else {
            // A retirement was cut short.
            if try factory.isKnown(shard) { try factory.recovery.log.forget(GroupID(shard: shard)) }
            try factory.removeStore(of: shard)
            try left.finish(location)
            return nil
        }
        let first = state.firstVoters(of: shard)
        let begins = try first.contains(factory.recovery.node) && !left.hasLeft(location)
        guard try factory.isKnown(shard) || begins else { return nil }
        return try factory.recovered(
            shard,
            of: state.shardCount,
            founding: Configuration(voters: first)
        )
    }

    /// Lets the replicas run, and keeps to the map from now on.
    package func start() {
        for route in routes {
            if let replica = route.local { run(replica) }
        }
        system.machine.listen { [weak self] state in self?.follow(state) }
        follow(system.machine.state)
    }

    private func run(_ replica: ReplicaHost<Machine>) {
        factory.introduce(replica)
        replica.start()
    }

    private func follow(_ state: SystemState) {
        let isNewer = self.state.withLock { known in
            guard known.mapVersion.map({ state.mapVersion > $0 }) ?? true else { return false }
            known.mapVersion = state.mapVersion
            return true
        }
        if isNewer { look() }
    }

    private func look() { lane.submit { [self] in settle(system.machine.state) } }

    private func settle(_ map: SystemState) {
        for (route, placement) in zip(routes, map.shardMap) {
            let isFree = state.withLock { !$0.isStopped && !$0.busy.contains(placement.shard) }
            guard isFree else { continue }
            if route.local != nil, mayGo(placement, map) {
                release(placement.shard, route)
            } else if route.local == nil, belongs(placement, map) {
                open(placement.shard, route) { [factory] in
                    try factory.fresh(placement.shard, of: map.shardCount)
                }
            }
            route.local?.prefer(placement.target.first)
        }
    }

    private func belongs(_ placement: ShardPlacement, _ map: SystemState) -> Bool {
        map.belongs(factory.recovery.node, to: placement)
    }

    /// A shard may go from here when its group has arrived where it is to be, and nothing else is to be moved: until then
    /// its leader may have made this node a member that the map does not show yet.
    private func mayGo(_ placement: ShardPlacement, _ map: SystemState) -> Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.letsGoBeforeItsGroup.isOn {
            return !placement.target.contains(factory.recovery.node)
        }
        #endif
        return !belongs(placement, map) && map.isInPlace(placement)
            && Placement.changes(map).isEmpty
    }

    /// Lets a node have a replica. `make` is tried again where the disk has no room.
    private func open(
        _ shard: ShardID,
        _ route: GroupRoute<Machine>,
        _ make: @escaping @Sendable () throws -> ReplicaHost<Machine>
    ) {
        state.withLock { _ = $0.busy.insert(shard) }
        withRoom { [self] in
            let replica = try make()
            logger.info("holds a shard from now on", metadata: ["shard": "\(shard)"])
            run(replica)
            route.open(replica)
            settled(shard)
        }
    }

    /// Does something with files on the roster's lane, and again while the disk is full: the node goes on meanwhile, as it
    /// does where a replica finds no room.
    private func withRoom(_ job: @escaping @Sendable () throws -> Void) {
        lane.submit { [self] in
            do {
                return try job()
            } catch StoreError.diskFull {
            } catch LogError.diskFull {
            } catch {
                return factory.failed(error)
            }
            guard state.withLock({ !$0.isStopped }) else { return }
            system.eventLoop.scheduleTask(in: .milliseconds(Self.askMilliseconds)) { [self] in
                withRoom(job)
            }
        }
    }

    // MARK: Letting go

    private func release(_ shard: ShardID, _ route: GroupRoute<Machine>) {
        state.withLock { _ = $0.busy.insert(shard) }
        askMap(shard) { [self] mayGo in
            guard mayGo, let replica = route.close() else { return settled(shard) }
            factory.dismiss(replica)
            replica.retire { [self] in
                // It promises nothing any more.
                askMap(shard) { [self] mayGo in
                    mayGo ? remove(replica, shard) : takeBack(replica, shard, route)
                }
            }
        }
    }

    /// Whether a shard may go by the map as it is now. Asks until somebody can say.
    private func askMap(_ shard: ShardID, _ reply: @escaping @Sendable (Bool) -> Void) {
        system.read { [self] failure in
            guard failure != nil else {
                let map = system.machine.state
                return reply(map.placement(of: shard).map { mayGo($0, map) } ?? false)
            }
            guard state.withLock({ !$0.isStopped }) else { return }
            system.eventLoop.scheduleTask(in: .milliseconds(Self.askMilliseconds)) { [self] in
                askMap(shard, reply)
            }
        }
    }

    /// The shard came back before anything of it was removed.
    private func takeBack(
        _ replica: ReplicaHost<Machine>,
        _ shard: ShardID,
        _ route: GroupRoute<Machine>
    ) {
        withRoom { [self] in
            // Behind what the log still has to write of it: that may put a snapshot in the store's place.
            _ = try factory.recovery.found(replica.group)
            guard !factory.recovery.log.isFull else { throw StoreError.diskFull }
            behind(replica.storeLanes) { [self] in
                withRoom { try replica.machine.file?.close() }
                open(shard, route) { [self] in
                    let count = system.machine.state.shardCount
                    return try factory.recovered(shard, of: count, founding: Configuration())
                }
            }
        }
    }

    /// Behind everything that was given to the log and to each lane: then the files are nobody's.
    private func remove(_ replica: ReplicaHost<Machine>, _ shard: ShardID) {
        let location = factory.location(of: shard)
        withRoom { [self] in
            try left.begin(location)
            logger.info("holds a shard no more", metadata: ["shard": "\(shard)"])
            let job = LogWriter.Job(remove: replica.group) { [self] in
                behind(replica.storeLanes) { [self] in
                    withRoom { try replica.machine.file?.close() }
                    withRoom { [self] in
                        try factory.removeStore(of: shard)
                        try left.finish(location)
                        settled(shard)
                    }
                }
            }
            factory.recovery.log.submit(job)
        }
    }

    private func behind(_ lanes: [any Lane], _ job: @escaping @Sendable () -> Void) {
        guard let first = lanes.first else { return job() }
        first.submit { [self] in behind(Array(lanes.dropFirst()), job) }
    }

    /// The map may have changed meanwhile.
    private func settled(_ shard: ShardID) {
        state.withLock { _ = $0.busy.remove(shard) }
        look()
    }

    /// Opens and releases nothing any more; returns when nothing of that is under way.
    package func stop() {
        state.withLock { $0.isStopped = true }
        lane.close()
    }
}
