import CaseModel
import GRDB
import Primitives

/// Stores a shard's attached files and records which cases use them. Each file is stored once, in
/// chunks, keyed by its digest. The tables exist from cluster version 3.
///
/// Invariant: every stored file has a row in `file_uses`. That row has case ID 0 until a command
/// attaches the file to a case.
struct FileTable {
    /// How long an uploaded file is kept if no command attaches it to a case.
    private static let uploadLifetime = TimeSpan.days(1)

    let db: Database
    /// Nil below cluster version 5.
    let uploads: UploadTable?

    /// Counts an upload toward its budgets, and removes other unattached uploads if the shard's
    /// budget requires it. Returns false if the case's budget has no room. Repeating it is
    /// harmless.
    func admit(
        _ upload: Upload,
        of file: SHA256Digest,
        at time: Timestamp
    ) throws(StoreError) -> Bool {
        guard let uploads else { return true }
        guard try uploads.add(upload, of: file, at: time, liveSince: time - Self.uploadLifetime)
        else { return false }
        while let surplus = try uploads.surplus(beside: file, upload) {
            try release("case_id = 0 AND file = ?1") { $0.bind(1, surplus) }
            try uploads.removeUnattached(surplus)
        }
        return true
    }

    func put(
        _ bytes: [UInt8],
        as number: UInt64,
        of file: SHA256Digest,
        at time: Timestamp
    ) throws(StoreError) {
        try run("INSERT OR IGNORE INTO chunks VALUES (?, ?, ?)", file) {
            $0.bind(2, number)
            $0.bind(3, bytes)
        }
        try run("INSERT OR REPLACE INTO file_uses VALUES (0, ?, ?)", file) { $0.bind(2, time) }
    }

    func isComplete(_ file: Attachment) throws(StoreError) -> Bool {
        let select = try PreparedStatement(db, "SELECT count(*) FROM chunks WHERE file = ?")
        defer { select.reset() }
        select.bind(1, file.sha256.bytes)
        return try select.step() && select.integer(0) == file.chunkCount
    }

    /// Records that a case uses a file, so that the file is kept as long as the case. Does nothing
    /// for an attachment that is stored only inside its raw mail.
    func use(_ file: Attachment, in id: CaseID, at time: Timestamp) throws(StoreError) {
        guard try isComplete(file) else { return }
        try run("INSERT OR IGNORE INTO file_uses VALUES (?2, ?1, ?3)", file.sha256) {
            $0.bind(2, id)
            $0.bind(3, time)
        }
        try run("DELETE FROM file_uses WHERE case_id = 0 AND file = ?", file.sha256) { _ in }
        try uploads?.attach(file.sha256, to: id)
    }

    /// Removes a case's files and unattached uploads, except those that another case uses.
    func erase(_ id: CaseID) throws(StoreError) {
        // First remove the rows that mark this case's files as pending uploads (case ID 0). A
        // retried upload leaves such a row, and it would keep the file from being deleted for
        // another day.
        try release("case_id = 0 AND file IN (SELECT file FROM file_uses WHERE case_id = ?1)") {
            $0.bind(1, id)
        }
        try release("case_id = ?1") { $0.bind(1, id) }
        guard let uploads else { return }
        try release("case_id = 0 AND file IN (SELECT file FROM uploads WHERE case_id = ?1)") {
            $0.bind(1, id)
        }
        try uploads.erase(id)
    }

    /// Removes at most `limit` uploads that were not attached to a case within `uploadLifetime`.
    func expire(at time: Timestamp, limit: Int64) throws(StoreError) {
        try release("case_id = 0 AND at <= ?1 ORDER BY file LIMIT ?2") {
            $0.bind(1, time.rawValue - Self.uploadLifetime.milliseconds)
            $0.bind(2, limit)
        }
        try uploads?.removeReleased()
    }

    private func release(_ uses: String, _ bind: (PreparedStatement) -> Void) throws(StoreError) {
        for sql in [
            """
            DELETE FROM chunks WHERE file IN (SELECT file FROM file_uses WHERE \(uses))
            AND (SELECT count(*) FROM file_uses WHERE file = chunks.file) = 1
            """,
            "DELETE FROM file_uses WHERE (case_id, file) IN (SELECT case_id, file FROM file_uses WHERE \(uses))",
        ] {
            let statement = try PreparedStatement(db, sql)
            bind(statement)
            try statement.run()
        }
    }

    private func run(
        _ sql: String,
        _ file: SHA256Digest,
        _ bind: (PreparedStatement) -> Void
    ) throws(StoreError) {
        let statement = try PreparedStatement(db, sql)
        defer { statement.clear() }
        statement.bind(1, file.bytes)
        bind(statement)
        try statement.run()
    }
}

extension ShardReader {
    /// A chunk of a stored file; nil if there is none. The caller must have checked that the user
    /// may see the file.
    package func chunk(_ number: UInt64, of file: SHA256Digest) throws(StoreError) -> [UInt8]? {
        guard try translating({ try db.tableExists("chunks") }) else { return nil }
        let select = try PreparedStatement(
            db,
            "SELECT bytes FROM chunks WHERE file = ? AND number = ?"
        )
        defer { select.reset() }
        select.bind(1, file.bytes)
        select.bind(2, number)
        return try select.step() ? select.bytes(0) : nil
    }
}
