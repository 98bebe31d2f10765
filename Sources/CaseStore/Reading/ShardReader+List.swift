import CaseModel
import ClusterPrimitives
import GRDB
import Synchronization

/// Lists. SQL narrows by columns and index; what a column doesn't hold (tags, rights) is asked of the record.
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

    /// A page of some parts of the shard, merged.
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

    /// How many cases lists would have, whatever their order, place and limit. At most `examinedMax` are looked at one by
    /// one, where no column says whether they belong to a list: of more, so many count.
    ///
    /// Lists that differ in nothing but their queue are counted together: a desk shows dozens of them.
    package func counts(_ queries: [CaseQuery]) throws(StoreError) -> [UInt64] {
        var counts = [UInt64](repeating: 0, count: queries.count)
        var groups: [CaseQuery: [Int]] = [:]
        for (place, query) in queries.enumerated() {
            var group = query
            group.after = nil
            if query.isByColumns { group.queue = nil }
            groups[group, default: []].append(place)
        }
        for (group, places) in groups {
            let queues = places.compactMap { group.queue == nil ? queries[$0].queue : nil }
            // One of them wants all queues: it is counted by itself.
            let isMixed = queues.count < places.count && !queues.isEmpty
            let found = queues.isEmpty ? [:] : try count(group, in: queues)
            let all = queues.isEmpty || isMixed ? try count(group, in: [])[Self.all] ?? 0 : 0
            for place in places {
                let queue = group.queue == nil ? queries[place].queue : nil
                counts[place] = queue.map { found[$0] ?? 0 } ?? all
            }
        }
        return counts
    }

    private static let all = QueueID("")

    /// By queue; all together under `all` if none is named.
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
            // A rare tag must not keep a snapshot open: the page ends, and the next one goes on.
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

    /// Records that one page decodes at most: about 50 ms.
    private static let examinedMax = 10_000

    /// Merges the two tables' pages. What lies behind a place where one page broke off is left for the next.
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

/// Which lists' statements connections keep: compiling one takes longer than most lists do.
///
/// The first texts that came, and no others: a caller can choose their parts, and a connection forgets none.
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

/// A query as SQL over one of the two tables, and the rest of it as a test of records.
struct CaseSelection {
    enum Value: Hashable {
        case integer(Int64)
        case text(String)
    }

    private(set) var sql = ""
    /// Counts the same rows: a queue, or nothing for all of them, and how many.
    private(set) var countSQL = ""
    private(set) var values: [Value] = []
    private var conditions: [String] = []
    /// The texts that words are looked for in, in the list's order, from its place on: each with its case's id and end.
    private(set) var textSQL = ""
    private(set) var textValues: [Value] = []
    /// The case with an id, which comes after `values`, if it belongs to the list.
    private(set) var oneSQL = ""
    private let query: CaseQuery
    private let part: Part

    /// A part of the shard.
    enum Part {
        /// All but archived cases.
        case all
        /// The same, as far as it has not ended.
        case live
        /// The same, as far as it has.
        case ended
        case archived

        var table: String { self == .archived ? "archived" : "cases" }
    }

    /// Which of an agent's rows: all, those that the columns give them, or those of which only the record tells.
    enum Rows {
        case all
        case sure
        case doubtful
    }

    /// Nil where the table can't have any. Of several queues if `queues` names some, else of the query's.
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
        addPlace()
        let place = conditions.dropFirst(filters.0).joined(separator: " AND ")
        let table = part.table
        textSQL = """
            SELECT id, closed_at, words FROM \(table) INDEXED BY \(table)_words\
            \(place.isEmpty ? "" : " WHERE \(place)") ORDER BY \(order)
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
        // An archived case that is erased later stays in its table.
        guard part == .archived else { return true }
        guard query.sort != .queue, query.sort != .due, query.needsHelpIn == nil else {
            return false
        }
        return query.statuses.isEmpty || query.statuses.contains(.archived)
            || query.statuses.contains(.deleted)
    }

    private mutating func addFilters() {
        if query.sort == .queue {
            // As in the partial index, so that SQLite may use it.
            conditions.append("status IN (1, 2)")
        }
        if query.sort == .due { conditions.append("promised_at IS NOT NULL") }
        if query.statuses.isEmpty {
            conditions.append("status <> \(CaseStatus.deleted.rawValue)")
        } else {
            add("status", query.statuses.map(\.rawValue))
        }
        // A list of deleted cases is the bin: what was erased names no requester, and can't be brought back.
        if query.statuses.contains(.deleted) { conditions.append("requester <> ''") }
        if query.isUnread { conditions.append("unread = 1") }
        if !query.priorities.isEmpty { add("priority", query.priorities.map(\.rawValue)) }
        add("team = ?", query.team?.rawValue)
        add("owner = ?", query.owner?.rawValue)
        if !query.requesters.isEmpty { addAny("requester", query.requesters.map(\.rawValue)) }
        if let queues = query.needsHelpIn?.queues {
            // As in the partial index, so that SQLite may use it.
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

    /// In one order, so that the same question has the same text.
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
        let places = texts.map { _ in "?" }.joined(separator: ", ")
        conditions.append("\(column) IN (\(places))")
        values += texts.map { .text($0) }
    }

    /// Never narrower than `CaseMachine.maySee`, which has the last word on each record.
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
            // Handed up to another team: only while escalated, or offered from there. Sent to it as well: while new.
            let places = actor.teams.map { _ in "?" }.joined(separator: ", ")
            // As in the partial index, so that SQLite may use it.
            let others = "(status IN (2, 3)\(isArchived ? "" : " OR shared = 1"))"
            switch rows {
            case .all: conditions.append("(team IN (\(places)) OR owner = ? OR \(others))")
            case .sure: conditions.append("(team IN (\(places)) OR owner = ?)")
            case .doubtful:
                conditions.append("\(others) AND NOT (team IN (\(places)) OR owner IS ?)")
            }
            values += actor.teams.map { .text($0.rawValue) } + [.text(actor.id.rawValue)]
        case .reviewer: addAny("team", actor.teams.map(\.rawValue))
        case .aiAgent: addAny("queue", actor.queues.map(\.rawValue))
        case .supervisor, .system, .intake, .admin: break
        }
    }

    private mutating func addPlace() {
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
            // All that ended comes behind all that has not.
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

    /// The column, marked where no index may be taken for it: a customer's few cases are found by the customer.
    private var endedAt: String {
        query.requesters.isEmpty && query.scope?.role != .requester ? "closed_at" : "+closed_at"
    }

    /// What no column says.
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
