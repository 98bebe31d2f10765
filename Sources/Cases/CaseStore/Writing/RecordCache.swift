import CaseModel
import Primitives

/// Caches recently written cases, so that a busy case is not read and decoded for every command.
///
/// New entries go into `young`. When `young` is full or aged, it replaces `old`. Each entry holds the
/// case's latest state, even if that is still waiting in `UnwrittenCases` to be written. A failed
/// transaction clears the cache.
struct RecordCache {
    /// The maximum number of cases in each of `young` and `old`. A case takes several kilobytes.
    static let generationMax = 256
    /// The time after which a write replaces `young`. The cache's size thus follows the load, and
    /// does not grow for days with cases that nobody works on.
    static let generationTime = TimeSpan.seconds(300)
    private var youngSince = Timestamp.zero
    private var young: [CaseID: StoredCase] = [:]
    private var old: [CaseID: StoredCase] = [:]

    mutating func find(_ id: CaseID) -> StoredCase? {
        if let found = young[id] { return found }
        guard let found = old[id] else { return nil }
        insert(found)
        return found
    }

    mutating func insert(_ stored: StoredCase) {
        let isFull = young.count >= Self.generationMax && young[stored.record.id] == nil
        if isFull || stored.record.updatedAt >= youngSince + Self.generationTime {
            (old, young, youngSince) = (young, [:], max(youngSince, stored.record.updatedAt))
            young.reserveCapacity(Self.generationMax)
        }
        young[stored.record.id] = stored
    }

    mutating func forget() {
        young = [:]
        old = [:]
    }
}
