import CaseModel
import GRDB
import Primitives
import ReplicaStore

/// Reads from one snapshot of a shard's file. Valid only inside the closure that received it.
///
/// Several reads share one snapshot, because opening a snapshot costs more than a small read.
package struct ShardReader {
    let db: Database
    /// Tests lower this limit, so that short lists are read in both ways.
    var gapMax = ListPlan.gapMax
    /// The replica's search index, if it has one.
    var index: SearchIndex?
    var sql: SQLConnection { SQLConnection(db) }

    /// Returns the shard's state in this snapshot. Its applied index shows how fresh the results
    /// are.
    package func state() throws(StoreError) -> ShardState {
        try StateTable(sql: sql).load()?.state ?? ShardState()
    }

    /// Returns a case in any status, including archived and deleted, or nil if the shard does not
    /// have it.
    package func record(_ id: CaseID) throws(StoreError) -> CaseRecord? {
        try CaseTable.load(id, sql)?.record
    }

    /// Returns the live, ended or archived case with this number.
    package func record(numbered number: CaseNumber) throws(StoreError) -> CaseRecord? {
        let select = """
            SELECT record FROM cases WHERE number = ?1
            UNION ALL SELECT record FROM archived WHERE number = ?1
            """
        return try sql.first(select, number.rawValue) { try $0.value(0, as: CaseRecord.self) }
    }

    /// Returns a case's number, without decoding its record.
    package func number(of id: CaseID) throws(StoreError) -> CaseNumber? {
        let select = """
            SELECT number FROM cases WHERE id = ?1
            UNION ALL SELECT number FROM archived WHERE id = ?1
            """
        return try sql.first(select, id) { CaseNumber(rawValue: $0.bits(0)) }
    }

    /// Returns when the shard's earliest timer is due. The coordinator must fire it at that time.
    package func nextDueAt() throws(StoreError) -> Timestamp? {
        try TimerTable(sql: sql).first()
    }

    /// Looks up the result stored for an idempotency key. If `byIntake` is true, searches the keys
    /// of incoming emails, chats and calls, which never expire.
    package func keyResult(
        _ scope: IdempotencyScope,
        byIntake: Bool = false
    ) throws(StoreError) -> KeyLookup {
        try KeyTable(sql, name: byIntake ? "contact_keys" : "keys").lookUp(
            scope.digest,
            requestHash: scope.requestHash
        )
    }

    /// Returns the record that maps an incoming message's key, such as its Message-ID, to a case.
    package func claim(key: String, channel: UserID) throws(StoreError) -> Claim? {
        try ClaimTable(sql: sql).find(Claim.digest(key: key, channel: channel))?.claim
    }

    /// Returns up to `limit` feed items after a position, in order. `limit` is clamped to
    /// 1...`StoreLimits.readPageMax`.
    package func feed(after position: UInt64, limit: Int) throws(StoreError) -> FeedPage {
        let state = try state()
        guard position >= state.feedFloor else { return .tooOld(last: state.feedPosition) }
        guard position <= state.feedPosition else { return .ahead(last: state.feedPosition) }
        return .items(try changes(after: position, limit: limit))
    }

    /// Like `feed`, without its limit on age: the rows are the cases' histories, and stay for ever.
    package func changes(after position: UInt64, limit: Int) throws(StoreError) -> [FeedItem] {
        let select = """
            SELECT head, names, position, case_id, at FROM changes
            WHERE position > ? ORDER BY position LIMIT ?
            """
        let items = try sql.all(select, position, Self.page(limit)) {
            (row: PreparedStatement) throws -> FeedItem in
            guard row.bits(3) == 0 else {
                return try FeedItem(row.value(0), row.value(1), position: row.bits(2))
            }
            var profile = try row.value(0, as: ProfileFeedRow.self)
            profile.identityDigest = row.bytes(1)
            return FeedItem(profile, row.instant(4), position: row.bits(2))
        }
        assert(items.first.map { $0.position == position + 1 } ?? true, "the feed has no gaps")
        return items
    }

    /// Returns a case's undelivered emails, ordered by entry.
    package func deliveries(of id: CaseID) throws(StoreError) -> [OutboxRow] {
        let select = "\(DeliveryTable.select) WHERE case_id = ? ORDER BY number, copy"
        return try sql.all(select, id, read: DeliveryTable.read)
    }

    /// Returns the emails that are due for a delivery attempt, most overdue first.
    package func deliveries(
        dueAt instant: Timestamp,
        limit: Int
    ) throws(StoreError) -> [OutboxRow] {
        try sql.all(DeliveryTable.selectDueSQL, instant, Self.page(limit), read: DeliveryTable.read)
    }

    /// Returns the oldest undelivered emails and the total number of undelivered emails.
    /// `key` is the time, case, entry and copy after which the list begins, or empty.
    package func waitingDeliveries(
        after key: [UInt64],
        limit: Int
    ) throws(StoreError) -> ([OutboxRow], count: Int) {
        let select = """
            \(DeliveryTable.select) WHERE (since, case_id, number, copy) > (?, ?, ?, ?)
            ORDER BY since, case_id, number, copy LIMIT ?
            """
        let key: [Int64] = key.count == 4 ? key.map { Int64(clamping: $0) } : [.min, 0, 0, 0]
        let count = try sql.first("SELECT count(*) FROM deliveries") { Int($0.integer(0)) }
        let page = try sql.all(
            select,
            key[0],
            key[1],
            key[2],
            key[3],
            Self.page(limit),
            read: DeliveryTable.read
        )
        return (page, count ?? 0)
    }

    /// Returns the refused incoming emails up to `latest` with their times, newest first.
    package func rejectedEmails(
        through latest: Timestamp,
        limit: Int
    ) throws(StoreError) -> [(at: Timestamp, RejectedEmailRecord)] {
        let select = "SELECT at, mail FROM refused WHERE at <= ? ORDER BY seq DESC LIMIT ?"
        return try sql.all(select, latest, Self.page(limit)) { ($0.instant(0), try $0.value(1)) }
    }

    static func page(_ limit: Int) -> Int { min(max(limit, 1), StoreLimits.readPageMax) }
}
