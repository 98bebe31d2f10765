import CaseModel
import GRDB
import Primitives
import ReplicaStore

/// A shard's metadata. It is stored in one row, in the same transaction as each batch.
///
/// Invariants: the applied index, the time, the epoch, the last id, the last number and the feed
/// position never decrease. The counts add up to the total number of cases.
package struct ShardState: Hashable, Sendable {
    /// The index of the last log entry applied to the tables.
    package internal(set) var appliedIndex = LogIndex.zero
    /// The term of the last applied entry.
    package internal(set) var appliedTerm = Term.zero
    /// The shard's replicated time.
    package internal(set) var shardTime = Timestamp.zero
    /// The most recently assigned case id.
    package internal(set) var lastCaseID: CaseID?
    /// The highest case number that the shard has given or skipped.
    package internal(set) var lastNumber = CaseNumber.zero
    /// The cluster's number of shards, as the commands that create cases tell it. 0 before the first.
    var shardCount: UInt32 = 0
    /// The highest coordinator epoch that the shard has seen.
    package internal(set) var epoch = Epoch(incarnation: 0, term: .zero)
    /// The coordinator reserves an agent's capacity before it assigns a case. The current
    /// coordinator's reservations up to and including this number are cancelled.
    package internal(set) var reservationsEnded: UInt64 = 0
    /// The number of the most recently started archive run, or 0 if none has started.
    package internal(set) var night: UInt64 = 0
    /// The cutoff time of the last archive run, which archives cases closed before this time.
    package internal(set) var nightBoundary = Timestamp.zero
    /// The version of formats and rules that the shard follows.
    package internal(set) var version = ClusterVersion.first
    /// The position of the newest feed item. Positions start at 1.
    package internal(set) var feedPosition: UInt64 = 0
    /// The position of the newest expired feed item, or 0 if none has expired.
    package internal(set) var feedFloor: UInt64 = 0
    /// The number of cases per status, including archived and deleted, indexed by
    /// `status.rawValue`.
    package internal(set) var counts = [UInt64](
        repeating: 0,
        count: CaseStatus.allCases.count + 1
    )
    /// How long idempotency keys and feed items are kept. The shard learns this setting from case
    /// commands, so it is nil until the first such command is applied.
    package internal(set) var retention: Retention?
    /// The queues that temporarily accept no cases, in the order in which they were closed.
    package internal(set) var closedQueues: [ClosedQueue] = []
    /// The time of the next email delivery attempt, or nil if no email is waiting. Derived from the
    /// `deliveries` table, not stored.
    package internal(set) var nextDeliveryAt: Timestamp?
    /// The group's membership as of the applied index, as the replica encodes it; empty before the first change.
    package internal(set) var configuration: [UInt8] = []
    /// The index of the last log entry that erased data from the store. The log still holds that
    /// data, so it must be compacted up to this index.
    package internal(set) var erasedIndex = LogIndex.zero
    /// The sum of the cases' `suspendedSize`. 0 if none waits for review.
    package internal(set) var suspendedSize: UInt64 = 0
    /// The service targets of each queue, copied from the directory at `serviceVersion`. Stored in
    /// a separate table.
    package internal(set) var service: [QueueID: QueueService] = [:]
    /// The directory version from which `service` was copied.
    package internal(set) var serviceVersion: UInt64 = 0

    /// Returns the number of cases with the given status.
    package func count(_ status: CaseStatus) -> UInt64 { counts[Int(status.rawValue)] }

    /// The number of cases, without those in the Trash and erased ones.
    package var undeletedCount: UInt64 { counts.reduce(0, +) - count(.deleted) }

    /// Returns the number of the next case in `shard`.
    func nextNumber(in shard: ShardID) -> CaseNumber {
        // A command without the count must not trap, so assume the least that is possible.
        .next(after: lastNumber, in: shard, of: max(Int(shardCount), Int(shard.rawValue) + 1))
    }

    /// Updates the counts for a status change. `old` is nil for a new case.
    mutating func recount(from old: CaseStatus?, to new: CaseStatus) {
        if let old {
            assert(counts[Int(old.rawValue)] > 0, "a case left a status that had none")
            counts[Int(old.rawValue)] -= 1
        }
        counts[Int(new.rawValue)] += 1
    }
}

