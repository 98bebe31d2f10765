import CaseModel
import Primitives

/// Translates a query into SQL for the `cases` or `archived` table, plus a filter on records for
/// the conditions that SQL can't check.
struct CaseSelection {
    enum Value: Hashable {
        case integer(Int64)
        case text(String)
    }

    private(set) var sql = ""
    /// SQL that counts the matching rows. Each result row has a queue name (empty for the total)
    /// and a count.
    private(set) var countSQL = ""
    private(set) var values: [Value] = []
    private var conditions: [String] = []
    /// SQL that selects each case's id, closing time and searchable text, in list order from the
    /// cursor on.
    private(set) var textSQL = ""
    private(set) var textValues: [Value] = []
    /// SQL that selects one case if it matches the query. Bind the case's id after `values`.
    private(set) var oneSQL = ""
    private let query: CaseQuery
    private let part: Part

    /// A subset of the shard's cases.
    enum Part: Equatable {
        /// All cases that are not archived.
        case all
        /// Cases that have not ended.
        case live
        /// Cases that have ended but are not archived.
        case ended
        case archived
        /// The cases of one live status that are at this stage.
        case stage(WorkStage, CaseStatus)

        var table: String { self == .archived ? "archived" : "cases" }
    }

    /// Selects rows by how an agent's access is checked. `sure` selects rows whose columns prove
    /// that the agent may see the case. `doubtful` selects rows whose record must be decoded to
    /// decide. `ownElsewhere` selects the agent's own cases in other teams, a part of `sure`.
    enum Rows {
        case all
        case sure
        case doubtful
        case ownElsewhere
    }

    /// Returns nil if `part` can't contain a match. A non-empty `queues` replaces the query's queue
    /// filter.
    init?(
        _ query: CaseQuery,
        in queues: [QueueID] = [],
        of part: Part,
        _ rows: Rows = .all
    ) {
        self.query = query
        self.part = part
        guard Self.concerns(query, part) else { return nil }
        if queues.isEmpty {
            add("queue = ?", query.queue?.rawValue)
        } else {
            addAny("queue", queues.map(\.rawValue))
        }
        addFilters()
        addScope(isArchived: part == .archived, rows)
        let filters = (conditions.count, values.count)
        addCursor()
        let cursor = conditions.dropFirst(filters.0).joined(separator: " AND ")
        let table = part.table
        textSQL = """
            SELECT id, closed_at, words FROM \(table) INDEXED BY \(table)_words\
            \(cursor.isEmpty ? "" : " WHERE \(cursor)") ORDER BY \(order)
            """
        textValues = Array(values.dropFirst(filters.1))
        let rest = conditions.isEmpty ? "" : " WHERE " + conditions.joined(separator: " AND ")
        sql = "SELECT record FROM \(table)\(rest) ORDER BY \(order)"
        oneSQL = "SELECT record FROM \(table)\(rest)\(rest.isEmpty ? " WHERE" : " AND") id = ?"
        countSQL =
            queues.isEmpty
            ? "SELECT '', count(*) FROM \(table)\(rest)"
            : "SELECT queue, count(*) FROM \(table)\(rest) GROUP BY queue"
    }

    private static func concerns(_ query: CaseQuery, _ part: Part) -> Bool {
        if part == .live, query.after?.isEnded == true { return false }
        // A query for deleted cases must also read the `archived` table, because archived cases
        // stay there when they are erased.
        guard part == .archived else { return true }
        guard query.sort != .queue, query.sort != .due, query.needsHelpIn == nil else {
            return false
        }
        return query.statuses.isEmpty || query.statuses.contains(.archived)
            || query.statuses.contains(.deleted)
    }

