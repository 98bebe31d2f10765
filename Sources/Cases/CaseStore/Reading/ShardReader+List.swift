import CaseModel
import GRDB
import GRDBSQLite
import Primitives
import ReplicaStore

/// List queries. SQL filters by column and tag. The other conditions, such as permissions, are
/// checked on the decoded record. `ListPlan.swift` explains the choice of indexes.
extension ShardReader {
    package func list(_ query: CaseQuery) throws(StoreError) -> CasePage {
        guard query.scope.map({ $0.role != .admin }) ?? true else { return CasePage() }
        let limit = Self.page(query.limit)
        if query.sort == .work { return try workPage(query, limit: limit) }
        guard query.sort == .activeFirst else {
            return try page(of: [.all, .archived], query, limit: limit)
        }
        let live = try page(of: [.live], query, limit: limit)
        guard live.next == nil else { return live }
        var page = try page(of: [.ended, .archived], query, limit: limit - live.records.count)
        page.records = live.records + page.records
        return page
    }

    /// Reads one stage after the other until the page is full. An index orders the cases of one
    /// status, so each status of a live stage is read by itself.
    private func workPage(_ query: CaseQuery, limit: Int) throws(StoreError) -> CasePage {
        let wanted =
            query.statuses.isEmpty ? CaseStatus.allCases.filter { $0 != .deleted } : query.statuses
        var found = CasePage()
        for stage in WorkStage.allCases where stage.rawValue >= query.after?.stageNumber ?? 0 {
            var part = query
            part.statuses = stage.statuses.filter(wanted.contains)
            guard !part.statuses.isEmpty else { continue }
            if let after = query.after, after.stageNumber < stage.rawValue { part.after = nil }
            let parts: [CaseSelection.Part] =
                stage == .done ? [.all, .archived] : part.statuses.map { .stage(stage, $0) }
            let page = try page(of: parts, part, limit: limit - found.records.count)
            found = CasePage(records: found.records + page.records, next: page.next)
            if found.next == nil, found.records.count == limit {
                found.next = found.records.last.map { CaseSortKey(of: $0, in: .work) }
            }
            if found.next != nil { break }
        }
        return found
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
            if let page = try walk(selection, limit: limit) {
                pages.append(page)
            } else {
                pages.append(try lookUp(selection, limit: limit))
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
            if query.isByIndexes { group.queue = nil }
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
        var parts = query.indexedRows
        var found: [QueueID: UInt64] = [:]
        if query.isTallied {
            found = try tallies(query, in: queues)
            parts.removeAll { $0 == .all || $0 == .ownTeams }
        }
        for part in [CaseSelection.Part.all, .archived] {
            for rows in parts {
                let selection = CaseSelection(query, in: queues, of: part, rows)
                guard let selection else { continue }
                let isExact = selection.isExact
                let select = try statement(
                    isExact ? selection.count(byQueue: !queues.isEmpty) : selection.records
                )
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
        let select = try ListStatementCache.statement(sql, in: db)
        for (offset, value) in values.enumerated() {
            switch value {
            case .integer(let number): select.bind(Int32(offset) + 1, number)
            case .text(let text): select.bind(Int32(offset) + 1, text)
            }
        }
        return select
    }

    private func statement(_ plan: ListPlan) throws(StoreError) -> PreparedStatement {
        try statement(plan.sql, plan.values)
    }

    /// Reads a page in the list's order. Returns nil if the matches are too rare for that.
    private func walk(_ selection: CaseSelection, limit: Int) throws(StoreError) -> CasePage? {
        guard let plan = selection.walk else { return nil }
        let select = try statement(plan)
        defer { select.reset() }
        var page = PageBuilder(selection, limit: limit, examinedMax: Self.examinedMax)
        var gap = 0
        while !page.isDone, try select.step() {
            gap = select.isNull(0) ? gap + 1 : 0
            guard gap <= gapMax else { return nil }
            if gap == 0 { page.add(try select.value(0)) }
        }
        return page.page
    }

    /// Reads a page through the index of a filter.
    private func lookUp(_ whole: CaseSelection, limit: Int) throws(StoreError) -> CasePage {
        var pages: [CasePage] = []
        for rows in whole.query.isNarrow ? [.all] : whole.query.indexedRows {
            guard let selection = CaseSelection(whole.query, of: whole.part, rows) else { continue }
            let rowsMax = selection.isExact ? limit : Self.examinedMax
            let select = try statement(selection.ids(limit: rowsMax))
            defer { select.reset() }
            let load = "SELECT record FROM \(whole.part.table) WHERE id = ?"
            var page = PageBuilder(selection, limit: limit, examinedMax: rowsMax)
            while !page.isDone, try select.step() {
                let record: CaseRecord? = try sql.first(load, select.integer(0)) { try $0.value(0) }
                guard let record else { throw .corrupt(detail: "an index names a missing case") }
                page.add(record)
            }
            pages.append(page.page)
        }
        var page = Self.merge(pages, sort: whole.query.sort, limit: limit)
        // Callers rely on a full page having a cursor.
        if page.records.count == limit { page.next = page.records.last.map(whole.cursor) }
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

/// A page that is being filled with a selection's records.
private struct PageBuilder {
    private let selection: CaseSelection
    private let limit: Int
    /// The number of records that may still be examined. The limit keeps a list with few matches
    /// from holding the read transaction open for long.
    private var remaining: Int
    private(set) var page = CasePage()

    init(_ selection: CaseSelection, limit: Int, examinedMax: Int) {
        (self.selection, self.limit, remaining) = (selection, limit, examinedMax)
    }

    var isDone: Bool { page.next != nil }

    mutating func add(_ record: CaseRecord) {
        remaining -= 1
        if selection.admits(record) {
            let isRequester = selection.query.scope?.role == .requester
            page.records.append(isRequester ? record.redactedForRequester() : record)
        }
        if page.records.count >= limit || remaining == 0 {
            page.next = selection.cursor(after: record)
        }
    }
}

/// Caches list statements, because compiling one takes longer than running most of them.
enum ListStatementCache {
    /// The number of statements above which a connection forgets them all. Callers can produce many
    /// variants, and the connection's cache never evicts by itself. A statement takes about 5 kB.
    static let textsMax = 192

    static func statement(_ sql: String, in db: Database) throws(StoreError) -> PreparedStatement {
        var (count, statement) = (0, sqlite3_next_stmt(db.sqliteConnection, nil))
        while statement != nil {
            count += 1
            statement = sqlite3_next_stmt(db.sqliteConnection, statement)
        }
        if count > textsMax { db.clearSchemaCache() }
        return try PreparedStatement(db, sql)
    }
}
