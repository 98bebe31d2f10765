import Primitives
import RaftCore

/// A batch of changes to one replica's durable state. The log writes them in order and then
/// confirms them with a receipt.
package struct ReplicaWrite: Sendable {
    package var group: GroupID
    /// The hard state to persist, or nil if it is unchanged.
    package var hardState: HardState?
    /// The entries to append. They replace all existing entries from their first index onward.
    package var entries: [LogEntry]
    /// A received snapshot to install, or nil. If set, the log restarts after the snapshot, and
    /// `entries` are its first entries.
    package var snapshot: Snapshot?
    /// Whether the Raft core must be notified when this write is durable.
    package var needsReceipt: Bool

    package init(
        group: GroupID,
        hardState: HardState?,
        entries: [LogEntry],
        snapshot: Snapshot? = nil,
        needsReceipt: Bool = true
    ) {
        self.group = group
        self.hardState = hardState
        self.entries = entries
        self.snapshot = snapshot
        self.needsReceipt = needsReceipt
    }
}

/// A committed entry for the store to apply, with the ticket of any local caller that waits for the
/// result.
package struct DeliveredEntry: Sendable {
    package var entry: LogEntry
    /// Identifies the caller that waits for the result. Set only if this node proposed the entry as
    /// leader.
    package var ticket: Ticket?
}

/// The driver's interface to the log, store and network. The server's implementation dispatches to
/// the log and store threads. The simulator's implementation queues events.
///
/// Every method must return immediately. Results are reported later, through the driver method
/// named in each comment. Calls to `write` and `apply` must complete in order.
package protocol ReplicaPorts: AnyObject, Sendable {
    /// Makes the write durable. If `needsReceipt` is true, call `persisted` when done.
    ///
    /// A write with a snapshot needs two more steps before `persisted` is called. First, the log
    /// must durably record the snapshot and its configuration. Then the snapshot must replace the
    /// store, after all earlier `apply` calls have finished.
    func write(_ write: ReplicaWrite)

    /// Applies the entries and sends the results to any waiting callers. Call the driver's
    /// `applied` once the store's readers can see the changes, which may be later.
    func apply(_ entries: [DeliveredEntry])

    /// Signals that a reader is waiting for `index`, so the store should make it visible without
    /// delay.
    func storeAwaited(through index: LogIndex)

    /// Sends messages other than snapshots to peers. Messages may be lost, delayed or duplicated.
    func send(_ messages: [Message])

    /// Reads entries from the durable log. Report the result once with `loaded`.
    func load(_ request: EntryLoad)

    /// Creates a snapshot of the store and its membership. The implementation must report the
    /// result once with `snapshotMade`, and keep at most one snapshot per log index. The driver
    /// requests no other snapshot until it has the result.
    func makeSnapshot()

    /// Sends a `snapshot` message and its file. Report the result once with `snapshotSent`.
    func sendSnapshot(_ message: Message)

    /// Signals that a snapshot is no longer needed and may be deleted. It is never called while
    /// that snapshot is being sent.
    func dropSnapshot(_ id: SnapshotID)

    /// Signals that the callers identified by `tickets` may now read the store linearizably. Also
    /// used to complete `waitUntilApplied` requests.
    func readable(_ tickets: [Ticket])

    /// Delivers a read index to the callers identified by `tickets`. They may read linearizably
    /// from any replica that has applied `index`.
    func readIndexKnown(_ tickets: [Ticket], _ index: LogIndex)

    /// A proposal or read ended without a result.
    func failed(_ ticket: Ticket, _ failure: ReplicaFailure)

    /// Leadership or the known leader changed.
    func leadershipChanged(_ leadership: Leadership)
}

extension ReplicaPorts {
    /// Does nothing by default. Only a store that delays its changes needs to know that a reader is
    /// waiting.
    package func storeAwaited(through index: LogIndex) {}
}

/// One replica's view of its group's leadership.
package struct Leadership: Equatable, Sendable {
    package var term: Term
    /// The leader, if known.
    package var leader: NodeID?
    /// True if this replica leads and has applied an entry of its own term. It may then assign
    /// timestamps and serve reads.
    package var isReady: Bool

    package init(term: Term, leader: NodeID?, isReady: Bool) {
        self.term = term
        self.leader = leader
        self.isReady = isReady
    }
}
