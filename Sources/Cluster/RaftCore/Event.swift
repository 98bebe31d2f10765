import Primitives

/// An input to a replica's Raft core.
package enum Event: Sendable {
    /// One tick has passed.
    case tick
    /// Starts an election immediately.
    case campaign
    /// Proposes payloads. Either all are appended, in order, or none is.
    case propose([[UInt8]])
    /// Proposes a membership change.
    case proposeConfigurationChange(ConfigurationChange)
    /// A message arrived from another replica of this group.
    case received(Message)
    /// Confirms that a storage write is durable. The driver sends one such event for each `Effects`
    /// value that has `needsReceipt` set, in the order in which it took those values.
    case persisted(StorageReceipt)
    /// The state machine has applied everything up to this index.
    case applied(LogIndex)
    /// Requests the index that must be applied before a linearizable read. The result is a
    /// `ReadState`.
    case readIndex(context: [UInt8])
    /// Transfers leadership to the given node.
    case transferLeadership(to: NodeID)
    /// A message to this node could not be delivered.
    case reportUnreachable(NodeID)
    /// Reports whether a snapshot reached the given node. The driver must report every snapshot
    /// sent. Replication to the node pauses until this report or the node's own response arrives.
    case reportSnapshot(NodeID, arrived: Bool)
    /// Delivers the entries that `Effects.loads` requested for the given node.
    case loaded([LogEntry], for: NodeID)
    /// If true, this replica starts no elections, even for a leadership transfer. It still
    /// replicates and votes, and if it is the leader it does not step down. A group's only voter
    /// ignores this setting, because no other replica could lead.
    case holdBack(Bool)
    /// Forgets a leader that is known to be gone, so that this replica grants votes without waiting
    /// for the election timeout.
    case forgetLeader
}

/// The reason why the core refused an event. Each case documents how to react.
package enum Refusal: Equatable, Sendable {
    /// This replica is not the leader. Retry at `hint` if it is set, or otherwise retry later.
    case notLeader(term: Term, hint: NodeID?)
    /// Leadership is being transferred to the given node. Retry there.
    case transferring(to: NodeID)
    /// The log holds too many uncommitted bytes. Nothing was appended. Retry later.
    case uncommittedTailFull(bytes: UInt64, limit: UInt64)
    /// This leader was removed from the group. Retry at another member.
    case removed
    /// The membership change is not allowed now, for example because another change is in progress.
    /// The leader appended an empty entry instead. Check the configuration before retrying.
    case unfitChange(String)
    /// Too many reads are waiting for quorum confirmation. Retry later.
    case tooManyReads(limit: Int)
    /// A response from a non-member was dropped. No action is needed.
    case foreignPeer(NodeID)
    /// The message was dropped because it is inconsistent or addressed to another replica.
    case malformed
    /// A write confirmation (receipt) was ignored because it matches no in-flight write. It is a
    /// duplicate or belongs to another group.
    case unknownReceipt
    /// The log lacks this committed entry, which the replica has acknowledged. The disk has lost
    /// synced data, and perhaps votes. Stop the node, and never run it on this data again.
    case lostEntry(LogIndex)
    /// There is nothing to propose.
    case empty
}
