import Primitives

/// How reads are made linearizable.
package enum ReadMode: Sendable {
    /// The leader confirms its leadership with a quorum, in one round for all waiting reads.
    /// Production uses this mode.
    case quorum
    /// The leader assumes that it cannot be replaced within an election timeout. This is unsafe if
    /// a clock stops or jumps. It requires `checkQuorum`.
    case lease
}

/// The settings of one replica. Times are in ticks, and the driver defines the length of a tick.
package struct RaftConfiguration: Sendable {
    /// This replica's node.
    package var id: NodeID
    /// The replica's Raft group.
    package var group: GroupID

    /// The minimum election timeout. Each actual timeout is chosen at random from `electionTicks
    /// ..< 2 * electionTicks`, so that votes rarely split. The default is ten heartbeats, so that a
    /// few lost heartbeats do not trigger an election.
    package var electionTicks = 10
    /// Ticks between a leader's heartbeats.
    package var heartbeatTicks = 1
    /// Whether a replica checks that it could win an election before it increments its term. This
    /// keeps a node that returns from a partition from disrupting a healthy leader.
    package var preVote = true
    /// If true, the leader steps down after `electionTicks` without contact to a quorum, and voters
    /// with an active leader ignore candidates. Pre-vote needs this to handle partial partitions
    /// correctly.
    package var checkQuorum = true
    /// How reads are made linearizable.
    package var readMode = ReadMode.quorum
    /// The maximum number of reads that wait for quorum confirmation. It bounds memory use when no
    /// quorum responds.
    package var readsPendingMax = 10_000

    /// The maximum size of the entries in one append, though one entry is always allowed. It is
    /// small enough not to delay heartbeats on the same link.
    package var messageBytesMax: UInt64 = 1 << 20
    /// The maximum number of unacknowledged appends per follower. It is enough for the leader to
    /// keep sending at full rate for one round trip.
    package var inflightMessagesMax = 256
    /// The maximum size of unacknowledged entries per follower. It bounds the sender's queue.
    package var inflightBytesMax: UInt64 = 16 << 20
    /// The maximum size of unapplied payloads in the leader's log. A proposal that would exceed it
    /// is refused, unless no payload is pending. This bounds log growth while there is no quorum.
    package var uncommittedBytesMax: UInt64 = 64 << 20
    /// The maximum size of committed entries that the driver has taken but not yet reported as
    /// applied. It bounds one apply batch.
    package var committedBytesMax: UInt64 = 4 << 20

    /// The seed for this replica's random choices. Each replica needs a different seed, or they
    /// time out together and keep splitting the vote.
    package var seed: UInt64
    /// Whether several storage writes may be in flight. If false, the core waits until storage
    /// confirms one write before it issues the next, so the driver needs no queue.
    package var asyncStorageWrites = true

    /// Whether a follower forwards proposals to the leader. It is off by default, because the layer
    /// above Raft forwards commands itself, by one hop at most.
    package var forwardsProposals = false
    /// Enables two safety rules for membership changes. The test scripts taken from etcd's Raft
    /// library expect these rules to be off.
    ///
    /// First, a leader proposes no change until it has committed an entry in its term.
    ///
    /// Second, a leader never removes or demotes itself. It refuses such a change, or transfers
    /// leadership before leaving the joint configuration. Otherwise it could leave before the
    /// remaining voters learn that the change is committed. They would keep using the old
    /// configuration, and might lack a quorum to elect a leader.
    package var strictChanges = true
    /// Whether vote responses carry the voter's commit index, so that the candidate can advance its
    /// own.
    ///
    /// This prevents the following deadlock. Replica A knows that its own removal is committed, so
    /// it no longer campaigns. The other replicas do not know this, so they still need A's vote. A
    /// refuses to vote for them because its log is longer.
    ///
    /// etcd's Raft test scripts do not expect this behaviour. Source: TiKV's raft-rs, where groups
    /// got stuck this way.
    package var sendsCommitToCandidates = true
    /// Whether an unanswered probe is repeated without its entries. A follower that resumes answers
    /// many heartbeats at once, and a full probe for each would keep the leader from serving.
    /// etcd's Raft test scripts expect the entries again.
    package var repeatsProbesEmpty = true
    /// Whether a leader steps down automatically when it is removed or demoted.
    package var stepsDownOnRemoval = true
    /// Whether a leader appends configuration changes without validating them against the current
    /// configuration. Enable it only if the caller serialises changes itself.
    package var acceptsUnfitChanges = false

    /// Creates the default settings for one replica.
    package init(id: NodeID, group: GroupID, seed: UInt64) {
        self.id = id
        self.group = group
        self.seed = seed
    }

    /// Throws if a setting is invalid or conflicts with another setting.
    func check() throws(RaftError) {
        func require(_ holds: Bool, _ reason: String) throws(RaftError) {
            if !holds { throw .invalidSetting(reason) }
        }
        try require(id != .none, "id: 0 means no node")
        try require(heartbeatTicks > 0, "heartbeatTicks: at least 1")
        try require(electionTicks > heartbeatTicks, "electionTicks: more than heartbeatTicks")
        try require(inflightMessagesMax > 0, "inflightMessagesMax: at least 1")
        try require(
            inflightBytesMax >= messageBytesMax,
            "inflightBytesMax: room for one message of messageBytesMax"
        )
        try require(committedBytesMax > 0, "committedBytesMax: at least 1")
        try require(readsPendingMax > 0, "readsPendingMax: at least 1")
        try require(readMode == .quorum || checkQuorum, "readMode: a lease needs checkQuorum")
    }
}

/// The reason why a replica cannot start. Do not retry: the stored data or the settings are
/// invalid.
package enum RaftError: Error, Equatable, Sendable {
    /// A setting is invalid or conflicts with another. The string names the setting.
    case invalidSetting(String)
    /// The stored commit index is past the end of the log, so the log has lost synced entries.
    case commitBeyondLog(commit: LogIndex, lastIndex: LogIndex)
    /// The state machine is ahead of the log, so the log has lost synced entries.
    case appliedBeyondLog(applied: LogIndex, lastIndex: LogIndex)
    /// The log no longer holds entries that the state machine still has to apply.
    case appliedBehindLog(applied: LogIndex, firstIndex: LogIndex)
    /// The stored membership configuration is inconsistent.
    case invalidConfiguration
}
