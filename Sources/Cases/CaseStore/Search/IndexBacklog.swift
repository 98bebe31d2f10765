import CaseModel
import Primitives

/// The changed cases that a search index has yet to write. A value: no clock, no I/O.
///
/// It lives only in memory. After a restart, the changes after `indexed` fill it again.
struct IndexBacklog {
    struct Change {
        var position: UInt64
        var id: CaseID
        var at: Timestamp
        /// True if the change removed text for good.
        var isErasure: Bool
    }

    /// The maximum number of waiting cases (about 0.5 MB). Further changes wait in the store.
    static let casesMax = 4_096
    /// A case with more text is written less often: once in as many seconds as it has times this
    /// size.
    static let largeBytes = 64 * 1_024

    /// The position of the last change that was read.
    var followed: UInt64
    /// For each case: the positions of its first and last waiting change, and its oldest erasure.
    private var waiting: [CaseID: (first: UInt64, last: UInt64, erasedAt: Timestamp?)] = [:]
    /// The time in milliseconds before which a large case is not written again.
    private var pauses: [CaseID: Int64] = [:]

    init(followed: UInt64) { self.followed = followed }

    var count: Int { waiting.count }
    var hasErasures: Bool { waiting.values.contains { $0.erasedAt != nil } }

    func contains(_ id: CaseID) -> Bool { waiting[id] != nil }

    mutating func add(_ change: Change) {
        let old = waiting[change.id]
        let erasedAt = old?.erasedAt ?? (change.isErasure ? change.at : nil)
        waiting[change.id] = (old?.first ?? change.position, change.position, erasedAt)
    }

    /// The position up to which all changes are written.
    var indexed: UInt64 { waiting.values.reduce(followed) { min($0, $1.first - 1) } }

    /// Returns the time from which a case may be written, or nil if none waits.
    var dueAt: Int64? {
        waiting.lazy.map { $1.erasedAt == nil ? pauses[$0] ?? 0 : 0 }.min()
    }

    /// Returns the cases to write: those with erasures, then the most recently changed.
    func due(now: Int64) -> [CaseID] {
        waiting.filter { $1.erasedAt != nil || pauses[$0] ?? 0 <= now }
            .map { (id: $0, rank: $1.erasedAt == nil ? $1.last : .max) }
            .sorted { $0.rank > $1.rank }.map(\.id)
    }

    /// Takes the written rows off the backlog. Returns the time of their oldest erasure.
    mutating func remove(_ rows: [IndexRow], now: Int64) -> Timestamp? {
        pauses = pauses.filter { $0.value > now }
        for row in rows where row.text.utf8.count > Self.largeBytes && contains(row.id) {
            pauses[row.id] = now + Int64(row.text.utf8.count * 1_000 / Self.largeBytes)
        }
        return rows.compactMap { waiting.removeValue(forKey: $0.id)?.erasedAt }.min()
    }
}

extension ActionName {
    /// True if the action removes text for good, so that it must leave the index's file too.
    var erasesText: Bool { self == .erase || self == .redact }
}
