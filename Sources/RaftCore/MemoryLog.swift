import ClusterPrimitives

/// The tail of one group's log, in memory: the entries since the last compaction.
///
/// The server keeps one beside the durable log so that the core never waits for a disk; tests use
/// it alone. Entries that were taken from the core must be here before the core gets their receipt.
///
/// Invariants: entries follow each other without a gap, from `base.index + 1`; terms never fall.
package struct MemoryLog: Sendable {
    /// What was compacted last, or the snapshot the log begins with.
    package private(set) var base: SnapshotID
    /// The membership at the applied index that the core is started with.
    package var configuration: Configuration
    /// A snapshot that may be sent to a follower now; nil while there is none.
    package var snapshot: Snapshot?
    private var tail: ArraySlice<Entry> = []

    /// An empty log behind `base`.
    package init(
        base: SnapshotID = .zero,
        configuration: Configuration = Configuration(),
        snapshot: Snapshot? = nil
    ) {
        self.base = base
        self.configuration = configuration
        self.snapshot = snapshot
    }

    /// The first entry held.
    package var firstIndex: LogIndex { base.index.next }

    /// The last entry held, or the compacted one.
    package var lastIndex: LogIndex { tail.last?.index ?? base.index }

    /// The last entry's name, or the compacted one's.
    package var last: SnapshotID {
        tail.last.map { SnapshotID(index: $0.index, term: $0.term) } ?? base
    }

    /// All entries held.
    package var entries: ArraySlice<Entry> { tail }

    /// The term at `index`; nil outside the log.
    package func term(at index: LogIndex) -> Term? {
        if index == base.index { return base.term }
        return position(of: index).map { tail[$0].term }
    }

    /// The entries from `first` to `last` that fit `bytesMax`, at least one; nil if `first` was compacted.
    package func entries(
        from first: LogIndex,
        through last: LogIndex,
        bytesMax: UInt64
    ) -> [Entry]? {
        guard first >= firstIndex else { return nil }
        guard let start = position(of: first), last >= first else { return [] }
        let end = position(of: last) ?? tail.endIndex - 1
        return Array(tail[start...end].limited(to: bytesMax))
    }

    /// Takes entries over: what conflicts with them, and everything behind it, is replaced; what
    /// was compacted already is passed over.
    package mutating func append(_ entries: [Entry]) {
        guard let last = entries.last, last.index > base.index else { return }
        let fresh = entries.drop { $0.index <= base.index }
        guard let first = fresh.first else { return }
        precondition(first.index <= lastIndex.next, "entries leave a gap in the log")
        let keep = Int(first.index.rawValue - firstIndex.rawValue)
        if keep < tail.count { tail = tail.prefix(keep) }
        tail.append(contentsOf: fresh)
        assert(last.index == lastIndex, "the last entry given is the last one held")
    }

    /// Drops the entries up to `index`, which some durable state must contain.
    package mutating func compact(through index: LogIndex) {
        guard index > base.index, let term = term(at: index) else { return }
        // A copy: a slice would keep what was dropped in memory.
        tail = ArraySlice(Array(tail.dropFirst(Int(index.rawValue - base.index.rawValue))))
        base = SnapshotID(index: index, term: term)
    }

    /// Begins anew behind a snapshot that was installed.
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

extension Collection<Entry> where SubSequence == ArraySlice<Entry> {
    /// The longest prefix within `bytesMax`, but never less than one entry: one larger than the
    /// limit would otherwise never leave.
    func limited(to bytesMax: UInt64) -> ArraySlice<Entry> {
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
