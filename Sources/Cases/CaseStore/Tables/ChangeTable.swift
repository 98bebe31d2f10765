import CaseModel
import GRDB
import Primitives

/// Stores one row per change of a case, plus the raw messages that the rows refer to. The rows are
/// keyed by feed position and are never deleted.
struct ChangeTable {
    private let insert: PreparedStatement
    private let insertRaw: PreparedStatement
    private let emptyContents: PreparedStatement
    private let deleteRaws: PreparedStatement
    private let emptyNames: PreparedStatement
    private let selectTimes: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        insert = try PreparedStatement(
            db,
            """
            INSERT INTO changes (position, at, case_id, last_entry, head, names, salt, public, staff, moves)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """
        )
        insertRaw = try PreparedStatement(
            db,
            "INSERT OR IGNORE INTO raw (case_id, digest, message) VALUES (?, ?, ?)"
        )
        emptyContents = try PreparedStatement(
            db,
            "UPDATE changes SET salt = x'', public = x'', staff = x'' WHERE case_id = ?"
        )
        deleteRaws = try PreparedStatement(db, "DELETE FROM raw WHERE case_id = ?")
        emptyNames = try PreparedStatement(db, "UPDATE changes SET names = x'' WHERE case_id = ?")
        selectTimes = try PreparedStatement(
            db,
            "SELECT position, at FROM changes WHERE position > ? ORDER BY position LIMIT ?"
        )
    }

    func append(_ step: CaseStep, at position: UInt64) throws(StoreError) {
        insert.bind(1, position)
        insert.bind(2, step.audit.at)
        insert.bind(3, step.record.id)
        insert.bind(4, step.record.entryCount)
        insert.bind(5, step.row.head)
        insert.bind(6, step.row.names)
        insert.bind(7, step.row.salt)
        insert.bind(8, step.row.publicContents)
        insert.bind(9, step.row.staffContents)
        insert.bind(10, Int64(step.audit.version == 1 || step.audit.before != nil ? 1 : 0))
        try insert.run()
        for raw in step.raws {
            insertRaw.bind(1, step.record.id)
            insertRaw.bind(2, raw.digest.bytes)
            insertRaw.bind(3, raw.bytes)
            try insertRaw.run()
            insertRaw.clear()
        }
    }

    /// Erases a case's contents, salts and raw messages. The audit entries in the `head` column are
    /// kept.
    func erase(_ id: CaseID) throws(StoreError) {
        for statement in [emptyContents, deleteRaws] {
            statement.bind(1, id)
            try statement.run()
        }
    }

    /// Drops the names of an erased case's customers.
    func forgetCustomers(of id: CaseID) throws(StoreError) {
        emptyNames.bind(1, id)
        try emptyNames.run()
    }

    /// Returns the time of the first row after `position`, or nil if there is none.
    func time(after position: UInt64) throws(StoreError) -> Timestamp? {
        selectTimes.bind(1, position)
        selectTimes.bind(2, UInt64(1))
        defer { selectTimes.reset() }
        return try selectTimes.step() ? selectTimes.instant(1) : nil
    }

    /// Scans up to `limit` rows after `floor` and returns the last position written at or before
    /// `instant`. Returns `floor` if there is none.
    func last(
        through instant: Timestamp,
        after floor: UInt64,
        limit: UInt64
    ) throws(StoreError) -> UInt64 {
        selectTimes.bind(1, floor)
        selectTimes.bind(2, limit)
        defer { selectTimes.reset() }
        var last = floor
        while try selectTimes.step(), selectTimes.instant(1) <= instant {
            last = selectTimes.bits(0)
        }
        return last
    }
}
