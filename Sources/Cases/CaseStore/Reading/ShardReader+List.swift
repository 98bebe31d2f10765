import CaseModel
import GRDB
import Primitives
import ReplicaStore
import Synchronization

/// List queries. SQL filters by column. Conditions without a column (tags, permissions) are checked
/// on the decoded record.
extension ShardReader {
    package func list(_ query: CaseQuery) throws(StoreError) -> CasePage {
        guard query.scope.map({ $0.role != .admin }) ?? true else { return CasePage() }
        let limit = Self.page(query.limit)
        guard query.sort == .liveFirst else {
            return try page(of: [.all, .archived], query, limit: limit)
        }
        let live = try page(of: [.live], query, limit: limit)
        guard live.next == nil else { return live }
        var page = try page(of: [.ended, .archived], query, limit: limit - live.records.count)
        page.records = live.records + page.records
        return page
    }

    /// Reads one page from each set of cases in `parts`, such as live or archived cases, and merges
    /// the pages.
    private func page(
        of parts: [CaseSelection.Part],
        _ query: CaseQuery,
        limit: Int
    ) throws(StoreError) -> CasePage {
        var pages: [CasePage] = []
        for part in parts {
            guard let selection = CaseSelection(query, of: part) else { continue }
            if let words = query.words, query.looksThroughTexts {
                pages.append(try search(selection, words, limit: limit))
            } else {
                pages.append(try page(selection, query, limit: limit))
            }
        }
        return Self.merge(pages, sort: query.sort, limit: limit)
    }

    /// Counts the cases that match each query, ignoring its order, cursor and limit. If a filter
    /// needs the decoded record, only the first `examinedMax` candidates are checked, so the count
    /// may be too low.
    ///
    /// Queries that differ only in their queue are counted together, because the desk shows dozens
    /// of them.
    package func counts(_ queries: [CaseQuery]) throws(StoreError) -> [UInt64] {
        var counts = [UInt64](repeating: 0, count: queries.count)
        var groups: [CaseQuery: [Int]] = [:]
        for (index, query) in queries.enumerated() {
            var group = query
            group.after = nil
            if query.isByColumns { group.queue = nil }
            groups[group, default: []].append(index)
        }
        for (group, indices) in groups {
            let queues = indices.compactMap { group.queue == nil ? queries[$0].queue : nil }
            // If only some of the queries filter by queue, count twice: once per queue, and once
            // across all queues.
            let isMixed = queues.count < indices.count && !queues.isEmpty
            let found = queues.isEmpty ? [:] : try count(group, in: queues)
            let all = queues.isEmpty || isMixed ? try count(group, in: [])[Self.all] ?? 0 : 0
            for index in indices {
                let queue = group.queue == nil ? queries[index].queue : nil
                counts[index] = queue.map { found[$0] ?? 0 } ?? all
            }
        }
        return counts
    }

    private static let all = QueueID("")

    /// Counts matching cases per queue. If `queues` is empty, returns the total under the key
    /// `all`.
    private func count(
        _ query: CaseQuery,
        in queues: [QueueID]
    ) throws(StoreError) -> [QueueID: UInt64] {
        guard query.scope.map({ $0.role != .admin }) ?? true else { return [:] }
        let isAgents = query.isByColumns && query.scope?.role == .agent
        var parts: [CaseSelection.Rows] = isAgents ? [.sure, .doubtful] : [.all]
        var found: [QueueID: UInt64] = [:]
        if query.isTallied {
            found = try tallies(query, in: queues)
            parts = isAgents ? [.doubtful] : []
        }
        for part in [CaseSelection.Part.all, .archived] {
            for rows in parts {
                let selection = CaseSelection(query, in: queues, of: part, rows)
                guard let selection else { continue }
                let isExact = query.isByColumns && rows != .doubtful
                let sql = isExact ? selection.countSQL : selection.sql
                let select = try statement(sql, selection.values)
                defer { select.reset() }
                var examined = 0
                while examined < Self.examinedMax, try select.step() {
                    if isExact {
                        found[QueueID(select.text(0)), default: 0] += select.bits(1)
                        continue
                    }
                    examined += 1
                    let record = try select.value(0, as: CaseRecord.self)
                    guard selection.admits(record) else { continue }
                    found[queues.isEmpty ? Self.all : record.queue, default: 0] += 1
                }
            }
        }
        return found
    }

