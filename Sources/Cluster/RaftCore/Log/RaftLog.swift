import Primitives

/// One replica's log: the stored entries, followed by the unstable entries that storage has not
/// confirmed yet.
///
/// Invariants: `applied <= applying <= committed <= lastIndex`, and `committed` never decreases.
struct RaftLog: Sendable {
    var storage: MemoryLog
    private(set) var unstable: UnstableLog
    private(set) var committed: LogIndex
    /// The highest index given to the driver to apply.
    private(set) var applying: LogIndex
    /// The highest index that the state machine has applied.
    private(set) var applied: LogIndex

    /// A batch of entries given to the driver but not yet reported as applied. `batches` holds the
    /// oldest first.
    private struct Batch: Sendable {
        var last: LogIndex
        var costBytes: UInt64
        var payloadBytes: UInt64
    }

    private var batches: [Batch] = []
    private var applyingBytes: UInt64 = 0
    private(set) var applyPaused = false
    private let applyingBytesMax: UInt64

    init(storage: MemoryLog, applyingBytesMax: UInt64) {
        self.storage = storage
        self.applyingBytesMax = applyingBytesMax
        unstable = UnstableLog(offset: storage.lastIndex.next)
        committed = storage.firstIndex.previous
        applying = committed
        applied = committed
    }

    // MARK: Extent and terms

    var firstIndex: LogIndex { unstable.snapshot?.id.index.next ?? storage.firstIndex }

    var lastIndex: LogIndex { unstable.lastIndex ?? storage.lastIndex }

    var last: SnapshotID {
        let index = lastIndex
        guard let term = term(at: index) else {
            preconditionFailure("the last entry's term is always known")
        }
        return SnapshotID(index: index, term: term)
    }

    /// Returns the term at `index`, or nil if the entry is compacted or past the end of the log.
    func term(at index: LogIndex) -> Term? {
        if let term = unstable.term(at: index) { return term }
        guard index.next >= firstIndex, index <= lastIndex else { return nil }
        return storage.term(at: index)
    }

    func contains(_ id: SnapshotID) -> Bool { term(at: id.index) == id.term }

    /// Whether a log whose last entry is `other` is at least as up to date as this log.
    func isUpToDate(_ other: SnapshotID) -> Bool {
        let own = last
        return other.term > own.term || (other.term == own.term && other.index >= own.index)
    }

    /// Returns the entries from `first` through `end`, limited to `bytesMax`. Returns nil if
    /// `first` was compacted.
    func entries(from first: LogIndex, through end: LogIndex, bytesMax: UInt64) -> [LogEntry]? {
        guard first >= firstIndex else { return nil }
        guard first <= end else { return [] }
        precondition(end <= lastIndex, "entries beyond the end of the log")
        if first >= unstable.offset {
            return Array(unstable.slice(from: first, through: end).limited(to: bytesMax))
        }
        let storedEnd = min(end, unstable.offset.previous)
        let stored = storage.entries(from: first, through: storedEnd, bytesMax: bytesMax)
        guard let stored else { return nil }
        let wanted = storedEnd.rawValue - first.rawValue + 1
        let bytes = stored.costBytes
        guard stored.count == wanted, end > storedEnd, bytes < bytesMax else { return stored }
        let rest = unstable.slice(from: unstable.offset, through: end)
            .limited(to: bytesMax - bytes)
        if rest.count == 1, bytes + rest.costBytes > bytesMax { return stored }
        return stored + rest
    }

    /// Returns the last entry at or before `index` whose term is at most `term`. The returned term
    /// is zero if unknown.
    ///
    /// Used to find where this log matches a peer's log that has `term` at `index`. The peer's
    /// earlier entries cannot have a higher term, so local entries with a higher term cannot match.
    /// Skipping them reduces the search from one round trip per entry to one per term.
    func conflictHint(at index: LogIndex, term: Term) -> SnapshotID {
        var guess = index
        while guess > .zero {
            guard let own = self.term(at: guess) else {
                return SnapshotID(index: guess, term: .zero)
            }
            if own <= term { return SnapshotID(index: guess, term: own) }
            guess = guess.previous
        }
        return .zero
    }

    // MARK: Growing

    mutating func append(_ entries: some Collection<LogEntry>) {
        guard let first = entries.first else { return }
        precondition(first.index > committed, "committed entries are never replaced")
        unstable.append(entries)
    }

