import CaseModel
import GRDB
import Primitives
import RaftCore
import ReplicaStore

/// The result of applying one entry.
package struct AppliedResult: Hashable, Sendable {
    package enum Outcome: Hashable, Sendable {
        /// A leader's no-op, or a change of membership.
        case noOperation
        /// The entry was skipped because it had already been applied. Its result can be looked up
        /// by its idempotency key.
        case alreadyApplied
        /// A command's result. `remembered` is true if the command was a duplicate and got the
        /// stored result.
        case answered(ShardResult, remembered: Bool)
    }

    /// The entry's log index.
    package var index: LogIndex
    package var outcome: Outcome
    /// The items that the entry added to the feed, in order.
    package var changes: [FeedItem]
    /// The shard's earliest timer, if the entry may have set one without adding to the feed.
    var nextDueAt: Timestamp?

    /// The due time of the earliest timer that this entry set. The coordinator must be notified if
    /// this timer is due before every timer that it already knows about.
    package var dueAt: Timestamp? { nextDueAt ?? changes.compactMap(\.dueAt).min() }
}

/// Applies entries on the writer connection, inside the caller's open transaction.
///
/// All state kept between batches is in the value `memory`. After a rollback, the caller restores
/// the old value so that memory and file agree again. Deferred row writes are in `unwritten`, which
/// a rollback discards.
final class ShardWriter {
    /// The writer's in-memory state.
    struct Memory {
        var state: ShardState
        /// The principals removed from the directory. Use it only for lookups, because its
        /// iteration order is random.
        var gone: Set<PrincipalID>
        var oldestKey: Timestamp?
        var oldestFeedItem: Timestamp?
        /// The statistics accumulated since the transaction began.
        var statistics: [StatisticsKey: CaseStatistics] = [:]
        /// Nil below cluster version 5.
        var statisticsMarks: StatisticsMarks?
        /// The changes in case counts since the transaction began.
        var tallies: [TallyKey: Int64] = [:]
        /// True if this transaction erased a case or removed customer names from the feed.
        var hasErased = false
        /// True if this transaction wrote a file or a large mail.
        var hasFiles = false
    }

    let shard: ShardID
    let retention: StoreRetention
    var memory: Memory
    /// The newest cluster version that this program supports.
    let versionKnown: ClusterVersion
    let sql: SQLConnection
    private(set) var cases: CaseTable
    var cache = RecordCache()
    var unwritten = UnwrittenCases()
    let keys: KeyTable
    let contactKeys: KeyTable
    var claims: ClaimTable { ClaimTable(sql: sql) }
    var timers: TimerTable { TimerTable(sql: sql) }
    var deliveries: DeliveryTable { DeliveryTable(sql: sql) }
    var history: ChangeTable { ChangeTable(sql: sql) }
    var files: FileTable? {
        guard memory.state.version >= 3 else { return nil }
        return FileTable(sql: sql, uploads: memory.state.version >= 5 ? UploadTable(sql: sql) : nil)
    }

    init(
        _ db: Database,
        shard: ShardID,
        state: ShardState,
        retention: StoreRetention,
        versionKnown: ClusterVersion
    ) throws(StoreError) {
        sql = SQLConnection(db, isLongLived: true)
        self.versionKnown = versionKnown
        self.shard = shard
        self.retention = retention
        cases = CaseTable(sql, version: state.version)
        keys = KeyTable(sql, name: "keys")
        contactKeys = KeyTable(sql, name: "contact_keys")
        var state = state
        state.nextDeliveryAt = try DeliveryTable(sql: sql).first()
        memory = Memory(
            state: state,
            gone: try RemovedPrincipals(sql: sql).load(),
            oldestKey: try keys.oldest(),
            oldestFeedItem: try ChangeTable(sql: sql).time(after: state.feedFloor)
        )
        if state.version >= 5 { memory.statisticsMarks = try StatisticsMarks(loading: sql) }
    }

    /// Applies a batch. Entries that were already applied are skipped; the rest must follow without
    /// a gap.
    func apply(_ batch: [Entry]) throws(StoreError) -> [AppliedResult] {
        var results: [AppliedResult] = []
        results.reserveCapacity(batch.count)
        // Rebuild the SQL statements if they were prepared for another cluster version. This
        // happens when a transaction that raised the version is rolled back.
        if cases.version != memory.state.version {
            cases = CaseTable(sql, version: memory.state.version)
        }
        let before = memory.state.appliedIndex
        for entry in batch {
            guard entry.index > memory.state.appliedIndex else {
                results.append(
                    AppliedResult(index: entry.index, outcome: .alreadyApplied, changes: [])
                )
                continue
            }
            let expected = memory.state.appliedIndex.next
            guard entry.index == expected else {
                throw .gap(expected: expected, got: entry.index)
            }
            results.append(try apply(entry))
        }
        assert(memory.state.appliedIndex >= before, "the applied index never falls")
        return results
    }