    func statement(
        _ sql: String,
        _ values: [CaseSelection.Value]
    ) throws(StoreError) -> PreparedStatement {
        let select = try ListTexts.statement(sql, in: db)
        for (offset, value) in values.enumerated() {
            switch value {
            case .integer(let number): select.bind(Int32(offset) + 1, number)
            case .text(let text): select.bind(Int32(offset) + 1, text)
            }
        }
        return select
    }

    private func page(
        _ selection: CaseSelection,
        _ query: CaseQuery,
        limit: Int
    ) throws(StoreError) -> CasePage {
        let select = try statement(selection.sql, selection.values)
        defer { select.reset() }
        var page = CasePage()
        var examined = 0
        while try select.step() {
            let record = try select.value(0, as: CaseRecord.self)
            examined += 1
            if selection.admits(record) { page.records.append(record) }
            // Limit the rows examined, so that a search for a rare tag can't hold the read
            // transaction open for long. The next page continues here.
            if page.records.count >= limit || examined >= Self.examinedMax {
                page.next = CaseSortKey(of: record, in: query.sort)
                break
            }
        }
        if query.scope?.role == .requester {
            page.records = page.records.map { $0.redactedForRequester() }
        }
        return page
    }

    /// The maximum number of records decoded for one page (about 50 ms).
    private static let examinedMax = 10_000

    /// Merges pages from the `cases` and `archived` tables. The result ends at the earliest of
    /// their `next` cursors, and later records are left for the next page.
    private static func merge(_ pages: [CasePage], sort: CaseSort, limit: Int) -> CasePage {
        var keyed: [(key: CaseSortKey, record: CaseRecord)] = []
        for page in pages {
            keyed += page.records.map { (CaseSortKey(of: $0, in: sort), $0) }
        }
        keyed.sort { $0.key < $1.key }
        var end = pages.compactMap(\.next).min()
        if let end { keyed.removeAll { $0.key > end } }
        if keyed.count > limit {
            keyed.removeLast(keyed.count - limit)
            end = keyed.last?.key
        }
        return CasePage(records: keyed.map(\.record), next: end)
    }
}

/// Decides which list statements are cached. Compiling a statement takes longer than running most
/// list queries.
///
/// Only the first `textsMax` distinct SQL strings are cached, because callers can produce many
/// variants and a connection's cache never evicts.
enum ListTexts {
    static let textsMax = 64
    private static let kept = Mutex<Set<String>>([])

    static func statement(_ sql: String, in db: Database) throws(StoreError) -> PreparedStatement {
        let isKept = kept.withLock { kept in
            if kept.count < textsMax { kept.insert(sql) }
            return kept.contains(sql)
        }
        return isKept
            ? try PreparedStatement(db, sql) : try PreparedStatement(uncached: sql, in: db)
    }
}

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
    enum Part {
        /// All cases that are not archived.
        case all
        /// Cases that have not ended.
        case live
        /// Cases that have ended but are not archived.
        case ended
        case archived

        var table: String { self == .archived ? "archived" : "cases" }
    }

    /// Selects rows by how an agent's access is checked. `sure` selects rows whose columns prove
    /// that the agent may see the case. `doubtful` selects rows whose record must be decoded to
    /// decide.
    enum Rows {
        case all
        case sure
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
        if query.statuses.isEmpty {
            conditions.append("status <> \(CaseStatus.deleted.rawValue)")
        } else {
            add("status", query.statuses.map(\.rawValue))
        }
        // When listing deleted cases, omit the permanently erased ones, which can't be restored. An
        // erased case has an empty requester.
        if query.statuses.contains(.deleted) { conditions.append("requester <> ''") }
        if query.isUnread { conditions.append("unread = 1") }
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
        case .liveFirst: part == .live ? "id DESC" : "\(endedAt) DESC, id DESC"
        }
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
        if let words = query.words, !words.fit(record) { return false }
        if query.mayBeOver, !record.mayBeOver { return false }
        guard let tag = query.tag else { return true }
        return record.tags.contains { $0.utf8.elementsEqual(tag.utf8) }
    }
}
