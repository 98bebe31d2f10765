import CaseModel
import Primitives
import ReplicaStore

/// The `AssistanceMark`s of all cases: `assisted_counts` counts them by day, so that a report reads
/// no case, and `assisted` lists the cases behind a number.
struct AssistanceTable {
    let sql: SQLConnection

    /// Replaces a case's marks. `old` is the case before the command.
    func update(_ record: CaseRecord, over old: CaseRecord?) throws(StoreError) {
        let (before, after) = (old?.assistanceMarks ?? [], record.assistanceMarks)
        for mark in before where !after.contains(mark) { try remove(mark, of: record.id) }
        for mark in after where !before.contains(mark) { try add(mark, of: record.id) }
    }

    private func add(_ mark: AssistanceMark, of id: CaseID) throws(StoreError) {
        let count = """
            INSERT INTO assisted_counts (day, kind, name, count) VALUES (?, ?, ?, 1)
            ON CONFLICT DO UPDATE SET count = count + 1
            """
        try sql.run(count, AssistanceMark.day(of: id), mark.kind.rawValue, mark.name)
        try sql.run("REPLACE INTO assisted VALUES (?, ?, ?)", mark.kind.rawValue, mark.name, id)
    }

    private func remove(_ mark: AssistanceMark, of id: CaseID) throws(StoreError) {
        let row: [any SQLValue] = [AssistanceMark.day(of: id), mark.kind.rawValue, mark.name]
        let key = "day = ? AND kind = ? AND name = ?"
        try sql.run("UPDATE assisted_counts SET count = count - 1 WHERE \(key)", with: row)
        try sql.run("DELETE FROM assisted_counts WHERE \(key) AND count = 0", with: row)
        let delete = "DELETE FROM assisted WHERE kind = ? AND name = ? AND id = ?"
        try sql.run(delete, mark.kind.rawValue, mark.name, id)
    }
}

extension ShardReader {
    /// Counts the marks of the cases that were created on `day` or later, in days since 1970.
    package func assistanceCounts(
        since day: Int64
    ) throws(StoreError) -> [(mark: AssistanceMark, count: UInt64)] {
        let select =
            "SELECT kind, name, sum(count) FROM assisted_counts WHERE day >= ? GROUP BY 1, 2"
        return try sql.all(select, day) {
            (AssistanceMark.Kind(rawValue: UInt8(clamping: $0.integer(0))), $0.text(1), $0.bits(2))
        }.compactMap { kind, name, count in kind.map { (AssistanceMark($0, name), count) } }
    }

    /// Returns up to `limit` cases with a mark, newest first. They were created on `day` or
    /// later, and their IDs are below `before`.
    package func cases(
        marked mark: AssistanceMark,
        since day: Int64,
        before: CaseID? = nil,
        limit: Int
    ) throws(StoreError) -> [CaseRecord] {
        let select =
            "SELECT id FROM assisted WHERE kind = ? AND name = ? AND id < ? ORDER BY id DESC LIMIT ?"
        let end = before.map { Int64($0.rawValue) } ?? .max
        let ids = try sql.all(select, mark.kind.rawValue, mark.name, end, Self.page(limit)) {
            try $0.caseID(0)
        }
        var records: [CaseRecord] = []
        for id in ids where AssistanceMark.day(of: id) >= day {
            if let record = try record(id) { records.append(record) }
        }
        return records
    }
}
