import CaseModel
import GRDB
import Primitives

/// Lists refused incoming mails. Only the newest are kept, because an attacker who forges the help
/// desk's address can cause an unlimited number of bounces.
struct RefusedTable {
    static let selectSQL = "SELECT at, mail FROM refused ORDER BY seq DESC LIMIT ?"
    /// The maximum number of rows per shard.
    static let rowsMax: Int64 = 200
    /// How long rows are kept. The help desk should not retain the addresses of unknown senders.
    static let lifetime = TimeSpan.days(30)

    private let select: PreparedStatement
    private let insert: PreparedStatement
    private let expire: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        select = try PreparedStatement(db, "SELECT seq FROM refused WHERE key = ?")
        insert = try PreparedStatement(
            db,
            "INSERT INTO refused (seq, at, key, mail) VALUES (?, ?, ?, ?)"
        )
        expire = try PreparedStatement(
            db,
            """
            DELETE FROM refused WHERE at < ?1
            OR seq <= (SELECT seq FROM refused ORDER BY seq DESC LIMIT 1 OFFSET ?2)
            """
        )
    }

    /// Records a refused incoming mail. Returns false if a mail with this `key` is already
    /// recorded.
    func add(
        _ mail: RefusedMail,
        key: String,
        at now: Timestamp,
        index: LogIndex
    ) throws(StoreError) -> Bool {
        select.bind(1, key)
        defer { select.reset() }
        guard try !select.step() else { return false }
        insert.bind(1, index.rawValue)
        insert.bind(2, now)
        insert.bind(3, key)
        insert.bind(4, mail.encodedBytes)
        try insert.run()
        expire.bind(1, now.rawValue - Self.lifetime.milliseconds)
        expire.bind(2, Self.rowsMax)
        try expire.run()
        return true
    }
}
