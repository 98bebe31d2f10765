import Primitives
import RaftCore

/// The state recovered when a log was opened.
package struct RecoveredLog: Hashable, Sendable {
    /// The groups, sorted by ID.
    package var groups: [RecoveredGroup]
    /// Statistics about the recovery and any repair that it made.
    package var report: RecoveryReport

    /// The group's state, or nil if the log has no records for the group.
    package subscript(group: GroupID) -> RecoveredGroup? {
        groups.first { $0.group == group }
    }
}

/// One group's state as stored in the log.
package struct RecoveredGroup: Hashable, Sendable {
    package var group: GroupID
    /// The term, vote and commit index.
    ///
    /// After a crash in the middle of a write, the log may hold entries of a new term but not that
    /// term's hard state. Recovery then takes the term from the last entry. This is safe: a vote is
    /// sent only once it is stored, so the node has sent none in that term.
    package var hardState: HardState
    /// The last snapshot recorded in the log.
    package var snapshot: SnapshotID?
    /// The encoded membership at the start of the log.
    package var configuration: [UInt8]?
    /// The index and term that precede the first retained entry. Both are zero if nothing was
    /// compacted.
    package var base: SnapshotID
    /// The last entry; `base` if there is none.
    package var last: SnapshotID

    /// The index range of the stored entries, or nil if there are none.
    package var entries: ClosedRange<LogIndex>? {
        base.index < last.index ? base.index.next...last.index : nil
    }
}

/// A summary of log recovery, for logging and metrics.
package struct RecoveryReport: Hashable, Sendable {
    /// True if opening the log created it.
    package var isNew = false
    /// The number of segments read.
    package var segments = 0
    /// The number of batches read.
    package var batches = 0
    /// The total size of the batches read.
    package var bytes: UInt64 = 0
    /// The incomplete final batch that recovery discarded, if any. None of its records had been
    /// acknowledged.
    package var tornTail: TornTail?

    /// The location of an incomplete batch that recovery discarded.
    package struct TornTail: Hashable, Sendable {
        /// The path of the segment file.
        package var file: String
        /// The offset at which the log now ends.
        package var offset: UInt64
        /// The number of bytes discarded. In a reused segment file, this is the size stated in the
        /// batch's header, because leftover data hides where the write really stopped.
        package var bytes: UInt64
    }
}

extension ReplicationLog {
    /// Returns the group's current state, or nil if the log has no records for the group.
    package func state(of group: GroupID) -> RecoveredGroup? { groups[group]?.recovered }
}

extension GroupIndex {
    var recovered: RecoveredGroup {
        var state = hardState
        if state.term < last.term {
            state.term = last.term
            state.vote = .none
        }
        return RecoveredGroup(
            group: group,
            hardState: state,
            snapshot: snapshot,
            configuration: configuration,
            base: base,
            last: last
        )
    }
}
