import Primitives

/// An in-memory copy of one group's log entries since the last compaction.
///
/// The server keeps it in addition to the durable log, so that the Raft core never waits for the
/// disk. Tests use it without a durable log. The driver must append new entries here before it
/// reports them to the core as persisted.
///
/// Old entries that only a lagging follower needs may be evicted. Their terms stay here, and the
/// leader reads their payloads from the durable log (`Effects.loads`).
///
/// Invariants: entries are contiguous from `base.index + 1`, and terms never decrease.
package struct MemoryLog: Sendable {
    /// The index and term of the entry just before the first one in this log. Compacting the log or
    /// installing a snapshot advances it.
    package private(set) var base: SnapshotID
    /// The membership that the Raft core starts with. It must be the membership as of the last
    /// applied entry.
    package var configuration: Configuration
    /// A snapshot that may be sent to a follower now; nil while there is none.
    package var snapshot: Snapshot?
    /// The last evicted entry of each term, oldest first.
    private var evicted: [SnapshotID]
    private var tail: ArraySlice<LogEntry> = []

    /// Creates a log that starts after `base`, with no entries in memory. `evicted` names the last
    /// evicted entry of each term, oldest first.
    package init(
        base: SnapshotID = .zero,
        evicted: [SnapshotID] = [],
        configuration: Configuration = Configuration(),
        snapshot: Snapshot? = nil
    ) {
        self.base = base
        self.evicted = evicted
        self.configuration = configuration
        self.snapshot = snapshot
    }

    /// The index of the first entry after `base`.
    package var firstIndex: LogIndex { base.index.next }

    /// The entry just before the first one in memory. It is `base` unless entries are evicted.
    package var memoryBase: SnapshotID { evicted.last ?? base }

    /// The index of the last entry, or of `base` if the log is empty.
    package var lastIndex: LogIndex { tail.last?.index ?? memoryBase.index }

    /// The index and term of the last entry, or `base` if the log is empty.
    package var last: SnapshotID {
        tail.last.map { SnapshotID(index: $0.index, term: $0.term) } ?? memoryBase
    }

    /// The entries in memory.
    package var entries: ArraySlice<LogEntry> { tail }

    /// The term at `index`; nil outside the log.
    package func term(at index: LogIndex) -> Term? {
        if let position = position(of: index) { return tail[position].term }
        guard index > base.index else { return index == base.index ? base.term : nil }
        return evicted.first { $0.index >= index }?.term
    }

    /// Returns the entries from `first` through `last`, limited to `bytesMax` but at least one.
    /// Returns nil if `first` was compacted or evicted.
    package func entries(
        from first: LogIndex,
        through last: LogIndex,
        bytesMax: UInt64
    ) -> [LogEntry]? {
        guard first > memoryBase.index else { return nil }
        guard let start = position(of: first), last >= first else { return [] }
        let end = position(of: last) ?? tail.endIndex - 1
        return Array(tail[start...end].limited(to: bytesMax))
    }

    /// Appends entries, replacing all existing entries from the first new index onward. Skips
    /// entries that are already compacted.
    package mutating func append(_ entries: [LogEntry]) {
        let start = memoryBase.index
        guard let last = entries.last, last.index > start else { return }
        let fresh = entries.drop { $0.index <= start }
        guard let first = fresh.first else { return }
        precondition(first.index <= lastIndex.next, "entries leave a gap in the log")
        let keep = Int(first.index.rawValue - start.next.rawValue)
        if keep < tail.count { tail = tail.prefix(keep) }
        tail.append(contentsOf: fresh)
        assert(last.index == lastIndex, "the last entry given is the last one held")
    }

    /// Discards the entries through `index`. The caller must ensure that durable state already
    /// covers them.
    package mutating func compact(through index: LogIndex) {
        guard index > base.index, let term = term(at: index) else { return }
        evict(through: index)
        evicted.removeAll { $0.index <= index }
        base = SnapshotID(index: index, term: term)
    }

    /// Drops the entries through `index` from memory. They must be applied, and in the durable log.
    package mutating func evict(through index: LogIndex) {
        guard let end = position(of: index) else { return }
        for entry in tail[...end] {
            if evicted.last?.term == entry.term { evicted.removeLast() }
            evicted.append(SnapshotID(index: entry.index, term: entry.term))
        }
        // Copy the entries, because a slice would keep the discarded entries in memory.
        tail = ArraySlice(Array(tail[(end + 1)...]))
    }

    /// Resets the log to start after an installed snapshot.
    package mutating func applySnapshot(_ snapshot: Snapshot) {
        guard snapshot.id.index > base.index else { return }
        (evicted, tail) = ([], [])
        base = snapshot.id
        configuration = snapshot.configuration
        self.snapshot = snapshot
    }

    private func position(of index: LogIndex) -> Int? {
        let first = memoryBase.index.next
        guard index >= first, index <= lastIndex else { return nil }
        return tail.startIndex + Int(index.rawValue - first.rawValue)
    }
}

extension Collection<LogEntry> where SubSequence == ArraySlice<LogEntry> {
    /// Returns the longest prefix within `bytesMax`, but at least one entry. Otherwise an entry
    /// larger than the limit would block progress forever.
    func limited(to bytesMax: UInt64) -> ArraySlice<LogEntry> {
        var bytes: UInt64 = 0
        var count = 0
        for entry in self {
            bytes += entry.costBytes
            if count > 0, bytes > bytesMax { break }
            count += 1
        }
        return prefix(count)
    }
}
