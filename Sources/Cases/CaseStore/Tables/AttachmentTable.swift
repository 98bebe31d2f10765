import CaseModel
import GRDB
import Primitives
import ReplicaStore

/// Stores a shard's attached files and records which cases use them. Each file is stored once, in
/// chunks, keyed by its digest.
///
/// Invariant: every stored file has a row in `file_uses`. That row has case ID 0 until a command
/// attaches the file to a case. An article's image has a row with `imageHolder`, and all its chunks.
/// Only a file that a case uses, and no article, moves to the bucket: see `ObjectTable`.
struct AttachmentTable {
    /// How long an uploaded file is kept if no command attaches it to a case.
    private static let uploadLifetime = TimeSpan.days(1)

    /// Stands in `file_uses` for the knowledge base. No case has this ID.
    static let imageHolder = -1

    /// Selects the objects of attachments that no case but ?1 uses. Images have their own chunks,
    /// and an upload of the same file is erased too, so neither needs the object.
    private static let unshared = """
        case_id = 0 AND NOT EXISTS (
            SELECT 1 FROM file_uses WHERE file = objects.file AND case_id > 0 AND case_id <> ?1
        )
        """

    let sql: SQLConnection
    private var objects: ObjectTable { ObjectTable(sql: sql) }
    private var uploads: UploadTable { UploadTable(sql: sql) }

