import CaseModel
import ClusterPrimitives
import CoordinatorCore
import RPC
import RaftCore
import ShardRuntime

/// A node's groups, as it starts.
extension Node {
    /// Makes the system group's replica, which founds the cluster or catches up with it.
    static func system(
        _ factory: ReplicaFactory,
        _ network: PeerNetwork?
    ) async throws -> ReplicaHost<SystemMachine> {
        let parts = factory.parts
        do {
            let founders = parts.configuration.initialMembers.map(\.id)
            let alone = parts.directory.isJoiner ? [] : [parts.directory.nodeID]
            let system = try factory.system(
                parts.systemMachine,
                founding: Configuration(voters: founders.isEmpty ? alone : founders)
            )
            parts.receivers.add(system, group: .system)
            try await network?.start()
            try await network?.assertNothingLost(parts)
            network?.follow(system.machine)
            system.start()
            try await ClusterBootstrap(
                parts: parts,
                system: system,
                ownPeerAddress: network?.ownAddress
            )
            .run()
            return system
        } catch {
            await network?.stop()
            throw error
        }
    }

    /// The way to the system group, wherever it is led.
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

    /// Makes the replicas of the shards that this node holds; the system group says which.
    static func replicaManager(
        _ factory: ReplicaFactory,
        _ network: PeerNetwork?,
        _ system: GroupRoute<SystemMachine>
    ) async throws -> ReplicaManager<ReplicaFactory> {
        do {
            let count = system.machine.state.shardCount
            let asked = factory.parts.configuration.shardCount
            // The default asks for nothing.
            guard asked == count || asked == NodeConfiguration().shardCount else {
                throw ConfigurationError(
                    option: "shards",
                    reason: "\(asked), but the cluster was made with \(count), which is fixed"
                )
            }
            return try ReplicaManager(factory, system: system, logger: factory.parts.logger)
        } catch {
            await network?.stop()
            throw error
        }
    }
}
