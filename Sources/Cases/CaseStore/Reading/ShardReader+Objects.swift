import CaseModel
import Primitives
import ReplicaStore

/// A part of a file that is still in the shard, and may move to the bucket.
package struct MovablePart: Hashable, Sendable {
    package let part: FilePart
    package let storedAt: Timestamp
    /// The part's object, if the same file has moved before.
    package let earlier: StoredObject?
}

extension ShardReader {
    /// Returns the oldest parts that may move, oldest first.
    package func movableParts(limit: Int) throws(StoreError) -> [MovablePart] {
        let select = """
            SELECT 0, file, number, at FROM chunks WHERE \(ObjectTable.movable)
            UNION ALL SELECT case_id, digest, 0, at FROM raw ORDER BY at LIMIT ?
            """
        return try sql.all(select, limit) { row in
            let part = try FilePart(row)
            return MovablePart(
                part: part,
                storedAt: row.instant(3),
                earlier: try ObjectTable(sql: sql).find(part)
            )
        }
    }

    /// Returns names of objects that may be deleted from the bucket.
    package func garbage(limit: Int) throws(StoreError) -> [[UInt8]] {
        try sql.all("SELECT name FROM garbage WHERE due = 0 LIMIT ?", limit) { $0.bytes(0) }
    }

    /// Returns the time at which the first reservation of an object expires, or nil without one.
    package func firstReservationEnd() throws(StoreError) -> Timestamp? {
        try sql.first("SELECT due FROM garbage WHERE due > 0 ORDER BY due LIMIT 1") {
            $0.instant(0)
        }
    }

    /// Returns the next page of the objects that hold files, by name. An empty name starts.
    package func objects(after name: [UInt8]) throws(StoreError) -> [StoredObject] {
        let select =
            "SELECT \(ObjectTable.columns) FROM objects WHERE name > ? ORDER BY name LIMIT ?"
        return try sql.all(select, name, StoreLimits.readPageMax) { try StoredObject($0) }
    }

    package func usesObject(_ name: [UInt8]) throws(StoreError) -> Bool {
        try ObjectTable(sql: sql).uses(name)
    }

    /// Sums the sizes of all files. It reads one row for each part, but no content.
    package func fileUsage() throws(StoreError) -> FileUsage {
        let select = """
            SELECT (SELECT sum(length(bytes)) FROM chunks), (SELECT sum(length(message)) FROM raw),
                sum(size), count(*), (SELECT count(*) FROM garbage WHERE due = 0)
            FROM objects
            """
        let usage = try sql.first(select) {
            FileUsage(
                localBytes: $0.bits(0) + $0.bits(1),
                movedBytes: $0.bits(2),
                objects: $0.bits(3),
                deletionsWaiting: $0.bits(4)
            )
        }
        return usage ?? FileUsage()
    }
}
