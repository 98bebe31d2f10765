import CaseModel
import Primitives
import ReplicaStore

/// A command changes only rows of single quarters. Once an hour is over, its rows are added to the
/// sums. A later change to such a row, as when a case is reopened, is made to its sums too.
extension ShardWriter {
    /// The number of rows that one log entry adds to the sums, apart from those of its last quarter.
    /// It spreads the work after an upgrade over many entries.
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
        _ marks: StatisticsMarks?,
        to table: StatisticsTable
    ) throws(StoreError) {
        var sums = Sums(repeating: [:], count: StatisticsLevel.sums.count)
        for (key, more) in rows.sorted(by: { $0.key < $1.key }) {
            if let marks, key.quarter < marks.keptFrom { continue }
            let level: StatisticsLevel = key.tag.isEmpty ? .quarters : .quartersOfTags
            try table.add(more, key, at: level, inVersion4: marks == nil)
            guard let marks, key.quarter < marks.summedUntil else { continue }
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
        return memory.statisticsMarks?.summedUntil ?? .max < hour ? hour : nil
    }

    /// Adds finished hours to the sums. It runs once per log entry and uses the log's timestamps, so
    /// all replicas have the same sums however they batch the entries.
    func sumStatistics() throws(StoreError) {
        guard let hour = hourToSum(at: memory.state.shardTime), var marks = memory.statisticsMarks
        else { return }
        try writeStatistics()
        let select = """
            SELECT quarter FROM figures WHERE quarter >= ? AND quarter < ?
            ORDER BY quarter LIMIT 1 OFFSET ?
            """
        let last = try sql.first(select, marks.summedUntil, hour, Self.summedRowsMax) {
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

    /// Removes statistics that are too old to be queried.
    func removeStatistics(before quarter: Int64) throws(StoreError) {
        var end = quarter
        if var marks = memory.statisticsMarks {
            // Sums go whole, so that each equals its quarters.
            end -= end % StatisticsLevel.spanMax
            marks.keptFrom = max(marks.keptFrom, end)
            try marks.save(sql)
            memory.statisticsMarks = marks
            let delete = "DELETE FROM figure_sums WHERE dimensions = ? AND span = ? AND quarter < ?"
            for level in StatisticsLevel.sums + [.quartersOfTags] {
                try sql.run(delete, level.dimensions.rawValue, level.span, end)
            }
        }
        try sql.run("DELETE FROM figures WHERE quarter < ?", end)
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
