import CaseModel
import GRDB
import Primitives

/// Stores command results by the digest of their idempotency scope.
///
/// Rows are in arrival order, so expiry removes them from the front. A lookup uses an index on the
/// digest's first 8 bytes, then compares the whole digest.
struct KeyTable {
    private let select: PreparedStatement
    private let insert: PreparedStatement
    private let selectOldest: PreparedStatement
    private let expire: PreparedStatement

    static func selectSQL(_ name: String) -> String {
        "SELECT digest, request_hash, result FROM \(name) WHERE prefix = ?"
    }

    /// `name` is `keys` or `contact_keys`. Rows in `contact_keys` never expire.
    init(_ db: Database, name: String) throws(StoreError) {
        select = try PreparedStatement(db, Self.selectSQL(name))
        insert = try PreparedStatement(
            db,
            """
            INSERT INTO \(name) (seq, prefix, at, digest, request_hash, result)
            VALUES (?, ?, ?, ?, ?, ?)
            """
        )
        selectOldest = try PreparedStatement(db, "SELECT at FROM \(name) ORDER BY seq LIMIT 1")
        expire = try PreparedStatement(
            db,
            """
            DELETE FROM \(name) WHERE seq IN \
            (SELECT seq FROM \(name) ORDER BY seq LIMIT ?) AND at <= ?
            """
        )
    }

    func lookUp(
        _ digest: SHA256Digest,
        requestHash: SHA256Digest
    ) throws(StoreError) -> KeyLookup {
        try Self.lookUp(select, digest, requestHash)
    }

    static func lookUp(
        _ select: PreparedStatement,
        _ digest: SHA256Digest,
        _ requestHash: SHA256Digest
    ) throws(StoreError) -> KeyLookup {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsKeys.isOn { return .unknown }
        #endif
        select.bind(1, digest.prefix64)
        while try select.step() {
            guard select.bytes(0) == digest.bytes else { continue }
            defer { select.reset() }
            #if CASECLUSTER_FAULTS
            if DeliberateFault.ignoresRequestHash.isOn {
                return .remembered(try select.value(2))
            }
            #endif
            guard select.bytes(1) == requestHash.bytes else { return .otherContent }
            return .remembered(try select.value(2))
        }
        return .unknown
    }

    func remember(
        _ result: ShardResult,
        digest: SHA256Digest,
        requestHash: SHA256Digest,
        at time: Timestamp,
        index: LogIndex
    ) throws(StoreError) {
        insert.bind(1, index.rawValue)
        insert.bind(2, digest.prefix64)
        insert.bind(3, time)
        insert.bind(4, digest.bytes)
        insert.bind(5, requestHash.bytes)
        insert.bind(6, result.encodedBytes)
        try insert.run()
    }

    /// Returns the creation time of the oldest row.
    func oldest() throws(StoreError) -> Timestamp? {
        defer { selectOldest.reset() }
        return try selectOldest.step() ? selectOldest.instant(0) : nil
    }

    /// Removes up to `limit` rows created at or before `instant`, oldest first.
    func expire(through instant: Timestamp, limit: Int) throws(StoreError) {
        expire.bind(1, Int64(limit))
        expire.bind(2, instant)
        try expire.run()
    }
}
