import Primitives
import ReplicaDriver

/// Tracks committed Raft entries that wait to be applied, or that are in the store's open
/// transaction.
///
/// The aim is large transactions, which are cheaper because they write each database page only
/// once. A leader applies entries immediately, in memory if it can, because callers wait for
/// results. Its transaction stays open across several batches. A follower collects entries for a
/// while and applies them in one transaction. Both commit earlier if a read needs the rows.
///
/// Measurements: with four case comments per transaction, a leader writes five pages per comment.
/// With forty, it writes two. The index of idempotency keys benefits only from the largest
/// transactions, because its writes are scattered. With limits of one second and 1,024 entries,
/// three fully loaded nodes used 9% less CPU per comment than with 250 ms and 256 entries.
///
/// This type does no I/O. Its owner must call `mustSchedule` after each change.
package struct ApplyQueue {
    /// The maximum number of log entries that may wait to be applied, or stay in an open
    /// transaction. Applying this many takes about 50 ms, which bounds the time per shard that a
    /// new leader needs to catch up.
    static var deferredEntriesMax: Int { 1_024 }
    /// The maximum total payload size of the log entries that wait to be applied. The same limit
    /// holds for the entries in an open transaction.
    static var deferredBytesMax: Int { 1 << 20 }
    /// The maximum time for which applying an entry is deferred (one second). While a client
    /// watches the change feed, the limit is one tick instead.
    static var deferredTicksMax: Int { 40 }
    /// A read that allows stale data causes deferred entries to be applied only if they have waited
    /// this many ticks (250 ms). With a lower value, frequent reads would prevent batching.
    static var staleTicksMax: Int { 10 }
    /// The maximum number of entries that a follower applies before other shards on the same thread
    /// get a turn. Applying this many takes a few milliseconds. A leader's callers may have to wait
    /// for one turn of every follower on the thread.
    static var takenMax: Int { 32 }

    /// The contents of the store's open transaction.
    package struct Open {
        /// The applied entries, kept so that they can be applied again after a rollback. Their
        /// reply callbacks (tickets) have been removed, because the callers already have their
        /// results.
        package var entries: [DeliveredEntry] = []
        /// The number of entries in the transaction whose result a caller was waiting for.
        var tickets = 0
        package var bytes = 0
        package var ticks = 0
        /// True if the transaction holds a leader's first entry or a membership change. The replica
        /// cannot proceed until the transaction commits.
        var isUrgent = false
    }

    /// Whether entries may be deferred for batching. If false, they are applied and committed
    /// immediately.
    let mayDefer: Bool
    package private(set) var entries: [DeliveredEntry] = []
    private var bytes = 0
    package private(set) var open = Open()
    /// True while an apply task is queued, running, or waiting to retry after a full disk.
    private var isScheduled = false
    /// True while the store's thread applies a batch that it has taken.
    private var isApplying = false
    /// The highest index that a reader is waiting for.
    private var awaited = LogIndex.zero
    /// Ticks since the oldest element of `entries` arrived.
    private var ticksWaiting = 0
    /// The age, in ticks, of the oldest dequeued entry that is not yet visible to readers. Nil if
    /// there is none.
    private var ticksTaken: Int?
    /// True if `entries` contains a membership change. The replica cannot start an election until
    /// the change is applied.
    private var hasChange = false
    /// True while a backlog is being applied in several chunks.
    private var isDraining = false
    /// The store failed: nothing is applied any more.
    var isFailed = false
    /// True once the node has left the group. The store is about to be closed and deleted.
    var isRetired = false
    /// The store's disk is full.
    package var isFull = false
    /// True if this replica is the leader.
    package var leads = false

    /// The maximum number of requests that already have their result while the store's transaction
    /// is still open. Until it commits, they count against the shard's limit of in-flight requests.
    /// The value is a quarter of that limit, to leave capacity for new requests.
    let ticketsMax: Int

    package init(mayDefer: Bool, inFlightMax: Int = .max) {
        self.mayDefer = mayDefer
        ticketsMax = max(1, inFlightMax / 4)
    }

    /// Whether the next entries may be applied in memory. None may overtake an earlier one. If the
    /// store's thread is a whole transaction behind, they wait for it, which slows the callers down.
    var mayApplyInMemory: Bool {
        mayDefer && entries.isEmpty && !isApplying && !isFull && !isFailed && !isRetired
            && open.tickets / 2 < ticketsMax
    }

    package mutating func add(_ delivered: [DeliveredEntry]) {
        entries.append(contentsOf: delivered)
        for index in delivered.indices {
            let entry = delivered[index].entry
            bytes += entry.payload.count
            if entry.configuration != nil { hasChange = true }
        }
    }

    /// Requests that entries up to `index` be applied without delay, because a reader is waiting
    /// for them. This also covers entries that Raft has not committed yet.
    mutating func applyPromptly(through index: LogIndex) { awaited = max(awaited, index) }

    /// Requests that all pending entries be applied without delay, if the oldest has waited at
    /// least `ticks` ticks.
    mutating func applyPromptly(olderThan ticks: Int) {
        guard self.ticks >= ticks, let last = entries.last ?? open.entries.last else { return }
        applyPromptly(through: last.entry.index)
    }

    /// True if readers see every entry.
    var isIdle: Bool { entries.isEmpty && ticksTaken == nil }

    /// Ages the pending entries by one tick.
    package mutating func tick() {
        if !entries.isEmpty { ticksWaiting += 1 }
        if let taken = ticksTaken { ticksTaken = taken + 1 }
        if !open.entries.isEmpty { open.ticks += 1 }
    }

    /// The age, in ticks, of the oldest entry that is not yet visible to readers. Zero if there is
    /// none.
    package var ticks: Int { max(ticksWaiting, ticksTaken ?? 0) }

    /// Returns true if the caller must schedule an apply task. The queue then considers the task
    /// scheduled.
    mutating func mustSchedule(isCommitWanted: Bool = false) -> Bool {
        guard !isScheduled, !isRetired else { return false }
        isScheduled = mustApply(isCommitWanted) || mustCommit(isCommitWanted: isCommitWanted)
        return isScheduled
    }

    private func mustApply(_ isCommitWanted: Bool) -> Bool {
        guard let first = entries.first, let last = entries.last else { return false }
        return !mayDefer || leads || isCommitWanted || isDraining || hasChange
            || first.entry.index <= awaited
            || ticksWaiting >= Self.deferredTicksMax
            || entries.count >= Self.deferredEntriesMax
            || bytes >= Self.deferredBytesMax
            || last.ticket != nil
    }

    /// Whether the open transaction must be committed now.
    func mustCommit(isCommitWanted: Bool) -> Bool {
        guard let first = open.entries.first else { return false }
        return !mayDefer || (!leads && !isDraining) || isCommitWanted || open.isUrgent
            // If the disk was full, commit now to find out whether it has space again.
            || isFull
            || (first.entry.index <= awaited && !isAwaitedDraining)
            || open.ticks >= Self.deferredTicksMax
            || open.entries.count >= Self.deferredEntriesMax
            || open.bytes >= Self.deferredBytesMax
            || open.tickets >= ticketsMax
    }

    /// True if a backlog is being applied in chunks and a reader is waiting for the next queued
    /// entry.
    private var isAwaitedDraining: Bool {
        isDraining && entries.first.map { $0.entry.index <= awaited } ?? false
    }

    /// Removes and returns all queued entries, and clears `isScheduled`.
    mutating func takeAll() -> [DeliveredEntry] {
        isScheduled = false
        return drain()
    }

    /// Removes and returns the next chunk to apply. The caller must call `taskEnded` when it has
    /// finished.
    mutating func takeSome() -> [DeliveredEntry] {
        isApplying = !entries.isEmpty
        // A new leader serves nobody until its backlog is applied, so it gets longer turns.
        let count = leads ? Self.deferredEntriesMax : Self.takenMax
        guard entries.count > count else { return drain() }
        let taken = Array(entries[..<count])
        entries.removeFirst(count)
        isDraining = true
        for item in taken { bytes -= item.entry.payload.count }
        // Do not reset `ticksWaiting`: it is still an upper bound on how long the remaining entries
        // have waited.
        ticksTaken = max(ticksTaken ?? 0, ticksWaiting)
        return taken
    }

    /// Records that the scheduled apply task has finished.
    /// - Returns: True if the caller must schedule another task. The queue then considers that task
    ///   scheduled.
    mutating func taskEnded(isCommitWanted: Bool) -> Bool {
        isScheduled = false
        return mustSchedule(isCommitWanted: isCommitWanted)
    }

    private mutating func drain() -> [DeliveredEntry] {
        defer { entries = [] }
        isDraining = false
        hasChange = false
        bytes = 0
        if !entries.isEmpty { ticksTaken = max(ticksTaken ?? 0, ticksWaiting) }
        ticksWaiting = 0
        return entries
    }

    /// Records that `batch` was applied in the open transaction. The caller must deliver the
    /// results to the waiting requests.
    package mutating func applied(_ batch: [DeliveredEntry]) {
        isApplying = false
        if !batch.isEmpty { ticksTaken = ticksTaken ?? 0 }
        open.entries.reserveCapacity(open.entries.count + batch.count)
        for index in batch.indices {
            var item = batch[index]
            if item.ticket != nil { open.tickets += 1 }
            item.ticket = nil
            open.bytes += item.entry.payload.count
            if item.entry.command == nil { open.isUrgent = true }
            open.entries.append(item)
        }
    }

    /// Resets the open transaction after it was committed or discarded.
    /// - Parameter index: The transaction's last entry, or nil for all. Later ones were applied in
    ///   memory while it was written, and begin the next transaction.
    /// - Returns: The transaction's contents.
    mutating func takeOpen(through index: LogIndex? = nil) -> Open {
        var ended = open
        open = Open()
        if let index, let next = ended.entries.firstIndex(where: { $0.entry.index > index }) {
            open.entries = Array(ended.entries[next...])
            open.tickets = open.entries.count
            open.bytes = open.entries.reduce(0) { $0 + $1.entry.payload.count }
            ended.entries.removeSubrange(next...)
            ended.tickets -= open.tickets
            ended.bytes -= open.bytes
        }
        ticksTaken = open.entries.isEmpty ? nil : 0
        return ended
    }

    /// Requeues the entries of a rolled-back transaction, followed by the failed `batch`. The
    /// caller must schedule the retry.
    mutating func putBack(_ batch: [DeliveredEntry]) {
        isApplying = false
        let again = open.entries + batch
        for item in again {
            bytes += item.entry.payload.count
            if item.entry.configuration != nil { hasChange = true }
        }
        entries = again + entries
        ticksWaiting = max(ticksWaiting, ticksTaken ?? 0)
        ticksTaken = nil
        // Reset the transaction but keep `tickets`, its number of answered requests. The next
        // commit must report them to the replica driver, which still counts them as in flight.
        open = Open(tickets: open.tickets)
        isScheduled = true
    }
}
