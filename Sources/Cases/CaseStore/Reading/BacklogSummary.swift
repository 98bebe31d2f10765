import CaseModel
import Primitives
import ReplicaStore

/// The backlog of unsent emails and waiting cases, summed over several shards.
package struct BacklogSummary: Sendable {
    package struct Line: Sendable {
        package private(set) var count: Int64 = 0
        package private(set) var oldest: Timestamp?

        fileprivate mutating func add(_ row: PreparedStatement) {
            guard row.integer(0) > 0 else { return }
            count += row.integer(0)
            oldest = min(oldest ?? .distantFuture, row.instant(1))
        }
    }

    package private(set) var mails = Line()
    package private(set) var cases: [QueueID: Line] = [:]

    package init() {}

    /// Adds one shard's backlog to the totals. Only waiting emails and cases are read, so the cost
    /// does not depend on the shard's total size.
    package mutating func add(_ shard: ShardReader) throws(StoreError) {
        let unsent = try PreparedStatement(shard.db, "SELECT count(*), min(since) FROM deliveries")
        defer { unsent.reset() }
        if try unsent.step() { mails.add(unsent) }
        let waiting = try PreparedStatement(
            shard.db,
            """
            SELECT count(*), min(queued_at), queue FROM cases INDEXED BY cases_waiting \
            WHERE status IN (1, 2) GROUP BY queue
            """
        )
        defer { waiting.reset() }
        while try waiting.step() { cases[QueueID(waiting.text(2)), default: Line()].add(waiting) }
    }
}
