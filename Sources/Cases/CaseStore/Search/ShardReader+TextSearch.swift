import CaseModel
import Primitives
import ReplicaStore
import WordMatch

extension TextQuery {
    /// The maximum number of terms of each kind.
    package static let termsMax = 16

    /// The terms that every match has.
    var requiredTerms: [SearchTerm] {
        [terms, customerIdentities.isEmpty ? customer : [], fields.map(\.value)]
            .flatMap { $0.prefix(Self.termsMax) }
    }

    /// The index's rows that the dates and the cursor leave. An id tells when its case was created.
    func rows(in shard: ShardID, below: CaseID?) -> Range<Int64> {
        func row(_ time: Timestamp) -> Int64 {
            let since = max(time, CaseID.epoch).rawValue - CaseID.epoch.rawValue
            return min(since / CaseID.tickMilliseconds, 1 << 40) << 10
        }
        // The cursor may be another shard's case. Within a tick, ids are ordered by shard.
        let cursor = below.map { id in
            id.shard == shard ? id.indexRow : Int64(id.tick + (shard < id.shard ? 1 : 0)) << 10
        }
        let first = createdSince.map(row) ?? 0
        return first..<max(first, min(cursor ?? .max, createdBefore.map(row) ?? .max))
    }

    private func admitsAssignee(of record: CaseRecord) -> Bool {
        if assignees.isEmpty, unassignedIn.isEmpty { return true }
        return record.assignee.map(assignees.contains) ?? unassignedIn.contains(record.status)
    }

    /// Checks what the record tells, except for `filter` and `terms`.
    package func admits(_ record: CaseRecord) -> Bool {
        func same(_ one: String, _ other: String) -> Bool {
            TextFold.fold(Array(one.utf8)) == TextFold.fold(Array(other.utf8))
        }
        let names =
            customer.isEmpty && excluded.isEmpty ? [] : record.customerTexts.map { SearchWords($0) }
        let heads = excluded.isEmpty ? [] : names + [SearchWords(record.title)]
        return rows(in: record.id.shard, below: nil).contains(record.id.indexRow)
            && Set(tags).allSatisfy { tag in record.tags.contains { same($0, tag) } }
            && (queues.isEmpty || queues.contains(record.queue))
            && (channels.isEmpty || channels.contains(record.channel)) && admitsAssignee(of: record)
            && (customerIdentities.contains(record.requester.identity)
                || Set(customer).allSatisfy { names.contains(where: $0.occurs) })
            && !excluded.contains { heads.contains(where: $0.occurs) }
            && Set(fields).allSatisfy { field in
                record.fields.contains { same($0.name, field.key) && field.admits($0.value) }
            }
    }
}

extension [SearchTerm] {
    /// Returns the terms that none of the texts has.
    func missing(in texts: [CaseText]) -> [SearchTerm] {
        var missing = self
        for text in texts where !missing.isEmpty {
            let words = SearchWords(text.text)
            missing.removeAll { $0.occurs(in: words) }
        }
        return missing
    }
}

extension FieldTerm {
    fileprivate func admits(_ text: String) -> Bool {
        func shortest(_ number: String) -> [Substring] {
            var parts = number.split(separator: ".")
            while parts.count == 2, parts[1].last == "0" { parts[1].removeLast() }
            return parts.filter { !$0.isEmpty }
        }
        return number.isEmpty
            ? value.occurs(in: SearchWords(text)) : shortest(text) == shortest(number)
    }
}

/// Full-text search. The index names candidates; rights and filters come from the store.
extension ShardReader {
    /// A table's filter, and its statement that reads one case.
    typealias Lookup = (selection: CaseSelection, one: PreparedStatement)

    /// The maximum number of candidates for one page (about 3 ms). All shards examine as many at
    /// once, and the service can only stop between such rounds.
    private static let candidatesMax = 512
    /// The limits for the changes that the index has not read yet (about 3 ms).
    private static let recentCasesMax = 32
    static let recentChangesMax = 256
    private static let recentBytesMax = 2 * IndexBacklog.largeBytes

