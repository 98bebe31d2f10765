import CaseModel
import ClusterPrimitives
import GRDB
import RaftCore

/// What came of one entry.
package struct AppliedResult: Hashable, Sendable {
    /// How it ended.
    package enum Outcome: Hashable, Sendable {
        /// A leader's no-op, or a change of membership.
        case noOperation
        /// The store had it: nothing was done, and what it answered then is in the key's record.
        case alreadyApplied
        /// It was a command; `remembered` says that this is the answer to its first arrival.
        case answered(ShardResult, remembered: Bool)
    }

    /// The entry.
    package var index: LogIndex
    /// How it ended.
    package var outcome: Outcome
    /// What those who watch learn, in order: the rows that the feed got.
    package var changes: [FeedItem]

    /// The earliest due time that it set; the coordinator must hear of one earlier than it knows.
    package var dueAt: Timestamp? { changes.compactMap(\.dueAt).min() }
}

/// Applies entries on the writer's connection, within the transaction that its caller holds open.
///
/// Everything it knows between two batches is in `memory`, a value: when a transaction fails, the caller
/// puts the old one back, and memory and file agree again. What a transaction has changed and not written yet is in
/// `unwritten`, which goes with it.
final class ShardWriter {
    /// What the writer knows without asking the file.
    struct Memory {
        var state: ShardState
        /// Who is gone from the directory. Only ever asked for members: its order is random.
        var gone: Set<PrincipalID>
        var oldestKey: Timestamp?
        var oldestFeedItem: Timestamp?
        /// Counted since the transaction began.
        var figures: [FigureKey: CaseFigures] = [:]
        /// How many more cases stand there since the transaction began.
        var tallies: [TallyKey: Int64] = [:]
        /// Something was erased in this transaction, or taken out of the feed.
        var hasErased = false
    }

    let shard: ShardID
    let retention: StoreRetention
    var memory: Memory
    /// The newest version that this program may follow.
    let versionKnown: ClusterVersion
    let db: Database
    private(set) var cases: CaseTable
    let history: ChangeTable
    var cache = RecordCache()
    var unwritten = UnwrittenCases()
    let keys: KeyTable
    let contactKeys: KeyTable
    let claims: ClaimTable
    let timers: TimerTable
    let deliveries: DeliveryTable
    let automatic: AutomaticTable
    let refused: RefusedTable
    let gone: GoneTable
    let figures: FigureTable
    let service: ServiceTable
    let tallies: TallyTable
    private let states: StateTable

    init(
        _ db: Database,
        shard: ShardID,
        state: ShardState,
        retention: StoreRetention,
        versionKnown: ClusterVersion
    ) throws(StoreError) {
        self.db = db
        self.versionKnown = versionKnown
        self.shard = shard
        self.retention = retention
        cases = try CaseTable(db, version: state.version)
        history = try ChangeTable(db)
        keys = try KeyTable(db, name: "keys")
        contactKeys = try KeyTable(db, name: "contact_keys")
        claims = try ClaimTable(db)
        timers = try TimerTable(db)
        deliveries = try DeliveryTable(db)
        automatic = try AutomaticTable(db)
        refused = try RefusedTable(db)
        gone = try GoneTable(db)
        figures = try FigureTable(db)
        service = try ServiceTable(db)
        tallies = try TallyTable(db)
        states = try StateTable(db)
        var state = state
        state.nextDeliveryAt = try deliveries.first()
        memory = Memory(
            state: state,
            gone: try GoneTable.load(db),
            oldestKey: try keys.oldest(),
            oldestFeedItem: try history.time(after: state.feedFloor)
        )
    }

    /// Applies a batch. Entries that are in the store already are passed over; the rest must follow on.
    func apply(_ batch: [Entry]) throws(StoreError) -> [AppliedResult] {
        var results: [AppliedResult] = []
        results.reserveCapacity(batch.count)
        // A transaction that raised the version may have been undone.
        if cases.version != memory.state.version {
            cases = try CaseTable(db, version: memory.state.version)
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
        case .claim(let key, let channel, let contentHash):
            let answer = try claim(key, channel, contentHash, entry.index)
            result.outcome = .answered(answer, remembered: false)
        case .recordClaim(let key, let channel, let caseID):
            let answer = try recordClaim(key, channel, caseID)
            result.outcome = .answered(answer, remembered: false)
        default:
            // It asks the tables for cases, before and after it changes some.
            try writeCases()
            let answer = try coordinate(stamped.command, &result.changes)
            result.outcome = .answered(answer, remembered: false)
        }
        try trimFeed()
        return result
    }

    /// Follows a higher version from this entry on, and runs its migrations in the entry's transaction.
    private func raise(to version: ClusterVersion) throws(StoreError) {
        guard version > memory.state.version else { return }
        try StoreError.require(version, known: versionKnown)
        // A migration must find the same rows on every replica, wherever its transaction began.
        try writeCases()
        try writeCounts()
        for migration in ShardSchema.migrations
        where migration.version > memory.state.version && migration.version <= version {
            try translating { try db.execute(sql: migration.sql) }
        }
        memory.state.version = version
        cases = try CaseTable(db, version: version)
    }

    /// Writes what was kept back until the transaction ends: the rows of cases, figures, and the shard's state with the applied
    /// index.
    /// - Parameter before: what was in memory when the transaction began.
    /// - Throws: as every write; the transaction is to be undone.
    func writeKeptBack(since before: Memory) throws(StoreError) {
        try writeCases()
        try writeCounts()
        guard memory.state.appliedIndex > before.state.appliedIndex else { return }
        var state = memory.state
        #if CASECLUSTER_FAULTS
        if DeliberateFault.storesAppliedIndexLate.isOn {
            state.appliedIndex = before.state.appliedIndex
        }
        #endif
        try states.save(state, shard: shard)
    }

    private func writeCounts() throws(StoreError) {
        for key in memory.figures.keys.sorted() {
            if let more = memory.figures[key] { try figures.add(more, key) }
        }
        memory.figures = [:]
        for key in memory.tallies.keys.sorted() { try tallies.add(memory.tallies[key] ?? 0, key) }
        memory.tallies = [:]
    }

    /// Writes the rows of cases that were kept back.
    func writeCases() throws(StoreError) {
        for row in unwritten.takeAll() { try cases.update(row.stored, over: row.old) }
    }

    /// After a transaction that was undone: the rows are as before, and so is what is remembered of them.
    func restore(_ memory: Memory) {
        self.memory = memory
        cache.forget()
        unwritten.forget()
    }

    private func decode(_ entry: Entry) throws(StoreError) -> StampedShardCommand {
        do {
            return try StampedShardCommand(decoding: entry.payload)
        } catch {
            throw .undecodableCommand(index: entry.index, fault: error)
        }
    }

    /// Removes a page of expired keys. Steered by the log alone, entry by entry, so that every replica
    /// removes the same rows however its batches are cut.
    private func expireKeys() throws(StoreError) {
        guard let oldest = memory.oldestKey else { return }
        let time = memory.state.shardTime
        let lifetime = memory.state.retention?.keys ?? retention.keyLifetime
        guard oldest + lifetime + retention.keySlack <= time else { return }
        let span = TimeSpan(milliseconds: -lifetime.milliseconds)
        try keys.expire(through: time + span, limit: retention.keyPageMax)
        memory.oldestKey = try keys.oldest()
    }

    /// Raises the floor below which watches must start again: past expired rows, or past the oldest where there are too many.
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
