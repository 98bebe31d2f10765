import CaseBackup
import CaseDirectory
import CaseRuntime
import Primitives
import RaftCore
import ShardRuntime

/// Creates the node's Raft groups at startup.
extension Node {
    /// Creates the system group's replica, which bootstraps the cluster or catches up with it.
    static func system(
        _ factory: ReplicaFactory,
        _ network: PeerNetwork?,
        _ admission: Admission?
    ) async throws -> ReplicaHost<SystemMachine> {
        let parts = factory.parts
        let founders = parts.configuration.founders.map(\.id)
        let alone = parts.directory.isJoiner ? [] : [parts.directory.nodeID]
        let system = try factory.system(
            parts.systemMachine,
            founding: Configuration(voters: founders.isEmpty ? alone : founders)
        )
        parts.receivers.add(system, group: .system)
        try await network?.start()
        try await network?.assertNothingLost(parts)
        await admission?.checkForRollback(parts.rollbackWatch)
        network?.follow(system.machine)
        if system.machine.state.backup != nil {
            // This group runs before the backup's jobs do, and may hold entries that a crash left unshipped.
            Backlog().keepUnshipped(in: [system], nil)
        }
        system.start()
        try await ClusterBootstrap(parts: parts, system: system).run()
        return system
    }

    /// Creates the route that sends requests to the system group's current leader.
    static func route(
        _ system: ReplicaHost<SystemMachine>,
        _ node: NodeID,
        _ peers: any PeerClient
    ) -> GroupRoute<SystemMachine> {
        GroupRoute(
            .system,
            replica: system,
            node: node,
            eventLoop: system.eventLoop,
            peers: peers
        ) { system.machine.state.activeMembers.map(\.id) }
    }

    /// Creates replicas of the shards that the system group assigns to this node.
    static func replicaManager(
        _ factory: ReplicaFactory,
        _ system: GroupRoute<SystemMachine>
    ) throws -> ReplicaManager<ReplicaFactory, SystemMachine> {
        let count = system.machine.state.shardCount
        let asked = factory.parts.configuration.shardCount
        // The default shard count means "not specified", so it is accepted even if the cluster
        // has a different count.
        guard asked == count || asked == NodeConfiguration().shardCount else {
            throw ConfigurationError(
                option: "shards",
                reason: "\(asked), but the cluster was made with \(count), which is fixed"
            )
        }
        return try ReplicaManager(factory, system: system, logger: factory.parts.logger)
    }
}
