import CaseModel
import Primitives

/// Caches recently written cases, so that a busy case is not read and decoded for every command.
///
/// New entries go into `young`. When `young` is full, it replaces `old`. Each entry holds the
/// case's latest state, even if that is still waiting in `UnwrittenCases` to be written. A failed
/// transaction clears the cache.
struct RecordCache {
    /// The maximum number of cases in each of `young` and `old` (about 500 KB each).
    static let generationMax = 256
    private var young: [CaseID: StoredCase] = [:]
    private var old: [CaseID: StoredCase] = [:]

    mutating func find(_ id: CaseID) -> StoredCase? {
        if let found = young[id] { return found }
        guard let found = old[id] else { return nil }
        insert(found)
        return found
    }

    mutating func insert(_ stored: StoredCase) {
        if young.count >= Self.generationMax, young[stored.record.id] == nil {
            old = young
            young = [:]
            young.reserveCapacity(Self.generationMax)
        }
        young[stored.record.id] = stored
    }

    mutating func forget() {
        young = [:]
        old = [:]
    }
}