    private mutating func addFilters() {
        if query.sort == .queue {
            // This must match the partial index's condition, so that SQLite can use the index.
            conditions.append("status IN (1, 2)")
        }
        if query.sort == .due { conditions.append("promised_at IS NOT NULL") }
        if case .stage(_, let status) = part {
            // The range must match the partial index's condition, so that SQLite can use the index.
            conditions.append("status BETWEEN 1 AND 6 AND status = ?")
            values.append(.integer(Int64(status.rawValue)))
        } else if query.statuses.isEmpty {
            conditions.append("status <> \(CaseStatus.deleted.rawValue)")
        } else {
            add("status", query.statuses.map(\.rawValue))
        }
        // When listing deleted cases, omit the permanently erased ones, which can't be restored. An
        // erased case has an empty requester.
        if query.statuses.contains(.deleted) { conditions.append("requester <> ''") }
        if query.isUnread { conditions.append("unread = 1") }
        if query.isInCall {
            // A case has this timer exactly while it is in a call.
            let kind = CaseTimer.Kind.call.rawValue
            conditions.append("id IN (SELECT case_id FROM timers WHERE kind = \(kind))")
        }
        if !query.priorities.isEmpty { add("priority", query.priorities.map(\.rawValue)) }
        add("team = ?", query.team?.rawValue)
        add("owner = ?", query.owner?.rawValue)
        if !query.requesters.isEmpty { addAny("requester", query.requesters.map(\.rawValue)) }
        if let queues = query.needsHelpIn?.queues {
            // This must match the partial index's condition, so that SQLite can use the index.
            conditions.append("turn = \(CaseRecord.needsHelpTurn)")
            addAny("queue", queues.map(\.rawValue))
        }
        if let channel = query.channel {
            conditions.append("channel = \(channel.rawValue)")
        }
        if let since = query.updatedSince {
            conditions.append("updated_at >= ?")
            values.append(.integer(since.rawValue))
        }
    }

    /// Adds an `IN` condition. The values are sorted so that equal queries produce the same SQL.
    private mutating func add(_ column: String, _ numbers: [UInt8]) {
        let list = Set(numbers).sorted().map(String.init).joined(separator: ", ")
        conditions.append("\(column) IN (\(list))")
    }

    private mutating func add(_ condition: String, _ text: String?) {
        guard let text else { return }
        conditions.append(condition)
        values.append(.text(text))
    }

    private mutating func addAny(_ column: String, _ texts: [String]) {
        let marks = texts.map { _ in "?" }.joined(separator: ", ")
        conditions.append("\(column) IN (\(marks))")
        values += texts.map { .text($0) }
    }

    /// Adds SQL conditions that filter out cases the actor may not see. `CaseMachine.maySee` makes
    /// the final decision, so these conditions must not exclude any case that it allows.
    private mutating func addScope(isArchived: Bool, _ rows: Rows) {
        guard let actor = query.scope else { return }
        if query.statuses.contains(.deleted), ![.supervisor, .system, .intake].contains(actor.role)
        {
            conditions.append("status <> \(CaseStatus.deleted.rawValue)")
        }
        guard !query.includesOthers else { return }
        switch actor.role {
        case .requester:
            addAny("requester", ([actor.id] + actor.aliases).map(\.rawValue))
        case .agent:
            // An agent may also see two kinds of cases from other teams: escalated cases that no
            // agent has accepted yet, and new cases that were addressed to several teams.
            let marks = actor.teams.map { _ in "?" }.joined(separator: ", ")
            // This must match the partial index's condition, so that SQLite can use the index.
            let others = "(status IN (2, 3)\(isArchived ? "" : " OR shared = 1"))"
            switch rows {
            case .all: conditions.append("(team IN (\(marks)) OR owner = ? OR \(others))")
            case .sure: conditions.append("(team IN (\(marks)) OR owner = ?)")
            case .ownElsewhere: conditions.append("team NOT IN (\(marks)) AND owner = ?")
            case .doubtful:
                conditions.append("\(others) AND NOT (team IN (\(marks)) OR owner IS ?)")
            }
            values += actor.teams.map { .text($0.rawValue) } + [.text(actor.id.rawValue)]
        case .reviewer: addAny("team", actor.teams.map(\.rawValue))
        case .aiAgent: addAny("queue", actor.queues.map(\.rawValue))
        case .supervisor, .system, .intake, .admin: break
        }
    }

