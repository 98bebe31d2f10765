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

/// Applies entries: on the write connection, inside the caller's open transaction, or in memory.
///
/// All state kept between batches is in the value `memory`. After a rollback, `undo` restores the
/// value that the file has, and discards the caches and the rows that were not written yet.
final class ShardWriter {
    /// The writer's in-memory state.
    struct Memory {
        var state: ShardState
        /// The users removed from the directory. Use it only for lookups, because its
        /// iteration order is random.
        var gone: Set<UserID>
        var oldestKey: Timestamp?
        var oldestFeedItem: Timestamp?
        /// The statistics accumulated since the transaction began.
        var statistics: [StatisticsKey: CaseStatistics] = [:]
        var statisticsMarks: StatisticsMarks
        /// The changes in case counts since the transaction began.
        var tallies: [TallyKey: Int64] = [:]
        /// True if this transaction erased a case or removed customer names from the feed.
        var hasErased = false
        /// True if this transaction wrote a file or a large email.
        var hasFiles = false
        /// The last entry that moved files to the bucket, since the store was opened.
        var shrunkIndex = LogIndex.zero
    }

    let shard: ShardID
    let retention: StoreRetention
    var memory: Memory
    private let configuration: StoreConfiguration
    /// The value of `memory` when the last committed transaction was sealed.
    var written: Memory
    var cache = RecordCache()
    var unwritten = UnwrittenCases()
    /// The rows of commands that were applied in memory, in order.
    var deferred: [ShardTables.Write] = []
    /// Covers the table `keys` and its deferred rows. Nil until a command has needed it.
    var keyFilter: KeyFilter?
    /// True while the writer runs without the connection, which another thread may be using.
    var isInMemory = false
    private let connectedTables: ShardTables

    var tables: ShardTables {
        precondition(!isInMemory, "a command that is applied in memory has touched the file")
        return connectedTables
    }
    var sql: SQLConnection { tables.sql }
    var cases: CaseTable { tables.cases }
    var claims: ClaimTable { ClaimTable(sql: sql) }
    var timers: TimerTable { tables.timers }
    var deliveries: DeliveryTable { tables.deliveries }
    var history: ChangeTable { tables.history }
    var files: AttachmentTable { tables.files }
    var objects: ObjectTable { ObjectTable(sql: sql) }

    init(
        _ db: Database,
        shard: ShardID,
        state: ShardState,
        retention: StoreRetention,
        configuration: StoreConfiguration
    ) throws(StoreError) {
        let sql = SQLConnection(db, isLongLived: true)
        self.configuration = configuration
        self.shard = shard
        self.retention = retention
        connectedTables = ShardTables(sql)
        var state = state
        state.nextDeliveryAt = try DeliveryTable(sql: sql).first()
        memory = Memory(
            state: state,
            gone: try RemovedUsers(sql: sql).load(),
            oldestKey: try connectedTables.keys.oldest(),
            oldestFeedItem: try ChangeTable(sql: sql).time(after: state.feedFloor),
            statisticsMarks: try StatisticsMarks(loading: sql)
        )
        written = memory
    }

