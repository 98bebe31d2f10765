import CaseModel
import Primitives
import ReplicaStore

/// The shard's case statistics per quarter hour, queue, team, agent and channel.
struct StatisticsTable {
    let sql: SQLConnection

    private static let key = "quarter = ? AND queue = ? AND team = ? AND agent = ? AND channel = ?"
    private static let select = "SELECT figures FROM figures WHERE \(key)"

    /// Removes statistics that are too old to be queried.
    func remove(before quarter: Int64) throws(StoreError) {
        try sql.run("DELETE FROM figures WHERE quarter < ?", quarter)
    }

    /// Adds to the stored statistics. Removes the row if all its values become zero.
    func add(_ more: CaseStatistics, _ key: StatisticsKey) throws(StoreError) {
        let agent: String = key.agent?.rawValue ?? ""
        let row: [any SQLValue] = [
            key.quarter, key.queue.rawValue, key.team.rawValue, agent,
            key.channel.rawValue,
        ]
        let select = try sql.statement(Self.select, row)
        defer { select.reset() }
        var sum = try select.step() ? select.value(0) : CaseStatistics()
        select.reset()
        sum.add(more)
        guard sum != CaseStatistics() else {
            return try sql.run("DELETE FROM figures WHERE \(Self.key)", with: row)
        }
        let replace = """
            INSERT OR REPLACE INTO figures (quarter, queue, team, agent, channel, figures)
            VALUES (?, ?, ?, ?, ?, ?)
            """
        try sql.run(replace, with: row + [sum.encodedBytes])
    }
}

extension ShardReader {
    /// Returns statistics grouped by period and by the requested dimensions, omitting groups
    /// without data. Returns nil if there are more than `groupsMax` groups.
    package func statistics(
        _ query: StatisticsQuery,
        groupsMax: Int = .max
    ) throws(StoreError) -> [StatisticsGroup: CaseStatistics]? {
        guard let first = query.bounds.first, let end = query.bounds.last else { return [:] }
        let select = try sql.statement(
            """
            SELECT quarter, queue, team, agent, channel, figures FROM figures
            WHERE quarter >= ? AND quarter < ? OR quarter = ?
            """,
            [first, end, StatisticsKey.now]
        )
        defer { select.reset() }
        var found: [StatisticsGroup: CaseStatistics] = [:]
        while try select.step() {
            let quarter = select.integer(0)
            let period = query.bounds.lastIndex { $0 <= quarter } ?? 0
            guard let channel = CaseChannel(rawValue: UInt8(clamping: select.integer(4))) else {
                throw .corrupt(detail: "figures of an unknown channel")
            }
            let group = StatisticsGroup(
                period: period,
                queue: query.parts.contains(.queue) ? QueueID(select.text(1)) : nil,
                team: query.parts.contains(.team) ? TeamID(select.text(2)) : nil,
                agent: query.parts.contains(.agent) ? PrincipalID(select.text(3)) : nil,
                channel: query.parts.contains(.channel) ? channel : nil
            )
            found[group, default: CaseStatistics()].add(try select.value(5))
            guard found.count <= groupsMax else { return nil }
        }
        return found
    }
}
