import CaseModel
import Primitives
import ReplicaStore

extension ShardReader {
    /// Returns the next page of all case IDs, ascending. It includes archived and erased cases.
    package func caseIDs(after last: CaseID?) throws(StoreError) -> [CaseID] {
        try ids(
            where: "id > ?1",
            then: "ORDER BY id LIMIT ?2",
            Int64(last?.rawValue ?? 0),
            Int64(StoreLimits.readPageMax)
        )
    }

    /// Returns the cases that were erased in `period`. The query scans every case whose last update
    /// is in that period.
    package func erasedCases(in period: ClosedRange<Timestamp>) throws(StoreError) -> [CaseID] {
        // An empty requester identifies an erased case. The unary `+` before `requester` and
        // `status` disables their indexes, so that SQLite uses the index on `updated_at`.
        try ids(
            where:
                "updated_at BETWEEN ?1 AND ?2 AND +requester = '' AND +status = \(CaseStatus.deleted.rawValue)",
            period.lowerBound.rawValue,
            period.upperBound.rawValue
        )
    }

    /// Returns who can open each case that was changed from `time` on, unless it is erased.
    package func customerAccess(
        ofCasesChangedSince time: Timestamp
    ) throws(StoreError) -> [(caseID: CaseID, access: CustomerAccess)] {
        // An imported case keeps its source's times, so `updated_at` would miss its changes.
        let condition = "id IN (SELECT case_id FROM changes WHERE at >= ?1) AND +requester != ''"
        let select =
            "SELECT record FROM cases WHERE \(condition) UNION ALL SELECT record FROM archived WHERE \(condition)"
        return try sql.all(select, time) {
            let record = try $0.value(0, as: CaseRecord.self)
            return (record.id, CustomerAccess(record))
        }
    }

    /// Returns the digests of the contacts that were claimed from `time` on, each with its case.
    package func claims(
        since time: Timestamp
    ) throws(StoreError) -> [(digest: [UInt8], caseID: CaseID)] {
        try sql.all(
            "SELECT digest, case_id FROM claims WHERE at >= ? AND case_id IS NOT NULL ORDER BY seq",
            time
        ) {
            ($0.bytes(0), try $0.caseID(1))
        }
    }

    private func ids(
        where condition: String,
        then order: String = "",
        _ first: Int64,
        _ second: Int64
    ) throws(StoreError) -> [CaseID] {
        let select =
            "SELECT id FROM cases WHERE \(condition) UNION ALL SELECT id FROM archived WHERE \(condition) \(order)"
        return try sql.all(select, first, second) { try $0.caseID(0) }
    }

    /// Counts the work that is paused after a restore. `waiting` counts unsent emails created up to
    /// `latest`, and `new` counts later ones. `timers` counts the timers that would be postponed if
    /// the cluster resumed service at `now`.
    package func held(
        latest: Timestamp,
        now: Timestamp
    ) throws(StoreError) -> (waiting: UInt64, new: UInt64, timers: UInt64) {
        let select = """
            SELECT sum(since <= ?1), sum(since > ?1),
                (SELECT count(*) FROM timers WHERE at <= ?2 AND (1 << kind) & ?3)
            FROM deliveries
            """
        let counts = try sql.first(select, latest, now, TimerTable.heldMask) {
            ($0.bits(0), $0.bits(1), $0.bits(2))
        }
        return counts ?? (0, 0, 0)
    }
}
