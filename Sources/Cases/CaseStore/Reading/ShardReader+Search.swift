import CaseModel
import Primitives
import ReplicaStore

/// Text search. Scans an index of the searchable texts, newest case first, and reads only the
/// matching records.
extension ShardReader {
    /// The maximum number of cases whose searchable text is scanned for one page of results (about
    /// 50 ms). Loading a matching case's record is slower, so it counts as `textsPerRecord` more.
    private static let textsMax = 100_000
    private static let textsPerRecord = 10

    func search(
        _ selection: CaseSelection,
        _ words: CaseWords,
        limit: Int
    ) throws(StoreError) -> CasePage {
        let texts = try statement(selection.textSQL, selection.textValues)
        defer { texts.reset() }
        let one = try statement(selection.oneSQL, selection.values)
        defer { one.reset() }
        var page = CasePage()
        var examined = 0
        while try texts.step() {
            examined += 1
            let id = try texts.caseID(0)
            if words.fit(id, texts.bytes(2)) {
                examined += Self.textsPerRecord
                one.bind(Int32(selection.values.count) + 1, id)
                if try one.step() {
                    let record = try one.value(0, as: CaseRecord.self)
                    one.reset()
                    if selection.admits(record) { page.records.append(record) }
                }
            }
            if page.records.count >= limit || examined >= Self.textsMax {
                page.next = CaseSortKey(endedAt: texts.isNull(1) ? nil : texts.instant(1), id)
                break
            }
        }
        return page
    }
}
