import CaseModel
import Primitives
import ReplicaStore

/// Lists refused incoming emails. Only the newest are kept, because an attacker who forges the help
/// desk's address can cause an unlimited number of bounces.
struct RejectedEmailTable {
    /// The maximum number of rows per shard.
    static let rowsMax: Int64 = 200
    /// How long rows are kept. The help desk should not retain the addresses of unknown senders.
    static let lifetime = TimeSpan.days(30)

    let sql: SQLConnection

    /// Records a refused incoming email. Returns false if an email with this `key` is already
    /// recorded.
    func add(
        _ mail: RejectedEmailRecord,
        key: String,
        at now: Timestamp,
        index: LogIndex
    ) throws(StoreError) -> Bool {
        let known = try sql.first("SELECT seq FROM refused WHERE key = ?", key) { $0.bits(0) }
        guard known == nil else { return false }
        let insert = "INSERT INTO refused (seq, at, key, mail) VALUES (?, ?, ?, ?)"
        try sql.run(insert, index.rawValue, now, key, mail.encodedBytes)
        let expire = """
            DELETE FROM refused WHERE at < ?1
            OR seq <= (SELECT seq FROM refused ORDER BY seq DESC LIMIT 1 OFFSET ?2)
            """
        try sql.run(expire, now.rawValue - Self.lifetime.milliseconds, Self.rowsMax)
        return true
    }
}
