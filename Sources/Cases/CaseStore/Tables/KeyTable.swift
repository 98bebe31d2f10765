import CaseModel
import Primitives
import ReplicaStore

/// Stores command results by the digest of their idempotency scope.
///
/// Rows are in arrival order, so expiry removes them from the front. A lookup uses an index on the
/// digest's first 8 bytes, then compares the whole digest.
struct KeyTable {
    private let sql: SQLConnection
    private let name: String
    // Every command runs these two, so their texts are built once.
    private let select: String
    private let insert: String

    /// `name` is `keys` or `contact_keys`. Rows in `contact_keys` never expire.
    init(_ sql: SQLConnection, name: String) {
        (self.sql, self.name) = (sql, name)
        select = "SELECT digest, request_hash, result FROM \(name) WHERE prefix = ?"
        insert = """
            INSERT INTO \(name) (seq, prefix, at, digest, request_hash, result)
            VALUES (?, ?, ?, ?, ?, ?)
            """
    }

    func lookUp(_ digest: SHA256Digest, requestHash: SHA256Digest) throws(StoreError) -> KeyLookup {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsKeys.isOn { return .unknown }
        #endif
        let found = try sql.first(select, digest.prefix64) { row -> KeyLookup? in
            guard row.bytes(0) == digest.bytes else { return nil }
            #if CASECLUSTER_FAULTS
            if DeliberateFault.ignoresRequestHash.isOn { return .remembered(try row.value(2)) }
            #endif
            // A redaction clears the hash.
            let isSame = row.byteCount(1) == 0 || row.bytes(1) == requestHash.bytes
            return isSame ? .remembered(try row.value(2)) : .otherContent
        }
        return found ?? .unknown
    }

    func remember(
        _ result: ShardResult,
        digest: SHA256Digest,
        requestHash: SHA256Digest,
        at time: Timestamp,
        index: LogIndex
    ) throws(StoreError) {
        // Bound by hand for speed, as in `ChangeTable.append`.
        let insert = try sql.statement(insert)
        insert.bind(1, index.rawValue)
        insert.bind(2, digest.prefix64)
        insert.bind(3, time)
        insert.bind(4, digest.bytes)
        insert.bind(5, requestHash.bytes)
        insert.bind(6, result.encodedBytes)
        try insert.run()
    }

    /// Returns the first 8 bytes of up to `limit` digests.
    func prefixes(limit: Int) throws(StoreError) -> [UInt64] {
        try sql.all("SELECT prefix FROM \(name) LIMIT ?", limit) { $0.bits(0) }
    }

    /// Returns the creation time of the oldest row.
    func oldest() throws(StoreError) -> Timestamp? {
        try sql.first("SELECT at FROM \(name) ORDER BY seq LIMIT 1") { $0.instant(0) }
    }

    /// Removes up to `limit` rows created at or before `instant`, oldest first.
    func expire(through instant: Timestamp, limit: Int) throws(StoreError) {
        let oldest = "SELECT seq FROM \(name) ORDER BY seq LIMIT ?"
        try sql.run("DELETE FROM \(name) WHERE seq IN (\(oldest)) AND at <= ?", limit, instant)
    }
}
