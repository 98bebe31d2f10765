import CaseModel
import Primitives
import ReplicaStore

/// Finds the cases and changes that triggers must look at.
extension ShardReader {
    /// Returns the cases that got `status` between two times, both included, oldest first. Of those
    /// at the time `from`, only IDs above `id` count.
    package func cases(
        in status: CaseStatus,
        from: Timestamp,
        after id: UInt64,
        through: Timestamp,
        limit: Int
    ) throws(StoreError) -> [CaseRecord] {
        let select = """
            SELECT record FROM cases INDEXED BY cases_staying
            WHERE status = ?1 AND status_since BETWEEN ?2 AND ?4 AND (status_since > ?2 OR id > ?3)
            ORDER BY status_since, id LIMIT ?5
            """
        return try sql.all(select, status.rawValue, from, id, through, Self.page(limit)) {
            try $0.value(0, as: CaseRecord.self)
        }
    }

    /// The same for the live and resolved cases that have changed at or after `from`.
    package func cases(
        updatedFrom from: Timestamp,
        after id: UInt64,
        limit: Int
    ) throws(StoreError) -> [CaseRecord] {
        let select = """
            SELECT record FROM cases INDEXED BY cases_updated
            WHERE updated_at >= ?1 AND (updated_at > ?1 OR id > ?2) AND status_since IS NOT NULL
            ORDER BY updated_at, id LIMIT ?3
            """
        return try sql.all(select, from, id, Self.page(limit)) {
            try $0.value(0, as: CaseRecord.self)
        }
    }

    /// Returns the last position of the feed before `time`, or `position` if that is later. A
    /// shard's time never falls, so this is a binary search.
    package func position(
        before time: Timestamp,
        from position: UInt64
    ) throws(StoreError) -> UInt64 {
        func isBefore(_ position: UInt64) throws(StoreError) -> Bool {
            let select = "SELECT at FROM changes WHERE position = ?"
            return try sql.first(select, position) { $0.instant(0) < time } ?? false
        }
        guard try isBefore(position + 1) else { return position }
        var (low, high) = (position + 1, try state().feedPosition)
        while low < high {
            let middle = high - (high - low) / 2
            if try isBefore(middle) { low = middle } else { high = middle - 1 }
        }
        return low
    }
}