    /// Appends entries after `previous`, starting at the first one that is new or conflicts.
    /// Matching entries are kept, so that a delayed message cannot truncate newer entries.
    /// - Returns: The last index now known to match. Nil if the logs differ at `previous`, or if an
    ///   entry conflicts with a committed one.
    mutating func append(_ entries: [LogEntry], after previous: SnapshotID) -> LogIndex? {
        guard contains(previous) else { return nil }
        #if CASECLUSTER_FAULTS
        let conflict = entries.firstIndex {
            DeliberateFault.ignoresConflict.isOn
                ? $0.index > lastIndex : !contains(SnapshotID(index: $0.index, term: $0.term))
        }
        #else
        let conflict = entries.firstIndex {
            !contains(SnapshotID(index: $0.index, term: $0.term))
        }
        #endif
        if let conflict {
            guard entries[conflict].index > committed else { return nil }
            append(entries[conflict...])
        }
        return entries.last?.index ?? previous.index
    }

    /// Advances the commit index. Returns false if it is already at or past `index`.
    @discardableResult
    mutating func commit(to index: LogIndex) -> Bool {
        guard index > committed else { return false }
        precondition(index <= lastIndex, "what is committed is held")
        committed = index
        return true
    }

    mutating func restore(_ snapshot: Snapshot) {
        committed = snapshot.id.index
        unstable.restore(snapshot)
    }

    mutating func confirm(_ last: SnapshotID) {
        unstable.confirm(last)
        assert(
            unstable.entries.isEmpty == false || unstable.snapshot != nil
                || storage.lastIndex >= unstable.offset.previous,
            "storage holds what it confirms: hand entries to it before their receipt"
        )
    }

    mutating func confirm(snapshot index: LogIndex) { unstable.confirm(snapshot: index) }

    mutating func takeUnstable() { unstable.take() }

    // MARK: Applying

    /// Returns the last index that may be applied now. Set `beyondDurable` only if the driver
    /// persists each batch's entries before it applies any.
    private func appliable(beyondDurable: Bool) -> LogIndex {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.appliesBeforeDurable.isOn { return committed }
        #endif
        return beyondDurable ? committed : min(committed, unstable.offset.previous)
    }

    func hasNextCommitted(beyondDurable: Bool) -> Bool {
        !applyPaused && unstable.snapshot == nil
            && applying < appliable(beyondDurable: beyondDurable)
    }

    /// Returns the next committed entries to apply, limited by the remaining byte budget.
    func nextCommitted(beyondDurable: Bool) -> [LogEntry] {
        guard hasNextCommitted(beyondDurable: beyondDurable) else { return [] }
        let next = entries(
            from: applying.next,
            through: appliable(beyondDurable: beyondDurable),
            bytesMax: applyingBytesMax - min(applyingBytes, applyingBytesMax)
        )
        guard let next else { preconditionFailure("what is not applied must not be compacted") }
        return next
    }

    /// Records that `entries` were given to the driver to apply. If the byte limit was reached, no
    /// more entries are given out until the driver reports some as applied.
    mutating func accept(committed entries: [LogEntry], beyondDurable: Bool) {
        guard let last = entries.last?.index else { return }
        precondition(applying < last && last <= committed, "entries are handed out once, in order")
        applying = last
        let cost = entries.costBytes
        batches.append(Batch(last: last, costBytes: cost, payloadBytes: entries.payloadBytes))
        applyingBytes += cost
        applyPaused =
            applyingBytes >= applyingBytesMax || last < appliable(beyondDurable: beyondDurable)
    }

    /// Advances the applied index. Returns the total payload size of the batches of entries that
    /// became fully applied, in bytes.
    mutating func apply(through index: LogIndex) -> UInt64 {
        precondition(
            index >= applied && index <= committed,
            "applied never falls nor passes commit"
        )
        applied = index
        applying = max(applying, index)
        var payloadBytes: UInt64 = 0
        let done = batches.prefix { $0.last <= index }
        for batch in done {
            applyingBytes -= batch.costBytes
            payloadBytes += batch.payloadBytes
        }
        batches.removeFirst(done.count)
        applyPaused = applyingBytes >= applyingBytesMax
        return payloadBytes
    }

    /// Restores the commit and applied indexes after a restart.
    mutating func resume(committed: LogIndex, applied: LogIndex) {
        self.committed = max(self.committed, committed)
        _ = apply(through: max(self.applied, applied))
    }

    /// Whether an entry that is committed and not yet applied changes the configuration.
    func hasUnappliedChange(pageBytes: UInt64) -> Bool {
        var from = applied.next
        while from <= committed {
            let page = entries(from: from, through: committed, bytesMax: pageBytes)
            guard let page, let last = page.last else { return true }
            if page.contains(where: { $0.kind == .configurationChange }) { return true }
            from = last.index.next
        }
        return false
    }
}
