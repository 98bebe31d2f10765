import CaseModel
import Primitives
import ReplicaStore

/// An outgoing email that has not been delivered yet.
package struct OutboxRow: Hashable, Sendable {
    package var caseID: CaseID
    /// The number of the history entry that holds the email's text.
    package var entry: UInt64
    /// The number of the Cc recipient, or 0 for the email to the customer. See
    /// `OutboundMessageID.copy`.
    package var copy: UInt32 = 0
    /// The time of the next attempt. While an attempt is in flight, this is its deadline.
    package var nextAt: Timestamp
    /// When the text was written.
    package var since: Timestamp
    /// The number of attempts so far, including any attempt in flight.
    package var tries: UInt32
    /// True if the case counts this email in `undelivered`, which keeps it from closing
    /// automatically. This is so for a staff reply, but not for an automatic acknowledgement.
    package var isAwaited: Bool
    /// The reason why the last attempt failed. Empty before the first attempt and while one is in
    /// flight.
    package var problem: String
}

/// The queue of outgoing emails. A row is removed when its email is delivered or fails permanently.
struct DeliveryTable {
    private static let columns = "case_id, number, copy, next_at, since, tries, awaited, problem"
    static let select = "SELECT \(columns) FROM deliveries"
    static let selectDueSQL =
        "\(select) WHERE next_at <= ? ORDER BY next_at, case_id, number, copy LIMIT ?"

    let sql: SQLConnection

    func save(_ delivery: OutboxRow) throws(StoreError) {
        let values: [any SQLValue] = [
            delivery.caseID, delivery.entry, delivery.copy, delivery.nextAt, delivery.since,
            delivery.tries, delivery.isAwaited, delivery.problem,
        ]
        let row = "(\(Self.columns)) VALUES (?, ?, ?, ?, ?, ?, ?, ?)"
        try sql.run("INSERT OR REPLACE INTO deliveries \(row)", with: values)
    }

    func find(_ id: CaseID, _ entry: UInt64, copy: UInt32) throws(StoreError) -> OutboxRow? {
        let select = "\(Self.select) WHERE case_id = ? AND number = ? AND copy = ?"
        return try sql.first(select, id, entry, copy, read: Self.read)
    }

    /// Returns the deliveries whose last attempt failed and whose retry is not due yet.
    func failed(of id: CaseID?, after now: Timestamp, limit: Int) throws(StoreError) -> [OutboxRow]
    {
        let select = """
            \(Self.select) WHERE next_at > ?1 AND problem != ''
            AND (?2 = 0 OR case_id = ?2) ORDER BY case_id, number, copy LIMIT ?3
            """
        let only: UInt64 = id?.rawValue ?? 0
        return try sql.all(select, now, only, limit, read: Self.read)
    }

    static func read(_ row: PreparedStatement) throws(StoreError) -> OutboxRow {
        OutboxRow(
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

    func remove(_ delivery: OutboxRow) throws(StoreError) {
        let delete = "DELETE FROM deliveries WHERE case_id = ? AND number = ? AND copy = ?"
        try sql.run(delete, delivery.caseID, delivery.entry, delivery.copy)
    }

    /// Removes an entry's emails to all its recipients.
    func removeAll(of id: CaseID, entry: UInt64) throws(StoreError) {
        try sql.run("DELETE FROM deliveries WHERE case_id = ? AND number = ?", id, entry)
    }

    func removeAll(of id: CaseID) throws(StoreError) {
        try sql.run("DELETE FROM deliveries WHERE case_id = ?", id)
    }

    /// Returns the time of the next delivery attempt.
    func first() throws(StoreError) -> Timestamp? {
        try sql.first("SELECT min(next_at) FROM deliveries") { $0.isNull(0) ? nil : $0.instant(0) }
    }
}

/// Counts the automatic emails sent to each address in the current hour. Addresses are stored only
/// as hashes, because erasing a case does not clean this table.
struct AutomaticEmailTable {
    let sql: SQLConnection

    /// Counts one email to the address. Returns false if the address has reached its limit. An
    /// email with a key gets a row of its own too, by which its retry is recognised.
    func take(
        _ address: String,
        key: String,
        at now: Timestamp,
        limit: UInt32
    ) throws(StoreError) -> Bool {
        let hour = now.rawValue / 3_600_000
        try sql.run("DELETE FROM automatic WHERE hour < ?", hour)
        let mail = key.isEmpty ? nil : "\(address)\n\(key)"
        if let mail, try count(mail, in: hour) > 0 { return true }
        let count = try count(address, in: hour)
        guard count < Int64(limit) else { return false }
        try set(address, to: count + 1, in: hour)
        if let mail { try set(mail, to: 1, in: hour) }
        return true
    }

    private func count(_ name: String, in hour: Int64) throws(StoreError) -> Int64 {
        let select = "SELECT count FROM automatic WHERE address = ? AND hour = ?"
        return try sql.first(select, Self.hash(name), hour) { $0.integer(0) } ?? 0
    }

    private func set(_ name: String, to count: Int64, in hour: Int64) throws(StoreError) {
        let replace = "INSERT OR REPLACE INTO automatic (address, hour, count) VALUES (?, ?, ?)"
        try sql.run(replace, Self.hash(name), hour, count)
    }

    private static func hash(_ name: String) -> String {
        Hex.encode(SHA256Digest(hashing: Array(name.utf8)).bytes)
    }
}