    /// Applies a batch. Entries that were already applied are skipped; the rest must follow without
    /// a gap.
    func apply(_ batch: [LogEntry]) throws(StoreError) -> [AppliedResult] {
        var results: [AppliedResult] = []
        results.reserveCapacity(batch.count)
        for write in takeDeferred() { try write(tables) }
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
            results.append(try apply(entry, entry.command == nil ? nil : decode(entry)))
        }
        assert(memory.state.appliedIndex >= before, "the applied index never falls")
        return results
    }

    func apply(
        _ entry: LogEntry,
        _ stamped: StampedShardCommand?
    ) throws(StoreError) -> AppliedResult {
        assert(entry.term >= memory.state.appliedTerm, "terms never fall along a log")
        memory.state.appliedIndex = entry.index
        memory.state.appliedTerm = entry.term
        if let configuration = entry.configuration { memory.state.configuration = configuration }
        var result = AppliedResult(index: entry.index, outcome: .noOperation, changes: [])
        guard let stamped else { return result }
        if entry.payload.count > CaseLimits.textBytesMax { memory.hasFiles = true }
        memory.state.shardTime = max(memory.state.shardTime, stamped.at)
        try expireKeys()
        #if CASECLUSTER_FAULTS
        if DeliberateFault.upgradesEarly.isOn, !isInMemory {
            try raise(to: configuration.versionKnown)
        }
        #endif
        try raise(to: stamped.command.clusterVersion)
        switch stamped.command {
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
            switch stamped.command {
            case .markSeen, .importCase: result.nextDueAt = try timers.first()
            default: break
            }
        }
        try trimFeed()
        try sumStatistics()
        return result
    }

    /// Raises the shard's cluster version and runs the schema migrations, in the same transaction
    /// as the current log entry. Running them when the file is opened would prevent a rollback to
    /// the former program, and make replicas differ.
    private func raise(to version: ClusterVersion) throws(StoreError) {
        guard version > memory.state.version else { return }
        try StoreError.require(version, known: configuration.versionKnown)
        // Flush deferred writes, so that a migration sees the same rows on every replica regardless
        // of batching.
        try writeCases()
        try writeCounts()
        for (step, migration) in configuration.migrations.sorted(by: { $0.key < $1.key })
        where step > memory.state.version && step <= version {
            try translating { try sql.db.execute(sql: migration) }
        }
        memory.state.version = version
    }

    /// Flushes the statistics and the counts of cases.
    func writeCounts() throws(StoreError) {
        try writeStatistics()
        try writeRows { [tallies = memory.tallies] tables throws(StoreError) in
            for (key, change) in tallies.sorted(by: { $0.key < $1.key }) {
                try TallyTable(sql: tables.sql).add(change, key)
            }
        }
        memory.tallies = [:]
    }

    /// Flushes the deferred case rows.
    func writeCases() throws(StoreError) {
        try writeRows { [rows = unwritten.takeAll()] tables throws(StoreError) in
            for row in rows { try tables.cases.update(row.stored, over: row.old) }
        }
    }

    /// Returns to the state of the file after a rollback.
    func undo() {
        memory = written
        (memory.hasErased, memory.hasFiles) = (false, false)
        cache.forget()
        unwritten.forget()
        deferred = []
        // The filter may have been built after keys had expired that are now back.
        keyFilter = nil
    }

    private func decode(_ entry: LogEntry) throws(StoreError) -> StampedShardCommand {
        do {
            return try StampedShardCommand(decoding: entry.payload)
        } catch {
            throw .undecodableCommand(index: entry.index, error: error)
        }
    }

    /// Removes up to `keyPageMax` expired idempotency keys. It runs once per log entry and uses the
    /// log's timestamps, so all replicas remove the same keys however they batch the entries.
    private func expireKeys() throws(StoreError) {
        let time = memory.state.shardTime
        guard hasExpiredKeys(at: time) else { return }
        let span = TimeSpan(milliseconds: -keyLifetime.milliseconds)
        try tables.keys.expire(through: time + span, limit: retention.keyPageMax)
        memory.oldestKey = try tables.keys.oldest()
    }

    private var keyLifetime: TimeSpan { memory.state.retention?.keys ?? retention.keyLifetime }
    private var feedLifetime: TimeSpan { memory.state.retention?.feed ?? retention.feedLifetime }

    func hasExpiredKeys(at time: Timestamp) -> Bool {
        memory.oldestKey.map { $0 + keyLifetime + retention.keySlack <= time } ?? false
    }

    func hasExpiredFeed(at time: Timestamp) -> Bool {
        (memory.oldestFeedItem ?? time) + feedLifetime + retention.feedSlack <= time
    }

    func isFeedFull(adding more: UInt64) -> Bool {
        memory.state.feedPosition - memory.state.feedFloor + more
            >= retention.feedRowsMax + retention.feedPageMax
    }

    /// Drops expired items from the change feed by advancing `feedFloor`. Also drops the oldest
    /// items if there are too many. A subscriber that has not read the dropped items must start
    /// over.
    private func trimFeed() throws(StoreError) {
        let count = memory.state.feedPosition - memory.state.feedFloor
        guard count > 0, memory.oldestFeedItem != nil else { return }
        let (floor, time) = (memory.state.feedFloor, memory.state.shardTime)
        let end: UInt64
        if isFeedFull(adding: 0) {
            end = floor + retention.feedPageMax
        } else if hasExpiredFeed(at: time) {
            let expired = time + TimeSpan(milliseconds: -feedLifetime.milliseconds)
            end = try history.last(through: expired, after: floor, limit: retention.feedPageMax)
        } else {
            return
        }
        assert(end > floor && end <= memory.state.feedPosition)
        try history.forgetDigests(after: floor, through: end)
        memory.state.feedFloor = end
        memory.oldestFeedItem = try history.time(after: end)
    }
}
