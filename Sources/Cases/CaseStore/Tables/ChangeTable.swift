import CaseModel
import Primitives
import ReplicaStore

/// Stores one row per change of a case, plus the raw messages that the rows refer to. The rows are
/// keyed by feed position and are never deleted. A change of a profile has a row with `case_id` 0.
struct ChangeTable {
    /// Takes a position and a limit. The `+` keeps SQLite from choosing the index by case.
    static let selectLatestCasesSQL =
        "SELECT case_id FROM changes WHERE position > ? AND +case_id != 0 ORDER BY position DESC LIMIT ?"

    let sql: SQLConnection

    /// The part of a `CaseStep` that its row needs. The rest can be freed while the row waits.
    struct Change {
        fileprivate let position: UInt64, at: Timestamp, id: CaseID, lastEntry: UInt64
        fileprivate let row: ChangeRow, moves: Bool, raws: [RawMessage]

        init(_ step: CaseStep, at position: UInt64) {
            (self.position, at) = (position, step.audit.at)
            (id, lastEntry) = (step.record.id, step.record.entryCount)
            (row, raws) = (step.row, step.raws)
            moves = step.audit.version == 1 || step.audit.before != nil
        }
    }

    func append(_ change: Change) throws(StoreError) {
        // Every command runs this statement. Binding by hand saves 0.3 µs of 1.4.
        let insert = try sql.statement(
            """
            INSERT INTO changes (position, at, case_id, last_entry, head, names, salt, public, staff, moves)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """
        )
        insert.bind(1, change.position)
        insert.bind(2, change.at)
        insert.bind(3, change.id)
        insert.bind(4, change.lastEntry)
        insert.bind(5, change.row.head)
        insert.bind(6, change.row.names)
        insert.bind(7, change.row.salt)
        insert.bind(8, change.row.publicContents)
        insert.bind(9, change.row.staffContents)
        insert.bind(10, Int64(change.moves ? 1 : 0))
        try insert.run()
        for raw in change.raws {
            let insert = "INSERT OR IGNORE INTO raw VALUES (?, ?, ?, ?)"
            try sql.run(insert, change.id, raw.digest.bytes, change.at, raw.bytes)
        }
    }

    func append(_ row: ProfileFeedRow, at position: UInt64, _ time: Timestamp) throws(StoreError) {
        let insert = """
            INSERT INTO changes (position, at, case_id, last_entry, head, names, salt, public, staff, moves)
            VALUES (?, ?, 0, ?, ?, ?, x'', x'', x'', 0)
            """
        var head = row
        head.identityDigest = []
        // `last_entry` marks erasures, so that the index by case finds the latest.
        let mark: Int64 = row.isErasure ? 1 : 0
        try sql.run(insert, position, time, mark, head.encodedBytes, row.identityDigest)
    }

    /// Drops the digests of erased customers' identities from the rows that expire from the feed.
    func forgetDigests(after floor: UInt64, through end: UInt64) throws(StoreError) {
        let update = """
            UPDATE changes SET names = x''
            WHERE position > ? AND position <= ? AND +case_id = 0 AND length(names) > 0
            """
        try sql.run(update, floor, end)
    }

    /// Erases a case's contents, salts and raw messages. The audit entries in the `head` column are
    /// kept.
    func erase(_ id: CaseID) throws(StoreError) {
        try sql.run(
            "UPDATE changes SET salt = x'', public = x'', staff = x'' WHERE case_id = ?",
            id
        )
        try sql.run("DELETE FROM raw WHERE case_id = ?", id)
        try ObjectTable(sql: sql).discard("case_id = ?1", id)
    }

    /// Visits a case's rows in order, one at a time.
    func forEachRow(
        of id: CaseID,
        _ visit: (_ position: UInt64, DecodedRow) -> Void
    ) throws(StoreError) {
        let select = try sql.statement(
            """
            SELECT position, head, names, salt, public, staff FROM changes
            WHERE case_id = ? ORDER BY last_entry
            """,
            [id]
        )
        defer { select.reset() }
        while try select.step() {
            let row = DecodedRow(
                head: try select.value(1),
                names: select.bytes(2),
                actor: try select.value(3),
                forCustomer: try select.value(4),
                forStaff: try select.value(5)
            )
            visit(select.bits(0), row)
        }
    }

    /// Replaces a row's salt and contents after a redaction.
    func rewrite(_ row: ChangeRow, at position: UInt64) throws(StoreError) {
        let update = "UPDATE changes SET salt = ?, public = ?, staff = ? WHERE position = ?"
        try sql.run(update, row.salt, row.publicContents, row.staffContents, position)
    }

    func eraseRaw(_ digest: SHA256Digest, of id: CaseID) throws(StoreError) {
        try sql.run("DELETE FROM raw WHERE case_id = ? AND digest = ?", id, digest.bytes)
        try ObjectTable(sql: sql).discard("case_id = ?1 AND file = ?2", id, digest.bytes)
    }

    /// Drops the names of an erased case's customers.
    func forgetCustomers(of id: CaseID) throws(StoreError) {
        try sql.run("UPDATE changes SET names = x'' WHERE case_id = ?", id)
    }

    /// Returns the time of the first row after `position`, or nil if there is none.
    func time(after position: UInt64) throws(StoreError) -> Timestamp? {
        let select = "SELECT at FROM changes WHERE position > ? ORDER BY position LIMIT 1"
        return try sql.first(select, position) { $0.instant(0) }
    }

    /// Scans up to `limit` rows after `floor` and returns the last position written at or before
    /// `instant`. Returns `floor` if there is none.
    func last(
        through instant: Timestamp,
        after floor: UInt64,
        limit: UInt64
    ) throws(StoreError) -> UInt64 {
        let select = "SELECT position, at FROM changes WHERE position > ? ORDER BY position LIMIT ?"
        let rows = try sql.all(select, floor, limit) { (position: $0.bits(0), at: $0.instant(1)) }
        return rows.prefix { $0.at <= instant }.last?.position ?? floor
    }
}
