import Primitives
import RaftCore

/// One shard's replicas, as the system group has recorded them.
package protocol ShardMapEntry: Sendable {
    var shard: ShardID { get }
    /// The members that the shard's leader reported last.
    var voters: [NodeID] { get }
    var learners: [NodeID] { get }
    /// The voters that the shard should have. The first is its preferred leader.
    var target: [NodeID] { get }
}

/// The part of the system group's state that the runtime reads: the nodes, and where replicas
/// belong. The application decides the placement; the runtime moves the groups to it.
package protocol ClusterMap: Sendable {
    associatedtype Entry: ShardMapEntry

    /// The shards by number. Empty until the cluster is founded.
    var shardMap: [Entry] { get }
    /// Rises with every change of the map.
    var mapVersion: UInt64 { get }
    /// True while a new target is due that the map does not show yet.
    var hasPendingMoves: Bool { get }
    var nodesForReplicas: [NodeID] { get }
    /// The members that are being replaced or decommissioned.
    var nodesToRemove: [NodeID] { get }
    /// Those of `nodesToRemove` that still hold a shard's replica.
    var nodesLeaving: [NodeID] { get }
    /// The node that an admin has told to lead nothing.
    var drainedNode: NodeID? { get }

    /// Whether the node has ever started as a member.
    func hasTakenPart(_ node: NodeID) -> Bool
    /// The voters that the system group should have, given those that it has.
    func systemVoters(voting: [NodeID]) -> [NodeID]
    /// The shard's voters when the cluster was founded.
    func firstVoters(of shard: ShardID) -> [NodeID]
    func placement(of shard: ShardID) -> Entry?
    func learnersWanted(of entry: Entry) -> [NodeID]
    /// Whether the shard has the members that it should have.
    func isInPlace(_ entry: Entry) -> Bool
    /// Whether the node holds, or should hold, a replica of the shard.
    func belongs(_ node: NodeID, to entry: Entry) -> Bool
}

/// A finished step of a membership change, which a leader records in the system group.
package enum MembershipReport: Sendable {
    /// The shard had these members when it applied the entry at the index.
    case shard(ShardID, Configuration, LogIndex)
    /// A leaving node holds no more replicas.
    case removed(NodeID)
}

/// The state machine of the system group, which every node replicates.
package protocol SystemGroupMachine: RoutedMachine {
    associatedtype State: ClusterMap

    /// The state as of the last applied command. Safe to read from any thread.
    var state: State { get }

    /// Registers a listener that is called on the store's serial queue after each batch is applied.
    func listen(_ listener: @escaping @Sendable (State) -> Void)

    static func command(for report: MembershipReport) -> Command
}
