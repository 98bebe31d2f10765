import CaseModel
import Primitives
import ReplicaStore

/// Records the parts of files that are in the bucket, and the objects to delete there.
///
/// Invariant: from before its upload until after its deletion, an object's name is in exactly one
/// of two tables. It begins in `garbage` as a reservation, with the time at which that expires. A
/// move takes it to `objects`. In `garbage` with `due = 0` it may be deleted, and never comes back.
struct ObjectTable {
    /// The key of a part: the case of an original message or else 0, the digest, the chunk's number.
    private typealias Key = (caseID: UInt64, file: [UInt8], number: UInt64)

    static let columns = "case_id, file, number, name, digest, size"
    /// Selects the chunks that may move: those that a case uses, but no article. A row for an
    /// unattached upload does not count, because every repeated request leaves one.
    static let movable =
        "(SELECT min(case_id) FROM file_uses WHERE file = chunks.file AND case_id <> 0) > 0"
    private static let pageBytes: UInt64 = 4_096

    let sql: SQLConnection

    func find(_ part: FilePart) throws(StoreError) -> StoredObject? {
        let select =
            "SELECT \(Self.columns) FROM objects WHERE case_id = ? AND file = ? AND number = ?"
        let key = Self.key(of: part)
        return try sql.first(select, key.caseID, key.file, key.number) { try StoredObject($0) }
    }

    func uses(_ name: [UInt8]) throws(StoreError) -> Bool {
        try sql.first("SELECT 1 FROM objects WHERE name = ?", name) { _ in true } == true
    }

    func reserve(_ names: [[UInt8]], at time: Timestamp) throws(StoreError) {
        let due = time + StoreLimits.reservationLifetime
        for name in names where try !uses(name) {
            try sql.run("INSERT OR IGNORE INTO garbage VALUES (?, ?)", name, due)
        }
    }

    /// Replaces parts by their objects, and shrinks the file. Returns the number of those parts.
    /// The result does not depend on the parts' bytes, which may be damaged on one replica.
    func move(_ objects: [StoredObject], lost: [[UInt8]]) throws(StoreError) -> UInt32 {
        var (count, pages): (UInt32, UInt64) = (0, 0)
        for object in objects {
            guard try move(object, lost: lost) else {
                guard try !uses(object.name) else { continue }
                try sql.run("INSERT OR REPLACE INTO garbage VALUES (?, 0)", object.name)
                continue
            }
            count += 1
            // Twice the part's pages, so that the free pages of earlier erasures go too.
            pages += 2 * (min(object.size, UInt64(CaseLimits.rawBytesMax)) / Self.pageBytes + 1)
        }
        guard pages > 0 else { return count }
        try translating { try sql.db.execute(sql: "PRAGMA incremental_vacuum(\(pages))") }
        return count
    }

    private func move(_ object: StoredObject, lost: [[UInt8]]) throws(StoreError) -> Bool {
        let earlier = try find(object.part)
        guard earlier?.name != object.name else { return try free(object.part) }
        // A backup may name the earlier object, so only a lost one is replaced.
        if let earlier, !lost.contains(earlier.name) { return false }
        let reserved = "SELECT 1 FROM garbage WHERE name = ? AND due > 0"
        guard try sql.first(reserved, object.name, read: { _ in true }) == true,
            try free(object.part)
        else { return false }
        try sql.run("DELETE FROM garbage WHERE name = ?", object.name)
        try insert(object, for: object.part)
        return true
    }

    /// Makes `object` hold `part`. A case that is split off shares its original's object.
    func insert(_ object: StoredObject, for part: FilePart) throws(StoreError) {
        let key = Self.key(of: part)
        try discard("case_id = ?1 AND file = ?2 AND number = ?3", key.caseID, key.file, key.number)
        try sql.run(
            "INSERT INTO objects VALUES (?, ?, ?, ?, ?, ?)",
            with: [key.caseID, key.file, key.number, object.name, object.digest.bytes, object.size]
        )
    }

    /// Deletes a part's row. Returns false if it is gone, or must stay.
    private func free(_ part: FilePart) throws(StoreError) -> Bool {
        switch part {
        case .chunk(let file, let number):
            let delete = "DELETE FROM chunks WHERE file = ? AND number = ? AND \(Self.movable)"
            try sql.run(delete, file.bytes, number)
        case .original(let id, let digest):
            try sql.run("DELETE FROM raw WHERE case_id = ? AND digest = ?", id, digest.bytes)
        }
        return sql.db.changesCount > 0
    }

    /// Deletes the rows that match the condition. An object without another row becomes garbage.
    func discard(_ condition: String, _ values: any SQLValue...) throws(StoreError) {
        let rows = "FROM objects WHERE \(condition)"
        let isLast = "(SELECT count(*) FROM objects AS other WHERE other.name = objects.name) = 1"
        try sql.run(
            "INSERT OR REPLACE INTO garbage SELECT name, 0 \(rows) AND \(isLast)",
            with: values
        )
        try sql.run("DELETE \(rows)", with: values)
    }

    /// Removes the names of deleted objects, and turns expired reservations into garbage. Only this
    /// command ends a reservation, so no node's clock decides between a move and a deletion.
    func forget(_ names: [[UInt8]], at time: Timestamp) throws(StoreError) {
        for name in names { try sql.run("DELETE FROM garbage WHERE name = ? AND due = 0", name) }
        try sql.run("UPDATE garbage SET due = 0 WHERE due > 0 AND due <= ?", time)
    }

    private static func key(of part: FilePart) -> Key {
        switch part {
        case .chunk(let file, let number): (0, file.bytes, number)
        case .original(let id, let digest): (id.rawValue, digest.bytes, 0)
        }
    }
}

extension FilePart {
    /// Reads the first three columns of `ObjectTable.columns`.
    init(_ row: PreparedStatement) throws(StoreError) {
        let digest = try ShardReader.digest(row.bytes(1))
        self =
            row.bits(0) == 0
            ? .chunk(file: digest, number: row.bits(2))
            : .original(caseID: try row.caseID(0), digest: digest)
    }
}

extension StoredObject {
    /// Reads `ObjectTable.columns`.
    init(_ row: PreparedStatement) throws(StoreError) {
        let digest = try ShardReader.digest(row.bytes(4))
        self.init(part: try FilePart(row), name: row.bytes(3), digest: digest, size: row.bits(5))
    }

    /// Returns an object's path in the bucket.
    package static func path(of name: [UInt8], in shard: ShardID) -> String {
        "\(shard.rawValue)/\(Hex.encode(name))"
    }

    package func path(in shard: ShardID) -> String { Self.path(of: name, in: shard) }

    /// Whether these are the bytes that were moved.
    package func matches(_ bytes: [UInt8]) -> Bool { SHA256Digest(hashing: bytes) == digest }
}
