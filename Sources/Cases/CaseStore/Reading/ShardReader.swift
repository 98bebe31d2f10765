import CaseModel
import GRDB
import Primitives

/// Reads from one snapshot of a shard's file. Valid only inside the closure that received it.
///
/// Several reads share one snapshot, because opening a snapshot costs more than a small read.
package struct ShardReader {
    let db: Database

    /// Returns the shard's state in this snapshot. Its applied index shows how fresh the results
    /// are.
    package func state() throws(StoreError) -> ShardState {
        guard let (_, state) = try StateTable.load(db) else { return ShardState() }
        return state
    }

    /// Returns the cluster version whose rules the shard follows. Cheaper than `state()`.
    package func version() throws(StoreError) -> ClusterVersion {
        let select = try PreparedStatement(db, "SELECT cluster_version FROM meta")
        defer { select.reset() }
        guard try select.step() else { return .first }
        return ClusterVersion(rawValue: UInt32(clamping: select.integer(0)))
    }

    /// Returns a case in any status, including archived and deleted, or nil if the shard does not
    /// have it.
    package func record(_ id: CaseID) throws(StoreError) -> CaseRecord? {
        try stored(id)?.record
    }

    func stored(_ id: CaseID) throws(StoreError) -> StoredCase? {
        for sql in [CaseTable.selectSQL, CaseTable.selectArchivedSQL] {
            let select = try PreparedStatement(db, sql)
            defer { select.reset() }
            let isArchived = sql == CaseTable.selectArchivedSQL
            if let found = try CaseTable.load(id, select, isArchived: isArchived) { return found }
        }
        return nil
    }

    /// Returns when the shard's earliest timer is due. The coordinator must fire it at that time.
    package func nextDueAt() throws(StoreError) -> Timestamp? {
        let select = try PreparedStatement(db, TimerTable.firstSQL)
        defer { select.reset() }
        guard try select.step(), !select.isNull(0) else { return nil }
        return select.instant(0)
    }

    /// Looks up the result stored for an idempotency key. If `byIntake` is true, searches the keys
    /// of incoming mails, chats and calls, which never expire.
    package func keyResult(
        _ scope: IdempotencyScope,
        byIntake: Bool = false
    ) throws(StoreError) -> KeyLookup {
        let sql = KeyTable.selectSQL(byIntake ? "contact_keys" : "keys")
        let select = try PreparedStatement(db, sql)
        defer { select.reset() }
        return try KeyTable.lookUp(select, scope.digest, scope.requestHash)
    }

    /// Returns the record that maps an incoming message's key, such as its Message-ID, to a case.
    package func claim(key: String, channel: PrincipalID) throws(StoreError) -> Claim? {
        let select = try PreparedStatement(db, ClaimTable.selectSQL)
        defer { select.reset() }
        return try ClaimTable.find(select, Claim.digest(key: key, channel: channel))?.claim
    }

    /// Returns up to `limit` feed items after a position, in order. `limit` is clamped to
    /// 1...`StoreLimits.readPageMax`.
    package func feed(after position: UInt64, limit: Int) throws(StoreError) -> FeedPage {
        let state = try state()
        guard position >= state.feedFloor else { return .tooOld(last: state.feedPosition) }
        guard position <= state.feedPosition else { return .ahead(last: state.feedPosition) }
        let select = try PreparedStatement(
            db,
            "SELECT head, names, position FROM changes WHERE position > ? ORDER BY position LIMIT ?"
        )
        defer { select.reset() }
        select.bind(1, position)
        select.bind(2, Int64(Self.page(limit)))
        var items: [FeedItem] = []
        while try select.step() {
            items.append(try FeedItem(select.value(0), select.value(1), position: select.bits(2)))
        }
        assert(items.first.map { $0.position == position + 1 } ?? true, "the feed has no gaps")
        return .items(items)
    }

    /// Returns a case's undelivered mails, ordered by entry.
    package func deliveries(of id: CaseID) throws(StoreError) -> [Delivery] {
        let select = try PreparedStatement(db, DeliveryTable.selectSQL)
        defer { select.reset() }
        select.bind(1, id)
        return try deliveries(select)
    }

    /// Returns the mails that are due for a delivery attempt, most overdue first.
    package func deliveries(
        dueAt instant: Timestamp,
        limit: Int
    ) throws(StoreError) -> [Delivery] {
        let select = try PreparedStatement(db, DeliveryTable.selectDueSQL)
        defer { select.reset() }
        select.bind(1, instant)
        select.bind(2, Int64(Self.page(limit)))
        return try deliveries(select)
    }

    /// Returns the oldest undelivered mails and the total number of undelivered mails.
    package func waitingDeliveries(limit: Int) throws(StoreError) -> ([Delivery], count: Int) {
        let select = try PreparedStatement(db, DeliveryTable.selectAllSQL)
        defer { select.reset() }
        select.bind(1, Int64(Self.page(limit)))
        let count = try PreparedStatement(db, DeliveryTable.countSQL)
        defer { count.reset() }
        return (try deliveries(select), try count.step() ? Int(count.integer(0)) : 0)
    }

    /// Returns the refused incoming mails with their times, newest first.
    package func refusedMails(limit: Int) throws(StoreError) -> [(at: Timestamp, RefusedMail)] {
        let select = try PreparedStatement(db, RefusedTable.selectSQL)
        defer { select.reset() }
        select.bind(1, Int64(Self.page(limit)))
        var found: [(at: Timestamp, RefusedMail)] = []
        while try select.step() { found.append((select.instant(0), try select.value(1))) }
        return found
    }

    private func deliveries(_ select: PreparedStatement) throws(StoreError) -> [Delivery] {
        var found: [Delivery] = []
        while try select.step() { found.append(try DeliveryTable.read(select)) }
        return found
    }

    static func page(_ limit: Int) -> Int { min(max(limit, 1), StoreLimits.readPageMax) }
}
