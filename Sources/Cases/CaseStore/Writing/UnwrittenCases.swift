import CaseModel
import Primitives

/// Buffers the rows of live cases that the open transaction has changed but not yet written.
///
/// A comment changes only a few numbers in its case, but SQLite rewrites the whole row and an index
/// entry. With buffering, a busy case is written once per transaction. Readers can't see the open
/// transaction anyway, and the writer flushes the buffer before it queries the tables.
struct UnwrittenCases {
    /// The number of buffered rows that triggers a flush, so that commits stay short.
    static let rowsMax = 512

    private struct Row {
        var stored: StoredCase
        /// The row as currently stored in the file.
        var old: StoredCase
    }

    private var rows: [CaseID: Row] = [:]

    var isFull: Bool { rows.count >= Self.rowsMax }

    /// Returns the buffered state of a case, if any.
    func find(_ id: CaseID) -> StoredCase? { rows[id]?.stored }

    /// Buffers a row. `old` is the case before this change; it is ignored if the case is already
    /// buffered.
    mutating func keep(_ stored: StoredCase, over old: StoredCase) {
        assert(!stored.isArchived, "live cases alone are kept back")
        let id = stored.record.id
        if rows[id] == nil {
            rows[id] = Row(stored: stored, old: old)
        } else {
            rows[id]?.stored = stored
        }
    }

    /// Discards the buffered write of a row that is about to be deleted.
    mutating func drop(_ id: CaseID) { rows[id] = nil }

    /// Removes and returns all buffered rows, sorted by id so that every replica writes them in the
    /// same order.
    mutating func takeAll() -> [(stored: StoredCase, old: StoredCase)] {
        guard !rows.isEmpty else { return [] }
        defer { rows.removeAll(keepingCapacity: true) }
        return rows.values.sorted { $0.stored.record.id < $1.stored.record.id }
            .map { ($0.stored, $0.old) }
    }

    /// Discards all buffered rows after a rollback.
    mutating func forget() { rows = [:] }
}
