import NIOCore
import Primitives
import RaftCore
import ReplicaDriver

/// Makes calls to other nodes. Each `reply` is called exactly once, on any thread.
package protocol PeerClient: Sendable {
    /// The other nodes that this node knows.
    var peers: [NodeID] { get }

    /// The peers that this node has heard from recently, in ascending order.
    var alive: [NodeID] { get }

    /// Forwards a command for `node` to propose.
    func propose(
        _ command: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    )

    /// Requests the read index from `node`.
    func readIndex(
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    )

    /// Queries the store of a replica on another node. For the system group, the query goes to the
    /// coordinator.
    func read(
        _ question: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    )

    /// Probes another node's status. Replies with nil if the node does not respond.
    func probe(
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (PeerProbe?) -> Void
    )

    /// Notifies another node of changes in a shard, without waiting for a response.
    func announce(
        _ change: ShardChange,
        of group: GroupID,
        to node: NodeID,
        within time: TimeAmount
    )
}

/// The result of a command that this node forwarded to the leader.
package struct RemoteAnswer: Sendable, Equatable {
    /// The result in its canonical encoding.
    package let bytes: [UInt8]
    /// The leader's applied index when it responded. It can be lower than the command's index if
    /// the leader has not committed its database transaction yet.
    package let applied: LogIndex
}

/// A peer's response to a status probe.
package struct PeerProbe: Sendable {
    /// The peer's wall-clock time.
    package let wall: Timestamp
    /// When the probe was sent and when the response arrived, in milliseconds on this node's
    /// monotonic clock.
    package let sentAt: Int64
    package let receivedAt: Int64
    /// Whether the peer knows that the calling node has participated in the cluster before.
    package let knowsCaller: Bool
    /// Whether the peer accepts leadership transfers.
    package let takesLeadership: Bool
    /// The nodes that the peer has heard from recently.
    package let hears: [NodeID]
    package let logPositions: LogPositions

    package init(
        wall: Timestamp,
        sentAt: Int64,
        receivedAt: Int64,
        knowsCaller: Bool,
        takesLeadership: Bool,
        hears: [NodeID],
        logPositions: LogPositions
    ) {
        self.wall = wall
        self.sentAt = sentAt
        self.receivedAt = receivedAt
        self.knowsCaller = knowsCaller
        self.takesLeadership = takesLeadership
        self.hears = hears
        self.logPositions = logPositions
    }
}

/// The client of a node without peers. Every request fails.
extension NoPeers: PeerClient {
    package var peers: [NodeID] { [] }
    package var alive: [NodeID] { [] }

    package func propose(
        _ command: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) {
        reply(.failure(.notLeader(leader: nil)))
    }

    package func readIndex(
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {
        reply(.failure(.notLeader(leader: nil)))
    }

    package func read(
        _ question: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        reply(.failure(.notLeader(leader: nil)))
    }

    package func probe(
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (PeerProbe?) -> Void
    ) {
        reply(nil)
    }

    package func announce(
        _ change: ShardChange,
        of group: GroupID,
        to node: NodeID,
        within time: TimeAmount
    ) {}
}

/// A summary of a shard's changes for the coordinator, which may run on another node.
package struct ShardChange: Hashable, Sendable {
    /// The earliest expiry of any timer that the changes set. The coordinator may have to wake up
    /// earlier than planned.
    package var due: Timestamp?
    /// True if the coordinator must read the shard's changes now, because it has work to assign.
    package var needsDispatch: Bool

    package init(due: Timestamp? = nil, needsDispatch: Bool = false) {
        self.due = due
        self.needsDispatch = needsDispatch
    }
}
