import Primitives
import RaftCore

/// A copy of a replica's log, built from observed writes. It holds terms and hashes, but no
/// payloads.
struct ShadowLog {
    struct Item: Equatable {
        let term: Term
        let hash: UInt64
    }

    private(set) var base = SnapshotID.zero
    private var items: [Item] = []

    init() {}

    init(_ log: MemoryLog) {
        base = log.memoryBase
        for entry in log.entries { items.append(Item(entry)) }
    }

    var lastIndex: LogIndex { LogIndex(base.index.rawValue + UInt64(items.count)) }

    /// Returns the term at `index`, or nil if it is outside the log. This also works for
    /// `base.index`, the last compacted entry.
    func term(at index: LogIndex) -> Term? {
        if index == base.index { return base.term }
        return item(at: index)?.term
    }

    func item(at index: LogIndex) -> Item? {
        guard index > base.index, index <= lastIndex else { return nil }
        return items[Int(index.rawValue - base.index.rawValue) - 1]
    }

    /// Appends entries, overwriting existing entries from the same index on.
    /// - Returns: whether conflicting entries were removed.
    mutating func append(_ entries: [LogEntry]) -> Bool {
        var conflict = false
        for entry in entries where entry.index > base.index {
            let position = Int(entry.index.rawValue - base.index.rawValue) - 1
            if position < items.count {
                conflict = conflict || items[position].term != entry.term
                items.removeLast(items.count - position)
            }
            items.append(Item(entry))
        }
        return conflict
    }

    mutating func begin(behind id: SnapshotID) {
        base = id
        items = []
    }
}

extension ShadowLog.Item {
    init(_ entry: LogEntry) {
        term = entry.term
        var trace = Trace()
        trace.note(UInt64(entry.kind.rawValue), UInt64(entry.payload.count))
        trace.note(entry.payload)
        hash = trace.hash
    }
}

extension Trace {
    mutating func note(_ bytes: [UInt8]) {
        var word: UInt64 = 0
        for (position, byte) in bytes.enumerated() {
            word = word << 8 | UInt64(byte)
            if position & 7 == 7 { note(word) }
        }
        note(word)
    }
}
