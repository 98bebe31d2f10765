import CaseModel
import GRDB
import Primitives

/// Records who uploaded which file for which case, so that uploads have budgets and an erasure
/// finds them. `FileTable` holds their content. The table exists from cluster version 5.
///
/// Invariant: between commands, the file of every unattached row has a row with case ID 0 in
/// `file_uses`. The shard's budget limits the number of unattached rows.
struct UploadTable {
    /// Selects the unattached rows without scanning the attached ones, which grow with the shard.
    private static let unattached = "uploads INDEXED BY uploads_unattached WHERE attached = 0"

    let db: Database

    /// Records an upload. Returns false if a customer's upload exceeds a budget of its case.
    /// Unattached uploads from before `liveSince` have expired, and don't count.
    func add(
        _ upload: Upload,
        of file: SHA256Digest,
        at time: Timestamp,
        liveSince: Timestamp
    ) throws(StoreError) -> Bool {
        func statement(_ sql: String) throws(StoreError) -> PreparedStatement {
            let statement = try PreparedStatement(db, sql)
            statement.bind(1, upload.caseID?.rawValue ?? 0)
            statement.bind(2, upload.holder)
            statement.bind(3, file.bytes)
            return statement
        }
        if upload.isCustomers {
            // Case ID 0 stands for all cases that don't exist yet, so only the holder's rows count.
            let others = try statement(
                """
                SELECT sum(bytes), sum(bytes * (attached = 0 AND holder = ?2)) FROM uploads
                WHERE case_id = ?1 AND (?1 <> 0 OR holder = ?2) AND file <> ?3 AND customers = 1
                AND (attached = 1 OR at > ?4)
                """
            )
            defer { others.reset() }
            others.bind(4, liveSince)
            guard try others.step(), others.bits(0) + upload.byteCount <= upload.caseBytesMax,
                others.bits(1) + upload.byteCount <= upload.unattachedBytesMax
            else { return false }
        }
        let insert = try statement(
            """
            INSERT INTO uploads VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0)
            ON CONFLICT (case_id, holder, file) DO UPDATE SET at = ?5
            """
        )
        insert.bind(4, upload.byteCount)
        insert.bind(5, time)
        insert.bind(6, UInt64(upload.isCustomers ? 1 : 0))
        try insert.run()
        return true
    }

    /// Returns the digest of the file that must go next, because the unattached uploads exceed the
    /// shard's budget: the oldest upload of the largest holder. Never returns `file`, and never
    /// lets customers and staff displace each other.
    func surplus(beside file: SHA256Digest, _ upload: Upload) throws(StoreError) -> [UInt8]? {
        let select = try PreparedStatement(
            db,
            """
            SELECT file FROM (
                SELECT file, at, sum(bytes) OVER (PARTITION BY holder) AS held,
                    sum(bytes) OVER () AS total
                FROM \(Self.unattached) AND customers = ?1
            ) WHERE total > ?2 AND file <> ?3 ORDER BY held DESC, at, file LIMIT 1
            """
        )
        defer { select.reset() }
        select.bind(1, UInt64(upload.isCustomers ? 1 : 0))
        select.bind(2, upload.shardBytesMax)
        select.bind(3, file.bytes)
        return try select.step() ? select.bytes(0) : nil
    }

    /// Counts a file toward the case that it was attached to, whichever case it was uploaded for.
    func attach(_ file: SHA256Digest, to id: CaseID) throws(StoreError) {
        let insert = try PreparedStatement(
            db,
            """
            INSERT OR REPLACE INTO uploads
            SELECT ?2, holder, file, max(bytes), max(at), max(customers), 1
            FROM \(Self.unattached) AND file = ?1 GROUP BY holder
            """
        )
        insert.bind(1, file.bytes)
        insert.bind(2, id)
        try insert.run()
        try removeUnattached(file.bytes)
    }

    func removeUnattached(_ file: [UInt8]) throws(StoreError) {
        let delete = try PreparedStatement(db, "DELETE FROM \(Self.unattached) AND file = ?")
        delete.bind(1, file)
        try delete.run()
    }

    func erase(_ id: CaseID) throws(StoreError) {
        let delete = try PreparedStatement(db, "DELETE FROM uploads WHERE case_id = ?")
        delete.bind(1, id)
        try delete.run()
        try removeReleased()
    }

    /// Removes the unattached rows whose files `FileTable` has released.
    func removeReleased() throws(StoreError) {
        try PreparedStatement(
            db,
            """
            DELETE FROM \(Self.unattached)
            AND file NOT IN (SELECT file FROM file_uses WHERE case_id = 0)
            """
        ).run()
    }
}
