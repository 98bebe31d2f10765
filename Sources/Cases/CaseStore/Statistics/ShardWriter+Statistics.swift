import CaseModel
import Primitives
import ReplicaStore

/// A command changes only rows of single quarters. Once an hour is over, its rows are added to the
/// sums. A later change to such a row, as when a case is reopened, is made to its sums too.
extension ShardWriter {
    /// The number of rows that one log entry adds to the sums, apart from those of its last quarter.
    /// It spreads the work of a busy hour over several entries.
    private static let summedRowsMax = 500

    private typealias Sums = [[StatisticsKey: CaseStatistics]]

    /// Flushes the statistics that were deferred until commit.
    func writeStatistics() throws(StoreError) {
        guard !memory.statistics.isEmpty else { return }
        let (rows, marks) = (memory.statistics, memory.statisticsMarks)
        memory.statistics = [:]
        try writeRows { tables throws(StoreError) in
            try Self.write(rows, marks, to: StatisticsTable(sql: tables.sql))
        }
    }

    private static func write(
        _ rows: [StatisticsKey: CaseStatistics],
        _ marks: StatisticsMarks,
        to table: StatisticsTable
    ) throws(StoreError) {
        var sums = Sums(repeating: [:], count: StatisticsLevel.sums.count)
        for (key, more) in rows.sorted(by: { $0.key < $1.key }) {
            let level: StatisticsLevel = key.tag.isEmpty ? .quarters : .quartersOfTags
            try table.add(more, key, at: level)
            guard key.quarter < marks.summedUntil else { continue }
            var complete = more
            complete.addArrivals(quarter: key.quarter)
            Self.add(complete, key, to: &sums)
        }
        try write(sums, to: table)
    }

    /// Returns the first quarter of the hour of `time`, if earlier hours lack their sums.
    func hourToSum(at time: Timestamp) -> Int64? {
        let quarter = time.rawValue / StatisticsKey.quarterMilliseconds
        let hour = quarter - quarter % StatisticsLevel.hour
        return memory.statisticsMarks.summedUntil < hour ? hour : nil
    }

    /// Adds finished hours to the sums. It runs once per log entry and uses the log's timestamps, so
    /// all replicas have the same sums however they batch the entries.
    func sumStatistics() throws(StoreError) {
        guard let hour = hourToSum(at: memory.state.shardTime) else { return }
        var marks = memory.statisticsMarks
        try writeStatistics()
        let select = """
            SELECT quarter FROM figures WHERE dimensions = ? AND span = 1 AND quarter >= ? AND quarter < ?
            ORDER BY quarter LIMIT 1 OFFSET ?
            """
        let finest = StatisticsLevel.quarters.dimensions.rawValue
        let last = try sql.first(select, finest, marks.summedUntil, hour, Self.summedRowsMax) {
            $0.integer(0)
        }
        let quarters = marks.summedUntil...(last ?? hour - 1)
        var sums = Sums(repeating: [:], count: StatisticsLevel.sums.count)
        for level in [StatisticsLevel.quarters, .quartersOfTags] {
            try StatisticsTable(sql: sql).scan(
                level,
                quarters,
                parts: [.queue, .team, .agent, .channel, .tag]
            ) { group, figures in
                Self.add(figures, StatisticsKey(group), to: &sums)
                return true
            }
        }
        try Self.write(sums, to: StatisticsTable(sql: sql))
        marks.summedUntil = quarters.upperBound + 1
        try marks.save(sql)
        memory.statisticsMarks = marks
    }

    private static func add(_ more: CaseStatistics, _ key: StatisticsKey, to sums: inout Sums) {
        for (index, level) in StatisticsLevel.sums.enumerated()
        where level.hasTags != key.tag.isEmpty {
            sums[index][level.key(including: key), default: CaseStatistics()].add(more)
        }
    }

    private static func write(_ sums: Sums, to table: StatisticsTable) throws(StoreError) {
        for (level, rows) in zip(StatisticsLevel.sums, sums) {
            for (key, more) in rows.sorted(by: { $0.key < $1.key }) {
                try table.add(more, key, at: level)
            }
        }
    }
}
