import ClusterPrimitives

/// What an entry of a replicated log carries.
package enum PayloadKind: UInt8, Sendable {
    /// A command for the state machine; empty when a leader opens its term.
    case normal = 0
    /// A change of the group's membership, as `ConfigurationChange` encodes it.
    case configurationChange = 1
}

/// One entry of a replicated log.
package struct Entry: Hashable, Sendable {
    /// The term of the leader that made it.
    package var term: Term
    /// Its place.
    package var index: LogIndex
    package var kind: PayloadKind
    /// Opaque to the core.
    package var payload: [UInt8]
    /// The group's encoded `Configuration` after this entry, which the store keeps. The driver sets it when a membership
    /// change commits; it is never logged or sent.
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

/// What a replica must find again after a crash, beside its entries.
package struct HardState: Hashable, Sendable {
    /// The latest term it has seen.
    package var term: Term
    /// Whom it voted for in that term; `NodeID.none` for nobody.
    package var vote: NodeID
    /// The commit index it knew. It may lag; it never leads.
    package var commit: LogIndex

    /// Puts a hard state together.
    package init(term: Term = .zero, vote: NodeID = .none, commit: LogIndex = .zero) {
        self.term = term
        self.vote = vote
        self.commit = commit
    }
}

/// The name of a snapshot: the state up to `index`, whose entry had `term`.
public struct SnapshotID: Hashable, Sendable {
    /// The last entry that the snapshot contains.
    package var index: LogIndex
    /// That entry's term.
    package var term: Term

    package init(index: LogIndex, term: Term) {
        self.index = index
        self.term = term
    }
}

/// Proof that a log holds a group's state on stable storage up to a point.
///
/// Only the log's sync makes one (the initialiser is behind `@_spi(StableStorage)`, which takes public names); the core gives
/// out messages that depend on durability only against it. It names the term, because an index
/// alone can be acknowledged across terms (the ABA race of asynchronous log writes).
public struct StorageReceipt: Hashable, Sendable {
    package let group: GroupID
    /// The last durable entry, with the term in which it was appended; zero and zero if none.
    package let last: SnapshotID
    /// The hard state's term that is durable.
    package let term: Term

    /// States what a sync has made durable. For the log alone.
    @_spi(StableStorage)
    public init(group: GroupID, last: SnapshotID, term: Term) {
        self.group = group
        self.last = last
        self.term = term
    }
}
