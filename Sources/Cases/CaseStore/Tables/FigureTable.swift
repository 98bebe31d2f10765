import CaseModel
import GRDB
import Primitives

/// The shard's case statistics per quarter hour, queue, team, agent and channel.
struct FigureTable {
    private let select: PreparedStatement
    private let replace: PreparedStatement
    private let delete: PreparedStatement
    private let deleteOne: PreparedStatement

    private static let key = "quarter = ? AND queue = ? AND team = ? AND agent = ? AND channel = ?"

    init(_ db: Database) throws(StoreError) {
        select = try PreparedStatement(db, "SELECT figures FROM figures WHERE \(Self.key)")
        delete = try PreparedStatement(db, "DELETE FROM figures WHERE quarter < ?")
        deleteOne = try PreparedStatement(db, "DELETE FROM figures WHERE \(Self.key)")
        replace = try PreparedStatement(
            db,
            """
            INSERT OR REPLACE INTO figures (quarter, queue, team, agent, channel, figures)
            VALUES (?, ?, ?, ?, ?, ?)
            """
        )
    }

    /// Removes statistics that are too old to be queried.
    func remove(before quarter: Int64) throws(StoreError) {
        delete.bind(1, quarter)
        try delete.run()
    }

    /// Adds to the stored statistics. Removes the row if all its values become zero.
    func add(_ more: CaseFigures, _ key: FigureKey) throws(StoreError) {
        var figures = CaseFigures()
        bind(key, select)
        if try select.step() { figures = try select.value(0) }
        select.reset()
        figures.add(more)
        guard figures != CaseFigures() else {
            bind(key, deleteOne)
            return try deleteOne.run()
        }
        bind(key, replace)
        replace.bind(6, figures.encodedBytes)
        try replace.run()
    }

    private func bind(_ key: FigureKey, _ statement: PreparedStatement) {
        statement.bind(1, key.quarter)
        statement.bind(2, key.queue.rawValue)
        statement.bind(3, key.team.rawValue)
        statement.bind(4, key.agent?.rawValue ?? "")
        statement.bind(5, UInt64(key.channel.rawValue))
    }
}

extension ShardReader {
    /// Returns statistics grouped by period and by the requested dimensions, omitting groups
    /// without data. Returns nil if there are more than `groupsMax` groups.
    package func figures(
        _ query: FigureQuery,
        groupsMax: Int = .max
    ) throws(StoreError) -> [FigureGroup: CaseFigures]? {
        guard let first = query.bounds.first, let end = query.bounds.last else { return [:] }
        let select = try PreparedStatement(
            db,
            """
            SELECT quarter, queue, team, agent, channel, figures FROM figures
            WHERE quarter >= ? AND quarter < ? OR quarter = ?
            """
        )
        defer { select.reset() }
        select.bind(1, first)
        select.bind(2, end)
        select.bind(3, FigureKey.now)
        var found: [FigureGroup: CaseFigures] = [:]
        while try select.step() {
            let quarter = select.integer(0)
            let period = query.bounds.lastIndex { $0 <= quarter } ?? 0
            guard let channel = Channel(rawValue: UInt8(clamping: select.integer(4))) else {
                throw .corrupt(detail: "figures of an unknown channel")
            }
            let group = FigureGroup(
                period: period,
                queue: query.parts.contains(.queue) ? QueueID(select.text(1)) : nil,
                team: query.parts.contains(.team) ? TeamID(select.text(2)) : nil,
                agent: query.parts.contains(.agent) ? PrincipalID(select.text(3)) : nil,
                channel: query.parts.contains(.channel) ? channel : nil
            )
            found[group, default: CaseFigures()].add(try select.value(5))
            guard found.count <= groupsMax else { return nil }
        }
        return found
    }
}
