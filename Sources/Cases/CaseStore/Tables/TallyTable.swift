import CaseModel
import Primitives
import ReplicaStore

/// The attributes by which cases are counted.
struct TallyKey: Hashable, Comparable {
    let queue: QueueID
    let team: TeamID
    let status: CaseStatus

    init(_ record: CaseRecord) {
        queue = record.queue
        team = record.team
        status = record.status
    }

    static func < (left: TallyKey, right: TallyKey) -> Bool {
        guard left.queue.rawValue.hasSameBytes(as: right.queue.rawValue) else {
            return left.queue.rawValue.precedesByBytes(right.queue.rawValue)
        }
        guard left.team.rawValue.hasSameBytes(as: right.team.rawValue) else {
            return left.team.rawValue.precedesByBytes(right.team.rawValue)
        }
        return left.status.rawValue < right.status.rawValue
    }
}

/// Maintains the number of cases per queue, team and status. Every agent's web UI requests these
/// counts after every change, so counting rows each time would be too slow.
struct TallyTable {
    let sql: SQLConnection

    func add(_ more: Int64, _ key: TallyKey) throws(StoreError) {
        guard more != 0 else { return }
        let row: [any SQLValue] = [key.queue.rawValue, key.team.rawValue, key.status.rawValue]
        let add = """
            INSERT INTO tallies (queue, team, status, count) VALUES (?, ?, ?, ?)
            ON CONFLICT DO UPDATE SET count = count + excluded.count
            """
        try sql.run(add, with: row + [more])
        // Delete rows whose count is zero, to keep replicas identical. Another replica may apply
        // the +1 and the -1 in one transaction, and then never creates the row.
        let tidy = "DELETE FROM tallies WHERE queue = ? AND team = ? AND status = ? AND count = 0"
        if more < 0 { try sql.run(tidy, with: row) }
    }
}

extension CaseQuery {
    /// True if the `tallies` table can count this query: it filters only by queue, team and status.
    /// Deleted cases are an exception, because the table counts the erased ones with them.
    var isTallied: Bool {
        isByColumns && assignee == nil && requesters.isEmpty && priorities.isEmpty
            && channel == nil && updatedSince == nil && alertedIn == nil && !isUnread && !isInCall
            && mentioned == nil && externalID == nil
            && (sort == .queue || !statuses.isEmpty && !statuses.contains(.deleted))
            && sort != .due && [nil, .supervisor, .agent, .reviewer].contains(scope?.role)
    }

    /// True if the query matches only cases that have no assignee.
    package var isOfUnowned: Bool {
        sort == .queue
            || !statuses.isEmpty && statuses.allSatisfy(WorkStage.unassigned.statuses.contains)
    }
}

extension ShardReader {
    /// Counts matching cases per queue from the `tallies` table. If `queues` is empty, returns the
    /// total under an empty name. For an agent or reviewer, counts only the cases of their teams.
    func tallies(
        _ query: CaseQuery,
        in queues: [QueueID]
    ) throws(StoreError) -> [QueueID: UInt64] {
        var conditions = query.sort == .queue ? ["status IN (1, 2)"] : []
        var names: [String] = []
        func narrow(_ column: String, _ texts: [String]) {
            let marks = texts.map { _ in "?" }.joined(separator: ", ")
            conditions.append("\(column) IN (\(marks))")
            names += texts
        }
        if !query.statuses.isEmpty {
            let list = Set(query.statuses.map(\.rawValue)).sorted().map(String.init)
            conditions.append("status IN (\(list.joined(separator: ", ")))")
        }
        if !queues.isEmpty { narrow("queue", queues.map(\.rawValue)) }
        if let team = query.team { narrow("team", [team.rawValue]) }
        if let scope = query.scope, scope.role != .supervisor {
            narrow("team", scope.teams.map(\.rawValue))
        }
        let queue = queues.isEmpty ? "''" : "queue"
        let select = try ListStatementCache.statement(
            """
            SELECT \(queue), sum(count) FROM tallies WHERE \(conditions.joined(separator: " AND "))
            GROUP BY 1
            """,
            in: db
        )
        defer { select.reset() }
        for (offset, name) in names.enumerated() { select.bind(Int32(offset) + 1, name) }
        var found: [QueueID: UInt64] = [:]
        while try select.step() { found[QueueID(select.text(0))] = select.bits(1) }
        return found
    }
}