/// Reads and writes the row of `ShardState`.
struct StateTable {
    private static let columns = """
        shard, applied_index, applied_term, shard_time, last_case_id, epoch_incarnation, \
        epoch_term, night, night_boundary, cluster_version, feed_position, feed_floor, counts, \
        configuration, retention, closed_queues, reservations_ended, erased_index, \
        suspended_size, last_number, shard_count
        """
    private static let select = "SELECT \(columns) FROM meta WHERE id = 1"
    private static let replace = """
        INSERT OR REPLACE INTO meta (id, \(columns))
        VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """

    let sql: SQLConnection

    func save(_ state: ShardState, shard: ShardID) throws(StoreError) {
        let values: [any SQLValue] = [
            shard.rawValue, state.appliedIndex.rawValue, state.appliedTerm.rawValue,
            state.shardTime, state.lastCaseID, state.epoch.incarnation, state.epoch.term.rawValue,
            state.night, state.nightBoundary, state.version.rawValue, state.feedPosition,
            state.feedFloor, StatusCounts(counts: state.counts).encodedBytes, state.configuration,
            state.retention?.encodedBytes, ClosedQueues(queues: state.closedQueues).encodedBytes,
            state.reservationsEnded, state.erasedIndex.rawValue, state.suspendedSize,
            state.lastNumber.rawValue, UInt64(state.shardCount),
        ]
        try sql.run(Self.replace, with: values)
    }

    /// Saves the queues' SLA targets, which have a table of their own because they rarely change.
    func saveService(of state: ShardState) throws(StoreError) {
        let replace = "INSERT OR REPLACE INTO service (id, version, queues) VALUES (1, ?, ?)"
        try sql.run(replace, state.serviceVersion, QueueServices(state.service).encodedBytes)
    }

    /// Loads the state. Returns nil if the file was just created.
    func load() throws(StoreError) -> (shard: ShardID, state: ShardState)? {
        let select = try sql.statement(Self.select)
        defer { select.reset() }
        guard try select.step() else { return nil }
        guard let shard = UInt16(exactly: select.integer(0)) else {
            throw .corrupt(detail: "the shard's number is out of range")
        }
        var state = ShardState()
        state.appliedIndex = LogIndex(select.bits(1))
        state.appliedTerm = Term(select.bits(2))
        state.shardTime = select.instant(3)
        state.lastCaseID = select.isNull(4) ? nil : try select.caseID(4)
        state.epoch = Epoch(incarnation: select.bits(5), term: Term(select.bits(6)))
        state.night = select.bits(7)
        state.nightBoundary = select.instant(8)
        state.version = ClusterVersion(rawValue: UInt32(clamping: select.bits(9)))
        state.feedPosition = select.bits(10)
        state.feedFloor = select.bits(11)
        state.counts = try select.value(12, as: StatusCounts.self).counts
        guard state.counts.count == CaseStatus.allCases.count + 1 else {
            throw .corrupt(detail: "the counts are of another number of statuses")
        }
        state.configuration = select.bytes(13)
        state.retention = select.isNull(14) ? nil : try select.value(14)
        state.reservationsEnded = select.bits(16)
        state.erasedIndex = LogIndex(select.bits(17))
        state.suspendedSize = select.bits(18)
        state.lastNumber = CaseNumber(rawValue: select.bits(19))
        state.shardCount = UInt32(clamping: select.bits(20))
        state.closedQueues = try select.value(15, as: ClosedQueues.self).queues
        let service = try sql.first("SELECT version, queues FROM service WHERE id = 1") {
            ($0.bits(0), try $0.value(1, as: QueueServices.self).byQueue)
        }
        if let service { (state.serviceVersion, state.service) = service }
        return (ShardID(shard), state)
    }
}
