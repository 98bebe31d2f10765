import CaseModel
import Primitives
import ReplicaStore

/// The facts that the statistics count, by kind and time.
struct CountedTable {
    let sql: SQLConnection

    func replace(_ old: [CountedFact], with new: [CountedFact]) throws(StoreError) {
        let delete = "DELETE FROM counted WHERE kind = ? AND at = ? AND case_id = ? AND serial = ?"
        for fact in old {
            let milestone = fact.milestone
            try sql.run(delete, milestone.kind.rawValue, milestone.at, fact.id, fact.serial)
        }
        // Each reply adds a row, so its values are bound without being boxed first.
        for fact in new {
            let row = try sql.statement(
                "REPLACE INTO counted VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
            )
            fact.milestone.kind.rawValue.bind(1, of: row)
            fact.milestone.at.bind(2, of: row)
            fact.id.bind(3, of: row)
            fact.serial.bind(4, of: row)
            fact.milestone.value.bind(5, of: row)
            fact.milestone.queue.rawValue.bind(6, of: row)
            fact.milestone.team.rawValue.bind(7, of: row)
            (fact.milestone.agent?.rawValue ?? "").bind(8, of: row)
            fact.channel.rawValue.bind(9, of: row)
            fact.since.bind(10, of: row)
            try row.run()
        }
    }

    /// The start of a query, whose first nine parameters `facts` binds.
    private static let select = """
        SELECT at, case_id, serial, value, queue, team, agent, channel, since FROM counted
        WHERE kind = ?1 AND value BETWEEN ?2 AND ?3 AND (?4 IS NULL OR queue = ?4)
        AND (?5 IS NULL OR team = ?5) AND (?6 IS NULL OR agent = ?6) AND (?7 IS NULL OR channel = ?7)
        AND (?8 IS NULL OR case_id IN (
            SELECT id FROM cases_tags WHERE tag = ?8
            UNION ALL SELECT id FROM archived_tags WHERE tag = ?8
        ))
        """
    /// Selects the facts from one time until before another, below a sort key.
    fileprivate static let selectEvents = """
        \(select) AND at >= ?10 AND at < ?11 AND (+at, case_id, kind, serial) < (?12, ?13, ?14, ?15)
        ORDER BY at DESC, case_id DESC, serial DESC LIMIT ?9
        """
    /// Selects the stays that began before a time and ended at it or later, below a case's ID.
    fileprivate static let selectStays = """
        \(select) AND at >= ?10 AND since < ?10 AND case_id < ?11 ORDER BY case_id DESC LIMIT ?9
        """

    /// Runs one of the queries above. `more` are its parameters from the tenth on.
    fileprivate func facts(
        _ select: String,
        _ kind: Milestone.Kind,
        _ query: CountedQuery,
        limit: Int,
        _ more: [Int64]
    ) throws(StoreError) -> [CountedFact] {
        let (filter, range) = (query.filter, query.count.values)
        var values: [any SQLValue] = [
            kind.rawValue, range.lowerBound, range.upperBound, filter.queue?.rawValue,
            filter.team?.rawValue, filter.agent?.rawValue, filter.channel?.rawValue, filter.tag,
            limit,
        ]
        for value in more { values.append(value) }
        let row = try sql.statement(select, values)
        defer { row.reset() }
        var found: [CountedFact] = []
        while try row.step() {
            guard let channel = CaseChannel(rawValue: UInt8(clamping: row.integer(7))) else {
                throw .corrupt(detail: "a counted fact of an unknown channel")
            }
            let agent = row.text(6)
            let milestone = Milestone(
                kind: kind,
                at: row.instant(0),
                queue: QueueID(row.text(4)),
                team: TeamID(row.text(5)),
                agent: agent.isEmpty ? nil : UserID(agent),
                value: UInt8(clamping: row.integer(3))
            )
            let (id, since) = (try row.caseID(1), row.instant(8))
            found.append(
                CountedFact(milestone, id: id, serial: row.bits(2), channel: channel, since: since)
            )
        }
        return found
    }
}