    private mutating func addCursor() {
        if part == .live { conditions.append("\(endedAt) IS NULL") }
        if part == .ended { conditions.append("\(endedAt) IS NOT NULL") }
        guard let after = query.after, after.parts.count == partCount else { return }
        var parts = after.parts
        switch query.sort {
        case .created: conditions.append("id > ?")
        case .createdDescending: conditions.append("id < ?")
        case .updated: conditions.append("(updated_at, id) > (?, ?)")
        case .updatedDescending: conditions.append("(updated_at, id) < (?, ?)")
        case .queue: conditions.append("(-priority, -turn, queued_at, id) > (?, ?, ?, ?)")
        case .due: conditions.append("(promised_at, id) > (?, ?)")
        case .work where isOfStage:
            parts[0] %= 2
            conditions.append("(\(Self.urgency), -priority, id) > (?, ?, ?, ?)")
        case .work:
            parts = parts.dropFirst().map { 0 &- $0 }
            conditions.append("(updated_at, id) < (?, ?)")
        case .liveFirst:
            // Active and ended cases are queried separately. Use the page cursor only if it points
            // at the kind of case that this query lists.
            guard after.isEnded == (part != .live) else { return }
            parts.removeFirst()
            conditions.append(after.isEnded ? "(\(endedAt), id) < (?, ?)" : "id < ?")
        }
        let descending: Set<CaseSort> = [.createdDescending, .updatedDescending, .liveFirst]
        let isNegated = descending.contains(query.sort)
        values += parts.map { .integer(isNegated ? 0 &- $0 : $0) }
    }

    private var partCount: Int {
        switch query.sort {
        case .created, .createdDescending: 1
        case .updated, .updatedDescending, .due: 2
        case .queue: 4
        case .work: isOfStage ? 4 : 3
        case .liveFirst: query.after?.isEnded == true ? 3 : 2
        }
    }

    private var order: String {
        switch query.sort {
        case .created: "id"
        case .createdDescending: "id DESC"
        case .updated: "updated_at, id"
        case .updatedDescending: "updated_at DESC, id DESC"
        case .queue: "priority DESC, turn DESC, queued_at, id"
        case .due: "promised_at, id"
        case .work: isOfStage ? "\(Self.urgency), priority DESC, id" : "updated_at DESC, id DESC"
        case .liveFirst: part == .live ? "id DESC" : "\(endedAt) DESC, id DESC"
        }
    }

    /// The first two sort terms of a live stage, spelled as in the index `cases_by_urgency`.
    private static let urgency = "priority <> 4, ifnull(promised_at, \(Int64.max))"

    private var isOfStage: Bool { if case .stage = part { true } else { false } }

    /// Returns the key from which the selection continues after a row. The row itself may be at
    /// another stage, because only its record tells.
    func cursor(after record: CaseRecord) -> CaseSortKey {
        guard case .stage(let stage, _) = part else {
            return CaseSortKey(of: record, in: query.sort)
        }
        return CaseSortKey(of: record, at: stage)
    }

    /// The `closed_at` column. In a query for one customer, a unary `+` disables this column's
    /// index, so that SQLite uses the more selective requester index.
    private var endedAt: String {
        query.requesters.isEmpty && query.scope?.role != .requester ? "closed_at" : "+closed_at"
    }

    /// Checks the conditions that SQL columns can't express.
    func admits(_ record: CaseRecord) -> Bool {
        if let actor = query.scope, !query.includesOthers, !CaseMachine.maySee(actor, record) {
            return false
        }
        if case .stage(let stage, _) = part, record.stage != stage { return false }
        if let words = query.words, !words.fit(record) { return false }
        if query.mayBeOver, !record.mayBeOver { return false }
        guard let tag = query.tag else { return true }
        return record.tags.contains { $0.utf8.elementsEqual(tag.utf8) }
    }
}
