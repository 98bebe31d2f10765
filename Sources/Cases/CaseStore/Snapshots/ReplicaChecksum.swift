import BinaryCoding
import GRDB
import GRDBSQLite
import Primitives
import ReplicaStore

/// A SHA-256 checksum of all rows of all tables in key order. Replicas that applied the same log
/// have the same checksum, regardless of page layout, batching, restarts and snapshots.
///
/// To bound memory, rows are hashed in blocks, each chained to the previous digest. Block
/// boundaries depend only on the rows.
struct ReplicaChecksum {
    private static let blockBytes = 64 * 1_024
    private var digest = SHA256Digest.zero
    private var block = ByteWriter(reserving: blockBytes)

    static func compute(
        _ db: Database,
        tables: [(name: String, key: String)]
    ) throws(StoreError) -> SHA256Digest {
        var checksum = ReplicaChecksum()
        for table in tables { try checksum.add(table.name, orderedBy: table.key, in: db) }
        checksum.flush()
        return checksum.digest
    }

    private mutating func add(
        _ table: String,
        orderedBy key: String,
        in db: Database
    ) throws(StoreError) {
        block.write(table)
        let select = try PreparedStatement(
            uncached: "SELECT * FROM \(table) ORDER BY \(key)",
            in: db
        )
        defer { select.reset() }
        while try select.step() {
            for column in 0..<select.columnCount { add(select, column) }
            if block.bytes.count >= Self.blockBytes { flush() }
        }
    }

    /// Adds the column's type before its value, so that NULL, an empty string and an empty blob
    /// hash differently.
    private mutating func add(_ select: PreparedStatement, _ column: Int32) {
        let type = select.type(column)
        block.write(byte: UInt8(truncatingIfNeeded: type))
        switch type {
        case SQLITE_INTEGER: block.write(select.integer(column))
        case SQLITE_NULL: break
        default: block.write(select.bytes(column))
        }
    }

    private mutating func flush() {
        digest = SHA256Digest(hashing: digest.bytes + block.bytes)
        block = ByteWriter(reserving: Self.blockBytes)
    }
}

/// A store's applied index and its checksum, from one snapshot.
package typealias IndexedChecksum = (index: LogIndex, checksum: SHA256Digest?)

extension ShardStore {
    /// Computes the checksum, unless the store is at another applied index than `wanted`.
    package func checksum(at wanted: LogIndex?) throws(StoreError) -> IndexedChecksum {
        try file.read(ageMax: file.configuration.snapshotAgeMax) {
            db throws(StoreError) -> IndexedChecksum in
            let index = try ShardReader(db: db).state().appliedIndex
            guard wanted == nil || wanted == index else { return (index, nil) }
            return (index, try ReplicaChecksum.compute(db, tables: ShardSchema.tables))
        }
    }
}

extension SystemStore {
    /// Computes the checksum, unless the store is at another applied index than `wanted`.
    package func checksum(at wanted: LogIndex?) throws(StoreError) -> IndexedChecksum {
        try file.read(ageMax: file.configuration.snapshotAgeMax) {
            db throws(StoreError) -> IndexedChecksum in
            let index = try Self.loadState(db).appliedIndex
            guard wanted == nil || wanted == index else { return (index, nil) }
            return (index, try ReplicaChecksum.compute(db, tables: Self.tables))
        }
    }
}
