import CaseModel
import Primitives
import ReplicaStore

/// The quarters between which a shard has sums of its statistics.
struct StatisticsMarks {
    /// Older rows have expired, and changes to them are dropped.
    var keptFrom: Int64 = 0
    /// The first quarter that no sum includes.
    var summedUntil: Int64 = 0

    init(loading sql: SQLConnection) throws(StoreError) {
        let select = "SELECT kept_from, summed_until FROM figure_marks"
        let row = try sql.first(select) { ($0.integer(0), $0.integer(1)) }
        (keptFrom, summedUntil) = row ?? (0, 0)
    }

    func save(_ sql: SQLConnection) throws(StoreError) {
        try sql.run("REPLACE INTO figure_marks VALUES (1, ?, ?)", keptFrom, summedUntil)
    }
}

/// The shard's case statistics: `figures` has the rows of single quarters without tags, and
/// `figure_sums` those of every other `StatisticsLevel`.
struct StatisticsTable {
    let sql: SQLConnection

    /// The statements of one table. In `figure_sums`, their last parameters are the level and the tag.
    private struct Statements {
        let select: String, delete: String, replace: String, scan: String

        init(_ table: String, isLevelled: Bool) {
            let level = isLevelled ? " AND dimensions = ? AND span = ?" : ""
            let key =
                "quarter = ? AND queue = ? AND team = ? AND agent = ? AND channel = ?\(level)"
                + (isLevelled ? " AND tag = ?" : "")
            select = "SELECT figures FROM \(table) WHERE \(key)"
            delete = "DELETE FROM \(table) WHERE \(key)"
            replace = """
                REPLACE INTO \(table) (figures, quarter, queue, team, agent, channel\
                \(isLevelled ? ", dimensions, span, tag" : ""))
                VALUES (?, ?, ?, ?, ?, ?\(isLevelled ? ", ?, ?, ?" : ""))
                """
            scan = """
                SELECT figures, quarter, queue, team, agent, channel\(isLevelled ? ", tag" : "")
                FROM \(table) WHERE quarter BETWEEN ?1 AND ?2 AND (?3 IS NULL OR queue = ?3)
                AND (?4 IS NULL OR team = ?4) AND (?5 IS NULL OR agent = ?5)
                AND (?6 IS NULL OR channel = ?6)\(level)\
                \(isLevelled ? " AND (?9 IS NULL OR tag = ?9)" : "")
                """
        }
    }

    private static let figures = Statements("figures", isLevelled: false)
    private static let sums = Statements("figure_sums", isLevelled: true)

    /// Adds to a row. Removes the row if all its values become zero.
    func add(
        _ more: CaseStatistics,
        _ key: StatisticsKey,
        at level: StatisticsLevel,
        inVersion4: Bool = false
    ) throws(StoreError) {
        let statements = level == .quarters ? Self.figures : Self.sums
        let agent: String = key.agent?.rawValue ?? ""
        var row: [any SQLValue] = [
            key.quarter, key.queue.rawValue, key.team.rawValue, agent, key.channel.rawValue,
        ]
        if level != .quarters {
            row += [
                level.dimensions.rawValue, level.span, String(decoding: key.tag, as: UTF8.self),
            ]
        }
        let select = try sql.statement(statements.select, row)
        defer { select.reset() }
        var sum = try select.step() ? select.value(0) : CaseStatistics()
        select.reset()
        sum.splitOldRatings()
        sum.add(more)
        guard sum != CaseStatistics() else { return try sql.run(statements.delete, with: row) }
        let bytes = (inVersion4 ? sum.inVersion4 : sum).encodedBytes
        try sql.run(statements.replace, with: [bytes] + row)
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
        var values: [any SQLValue] = [
            quarters.lowerBound, quarters.upperBound, filter.queue?.rawValue, filter.team?.rawValue,
            filter.agent?.rawValue, filter.channel?.rawValue,
        ]
        if level != .quarters { values += [level.dimensions.rawValue, level.span, filter.tag] }
        let row = try sql.statement((level == .quarters ? Self.figures : Self.sums).scan, values)
        defer { row.reset() }
        while try row.step() {
            var group = StatisticsGroup(period: Int(row.integer(1)))
            for part in parts {
                switch part {
                case .queue: group.queue = QueueID(row.text(2))
                case .team: group.team = TeamID(row.text(3))
                case .agent: group.agent = PrincipalID(row.text(4))
                case .tag: group.tag = level.hasTags ? row.text(6) : nil
                case .channel:
                    group.channel = CaseChannel(rawValue: UInt8(clamping: row.integer(5)))
                    guard group.channel != nil else {
                        throw .corrupt(detail: "figures of an unknown channel")
                    }
                }
            }
            var figures: CaseStatistics = try row.value(0)
            figures.splitOldRatings()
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
        let (dimensions, hasSums) = (StatisticsDimensions(query), try version() >= 5)
        guard !query.bounds.isEmpty, hasSums || !dimensions.contains(.tag) else { return [:] }
        let summedUntil = hasSums ? try StatisticsMarks(loading: sql).summedUntil : 0
        var found: [StatisticsGroup: CaseStatistics] = [:]
        func read(
            _ level: StatisticsLevel,
            _ quarters: ClosedRange<Int64>,
            as period: Int
        ) throws(StoreError) {
            let (filter, parts) = (query.filter ?? StatisticsGroup(), query.parts)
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
