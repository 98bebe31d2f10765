import NIOCore
import Primitives
import RaftCore
import ReplicaStore

/// Creates a node's shard replicas, and provides their file locations and threads. The server and
/// the simulator each implement it.
package protocol ShardFactory: Sendable {
    associatedtype Machine: RoutedMachine

    var recovery: ReplicaRecovery { get }
    /// The event loop to use for the next replica or `GroupRoute`.
    var eventLoop: any EventLoop { get }

    /// Returns the location of a shard's store file.
    func location(of shard: ShardID) -> StoreLocation

    /// Returns what a shard's snapshots must contain.
    func storeKind(of shard: ShardID) -> StoreKind

    /// Opens or creates a shard's store file.
    func machine(of shard: ShardID, at location: StoreLocation) throws -> Machine

    /// Creates a replica. `count` is the maximum number of shard replicas on this node.
    func host(
        _ machine: Machine,
        of shard: ShardID,
        from start: (log: MemoryLog, hardState: HardState),
        count: Int
    ) throws -> ReplicaHost<Machine>

    /// Registers a replica, so that it receives messages from peers and reports changes to its
    /// shard's listeners. Called just before the replica starts.
    func introduce(_ replica: ReplicaHost<Machine>)

    /// Unregisters a replica.
    func dismiss(_ replica: ReplicaHost<Machine>)

    /// Reports a fatal disk error. The node must stop.
    func failed(_ error: any Error)
}

extension ShardFactory {
    /// Whether the log has any records for the shard.
    func isKnown(_ shard: ShardID) throws -> Bool {
        try recovery.found(GroupID(shard: shard)) != nil
    }

    /// Recovers a shard's replica from the log and the store. `founding` is the initial membership,
    /// used if neither has data for the shard.
    package func recovered(
        _ shard: ShardID,
        of count: Int,
        founding: Configuration
    ) throws -> ReplicaHost<Machine> {
        let (id, location) = (GroupID(shard: shard), location(of: shard))
        try recovery.finishInstallation(of: id, at: location, storeKind(of: shard))
        let machine = try machine(of: shard, at: location)
        let start = try recovery.start(
            of: id,
            applied: machine.applied,
            membership: machine.file?.membership ?? [],
            founding: founding
        )
        return try host(machine, of: shard, from: start, count: count)
    }

    /// Creates an empty replica, which waits for the leader to send it the shard's data.
    func fresh(_ shard: ShardID, of count: Int) throws -> ReplicaHost<Machine> {
        // Delete any store left by an earlier attempt, because the log has no records for it.
        try removeStore(of: shard)
        let machine = try machine(of: shard, at: location(of: shard))
        let nobody = Configuration()
        recovery.log.submit(LogWriter.Job(founding: nobody, of: GroupID(shard: shard)))
        let start = (log: MemoryLog(configuration: nobody), hardState: HardState())
        return try host(machine, of: shard, from: start, count: count)
    }

    func removeStore(of shard: ShardID) throws(StoreError) {
        let location = location(of: shard)
        try SnapshotInstaller(location: location, kind: storeKind(of: shard), files: recovery.files)
            .removeStore()
    }
}
