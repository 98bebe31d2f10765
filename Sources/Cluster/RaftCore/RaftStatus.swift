import Primitives

/// A replica's current state, for diagnostics and metrics.
package struct RaftStatus: Sendable {
    /// This replica's node.
    package var id: NodeID
    package var group: GroupID
    /// The latest term that the replica has seen.
    package var term: Term
    /// The candidate that the replica voted for in this term.
    package var vote: NodeID
    /// The current leader, or `NodeID.none` if it is unknown.
    package var lead: NodeID
    package var role: RaftRole
    /// The highest index known to be committed.
    package var commit: LogIndex
    /// The highest index that the state machine has applied.
    package var applied: LogIndex
    /// The index of the last log entry, which may not be durable yet.
    package var lastIndex: LogIndex
    /// The index of the last entry that is durable on this replica.
    package var durableIndex: LogIndex
    /// The size of the unapplied payloads in the leader's log.
    package var uncommittedBytes: UInt64
    /// The target of the current leadership transfer, or `NodeID.none`.
    package var transferee: NodeID
    /// The current membership.
    package var configuration: Configuration
    /// True on the leader once a quorum has durably recorded that the current membership is
    /// committed. Only then may removed members delete their data. Before that, a restarted voter
    /// could fall back to the old membership and need their votes.
    package var isMembershipSettled: Bool
    /// The replication progress of each member, sorted by ID. Empty unless this replica is the
    /// leader.
    package var progress: [MemberProgress]

    /// The leader's view of one member.
    package struct MemberProgress: Sendable {
        package var id: NodeID
        package var progress: Progress
    }
}

/// A subset of `RaftStatus` that is cheap enough for the driver to read after every batch of
/// inputs.
package struct RaftSummary: Sendable {
    /// The latest term seen.
    package var term: Term
    /// The current leader, or `NodeID.none` if it is unknown.
    package var lead: NodeID
    package var role: RaftRole
    /// The highest index known to be committed.
    package var commit: LogIndex
    /// The highest index that the state machine has applied.
    package var applied: LogIndex
    /// The index of the last log entry, which may not be durable yet.
    package var lastIndex: LogIndex
}

extension RaftCore {
    /// A cheap summary of the frequently changing state.
    package var brief: RaftSummary {
        RaftSummary(
            term: term,
            lead: lead,
            role: role,
            commit: log.committed,
            applied: log.applied,
            lastIndex: log.lastIndex
        )
    }

    /// The target of the current leadership transfer, or nil. The leader refuses proposals during a
    /// transfer.
    package var successor: NodeID? { transferee == .none ? nil : transferee }

    /// Whether delivery of committed entries is paused until the state machine applies some of
    /// those already delivered.
    package var waitsForApply: Bool { log.applyPaused }

    /// The membership currently in effect on this replica.
    package var membership: Configuration { configuration }

    /// A received snapshot that has not been reported as installed; nil if there is none.
    package var snapshotUnderWay: SnapshotID? { log.unstable.snapshot?.id }

    package var status: RaftStatus {
        RaftStatus(
            id: id,
            group: settings.group,
            term: term,
            vote: vote,
            lead: lead,
            role: role,
            commit: log.committed,
            applied: log.applied,
            lastIndex: log.lastIndex,
            durableIndex: log.unstable.offset.previous,
            uncommittedBytes: uncommittedBytes,
            transferee: transferee,
            configuration: configuration,
            isMembershipSettled: role == .leader && !configuration.isJoint
                && log.committed >= settlingIndex,
            progress: role == .leader
                ? progress.ids.compactMap { id in
                    progress[id].map { RaftStatus.MemberProgress(id: id, progress: $0) }
                } : []
        )
    }
}
