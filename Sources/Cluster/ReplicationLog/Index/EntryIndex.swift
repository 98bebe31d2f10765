import Primitives

/// The location of an entry's record on disk. It takes only 12 bytes, because a log holds millions
/// of entries.
struct EntryLocation: Equatable {
    /// The segment's sequence number (generation). 32 bits are enough, because a disk would wear
    /// out before 2^32 segments of 64 MiB were written.
    let generation: UInt32
    let offset: UInt32
    /// The record's length, header included.
    let bytes: UInt32

    var end: UInt32 { offset + bytes }
    var position: LogPosition {
        LogPosition(generation: UInt64(generation), offset: UInt64(offset))
    }
}

/// The locations and terms of one group's entries, in order and without gaps.
///
/// Terms are run-length encoded, because they change only with elections.
struct EntryIndex {
    /// The index of the first entry, or of the next entry to append if there are none.
    private(set) var first: UInt64
    private var locations: [EntryLocation] = []
    /// The number of compacted elements at the front of `locations`. They are removed once they
    /// make up half of the array.
    private var dropped = 0
    private var runs: [(from: UInt64, term: UInt64)] = []
    /// The total size of the records, including their headers.
    private(set) var bytes: UInt64 = 0

    init(first: UInt64) { self.first = first }

    var count: Int { locations.count - dropped }
    /// The index after the last entry.
    var end: UInt64 { first + UInt64(count) }
    var firstLocation: EntryLocation? { count == 0 ? nil : locations[dropped] }

    func location(of index: UInt64) -> EntryLocation? {
        guard index >= first, index < end else { return nil }
        return locations[dropped + Int(index - first)]
    }

    func term(of index: UInt64) -> UInt64? {
        guard index >= first, index < end else { return nil }
        var low = 0
        var high = runs.count
        while high - low > 1 {
            let middle = (low + high) / 2
            if runs[middle].from <= index { low = middle } else { high = middle }
        }
        return runs[low].term
    }

    /// Returns the last entry of each term among the entries through `last`, oldest first.
    func termEnds(through last: UInt64) -> [(index: UInt64, term: UInt64)] {
        guard last >= first else { return [] }
        let runs = runs.filter { $0.from <= last }
        return zip(runs.dropFirst().map { $0.from - 1 } + [last], runs).map { ($0, $1.term) }
    }

    mutating func append(term: UInt64, at location: EntryLocation) {
        if runs.last?.term != term { runs.append((from: end, term: term)) }
        locations.append(location)
        bytes += UInt64(location.bytes)
    }

    /// Drops the entry at `index` and all later entries.
    mutating func truncate(from index: UInt64) {
        assert(index >= first)
        while end > index {
            bytes -= UInt64(locations.removeLast().bytes)
        }
        while let run = runs.last, run.from >= index { runs.removeLast() }
    }

    /// Drops all entries up to and including `index`.
    mutating func compact(through index: UInt64) {
        assert(index < end)
        while first <= index {
            bytes -= UInt64(locations[dropped].bytes)
            dropped += 1
            first += 1
        }
        if dropped * 2 >= locations.count {
            locations.removeFirst(dropped)
            dropped = 0
        }
        let passed = runs.lastIndex { $0.from <= first } ?? 0
        runs.removeFirst(count == 0 ? runs.count : passed)
    }
}
