import Primitives

/// An in-memory copy of one group's log entries since the last compaction.
///
/// The server keeps it in addition to the durable log, so that the Raft core never waits for the
/// disk. Tests use it without a durable log. The driver must append new entries here before it
/// reports them to the core as persisted.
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
    private var tail: ArraySlice<LogEntry> = []

    /// Creates an empty log that starts after `base`.
    package init(
        base: SnapshotID = .zero,
        configuration: Configuration = Configuration(),
        snapshot: Snapshot? = nil
    ) {
        self.base = base
        self.configuration = configuration
        self.snapshot = snapshot
    }

    /// The index of the first entry after `base`.
    package var firstIndex: LogIndex { base.index.next }

    /// The index of the last entry, or of `base` if the log is empty.
    package var lastIndex: LogIndex { tail.last?.index ?? base.index }

    /// The index and term of the last entry, or `base` if the log is empty.
    package var last: SnapshotID {
        tail.last.map { SnapshotID(index: $0.index, term: $0.term) } ?? base
    }

    package var entries: ArraySlice<LogEntry> { tail }

    /// The term at `index`; nil outside the log.
    package func term(at index: LogIndex) -> Term? {
        if index == base.index { return base.term }
        return position(of: index).map { tail[$0].term }
    }

    /// Returns the entries from `first` through `last`, limited to `bytesMax` but at least one.
    /// Returns nil if `first` was compacted.
    package func entries(
        from first: LogIndex,
        through last: LogIndex,
        bytesMax: UInt64
    ) -> [LogEntry]? {
        guard first >= firstIndex else { return nil }
        guard let start = position(of: first), last >= first else { return [] }
        let end = position(of: last) ?? tail.endIndex - 1
        return Array(tail[start...end].limited(to: bytesMax))
    }

    /// Appends entries, replacing all existing entries from the first new index onward. Skips
    /// entries that are already compacted.
    package mutating func append(_ entries: [LogEntry]) {
        guard let last = entries.last, last.index > base.index else { return }
        let fresh = entries.drop { $0.index <= base.index }
        guard let first = fresh.first else { return }
        precondition(first.index <= lastIndex.next, "entries leave a gap in the log")
        let keep = Int(first.index.rawValue - firstIndex.rawValue)
        if keep < tail.count { tail = tail.prefix(keep) }
        tail.append(contentsOf: fresh)
        assert(last.index == lastIndex, "the last entry given is the last one held")
    }

    /// Discards the entries through `index`. The caller must ensure that durable state already
    /// covers them.
    package mutating func compact(through index: LogIndex) {
        guard index > base.index, let term = term(at: index) else { return }
        // Copy the entries, because a slice would keep the discarded entries in memory.
        tail = ArraySlice(Array(tail.dropFirst(Int(index.rawValue - base.index.rawValue))))
        base = SnapshotID(index: index, term: term)
    }

    /// Resets the log to start after an installed snapshot.
    package mutating func applySnapshot(_ snapshot: Snapshot) {
        guard snapshot.id.index > base.index else { return }
        tail = []
        base = snapshot.id
        configuration = snapshot.configuration
        self.snapshot = snapshot
    }

    private func position(of index: LogIndex) -> Int? {
        guard index > base.index, index <= lastIndex else { return nil }
        return tail.startIndex + Int(index.rawValue - firstIndex.rawValue)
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
