import CaseModel
import Primitives
import ReplicaStore

/// Lists with a search, such as saved views. They hold the cases that the search finds, in the
/// list's order: the index names candidates, and the store decides.
extension ShardReader {
    /// The number of candidates that are read and sorted for one page (about 5 ms). More are so
    /// common that reading the list in its order soon meets them.
    private static let sortedMax = 1_000
    /// The work for one page in bytes of text (about 50 ms), and the least that a case counts for.
    private static let (costMax, caseCostMin) = (1_000_000, 1_000)
    /// A count reads this many pages, and may then be too low.
    private static let countedPagesMax = 4

    /// Returns the next page of the list's cases that the search finds, or of all without one.
    package func list(_ query: CaseQuery, _ search: ListSearch?) throws(StoreError) -> CasePage {
        guard let search, query.scope?.role != .admin else { return try list(query) }
        let text = search.query
        // Punctuation alone has no terms, and is found only as a part.
        let asksIndex = !text.terms.isEmpty || search.words == nil
        var (ids, isIncomplete): (Set<CaseID>?, Bool) = ([], false)
        if asksIndex { (ids, isIncomplete) = try candidates(text, query) }
        if let words = search.words {
            let parts = try self.ids(with: words, query, textsMax: search.textsMax).ids
            ids?.formUnion(parts)
        }
        let number = search.words.flatMap { CaseNumber($0.text) }
        if let number, let named = try record(numbered: number) { ids?.insert(named.id) }
        let found = try inOrder(ids, query)
        let (lookups, limit) = (try lookups(text.filter), Self.page(query.limit))
        var (page, cost) = (CasePage(next: found.next, isIncomplete: isIncomplete), 0)
        for record in found.records {
            cost += Self.caseCostMin
            if try self.record(record.id, text, lookups) != nil {
                let hasParts = record.number == number || search.words?.fit(record) == true
                if hasParts || asksIndex,
                    try has(hasParts ? [] : text.terms, without: text.excluded, record, &cost)
                {
                    page.records.append(record)
                }
            }
            guard page.records.count >= limit || cost >= Self.costMax else { continue }
            page.next = CaseSortKey(of: record, in: query.sort)
            break
        }
        return page
    }

    /// Returns the cases that the index names or has not read yet. Nil stands for all cases, if the
    /// search has nothing that the index knows.
    private func candidates(
        _ text: TextQuery,
        _ list: CaseQuery
    ) throws(StoreError) -> (ids: Set<CaseID>?, isIncomplete: Bool) {
        guard !text.requiredTerms.isEmpty || !text.customer.isEmpty || !text.labels.isEmpty else {
            return (nil, false)
        }
        guard let index else { return ([], true) }
        let (reach, rows) = (index.reach, text.rows(in: index.shard, below: nil))
        let indexed = try index.read { file throws(StoreError) in
            let query = try file.translate(text, labels: TextQuery(filter: list).labels)
            return try file.allCandidates(query, among: rows, in: index.shard)
        }
        let select = ChangeTable.selectLatestCasesSQL
        let changed = try sql.all(select, reach.followed, Self.recentChangesMax) {
            try $0.caseID(0)
        }
        let isBehind = reach.behindSince != nil || changed.count == Self.recentChangesMax
        let isRebuilding = reach.rebuiltSince != nil || index.reach.rebuiltSince != nil
        return (Set((indexed ?? []) + changed), isBehind || isRebuilding)
    }

    /// Returns the list's next cases among `ids`.
    private func inOrder(_ ids: Set<CaseID>?, _ query: CaseQuery) throws(StoreError) -> CasePage {
        var (few, isCut) = (Array(ids ?? []), false)
        if query.sort == .created || query.sort == .createdDescending {
            // These orders are those of the ids, so only the next ones need to be read.
            let sign: Int64 = query.sort == .created ? 1 : -1
            let after = query.after?.parts.first ?? .min
            let keys = few.map { Int64($0.rawValue) * sign }.filter { $0 > after }.sorted()
            few = keys.prefix(Self.sortedMax).compactMap { CaseID(rawValue: UInt64($0 * sign)) }
            isCut = few.count < keys.count
        }
        guard ids != nil, few.count <= Self.sortedMax, query.sort != .queue else {
            var walk = query
            walk.limit = Self.sortedMax / 2
            var page = try list(walk)
            page.records.removeAll { ids?.contains($0.id) == false }
            return page
        }
        let (lookups, all) = (try lookups(query), TextQuery(filter: query))
        var keyed: [(key: CaseSortKey, record: CaseRecord)] = []
        for id in few {
            guard let record = try record(id, all, lookups) else { continue }
            let key = CaseSortKey(of: record, in: query.sort)
            if query.after.map({ key > $0 }) != false { keyed.append((key, record)) }
        }
        var page = CasePage(records: keyed.sorted { $0.key < $1.key }.map(\.record))
        if isCut, let last = few.last {
            // The caller may not see the last candidate, so a listed case is the better cursor.
            let number = Int64(last.rawValue) * (query.sort == .created ? 1 : -1)
            page.next = keyed.map(\.key).max() ?? CaseSortKey([number])
        }
        return page
    }

    /// Returns whether the case's texts have all `terms`, and none of `excluded`.
    private func has(
        _ terms: [SearchTerm],
        without excluded: [SearchTerm],
        _ record: CaseRecord,
        _ cost: inout Int
    ) throws(StoreError) -> Bool {
        guard !terms.isEmpty || !excluded.isEmpty else { return true }
        let all = try texts(of: record, bytesMax: CaseText.bytesMax, cost: &cost)
        return terms.missing(in: all).isEmpty && excluded.missing(in: all).count == excluded.count
    }

    /// Counts the cases of a list with a search, among its first `countedPagesMax` pages.
    package func count(_ query: CaseQuery, _ search: ListSearch?) throws(StoreError) -> UInt64 {
        var (rest, count, pagesLeft) = (query, 0, Self.countedPagesMax)
        (rest.after, rest.limit) = (nil, StoreLimits.readPageMax)
        repeat {
            let page = try list(rest, search)
            (rest.after, count, pagesLeft) = (page.next, count + page.records.count, pagesLeft - 1)
        } while rest.after != nil && pagesLeft > 0
        return UInt64(count)
    }
}
