import CaseModel
import Primitives

/// Translates a query into SQL for the `cases` or `archived` table, plus a filter on records for
/// the conditions that SQL can't check.
struct CaseSelection {
    enum Value: Hashable {
        case integer(Int64)
        case text(String)
    }

    /// One term of a WHERE clause, with the values of its parameters.
    struct Condition {
        let text: String
        var values: [Value] = []
        /// True if the index of the list's order can seek by this term.
        var isOfOrder = false
    }

    private(set) var conditions: [Condition] = []
    /// True if a filter lists no value, so that no case matches.
    private var isEmpty = false
    var values: [Value] { conditions.flatMap(\.values) }
    /// SQL that selects each case's id, closing time and searchable text, in list order from the
    /// cursor on.
    private(set) var textSQL = ""
    private(set) var textValues: [Value] = []
    /// SQL that selects one case if it matches the query. Bind the case's id after `values`.
    private(set) var oneSQL = ""
    let query: CaseQuery
    let part: Part
    let rows: Rows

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

    /// Selects rows by how an agent's access is checked. The columns prove access to `ownTeams`, and
    /// to `ownElsewhere`, the agent's own cases in other teams. For `doubtful` rows the record must
    /// be decoded to decide. These three have an index each, and together they are `all`.
    enum Rows {
        case all
        case ownTeams
        case ownElsewhere
        case doubtful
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
        self.rows = rows
        guard Self.concerns(query, part), part != .archived || rows != .doubtful else { return nil }
        if queues.isEmpty {
            add("queue = ?", query.queue?.rawValue, isOfOrder: query.sort == .queue)
        } else {
            addAny("queue", queues.map(\.rawValue))
        }
        addFilters()
        addScope(isArchived: part == .archived, rows)
        guard !isEmpty else { return nil }
        let filters = conditions.count
        addCursor()
        let cursor = Array(conditions.dropFirst(filters))
        let table = part.table
        textSQL = """
            SELECT id, closed_at, words FROM \(table) INDEXED BY \(table)_words
            WHERE \(cursor.text) ORDER BY \(order)
            """
        textValues = cursor.flatMap(\.values)
        oneSQL = "SELECT record FROM \(table) NOT INDEXED WHERE \(conditions.text) AND id = ?"
    }

    private static func concerns(_ query: CaseQuery, _ part: Part) -> Bool {
        if part == .live, query.after?.isEnded == true { return false }
        // A query for deleted cases must also read the `archived` table, because archived cases
        // stay there when they are erased.
        guard part == .archived else { return true }
        guard query.sort != .queue, query.sort != .due, query.mentioned == nil else {
            return false
        }
        return query.statuses.isEmpty || query.statuses.contains(.archived)
            || query.statuses.contains(.deleted)
    }

    private mutating func addFilters() {
        if query.sort == .queue {
            // This must match the partial index's condition, so that SQLite can use the index.
            add("status IN (1, 2)", isOfOrder: true)
        }
        if query.sort == .due { add("promised_at IS NOT NULL", isOfOrder: true) }
        if case .stage(_, let status) = part {
            // The range must match the partial index's condition, so that SQLite can use the index.
            // Without the `+`, SQLite would compile the statement again for each bound value, to
            // see whether another partial index fits it.
            let number = Value.integer(Int64(status.rawValue))
            add("status BETWEEN 1 AND 6 AND status = +?", values: [number], isOfOrder: true)
        } else if query.statuses.isEmpty {
            add("status <> \(CaseStatus.deleted.rawValue)")
        } else {
            add(Self.any("status", query.statuses.map(\.rawValue)))
        }
        // When listing deleted cases, omit the permanently erased ones, which can't be restored. An
        // erased case has an empty requester.
        if query.statuses.contains(.deleted) { add(Self.notErased) }
        if query.isUnread { add("unread = 1") }
        add("id IN (SELECT case_id FROM mentions WHERE user = ?)", query.mentioned?.rawValue)
        if query.isInCall {
            // A case has this timer exactly while it is in a call.
            let kind = CaseTimer.Kind.call.rawValue
            add("id IN (SELECT case_id FROM timers WHERE kind = \(kind))")
        }
        if !query.priorities.isEmpty { add(Self.any("priority", query.priorities.map(\.rawValue))) }
        add("external_id = ?", query.externalID)
        add("team = ?", query.team?.rawValue)
        add("assignee = ?", query.assignee?.rawValue)
        if !query.requesters.isEmpty { addAny("requester", query.requesters.map(\.rawValue)) }
        if let queues = query.alertedIn?.queues {
            // This must match the partial index's condition, so that SQLite can use the index.
            add("turn = \(CaseRecord.alertTurn)")
            addAny("queue", queues.map(\.rawValue))
        }
        if let channel = query.channel {
            add("channel = ?", values: [.integer(Int64(channel.rawValue))])
        }
        if let since = query.updatedSince {
            let isOfOrder = order.hasPrefix("updated_at")
            add(Self.updatedSince, values: [.integer(since.rawValue)], isOfOrder: isOfOrder)
        }
    }

    /// This must match the condition of the archive's partial indexes.
    static let notErased = "requester <> ''"
    static let updatedSince = "updated_at >= ?"

    /// Returns an `IN` condition. The values are sorted so that equal queries produce the same SQL.
    static func any(_ column: String, _ numbers: [UInt8]) -> String {
        "\(column) IN (\(Set(numbers).sorted().map(String.init).joined(separator: ", ")))"
    }

    private mutating func add(_ text: String, values: [Value] = [], isOfOrder: Bool = false) {
        conditions.append(Condition(text: text, values: values, isOfOrder: isOfOrder))
    }

