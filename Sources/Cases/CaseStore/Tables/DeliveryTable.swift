import CaseModel
import GRDB
import Primitives

/// An outgoing mail that has not been delivered yet.
package struct Delivery: Hashable, Sendable {
    package var caseID: CaseID
    /// The number of the history entry that holds the mail's text.
    package var entry: UInt64
    /// The number of the Cc recipient, or 0 for the mail to the customer. See `SentMail.copy`.
    package var copy: UInt32 = 0
    /// The time of the next attempt. While an attempt is in flight, this is its deadline.
    package var nextAt: Timestamp
    /// When the text was written.
    package var since: Timestamp
    /// The number of attempts so far, including any attempt in flight.
    package var tries: UInt32
    /// True if the case counts this mail in `undelivered`, which keeps it from closing
    /// automatically. This is so for a staff reply, but not for an automatic acknowledgement.
    package var isAwaited: Bool
    /// The reason why the last attempt failed. Empty before the first attempt and while one is in
    /// flight.
    package var problem: String
}

/// The queue of outgoing mails. A row is removed when its mail is delivered or fails permanently.
struct DeliveryTable {
    private static let columns =
        "case_id, number, copy, next_at, since, tries, awaited, problem"
    static let firstSQL = "SELECT min(next_at) FROM deliveries"
    static let selectSQL =
        "SELECT \(columns) FROM deliveries WHERE case_id = ? ORDER BY number, copy"
    static let selectDueSQL = """
        SELECT \(columns) FROM deliveries WHERE next_at <= ?
        ORDER BY next_at, case_id, number, copy LIMIT ?
        """
    static let selectAllSQL =
        "SELECT \(columns) FROM deliveries ORDER BY since, case_id, number, copy LIMIT ?"
    static let countSQL = "SELECT count(*) FROM deliveries"
    private let replace: PreparedStatement
    private let select: PreparedStatement
    private let delete: PreparedStatement
    private let deleteAll: PreparedStatement
    private let selectFirst: PreparedStatement
    private let selectFailed: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        replace = try PreparedStatement(
            db,
            "INSERT OR REPLACE INTO deliveries (\(Self.columns)) VALUES (?, ?, ?, ?, ?, ?, ?, ?)"
        )
        select = try PreparedStatement(
            db,
            "SELECT \(Self.columns) FROM deliveries WHERE case_id = ? AND number = ? AND copy = ?"
        )
        delete = try PreparedStatement(
            db,
            "DELETE FROM deliveries WHERE case_id = ? AND number = ? AND copy = ?"
        )
        deleteAll = try PreparedStatement(db, "DELETE FROM deliveries WHERE case_id = ?")
        selectFirst = try PreparedStatement(db, Self.firstSQL)
        selectFailed = try PreparedStatement(
            db,
            """
            SELECT \(Self.columns) FROM deliveries WHERE next_at > ?1 AND problem != ''
            AND (?2 = 0 OR case_id = ?2) ORDER BY case_id, number, copy LIMIT ?3
            """
        )
    }

    func save(_ delivery: Delivery) throws(StoreError) {
        replace.bind(1, delivery.caseID)
        replace.bind(2, delivery.entry)
        replace.bind(3, UInt64(delivery.copy))
        replace.bind(4, delivery.nextAt)
        replace.bind(5, delivery.since)
        replace.bind(6, UInt64(delivery.tries))
        replace.bind(7, UInt64(delivery.isAwaited ? 1 : 0))
        replace.bind(8, delivery.problem)
        try replace.run()
    }

    func find(
        _ id: CaseID,
        _ entry: UInt64,
        copy: UInt32
    ) throws(StoreError) -> Delivery? {
        select.bind(1, id)
        select.bind(2, entry)
        select.bind(3, UInt64(copy))
        defer { select.reset() }
        return try select.step() ? try Self.read(select) : nil
    }

    /// Returns the deliveries whose last attempt failed and whose retry is not due yet.
    func failed(
        of id: CaseID?,
        after now: Timestamp,
        limit: Int
    ) throws(StoreError) -> [Delivery] {
        selectFailed.bind(1, now)
        if let id { selectFailed.bind(2, id) } else { selectFailed.bind(2, Int64(0)) }
        selectFailed.bind(3, Int64(limit))
        defer { selectFailed.reset() }
        var found: [Delivery] = []
        while try selectFailed.step() { found.append(try Self.read(selectFailed)) }
        return found
    }

    static func read(_ row: PreparedStatement) throws(StoreError) -> Delivery {
        Delivery(
            caseID: try row.caseID(0),
            entry: row.bits(1),
            copy: UInt32(clamping: row.integer(2)),
            nextAt: row.instant(3),
            since: row.instant(4),
            tries: UInt32(clamping: row.integer(5)),
            isAwaited: row.integer(6) != 0,
            problem: row.text(7)
        )
    }

    func remove(_ delivery: Delivery) throws(StoreError) {
        delete.bind(1, delivery.caseID)
        delete.bind(2, delivery.entry)
        delete.bind(3, UInt64(delivery.copy))
        try delete.run()
    }

    func removeAll(of id: CaseID) throws(StoreError) {
        deleteAll.bind(1, id)
        try deleteAll.run()
    }

    /// Returns the time of the next delivery attempt.
    func first() throws(StoreError) -> Timestamp? {
        defer { selectFirst.reset() }
        guard try selectFirst.step(), !selectFirst.isNull(0) else { return nil }
        return selectFirst.instant(0)
    }
}

/// Counts the automatic mails sent to each address in the current hour. Addresses are stored only
/// as hashes, because erasing a case does not clean this table.
struct AutomaticTable {
    private let select: PreparedStatement
    private let replace: PreparedStatement
    private let expire: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        select = try PreparedStatement(
            db,
            "SELECT count FROM automatic WHERE address = ? AND hour = ?"
        )
        replace = try PreparedStatement(
            db,
            "INSERT OR REPLACE INTO automatic (address, hour, count) VALUES (?, ?, ?)"
        )
        expire = try PreparedStatement(db, "DELETE FROM automatic WHERE hour < ?")
    }

    /// Counts one mail to the address. Returns false if the address has reached its limit.
    func take(_ address: String, at now: Timestamp, limit: UInt32) throws(StoreError) -> Bool {
        let address = Hex.encode(SHA256Digest(hashing: Array(address.utf8)).bytes)
        let hour = now.rawValue / 3_600_000
        expire.bind(1, hour)
        try expire.run()
        select.bind(1, address)
        select.bind(2, hour)
        let count = try select.step() ? select.integer(0) : 0
        select.reset()
        guard count < Int64(limit) else { return false }
        replace.bind(1, address)
        replace.bind(2, hour)
        replace.bind(3, count + 1)
        try replace.run()
        return true
    }
}
