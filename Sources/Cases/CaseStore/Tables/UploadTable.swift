import CaseModel
import Primitives
import ReplicaStore

/// Records who uploaded which file for which case, so that uploads have budgets and an erasure
/// finds them. `AttachmentTable` holds their content.
///
/// Invariant: between commands, the file of every unattached row has a row with case ID 0 in
/// `file_uses`. The shard's budget limits the number of unattached rows.
struct UploadTable {
    /// Selects the unattached rows without scanning the attached ones, which grow with the shard.
    private static let unattached = "uploads INDEXED BY uploads_unattached WHERE attached = 0"

    let sql: SQLConnection

    /// Records an upload. Returns false if a customer's upload exceeds a budget of its case.
    /// Unattached uploads from before `liveSince` have expired, and don't count.
    func add(
        _ upload: Upload,
        of file: SHA256Digest,
        at time: Timestamp,
        liveSince: Timestamp
    ) throws(StoreError) -> Bool {
        let (id, holder) = (upload.caseID?.rawValue ?? 0, upload.holder)
        if upload.isCustomers {
            // Case ID 0 stands for all cases that don't exist yet, so only the holder's rows count.
            let others = """
                SELECT sum(bytes), sum(bytes * (attached = 0 AND holder = ?2)) FROM uploads
                WHERE case_id = ?1 AND (?1 <> 0 OR holder = ?2) AND file <> ?3 AND customers = 1
                AND (attached = 1 OR at > ?4)
                """
            let fits = try sql.first(others, id, holder, file.bytes, liveSince) {
                $0.bits(0) + upload.size <= upload.caseBytesMax
                    && $0.bits(1) + upload.size <= upload.unattachedBytesMax
            }
            guard fits == true else { return false }
        }
        let insert = """
            INSERT INTO uploads VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0)
            ON CONFLICT (case_id, holder, file) DO UPDATE SET at = ?5
            """
        try sql.run(insert, id, holder, file.bytes, upload.size, time, upload.isCustomers)
        return true
    }

    /// Returns the digest of the file that must go next, because the unattached uploads exceed the
    /// shard's budget: the oldest upload of the largest holder. Never returns `file`, and never
    /// lets customers and staff displace each other.
    func surplus(beside file: SHA256Digest, _ upload: Upload) throws(StoreError) -> [UInt8]? {
        let select = """
            SELECT file FROM (
                SELECT file, at, sum(bytes) OVER (PARTITION BY holder) AS held,
                    sum(bytes) OVER () AS total
                FROM \(Self.unattached) AND customers = ?1
            ) WHERE total > ?2 AND file <> ?3 ORDER BY held DESC, at, file LIMIT 1
            """
        return try sql.first(select, upload.isCustomers, upload.shardBytesMax, file.bytes) {
            $0.bytes(0)
        }
    }

    /// Counts a file toward the case that it was attached to, whichever case it was uploaded for.
    func attach(_ file: SHA256Digest, to id: CaseID) throws(StoreError) {
        let insert = """
            INSERT OR REPLACE INTO uploads
            SELECT ?2, holder, file, max(bytes), max(at), max(customers), 1
            FROM \(Self.unattached) AND file = ?1 GROUP BY holder
            """
        try sql.run(insert, file.bytes, id)
        try removeUnattached(file.bytes)
    }

    func removeUnattached(_ file: [UInt8]) throws(StoreError) {
        try sql.run("DELETE FROM \(Self.unattached) AND file = ?", file)
    }

    func erase(_ id: CaseID) throws(StoreError) {
        try sql.run("DELETE FROM uploads WHERE case_id = ?", id)
        try removeReleased()
    }

    func erase(_ file: SHA256Digest, of id: CaseID) throws(StoreError) {
        try sql.run("DELETE FROM uploads WHERE case_id = ? AND file = ?", id, file.bytes)
        try removeUnattached(file.bytes)
    }

    /// Removes the unattached rows whose files `AttachmentTable` has released.
    func removeReleased() throws(StoreError) {
        let used = "SELECT file FROM file_uses WHERE case_id = 0"
        try sql.run("DELETE FROM \(Self.unattached) AND file NOT IN (\(used))")
    }
}
