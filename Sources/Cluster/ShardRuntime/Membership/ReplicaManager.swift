import Logging
import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import Synchronization

/// Manages this node's shard replicas. It opens those that the shard map assigns to the node, and
/// removes those that the map takes away.
///
/// The local copy of the map may lag. Opening a replica too early is safe, because an empty replica
/// just waits for its leader. Removing one is not safe, because the shard may have been assigned
/// back and the group may rely on its data.
///
/// The manager therefore reads the map linearizably before it stops a replica, and again before it
/// deletes any data. This suffices because a leader also reads the map linearizably before it
/// changes members (`MembershipReconciler`). The work runs in order on a dedicated lane, because it
/// does file I/O.
package final class ReplicaManager<Factory: ShardFactory, System: SystemGroupMachine>: Sendable {
    package typealias Machine = Factory.Machine

    /// The delay before retrying after a failed map read or a full disk. It is about the duration
    /// of an election.
    private static var askMilliseconds: Int64 { 500 }

    private struct State {
        var mapVersion: UInt64?
        /// The shards whose replica is being opened or removed.
        var busy: Set<ShardID> = []
        var isStopped = false
    }

    /// The routes to all shards, indexed by shard number.
    package let routes: [GroupRoute<Machine>]
    private let factory: Factory
    private let system: GroupRoute<System>
    private let logger: Logger
    private let lane: any Lane
    private let left: RemovedShardMarkers
    private let state = Mutex(State())

    /// Opens the node's existing replicas and bootstraps its initial ones. They do not run until
    /// `start`.
    package init(
        _ factory: Factory,
        system: GroupRoute<System>,
        lane: any Lane = SerialThread(name: "replicas"),
        logger: Logger
    ) throws {
        self.factory = factory
        self.system = system
        self.logger = logger
        self.lane = lane
        let left = RemovedShardMarkers(files: factory.recovery.files)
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

    /// Recovers the node's replica of a shard, or bootstraps it if the node is an initial voter.
    /// Returns nil if the node holds no replica.
    private static func known(
        _ placement: System.State.Entry,
        _ state: System.State,
        _ factory: Factory,
        _ left: RemovedShardMarkers
    ) throws -> ReplicaHost<Machine>? {
        let shard = placement.shard
        let location = factory.location(of: shard)
        guard try !left.isLeaving(location) else {
            // Finish a removal that was interrupted.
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
            of: state.shardMap.count,
            founding: Configuration(voters: first)
        )
    }

    /// Starts the replicas and begins following changes to the shard map.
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

    private func follow(_ state: System.State) {
        let isNewer = self.state.withLock { known in
            guard known.mapVersion.map({ state.mapVersion > $0 }) ?? true else { return false }
            known.mapVersion = state.mapVersion
            return true
        }
        if isNewer { reconcile() }
    }

    private func reconcile() { lane.submit { [self] in settle(system.machine.state) } }

    private func settle(_ map: System.State) {
        for (route, placement) in zip(routes, map.shardMap) {
            let isFree = state.withLock { !$0.isStopped && !$0.busy.contains(placement.shard) }
            guard isFree else { continue }
            if route.local != nil, mayGo(placement, map) {
                release(placement.shard, route)
            } else if route.local == nil, belongs(placement, map) {
                open(placement.shard, route) { [factory] in
                    try factory.fresh(placement.shard, of: map.shardMap.count)
                }
            }
            route.local?.prefer(placement.target.first)
        }
    }

    private func belongs(_ placement: System.State.Entry, _ map: System.State) -> Bool {
        map.belongs(factory.recovery.node, to: placement)
    }

    /// Whether this node may remove its replica of a shard. The shard map must not list this node
    /// for the shard, and no replica moves may be pending. During a move, this node could already
    /// be a member although the map does not show it yet.
    private func mayGo(_ placement: System.State.Entry, _ map: System.State) -> Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.letsGoBeforeItsGroup.isOn {
            return !placement.target.contains(factory.recovery.node)
        }
        #endif
        return !belongs(placement, map) && map.isInPlace(placement)
            && !map.hasPendingMoves
    }

    /// Creates a replica with `make` and starts it. Retries while the disk is full.
    private func open(
        _ shard: ShardID,
        _ route: GroupRoute<Machine>,
        _ make: @escaping @Sendable () throws -> ReplicaHost<Machine>
    ) {
        state.withLock { _ = $0.busy.insert(shard) }
        retryingWhileFull { [self] in
            let replica = try make()
            logger.info("replica added", metadata: ["shard": "\(shard)"])
            run(replica)
            route.open(replica)
            settled(shard)
        }
    }

    /// Runs a file operation on the manager's serial queue, and retries it while the disk is full.
    /// A full disk does not stop the node.
    private func retryingWhileFull(_ job: @escaping @Sendable () throws -> Void) {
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
                retryingWhileFull(job)
            }
        }
    }

    // MARK: Letting go

    private func release(_ shard: ShardID, _ route: GroupRoute<Machine>) {
        state.withLock { _ = $0.busy.insert(shard) }
        readMap(shard) { [self] mayGo in
            guard mayGo, let replica = route.close() else { return settled(shard) }
            factory.dismiss(replica)
            replica.retire { [self] in
                // The replica has stopped. Read the shard map again before deleting its data, in
                // case the shard was assigned back to this node meanwhile.
                readMap(shard) { [self] mayGo in
                    mayGo ? remove(replica, shard) : takeBack(replica, shard, route)
                }
            }
        }
    }

    /// Reads the shard map linearizably and replies whether the replica may be removed. Retries
    /// until the read succeeds.
    private func readMap(_ shard: ShardID, _ reply: @escaping @Sendable (Bool) -> Void) {
        system.read { [self] failure in
            guard failure != nil else {
                let map = system.machine.state
                return reply(map.placement(of: shard).map { mayGo($0, map) } ?? false)
            }
            guard state.withLock({ !$0.isStopped }) else { return }
            system.eventLoop.scheduleTask(in: .milliseconds(Self.askMilliseconds)) { [self] in
                readMap(shard, reply)
            }
        }
    }

    /// Reopens a replica that was stopped for removal. Used if the shard is assigned to this node
    /// again before any data is deleted.
    private func takeBack(
        _ replica: ReplicaHost<Machine>,
        _ shard: ShardID,
        _ route: GroupRoute<Machine>
    ) {
        retryingWhileFull { [self] in
            // Wait for the group's queued log writes, because one of them may install a snapshot
            // over the store.
            _ = try factory.recovery.found(replica.group)
            guard !factory.recovery.log.isFull else { throw StoreError.diskFull }
            behind(replica.storeLanes) { [self] in
                retryingWhileFull { try replica.machine.file?.close() }
                open(shard, route) { [self] in
                    let count = system.machine.state.shardMap.count
                    return try factory.recovered(shard, of: count, founding: Configuration())
                }
            }
        }
    }

    /// Deletes a replica's data. First waits for all queued log and store work, so that the files
    /// are no longer in use.
    private func remove(_ replica: ReplicaHost<Machine>, _ shard: ShardID) {
        let location = factory.location(of: shard)
        retryingWhileFull { [self] in
            try left.begin(location)
            logger.info("replica removed", metadata: ["shard": "\(shard)"])
            let job = LogWriter.Job(remove: replica.group) { [self] in
                behind(replica.storeLanes) { [self] in
                    retryingWhileFull { try replica.machine.file?.close() }
                    retryingWhileFull { [self] in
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

    /// Marks the work on a shard as finished, and checks the map again because it may have changed
    /// meanwhile.
    private func settled(_ shard: ShardID) {
        state.withLock { _ = $0.busy.remove(shard) }
        reconcile()
    }

    /// Stops opening and removing replicas, and waits for the work in progress.
    package func stop() {
        state.withLock { $0.isStopped = true }
        lane.close()
    }
}
