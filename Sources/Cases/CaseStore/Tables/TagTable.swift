import CaseModel
import Primitives
import ReplicaStore

/// The index of tags: one row for each tag of each case, in `cases_tags` or `archived_tags`.
///
/// A row repeats the columns by which lists filter, so that a list of a common tag in a small queue
/// reads no other case. Only the archive's rows hold times, so a reply changes no row.
struct TagTable {
    let sql: SQLConnection

    func insert(_ stored: StoredCase) throws(StoreError) {
        for tag in stored.record.tags {
            let record = stored.record
            let row: [any SQLValue] = [
                tag, record.status.rawValue, record.id, record.team.rawValue,
                record.queue.rawValue, record.channel.rawValue, record.priority.rawValue,
            ]
            if stored.isArchived {
                let insert = "REPLACE INTO archived_tags VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"
                try sql.run(insert, with: row + [record.updatedAt, record.closedAt])
            } else {
                try sql.run("REPLACE INTO cases_tags VALUES (?, ?, ?, ?, ?, ?, ?)", with: row)
            }
        }
    }

    /// Removes a case's rows. `old` must be the state from which they were written.
    func remove(_ old: StoredCase) throws(StoreError) {
        let delete =
            old.isArchived
            ? "DELETE FROM archived_tags WHERE tag = ? AND status = ? AND id = ?"
            : "DELETE FROM cases_tags WHERE tag = ? AND status = ? AND id = ?"
        for tag in old.record.tags {
            try sql.run(delete, tag, old.record.status.rawValue, old.record.id)
        }
    }

    func update(_ stored: StoredCase, over old: StoredCase) throws(StoreError) {
        if stored.record.tags.isEmpty, old.record.tags.isEmpty { return }
        guard stored.isArchived || !Self.haveSameRows(stored.record, old.record) else { return }
        try remove(old)
        try insert(stored)
    }

    private static func haveSameRows(_ one: CaseRecord, _ other: CaseRecord) -> Bool {
        one.status == other.status && one.priority == other.priority && one.channel == other.channel
            && one.team.rawValue.hasSameBytes(as: other.team.rawValue)
            && one.queue.rawValue.hasSameBytes(as: other.queue.rawValue)
            && one.tags.elementsEqual(other.tags) { $0.hasSameBytes(as: $1) }
    }
}
