import ClusterPrimitives
import RaftCore

/// What one round of a replica wants written, in this order, before it is told that it is durable.
package struct ReplicaWrite: Sendable {
    package var group: GroupID
    /// To be found again after a crash; nil if unchanged.
    package var hardState: HardState?
    /// Replace whatever the log holds from the first one's index on.
    package var entries: [Entry]
    /// A snapshot that the log begins behind from now on; nil if none came. `entries` follow it.
    package var snapshot: Snapshot?
    /// The core waits for a receipt of exactly this write.
    package var needsReceipt: Bool

    package init(
        group: GroupID,
        hardState: HardState?,
        entries: [Entry],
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

/// A committed entry on its way to the store, with whoever waits for its result on this node.
package struct DeliveredEntry<Ticket: Sendable>: Sendable {
    /// What to apply.
    package var entry: Entry
    /// The proposer, if it was proposed here in this entry's term.
    package var ticket: Ticket?
}

/// What a replica's effects are performed on. The server's ports hop to the log's and the store's threads;
/// a simulator's put them on a queue of events.
///
/// Contract: each call returns at once. What is to be answered is answered later, by the driver's input of
/// the name given; `write` and `apply` in the order given.
package protocol ReplicaPorts<Ticket> {
    /// Names whoever waits for a proposal or a read.
    associatedtype Ticket: Sendable

    /// Makes durable; answered by `persisted` if a receipt is needed.
    ///
    /// With a snapshot, the receipt says more: that the log durably names the snapshot (and its
    /// configuration), and that it has then taken the store's place, behind everything that was given to
    /// `apply` before.
    func write(_ write: ReplicaWrite)

    /// Applies, and answers the tickets; answered by `applied` when readers of the store see it, which may be
    /// later.
    func apply(_ entries: [DeliveredEntry<Ticket>])

    /// Somebody waits until the store shows everything up to `index`: nothing should be put off.
    func storeAwaited(through index: LogIndex)

    /// Sends to peers; may lose, delay, repeat. None of them is a snapshot.
    func send(_ messages: [Message])

    /// Copies the store as it is now, its configuration with it; answered once by `snapshotMade`. Asked for
    /// again only after that. Of two copies of one index the ports keep one.
    func makeSnapshot()

    /// Sends a message of kind `snapshot` and the copy that it names; answered once by `snapshotSent`.
    func sendSnapshot(_ message: Message)

    /// Nobody needs that copy any more: it may be removed. Never while it is being sent.
    func dropSnapshot(_ id: SnapshotID)

    /// A linearizable read may look at the store now: all these tickets at once. Also: the store has reached
    /// the index that was waited for.
    func readable(_ tickets: [Ticket])

    /// A linearizable read may look at any replica's store that has applied `index`.
    func readIndexKnown(_ tickets: [Ticket], _ index: LogIndex)

    /// A proposal or read ended without a result.
    func failed(_ ticket: Ticket, _ failure: ReplicaFailure)

    /// Leadership or the known leader changed.
    func leadershipChanged(_ leadership: Leadership)
}

extension ReplicaPorts {
    /// For stores that put nothing off.
    package func storeAwaited(through index: LogIndex) {}
}

/// Who leads a group, as one of its replicas knows it.
package struct Leadership: Equatable, Sendable {
    package var term: Term
    /// The leader, if known.
    package var leader: NodeID?
    /// This replica leads and has applied an entry of its own term: it may stamp time and serve reads.
    package var isReady: Bool

    package init(term: Term, leader: NodeID?, isReady: Bool) {
        self.term = term
        self.leader = leader
        self.isReady = isReady
    }
}
