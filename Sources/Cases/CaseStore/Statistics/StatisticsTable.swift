import CaseModel
import Primitives
import ReplicaStore

/// The quarter up to which a shard has sums of its statistics.
struct StatisticsMarks {
    /// The first quarter that no sum includes.
    var summedUntil: Int64

    init(loading sql: SQLConnection) throws(StoreError) {
        summedUntil = try sql.first("SELECT summed_until FROM figure_marks") { $0.integer(0) } ?? 0
    }

    func save(_ sql: SQLConnection) throws(StoreError) {
        try sql.run("REPLACE INTO figure_marks VALUES (1, ?)", summedUntil)
    }
}

/// The shard's case statistics, at every `StatisticsLevel`.
struct StatisticsTable {
    let sql: SQLConnection

    private static let row = """
        FROM figures WHERE dimensions = ? AND span = ? AND quarter = ? AND queue = ? AND team = ?
        AND agent = ? AND channel = ? AND tag = ?
        """
    private static let select = "SELECT figures \(row)"
    private static let scan = """
        SELECT figures, quarter, queue, team, agent, channel, tag FROM figures
        WHERE quarter BETWEEN ?1 AND ?2 AND (?3 IS NULL OR queue = ?3) AND (?4 IS NULL OR team = ?4)
        AND (?5 IS NULL OR agent = ?5) AND (?6 IS NULL OR channel = ?6)
        AND dimensions = ?7 AND span = ?8 AND (?9 IS NULL OR tag = ?9)
        """

    /// Adds to a row. Removes the row if all its values become zero.
    func add(
        _ more: CaseStatistics,
        _ key: StatisticsKey,
        at level: StatisticsLevel
    ) throws(StoreError) {
        let agent: String = key.agent?.rawValue ?? ""
        let row: [any SQLValue] = [
            level.dimensions.rawValue, level.span, key.quarter, key.queue.rawValue,
            key.team.rawValue, agent, key.channel.rawValue,
            String(decoding: key.tag, as: UTF8.self),
        ]
        let select = try sql.statement(Self.select, row)
        defer { select.reset() }
        var sum = try select.step() ? select.value(0) : CaseStatistics()
        select.reset()
        sum.add(more)
        guard sum != CaseStatistics() else { return try sql.run("DELETE \(Self.row)", with: row) }
        let replace = "REPLACE INTO figures VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"
        let bytes: any SQLValue = sum.encodedBytes
        try sql.run(replace, with: row + [bytes])
    }

    /// Visits the rows of a level that pass `filter`. Each group has only the given parts, and its
    /// `period` is the row's first quarter. Stops when `visit` returns false.
    func scan(
        _ level: StatisticsLevel,
        _ quarters: ClosedRange<Int64>,
        filter: StatisticsGroup = StatisticsGroup(),
        parts: [StatisticsQuery.Part],
        visit: (StatisticsGroup, consuming CaseStatistics) -> Bool
    ) throws(StoreError) {
        let values: [any SQLValue] = [
            quarters.lowerBound, quarters.upperBound, filter.queue?.rawValue, filter.team?.rawValue,
            filter.agent?.rawValue, filter.channel?.rawValue, level.dimensions.rawValue, level.span,
            filter.tag,
        ]
        let row = try sql.statement(Self.scan, values)
        defer { row.reset() }
        while try row.step() {
            var group = StatisticsGroup(period: Int(row.integer(1)))
            for part in parts {
                switch part {
                case .queue: group.queue = QueueID(row.text(2))
                case .team: group.team = TeamID(row.text(3))
                case .agent: group.agent = UserID(row.text(4))
                case .tag: group.tag = level.hasTags ? row.text(6) : nil
                case .channel:
                    group.channel = CaseChannel(rawValue: UInt8(clamping: row.integer(5)))
                    guard group.channel != nil else {
                        throw .corrupt(detail: "figures of an unknown channel")
                    }
                }
            }
            var figures: CaseStatistics = try row.value(0)
            if level.span == 1 { figures.addArrivals(quarter: row.integer(1)) }
            guard visit(group, figures) else { return }
        }
    }
}

extension ShardReader {
    /// Returns statistics grouped by period and by the requested dimensions, omitting groups
    /// without data. Only a query without dimensions gets `arrivals`. Returns nil if there are more
    /// than `groupsMax` groups.
    package func statistics(
        _ query: StatisticsQuery,
        groupsMax: Int = .max
    ) throws(StoreError) -> [StatisticsGroup: CaseStatistics]? {
        guard !query.bounds.isEmpty else { return [:] }
        let dimensions = StatisticsDimensions(query)
        let summedUntil = try StatisticsMarks(loading: sql).summedUntil
        var found: [StatisticsGroup: CaseStatistics] = [:]
        func read(
            _ level: StatisticsLevel,
            _ quarters: ClosedRange<Int64>,
            as period: Int
        ) throws(StoreError) {
            let (filter, parts) = (query.filter, query.parts)
            try StatisticsTable(sql: sql).scan(level, quarters, filter: filter, parts: parts) {
                var (group, figures) = ($0, $1)
                group.period = period
                if !parts.isEmpty { figures.arrivals = [] }
                found[group, default: CaseStatistics()].add(figures)
                return found.count <= groupsMax
            }
        }
        for (period, (start, end)) in zip(query.bounds, query.bounds.dropFirst()).enumerated()
        where start < end {
            for piece in StatisticsLevel.cover(start..<end, dimensions, summedUntil: summedUntil) {
                try read(piece.level, ClosedRange(piece.quarters), as: period)
            }
        }
        try read(
            dimensions.contains(.tag) ? .quartersOfTags : .quarters,
            StatisticsKey.now...StatisticsKey.now,
            as: query.bounds.count - 1
        )
        return found.count <= groupsMax ? found : nil
    }
}