    private func apply(_ entry: Entry) throws(StoreError) -> AppliedResult {
        assert(entry.term >= memory.state.appliedTerm, "terms never fall along a log")
        memory.state.appliedIndex = entry.index
        memory.state.appliedTerm = entry.term
        if let configuration = entry.configuration { memory.state.configuration = configuration }
        var result = AppliedResult(index: entry.index, outcome: .noOperation, changes: [])
        guard entry.command != nil else { return result }
        let stamped = try decode(entry)
        if entry.payload.count > CaseLimits.textBytesMax { memory.hasFiles = true }
        memory.state.shardTime = max(memory.state.shardTime, stamped.at)
        try expireKeys()
        if let version = stamped.command.clusterVersion { try raise(to: version) }
        let needed = stamped.versionNeeded
        try StoreError.require(needed, known: versionKnown)
        switch stamped.command {
        case _ where needed > memory.state.version:
            result.outcome = .answered(.refused(.needsVersion(needed)), remembered: false)
        case .onCase(let command, let scope):
            if let given = command.retention { memory.state.retention = given }
            if let contact = command.claim {
                result.outcome = try claimAndCreate(
                    contact,
                    command,
                    scope,
                    entry.index,
                    &result.changes
                )
            } else {
                result.outcome = try once(command, scope, entry.index, &result.changes)
            }
        case .onProfile(let command, let scope):
            result.outcome = try once(command, scope, entry.index)
        case .claim(let key, let channel, let contentHash):
            let answer = try claim(key, channel, contentHash, entry.index)
            result.outcome = .answered(answer, remembered: false)
        case .recordClaim(let key, let channel, let caseID):
            let answer = try recordClaim(key, channel, caseID)
            result.outcome = .answered(answer, remembered: false)
        default:
            // Flush deferred rows first, because coordinator commands query the case tables.
            try writeCases()
            let answer = try coordinate(stamped.command, &result.changes)
            result.outcome = .answered(answer, remembered: false)
            if case .markSeen = stamped.command { result.nextDueAt = try timers.first() }
        }
        try trimFeed()
        try sumStatistics()
        return result
    }

    /// Raises the shard's cluster version and runs the schema migrations, in the same transaction
    /// as the current log entry.
    private func raise(to version: ClusterVersion) throws(StoreError) {
        guard version > memory.state.version else { return }
        try StoreError.require(version, known: versionKnown)
        // Flush deferred writes, so that a migration sees the same rows on every replica regardless
        // of batching.
        try writeCases()
        try writeCounts()
        for migration in ShardSchema.migrations
        where migration.version > memory.state.version && migration.version <= version {
            try translating { try sql.db.execute(sql: migration.sql) }
        }
        if memory.state.version < 5, version >= 5 { try TagTable(sql: sql).fill() }
        if version >= 5 { memory.statisticsMarks = try StatisticsMarks(loading: sql) }
        memory.state.version = version
        cases = CaseTable(sql, version: version)
    }

    /// Flushes the writes deferred until commit: case rows, statistics, and the shard's state with
    /// the applied index.
    /// - Parameter before: the in-memory state at the start of the transaction.
    /// - Throws: if a write fails. The caller must roll back the transaction.
    func flush(since before: Memory) throws(StoreError) {
        try writeCases()
        try writeCounts()
        guard memory.state.appliedIndex > before.state.appliedIndex else { return }
        var state = memory.state
        #if CASECLUSTER_FAULTS
        if DeliberateFault.storesAppliedIndexLate.isOn {
            state.appliedIndex = before.state.appliedIndex
        }
        #endif
        try StateTable(sql: sql).save(state, shard: shard)
    }

    private func writeCounts() throws(StoreError) {
        try writeStatistics()
        let tallies = TallyTable(sql: sql)
        for key in memory.tallies.keys.sorted() { try tallies.add(memory.tallies[key] ?? 0, key) }
        memory.tallies = [:]
    }

    /// Flushes the deferred case rows.
    func writeCases() throws(StoreError) {
        for row in unwritten.takeAll() { try cases.update(row.stored, over: row.old) }
    }

    /// Restores the in-memory state and clears the caches after a rollback.
    func restore(_ memory: Memory) {
        self.memory = memory
        cache.forget()
        unwritten.forget()
    }

    private func decode(_ entry: Entry) throws(StoreError) -> StampedShardCommand {
        do {
            return try StampedShardCommand(decoding: entry.payload)
        } catch {
            throw .undecodableCommand(index: entry.index, error: error)
        }
    }

    /// Removes up to `keyPageMax` expired idempotency keys. It runs once per log entry and uses the
    /// log's timestamps, so all replicas remove the same keys however they batch the entries.
    private func expireKeys() throws(StoreError) {
        guard let oldest = memory.oldestKey else { return }
        let time = memory.state.shardTime
        let lifetime = memory.state.retention?.keys ?? retention.keyLifetime
        guard oldest + lifetime + retention.keySlack <= time else { return }
        let span = TimeSpan(milliseconds: -lifetime.milliseconds)
        try keys.expire(through: time + span, limit: retention.keyPageMax)
        memory.oldestKey = try keys.oldest()
    }

    /// Drops expired items from the change feed by advancing `feedFloor`. Also drops the oldest
    /// items if there are too many. A subscriber that has not read the dropped items must start
    /// over.
    private func trimFeed() throws(StoreError) {
        let count = memory.state.feedPosition - memory.state.feedFloor
        guard count > 0, let oldest = memory.oldestFeedItem else { return }
        let (floor, time) = (memory.state.feedFloor, memory.state.shardTime)
        let lifetime = memory.state.retention?.feed ?? retention.feedLifetime
        let end: UInt64
        if count >= retention.feedRowsMax + retention.feedPageMax {
            end = floor + retention.feedPageMax
        } else if oldest + lifetime + retention.feedSlack <= time {
            let expired = time + TimeSpan(milliseconds: -lifetime.milliseconds)
            end = try history.last(through: expired, after: floor, limit: retention.feedPageMax)
        } else {
            return
        }
        assert(end > floor && end <= memory.state.feedPosition)
        memory.state.feedFloor = end
        memory.oldestFeedItem = try history.time(after: end)
    }
}
