import Primitives

/// A replica's role in its group.
package enum RaftRole: Sendable {
    /// Follows a leader, or waits for one.
    case follower
    /// Runs a pre-vote to find out whether it could win an election.
    case preCandidate
    /// Requests votes in an election.
    case candidate
    case leader
}

/// Volatile state that does not need to survive a crash.
package struct SoftState: Hashable, Sendable {
    /// The current leader, or `NodeID.none` if it is unknown.
    package var lead: NodeID
    package var role: RaftRole
}

/// The result of a read index request. The read may be served once `index` is applied.
package struct ReadState: Hashable, Sendable {
    /// The index that the state machine must apply before the read is served.
    package var index: LogIndex
    /// Identifies the read. It is the context passed in the `.readIndex` event.
    package var context: [UInt8]
}

/// A request to read evicted entries from the durable log, for a follower that lacks them.
package struct EntryLoad: Hashable, Sendable {
    package let peer: NodeID
    package let indexes: ClosedRange<LogIndex>
    /// The limit on payload bytes. The first entry is read regardless of its size.
    package let bytesMax: Int
}

/// The work that the Raft core hands to its driver. Perform it in this order:
///
/// 1. Write `snapshot` to the log, then `entries` and `hardState` in one write. Also add `snapshot`
///    and `entries` to the core's `storage`.
/// 2. Send `messages`. They do not depend on any pending write.
/// 3. If `needsReceipt` is set, wait until the write is durable and `snapshot` has replaced the
///    state machine, then step `.persisted(receipt)`. Only then does the core release the votes and
///    acknowledgements that depend on the write. They appear in the next effects.
/// 4. Apply `committed` in order, then step `.applied(last index)`. These entries are already
///    durable locally.
/// 5. Serve each of `readStates` once its index is applied.
package struct Effects: Sendable {
    /// Set when leader or role changed.
    package internal(set) var softState: SoftState?
    /// Set when term, vote or commit changed.
    package internal(set) var hardState: HardState?
    /// A snapshot that replaces the state machine and the log. Install it first, before appending
    /// `entries`.
    package internal(set) var snapshot: Snapshot?
    /// The entries to append. They replace all existing entries from their first index onward.
    package internal(set) var entries: [LogEntry] = []
    /// True if the write must be synced to disk, because the entries, term or vote changed.
    ///
    /// A new commit index alone needs no sync, because it is safe to lose. A snapshot needs none
    /// either, because installing it already makes it durable.
    package internal(set) var mustSync = false
    /// If true, the driver must confirm this write to the core with exactly one `StorageReceipt`.
    /// It must confirm writes in the order in which it received them.
    package internal(set) var needsReceipt = false
    /// The messages to send immediately.
    package internal(set) var messages: [Message] = []
    /// The committed entries to apply.
    package internal(set) var committed: [LogEntry] = []
    /// True if a follower needs a snapshot and storage has no suitable one. The driver should
    /// snapshot the applied state. The core checks for it again at the next heartbeat.
    package internal(set) var wantsSnapshot = false
    /// The evicted entries that followers need next. The driver answers each with `.loaded`. The
    /// core repeats a request until then, at the latest with the next heartbeat.
    package internal(set) var loads: [EntryLoad] = []
    /// The reads whose read index has been confirmed.
    package internal(set) var readStates: [ReadState] = []
}

/// An in-flight storage write and the messages that wait for it to become durable.
struct StorageWrite: Sendable {
    /// The log's last entry after this write. The `StorageReceipt` that confirms the write must
    /// match both `last` and `term`.
    let last: SnapshotID
    let term: Term
    /// True if the `StorageReceipt` for this write confirms that all entries up to `last` are
    /// durable.
    ///
    /// The receipt also covers the entries of earlier writes. This matters after a term change,
    /// when the Raft core may have ignored those writes' own receipts.
    let attestsEntries: Bool
    let snapshot: LogIndex?
    /// The votes and acknowledgements to send once the write is durable. They include this
    /// replica's own, which it sends to itself.
    var held: [Message]
}
