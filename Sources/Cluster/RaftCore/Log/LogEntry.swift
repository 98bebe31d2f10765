import Primitives

/// The type of a log entry's payload.
package enum PayloadKind: UInt8, Sendable {
    /// A command for the state machine. A leader's first entry in its term has an empty payload.
    case normal = 0
    /// A membership change, encoded as a `ConfigurationChange`.
    case configurationChange = 1
}

/// One entry of a replicated log.
package struct LogEntry: Hashable, Sendable {
    /// The term of the leader that created the entry.
    package var term: Term
    /// The entry's position in the log.
    package var index: LogIndex
    package var kind: PayloadKind
    /// The entry's data. The Raft core does not interpret commands.
    package var payload: [UInt8]
    /// The group's encoded `Configuration` after this entry. The driver sets it when a membership
    /// change commits, so that the store can save it. It is never written to the log or sent to
    /// peers.
    package var configuration: [UInt8]?

    /// The state machine's command; nil for a leader's no-op and for a membership change.
    package var command: [UInt8]? { kind == .normal && !payload.isEmpty ? payload : nil }

    package init(
        term: Term,
        index: LogIndex,
        kind: PayloadKind = .normal,
        payload: [UInt8] = [],
        configuration: [UInt8]? = nil
    ) {
        self.term = term
        self.index = index
        self.kind = kind
        self.payload = payload
        self.configuration = configuration
    }
}

/// The state, other than log entries, that a replica must persist across a crash.
package struct HardState: Hashable, Sendable {
    /// The latest term that the replica has seen.
    package var term: Term
    /// The candidate that the replica voted for in `term`, or `NodeID.none`.
    package var vote: NodeID
    /// The last known commit index. It may lag behind the real commit index, but never exceeds it.
    package var commit: LogIndex

    package init(term: Term = .zero, vote: NodeID = .none, commit: LogIndex = .zero) {
        self.term = term
        self.vote = vote
        self.commit = commit
    }
}

/// Identifies a snapshot by the index and term of the last entry that it includes.
public struct SnapshotID: Hashable, Sendable {
    /// The last entry that the snapshot contains.
    package var index: LogIndex
    /// The term of the entry at `index`.
    package var term: Term

    package init(index: LogIndex, term: Term) {
        self.index = index
        self.term = term
    }
}

/// Proof that a group's log is on stable storage up to a given entry.
///
/// The core holds back votes and acknowledgements until it gets a receipt. A receipt includes the
/// term, because the same index can be overwritten in a later term while a write is in flight (an
/// ABA race).
///
/// Only the log may create receipts, after a sync. `@_spi(StableStorage)` enforces this, and
/// requires the type to be public.
public struct StorageReceipt: Hashable, Sendable {
    package let group: GroupID
    /// The index and term of the last durable entry. Both are zero if there is none.
    package let last: SnapshotID
    /// The term of the durable hard state.
    package let term: Term

    /// Creates a receipt for a completed sync. Only the log may call this.
    @_spi(StableStorage)
    public init(group: GroupID, last: SnapshotID, term: Term) {
        self.group = group
        self.last = last
        self.term = term
    }
}
