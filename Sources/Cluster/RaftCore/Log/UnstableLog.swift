import Primitives

/// The part of the log that storage has not confirmed as durable. Its entries are waiting for the
/// driver or are being written.
///
/// Entries stay here until storage confirms them. Reads check here before storage, so they never
/// see a partly written append.
///
/// Invariants: `entries` begin at `offset`, and `offset <= taken <= offset + entries.count`.
struct UnstableLog: Sendable {
    private(set) var entries: ArraySlice<LogEntry> = []
    /// The log index of the first element of `entries`. All earlier entries are durable. If storage
    /// has entries at or after this index, the next write replaces them.
    private(set) var offset: LogIndex
    /// Entries below this index have been given to the driver to write.
    private(set) var taken: LogIndex
    private(set) var snapshot: Snapshot?
    private(set) var snapshotTaken = false

    init(offset: LogIndex) {
        self.offset = offset
        taken = offset
    }

    var lastIndex: LogIndex? { entries.last?.index ?? snapshot?.id.index }

    func term(at index: LogIndex) -> Term? {
        if index < offset {
            return snapshot.flatMap { $0.id.index == index ? $0.id.term : nil }
        }
        return position(of: index).map { entries[$0].term }
    }

    /// The entries not yet given to the driver to write.
    var nextEntries: ArraySlice<LogEntry> {
        entries.dropFirst(Int(taken.rawValue - offset.rawValue))
    }

    var nextSnapshot: Snapshot? { snapshotTaken ? nil : snapshot }

    /// Records that all entries and the snapshot were given to the driver to write.
    mutating func take() {
        if let last = entries.last { taken = last.index.next }
        snapshotTaken = snapshot != nil
    }

    func slice(from first: LogIndex, through last: LogIndex) -> ArraySlice<LogEntry> {
        guard last >= first, let start = position(of: first), let end = position(of: last) else {
            preconditionFailure("a slice of the unstable log outside of it")
        }
        return entries[start...end]
    }

    mutating func append(_ fresh: some Collection<LogEntry>) {
        guard let first = fresh.first?.index else { return }
        if first <= offset {
            entries = []
            offset = first
            taken = first
        } else if first.rawValue < offset.rawValue + UInt64(entries.count) {
            entries = entries.prefix(Int(first.rawValue - offset.rawValue))
            taken = min(taken, first)
        }
        assert(first.rawValue == offset.rawValue + UInt64(entries.count), "no gaps in the log")
        entries.append(contentsOf: fresh)
    }

    /// Drops the entries through `last`, which are now durable. Does nothing unless index and term
    /// match, because the entry may have been replaced during the write.
    mutating func confirm(_ last: SnapshotID) {
        guard last.index >= offset, term(at: last.index) == last.term else { return }
        entries = ArraySlice(entries.dropFirst(Int(last.index.rawValue - offset.rawValue) + 1))
        offset = last.index.next
        taken = max(taken, offset)
    }

    mutating func confirm(snapshot index: LogIndex) {
        guard snapshot?.id.index == index else { return }
        snapshot = nil
        snapshotTaken = false
    }

    mutating func restore(_ snapshot: Snapshot) {
        offset = snapshot.id.index.next
        taken = offset
        entries = []
        self.snapshot = snapshot
        snapshotTaken = false
    }

    private func position(of index: LogIndex) -> Int? {
        guard index >= offset, index.rawValue < offset.rawValue + UInt64(entries.count) else {
            return nil
        }
        return entries.startIndex + Int(index.rawValue - offset.rawValue)
    }
}
