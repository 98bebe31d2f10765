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
        with words: CaseWords,
        _ query: TextQuery,
        textsMax: Int
    ) throws(StoreError) -> (records: [CaseRecord], isLimited: Bool) {
        var filter = query.filter
        (filter.sort, filter.after) = (.liveFirst, nil)
        let selections = [.live, .ended, .archived].compactMap { CaseSelection(filter, of: $0) }
        // A case is found by its id however old it is.
        let named = CaseID(words.text)
        var found = named.map { id in selections.indices.map { (id: id, selection: $0) } } ?? []
        var left = textsMax
        for (index, selection) in selections.enumerated() {
            let texts = try statement(selection.textSQL, selection.textValues)
            defer { texts.reset() }
            while left >= 0, try texts.step() {
                left -= 1
                let id = try texts.caseID(0)
                if id != named, words.fit(id, texts.bytes(2)) { found.append((id, index)) }
            }
        }
        var records: [CaseRecord] = []
        for (id, index) in found.sorted(by: { $0.id > $1.id })
        where records.count <= query.limit && query.below.map({ id < $0 }) != false {
            let selection = selections[index]
            let one = try statement(selection.oneSQL, selection.values)
            defer { one.reset() }
            one.bind(Int32(selection.values.count) + 1, id)
            guard try one.step() else { continue }
            let record = try one.value(0, as: CaseRecord.self)
            if selection.admits(record), query.admits(record) { records.append(record) }
        }
        return (records, left < 0)
    }
}