    /// Returns the next page of the cases that match, newest first. Only staff find anything.
    ///
    /// A word is found as soon as it is committed, unless the page says that the index is behind or
    /// its case has more than 64 kB of text.
    /// - Throws: the store's errors. A missing or damaged index makes the page incomplete instead.
    package func search(_ query: TextQuery) throws(StoreError) -> TextPage {
        guard query.filter.scope.map({ $0.role != .admin && $0.role != .requester }) ?? true else {
            return TextPage()
        }
        guard let index else { return TextPage(rebuiltSince: try state().shardTime) }
        let (limit, reach) = (Self.page(query.limit), index.reach)
        let lookups = try lookups(query.filter)
        let rows = query.rows(in: index.shard, below: query.below)
        var page = try indexed(query, among: rows, lookups, index)
        let recent = try recent(query, among: rows, lookups, after: reach.followed)
        let known = Set(page.records.map(\.id))
        page.records += recent.records.filter {
            !known.contains($0.id) && $0.id >= page.next ?? .zero
        }
        page.records.sort { $0.id > $1.id }
        if page.records.count > limit {
            page.records.removeLast(page.records.count - limit)
            page.next = page.records.last?.id
        }
        page.behindSince = reach.behindSince ?? recent.behindSince
        // The file may have been lost, or lost and begun again, during this search.
        if let since = [reach.rebuiltSince, index.reach.rebuiltSince].compactMap({ $0 }).max() {
            page.rebuiltSince = min(since, try state().shardTime)
        }
        return page
    }

    /// Returns the statements that read one case if it passes the filter.
    func lookups(_ list: CaseQuery) throws(StoreError) -> [Lookup] {
        var filter = list
        (filter.sort, filter.after) = (list.sort == .due ? .due : .createdDescending, nil)
        var lookups: [Lookup] = []
        for selection in [.archived, .all].compactMap({ CaseSelection(filter, of: $0) }) {
            lookups.append((selection, try statement(selection.oneSQL, selection.values)))
        }
        return lookups
    }

    private func indexed(
        _ query: TextQuery,
        among rows: Range<Int64>,
        _ lookups: [Lookup],
        _ index: SearchIndex
    ) throws(StoreError) -> TextPage {
        var (page, rows, examined) = (TextPage(), rows, 0)
        let translated = try index.read { file throws(StoreError) in try file.translate(query) }
        guard let translated else { return page }
        let limit = Self.page(query.limit)
        var bytesLeft = index.limits.checkedBytesMax
        while true {
            let count = min(max(2 * limit, 4 * examined), Self.candidatesMax - examined)
            let candidates = try index.read { file throws(StoreError) in
                try file.candidates(
                    translated,
                    among: rows,
                    in: index.shard,
                    limit: count,
                    bytesLeft: &bytesLeft
                )
            }
            for (id, hasPhrases) in candidates ?? [] {
                if hasPhrases, let record = try record(id, query, lookups) {
                    page.records.append(record)
                }
                examined += 1
                rows = rows.lowerBound..<id.indexRow
                if page.records.count >= limit || examined >= Self.candidatesMax {
                    page.next = id
                    return page
                }
            }
            if bytesLeft <= 0 { page.next = candidates?.last?.id }
            guard candidates?.count == count, bytesLeft > 0 else { return page }
        }
    }

    /// Searches the texts of the most recently changed cases in the store itself. This lets the
    /// index gather changes into batches, and yet a word is found at once.
    private func recent(
        _ query: TextQuery,
        among rows: Range<Int64>,
        _ lookups: [Lookup],
        after position: UInt64
    ) throws(StoreError) -> TextPage {
        let select = ChangeTable.selectLatestCasesSQL
        let changed = try sql.all(select, position, Self.recentChangesMax) { try $0.caseID(0) }
        var (page, seen, bytes): (TextPage, Set<CaseID>, Int) = (TextPage(), [], 0)
        var isAll = changed.count < Self.recentChangesMax
        for id in changed where rows.contains(id.indexRow) && seen.insert(id).inserted {
            guard seen.count <= Self.recentCasesMax, bytes < Self.recentBytesMax else {
                isAll = false
                break
            }
            guard let record = try record(id, query, lookups) else { continue }
            let latest = try texts(of: record, bytesMax: IndexBacklog.largeBytes, cost: &bytes)
            if query.terms.missing(in: latest).isEmpty { page.records.append(record) }
        }
        guard !isAll else { return page }
        page.behindSince = try sql.first("SELECT at FROM changes WHERE position = ?", position + 1)
        {
            $0.instant(0)
        }
        return page
    }

    /// Returns the case if the caller may read it and it passes the filters.
    func record(
        _ id: CaseID,
        _ query: TextQuery,
        _ lookups: [Lookup]
    ) throws(StoreError) -> CaseRecord? {
        for (selection, one) in lookups {
            defer { one.reset() }
            one.bind(Int32(selection.values.count) + 1, id)
            guard try one.step() else { continue }
            let record = try one.value(0, as: CaseRecord.self)
            return !record.isErased && selection.admits(record) && query.admits(record)
                ? record : nil
        }
        return nil
    }
}
