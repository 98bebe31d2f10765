import CaseModel
import Primitives
import ReplicaStore

extension ShardReader {
    /// Finds parts of words, which the full-text index can't, in the titles and customers of at
    /// most `textsMax` cases: the live ones, and then those that ended last.
    ///
    /// - Returns: up to one case more than the query's limit, newest first, and whether cases were
    ///   left unscanned. The query's terms are ignored.
    package func recent(
        with words: SubstringFilter,
        _ query: TextQuery,
        textsMax: Int
    ) throws(StoreError) -> (records: [CaseRecord], isLimited: Bool) {
        let (ids, isLimited) = try ids(with: words, query.filter, textsMax: textsMax)
        let lookups = try lookups(query.filter)
        var records: [CaseRecord] = []
        for id in ids.sorted(by: >)
        where records.count <= query.limit && query.below.map({ id < $0 }) != false {
            if let record = try record(id, query, lookups) { records.append(record) }
        }
        return (records, isLimited)
    }

    /// Returns the candidates of `recent(with:_:textsMax:)`, whoever may see them.
    func ids(
        with words: SubstringFilter,
        _ list: CaseQuery,
        textsMax: Int
    ) throws(StoreError) -> (ids: Set<CaseID>, isLimited: Bool) {
        var filter = list
        (filter.sort, filter.after) = (.activeFirst, nil)
        // A case is found by its id however old it is.
        var found = Set([CaseID(words.text)].compactMap(\.self))
        var left = textsMax
        for selection in [.live, .ended, .archived].compactMap({ CaseSelection(filter, of: $0) }) {
            let texts = try statement(selection.textSQL, selection.textValues)
            defer { texts.reset() }
            while left >= 0, try texts.step() {
                left -= 1
                let id = try texts.caseID(0)
                if words.fit(id, texts.bytes(2)) { found.insert(id) }
            }
        }
        return (found, left < 0)
    }
}
