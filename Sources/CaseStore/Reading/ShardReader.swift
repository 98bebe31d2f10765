import CaseModel
import ClusterPrimitives
import GRDB

/// Reads of a shard on one snapshot of its file. Valid within the closure that got it.
///
/// Why a closure with many reads: taking a snapshot costs more than a small read does.
package struct ShardReader {
    let db: Database

    /// The shard's state as of this snapshot; its applied index says how old the answers are.
    package func state() throws(StoreError) -> ShardState {
        guard let (_, state) = try StateTable.load(db) else { return ShardState() }
        return state
    }

    /// A case in any status, archived and deleted ones too; nil if the shard has none of this id.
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

    /// When the coordinator has something to do here next.
    package func nextDueAt() throws(StoreError) -> Timestamp? {
        let select = try PreparedStatement(db, TimerTable.firstSQL)
        defer { select.reset() }
        guard try select.step(), !select.isNull(0) else { return nil }
        return select.instant(0)
    }

    /// What a key is known for. `byIntake`: the key is a contact's, whose results don't expire.
    package func keyResult(
        _ scope: IdempotencyScope,
        byIntake: Bool = false
    ) throws(StoreError) -> KeyLookup {
        let sql = KeyTable.selectSQL(byIntake ? "contact_keys" : "keys")
        let select = try PreparedStatement(db, sql)
        defer { select.reset() }
        return try KeyTable.lookUp(select, scope.digest, scope.requestHash)
    }

    /// A contact's claim: from a Message-ID to its case.
    package func claim(key: String, channel: PrincipalID) throws(StoreError) -> Claim? {
        let select = try PreparedStatement(db, ClaimTable.selectSQL)
        defer { select.reset() }
        return try ClaimTable.find(select, Claim.digest(key: key, channel: channel))?.claim
    }

    /// The feed's items after a position, in order: at most `limit`, which is brought into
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

    /// A case's mails that are on their way, by entry.
    package func deliveries(of id: CaseID) throws(StoreError) -> [Delivery] {
        let select = try PreparedStatement(db, DeliveryTable.selectSQL)
        defer { select.reset() }
        select.bind(1, id)
        return try deliveries(select)
    }

    /// Mails that are to be tried by now, the longest due first.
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

    /// The mails that wait longest, and how many there are.
    package func waitingDeliveries(limit: Int) throws(StoreError) -> ([Delivery], count: Int) {
        let select = try PreparedStatement(db, DeliveryTable.selectAllSQL)
        defer { select.reset() }
        select.bind(1, Int64(Self.page(limit)))
        let count = try PreparedStatement(db, DeliveryTable.countSQL)
        defer { count.reset() }
        return (try deliveries(select), try count.step() ? Int(count.integer(0)) : 0)
    }

    /// Mails that became no case, the latest first, with the time of each.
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