extension ShardReader {
    /// Returns a page of the facts behind a count, in descending order of `sortKey`.
    package func counted(_ query: CountedQuery) throws(StoreError) -> [CountedFact] {
        let limit = Self.page(query.limit)
        let times = query.bounds.map { $0 * StatisticsKey.quarterMilliseconds }
        let isFirstPage = query.after.count != CountedFact.sortKeyLength
        let after = isFirstPage ? [Int64.max, Int64.max, 0, 0] : query.after
        // Replies are counted under no tag.
        guard let end = times.last, query.count != .replies || query.filter.tag == nil else {
            return []
        }
        var found: [CountedFact] = []
        if query.count.isBacklog {
            found = try stays(query, at: end, below: after[1], limit: limit)
        } else {
            for index in stride(from: times.count - 2, through: 0, by: -2)
            where found.count < limit && times[index] <= after[0] {
                let last = min(times[index + 1] - 1, after[0])
                for kind in query.count.kinds {
                    found += try CountedTable(sql: sql).facts(
                        CountedTable.selectEvents,
                        kind,
                        query,
                        limit: limit,
                        [times[index], last + 1] + after
                    )
                }
            }
        }
        found.sort { $1.sortKey.lexicographicallyPrecedes($0.sortKey) }
        return Array(found.prefix(limit))
    }

    /// Returns the stays that make up a backlog. Only those that have ended are stored. The others,
    /// and those under a tag, follow from the cases' records.
    private func stays(
        _ query: CountedQuery,
        at time: Int64,
        below: Int64,
        limit: Int
    ) throws(StoreError) -> [CountedFact] {
        let below = min(below, Self.firstID(after: time))
        let (filter, values) = (query.filter, query.count.values)
        let row: PreparedStatement
        if let tag = filter.tag {
            let select = """
                SELECT id FROM cases_tags WHERE tag = ?1 AND id < ?2
                UNION ALL SELECT id FROM archived_tags
                WHERE tag = ?1 AND id < ?2 AND ifnull(closed_at, ?3) >= ?3 ORDER BY 1 DESC
                """
            row = try sql.statement(select, [tag, below, time])
        } else {
            let select = """
                SELECT id FROM cases WHERE id < ?1 AND status BETWEEN ?2 AND ?3
                AND (?4 IS NULL OR queue = ?4) AND (?5 IS NULL OR ifnull(assignee, '') = ?5)
                ORDER BY id DESC
                """
            let bound: [any SQLValue] = [
                below, values.lowerBound, values.upperBound, filter.queue?.rawValue,
                filter.agent?.rawValue,
            ]
            row = try sql.statement(select, bound)
        }
        defer { row.reset() }
        var found: [CountedFact] = []
        while found.count < limit, try row.step() {
            let record = try self.record(row.caseID(0))
            guard let stay = filter.tag == nil ? record?.presentStay : record?.stayUnderTags,
                stay.since.rawValue < time, time <= stay.milestone.at.rawValue,
                values.contains(stay.milestone.value), filter.includes(stay)
            else { continue }
            found.append(stay)
        }
        guard filter.tag == nil else { return found }
        let ended = try CountedTable(sql: sql)
            .facts(CountedTable.selectStays, .stay, query, limit: limit, [time, below])
        return found + ended
    }

    /// Returns a number above the ID of every case that was created before `time`. The IDs of a
    /// burst run ahead of the clock, so it leaves a minute to spare.
    private static func firstID(after time: Int64) -> Int64 {
        let later = Timestamp(rawValue: time) + TimeSpan.seconds(60)
        guard let last = CaseID(rawValue: (1 << 60) - 1), later < last.madeAt else { return .max }
        return Int64(CaseID.next(after: nil, at: later, in: ShardID(0)).rawValue)
    }
}

extension StatisticsGroup {
    /// True if a fact has this filter's queue, team, agent and channel.
    fileprivate func includes(_ fact: CountedFact) -> Bool {
        func fits(_ wanted: String?, _ name: String) -> Bool {
            wanted?.hasSameBytes(as: name) ?? true
        }
        let place = fact.milestone
        return fits(queue?.rawValue, place.queue.rawValue)
            && fits(team?.rawValue, place.team.rawValue)
            && fits(agent?.rawValue, place.agent?.rawValue ?? "")
            && (channel == nil || channel == fact.channel)
    }
}