    private mutating func add(_ condition: String, _ text: String?, isOfOrder: Bool = false) {
        if let text { add(condition, values: [.text(text)], isOfOrder: isOfOrder) }
    }

    private mutating func addAny(_ column: String, _ texts: [String]) {
        let marks = texts.map { _ in "?" }.joined(separator: ", ")
        add("\(column) IN (\(marks))", values: texts.map { .text($0) })
        if texts.isEmpty { isEmpty = true }
    }

    /// Adds SQL conditions that filter out cases the actor may not see. `CaseMachine.maySee` makes
    /// the final decision, so these conditions must not exclude any case that it allows.
    private mutating func addScope(isArchived: Bool, _ rows: Rows) {
        guard let actor = query.scope else { return }
        if query.statuses.contains(.deleted), ![.supervisor, .system, .intake].contains(actor.role)
        {
            add("status <> \(CaseStatus.deleted.rawValue)")
        }
        switch actor.role {
        case .requester:
            addAny("requester", ([actor.id] + actor.aliases).map(\.rawValue))
        case .agent:
            // An agent may also see two kinds of cases from other teams: escalated cases that no
            // agent has accepted yet, and new cases that were addressed to several teams.
            let marks = actor.teams.map { _ in "?" }.joined(separator: ", ")
            // This must match the partial index's condition, so that SQLite can use the index.
            let others = "(status IN (2, 3)\(isArchived ? "" : " OR shared = 1"))"
            let names = (actor.teams.map(\.rawValue) + [actor.id.rawValue]).map(Value.text)
            switch rows {
            case .all: add("(team IN (\(marks)) OR assignee = ? OR \(others))", values: names)
            case .ownTeams: addAny("team", actor.teams.map(\.rawValue))
            case .ownElsewhere: add("team NOT IN (\(marks)) AND assignee = ?", values: names)
            case .doubtful:
                add("\(others) AND NOT (team IN (\(marks)) OR assignee IS ?)", values: names)
            }
        case .reviewer: addAny("team", actor.teams.map(\.rawValue))
        case .integration:
            if !actor.teams.isEmpty { addAny("team", actor.teams.map(\.rawValue)) }
        case .aiAgent: addAny("queue", actor.queues.map(\.rawValue))
        case .supervisor, .system, .intake, .admin: break
        }
    }

    private mutating func addCursor() {
        if part == .live { add("closed_at IS NULL", isOfOrder: true) }
        if part == .ended { add("closed_at IS NOT NULL", isOfOrder: true) }
        guard let after = query.after, after.parts.count == partCount else { return }
        var parts = after.parts
        let term: String
        switch query.sort {
        case .created: term = "id > ?"
        case .createdDescending: term = "id < ?"
        case .updated: term = "(updated_at, id) > (?, ?)"
        case .updatedDescending: term = "(updated_at, id) < (?, ?)"
        case .queue: term = "(-priority, -turn, queued_at, id) > (?, ?, ?, ?)"
        case .due: term = "(promised_at, id) > (?, ?)"
        case .work where isOfStage:
            parts[0] %= 2
            term = "(\(Self.urgency), -priority, id) > (?, ?, ?, ?)"
        case .work:
            parts = parts.dropFirst().map { 0 &- $0 }
            term = "(updated_at, id) < (?, ?)"
        case .activeFirst:
            // Active and ended cases are queried separately. Use the page cursor only if it points
            // at the kind of case that this query lists.
            guard after.isEnded == (part != .live) else { return }
            parts.removeFirst()
            term = after.isEnded ? "(closed_at, id) < (?, ?)" : "id < ?"
        }
        let descending: Set<CaseSort> = [.createdDescending, .updatedDescending, .activeFirst]
        let isNegated = descending.contains(query.sort)
        add(term, values: parts.map { .integer(isNegated ? 0 &- $0 : $0) }, isOfOrder: true)
    }

    private var partCount: Int {
        switch query.sort {
        case .created, .createdDescending: 1
        case .updated, .updatedDescending, .due: 2
        case .queue: 4
        case .work: isOfStage ? 4 : 3
        case .activeFirst: query.after?.isEnded == true ? 3 : 2
        }
    }

    var order: String {
        switch query.sort {
        case .created: "id"
        case .createdDescending: "id DESC"
        case .updated: "updated_at, id"
        case .updatedDescending: "updated_at DESC, id DESC"
        case .queue: "priority DESC, turn DESC, queued_at, id"
        case .due: "promised_at, id"
        case .work: isOfStage ? "\(Self.urgency), priority DESC, id" : "updated_at DESC, id DESC"
        case .activeFirst: part == .live ? "id DESC" : "closed_at DESC, id DESC"
        }
    }

    /// The first two sort terms of a live stage, spelled as in the index `cases_by_urgency`.
    private static let urgency = "priority <> 4, ifnull(ranked_at, \(Int64.max))"

    var isOfStage: Bool { if case .stage = part { true } else { false } }

    /// Returns the key from which the selection continues after a row. The row itself may be at
    /// another stage, because only its record tells.
    func cursor(after record: CaseRecord) -> CaseSortKey {
        guard case .stage(let stage, _) = part else {
            return CaseSortKey(of: record, in: query.sort)
        }
        return CaseSortKey(of: record, at: stage)
    }

    /// Checks the conditions that SQL columns can't express.
    func admits(_ record: CaseRecord) -> Bool {
        if let actor = query.scope, !CaseMachine.maySee(actor, record) { return false }
        if case .stage(let stage, _) = part, record.stage != stage { return false }
        guard let tag = query.tag else { return true }
        return record.tags.contains { $0.utf8.elementsEqual(tag.utf8) }
    }
}

extension [CaseSelection.Condition] {
    /// The terms as one SQL expression.
    var text: String { isEmpty ? "1" : map(\.text).joined(separator: " AND ") }
}