    /// Counts an upload toward its budgets, and removes other unattached uploads if the shard's
    /// budget requires it. Returns false if the case's budget has no room. Repeating it is
    /// harmless.
    func admit(
        _ upload: Upload,
        of file: SHA256Digest,
        at time: Timestamp
    ) throws(StoreError) -> Bool {
        guard try uploads.add(upload, of: file, at: time, liveSince: time - Self.uploadLifetime)
        else { return false }
        while let surplus = try uploads.surplus(beside: file, upload) {
            try release("case_id = 0 AND file = ?1", surplus)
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
        // A file that is sent again replaces the stored one, which may be damaged.
        let insert = """
            INSERT INTO chunks VALUES (?1, ?2, ?3, ?5, ?4) ON CONFLICT (file, number)
            DO UPDATE SET digest = ?3, bytes = ?4 WHERE digest <> ?3 OR bytes <> ?4
            """
        let digest = FilePart.digest(ofChunk: bytes, number, of: file)
        try sql.run(insert, file.bytes, number, digest.bytes, bytes, time)
        try sql.run("INSERT OR REPLACE INTO file_uses VALUES (0, ?, ?)", file.bytes, time)
    }

    /// Overwrites a chunk or an original message. Returns false if the shard has no such part.
    func repair(_ part: FilePart, with content: [UInt8]) throws(StoreError) -> Bool {
        switch part {
        case .chunk(let file, let number):
            let update = "UPDATE chunks SET digest = ?, bytes = ? WHERE file = ? AND number = ?"
            let digest = FilePart.digest(ofChunk: content, number, of: file)
            try sql.run(update, digest.bytes, content, file.bytes, number)
        case .original(let id, let digest):
            let update = "UPDATE raw SET message = ? WHERE case_id = ? AND digest = ?"
            try sql.run(update, content, id, digest.bytes)
        }
        return sql.db.changesCount > 0
    }

    func isComplete(_ file: Attachment) throws(StoreError) -> Bool {
        let select = """
            SELECT count(*) FROM (
                SELECT number FROM chunks WHERE file = ?1
                UNION SELECT number FROM objects WHERE case_id = 0 AND file = ?1
            )
            """
        return try sql.first(select, file.sha256.bytes) { $0.integer(0) == file.chunkCount } == true
    }

    /// Records that a case uses a file, so that the file is kept as long as the case. Does nothing
    /// for an attachment whose content is not stored.
    func use(_ file: Attachment, in id: CaseID, at time: Timestamp) throws(StoreError) {
        guard try isComplete(file) else { return }
        try sql.run("INSERT OR IGNORE INTO file_uses VALUES (?, ?, ?)", id, file.sha256.bytes, time)
        try sql.run("DELETE FROM file_uses WHERE case_id = 0 AND file = ?", file.sha256.bytes)
        try uploads.attach(file.sha256, to: id)
    }

    /// Keeps a file as an image of the knowledge base, for at least `uploadLifetime`. Returns false
    /// if its content is not stored.
    func addImage(_ file: Attachment, at time: Timestamp) throws(StoreError) -> Bool {
        let select = "SELECT count(*) FROM chunks WHERE file = ?"
        let count = try sql.first(select, file.sha256.bytes) { $0.integer(0) }
        guard count == Int64(file.chunkCount) else { return false }
        let insert = """
            INSERT INTO file_uses VALUES (?1, ?2, ?3)
            ON CONFLICT (case_id, file) DO UPDATE SET at = max(at, ?3)
            """
        try sql.run(insert, Self.imageHolder, file.sha256.bytes, time)
        try release("case_id = 0 AND file = ?1", file.sha256.bytes)
        try uploads.removeUnattached(file.sha256.bytes)
        return true
    }

    /// Keeps images until `releaseImages`. Returns the number of them that are stored.
    func keepImages(_ images: [SHA256Digest]) throws(StoreError) -> UInt32 {
        var count: UInt32 = 0
        for image in images {
            let update = "UPDATE file_uses SET at = ? WHERE case_id = ? AND file = ?"
            try sql.run(update, Timestamp.distantFuture, Self.imageHolder, image.bytes)
            count += UInt32(sql.db.changesCount)
        }
        return count
    }

    /// Starts the last `uploadLifetime` of kept images, and removes those whose time is over.
    /// Returns the number of the latter. One call never does both to an image, so it is harmless if
    /// an article that names the image was saved after the caller looked.
    func releaseImages(_ images: [SHA256Digest], at time: Timestamp) throws(StoreError) -> UInt32 {
        var count: UInt32 = 0
        for image in images {
            let row = "case_id = \(Self.imageHolder) AND file = ?1"
            try sql.run("UPDATE file_uses SET at = min(at, ?2) WHERE \(row)", image.bytes, time)
            try release("\(row) AND at <= ?2", image.bytes, time - Self.uploadLifetime)
            count += UInt32(sql.db.changesCount)
        }
        return count
    }

    /// Removes a case's files and unattached uploads, except those that another case uses.
    func erase(_ id: CaseID) throws(StoreError) {
        let used = "file IN (SELECT file FROM file_uses WHERE case_id = ?1)"
        try objects.discard("\(Self.unshared) AND \(used)", id)
        // First remove the rows that mark this case's files as pending uploads (case ID 0). A
        // retried upload leaves such a row, and it would keep the file from being deleted for
        // another day.
        try release("case_id = 0 AND \(used)", id)
        try release("case_id = ?1", id)
        try release("case_id = 0 AND file IN (SELECT file FROM uploads WHERE case_id = ?1)", id)
        try uploads.erase(id)
    }

    /// Removes one file of a case, unless another case uses it.
    func erase(_ file: SHA256Digest, of id: CaseID) throws(StoreError) {
        try objects.discard("\(Self.unshared) AND file = ?2", id, file.bytes)
        // A retried upload leaves a row with case ID 0, as in `erase(_:)`.
        try release("case_id = 0 AND file = ?1", file.bytes)
        try release("case_id = ?1 AND file = ?2", id, file.bytes)
        try uploads.erase(file, of: id)
    }

    /// Removes at most `limit` uploads that were not attached to a case within `uploadLifetime`.
    func expire(at time: Timestamp, limit: Int64) throws(StoreError) {
        let expired = time - Self.uploadLifetime
        try release("case_id = 0 AND at <= ?1 ORDER BY file LIMIT ?2", expired, limit)
        try uploads.removeReleased()
    }

    /// Deletes the rows of `file_uses` that match the condition, and the files that have no other.
    private func release(_ condition: String, _ values: any SQLValue...) throws(StoreError) {
        let uses = "FROM file_uses WHERE \(condition)"
        let deleteChunks = """
            DELETE FROM chunks WHERE file IN (SELECT file \(uses))
            AND (SELECT count(*) FROM file_uses WHERE file = chunks.file) = 1
            """
        try sql.run(deleteChunks, with: values)
        try sql.run(
            "DELETE FROM file_uses WHERE (case_id, file) IN (SELECT case_id, file \(uses))",
            with: values
        )
    }
}
