import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC

/// Implements `casecluster.v1.Cases/Figures`: daily statistics in the cluster's time zone, summed
/// over all shards.
struct StatisticsService: Sendable {
    /// The maximum number of days per response.
    static let daysMax: UInt32 = 366
    /// The maximum number of rows per response, chosen so that the response fits into one message.
    static let rowsMax = 10_000

    static let tooMany = WireError(
        RequestError("days", "gives over \(rowsMax) rows: ask for fewer days or fewer groupings")
    )

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.figures, calling: figures)
    }

    @Sendable
    private func figures(_ request: FiguresRequest, _ reply: MessageReply<FiguresResponse>) {
        context.answering(reply) { actor throws(WireError) in
            guard [.supervisor, .reviewer].contains(actor.role) || context.isAdmin(actor) else {
                throw .forbidden(actor.role, needs: "a supervisor, a reviewer or an admin")
            }
            guard request.days <= Self.daysMax else {
                throw WireError.invalid("days", "must be at most \(Self.daysMax)")
            }
            var parts: [StatisticsQuery.Part] = []
            for (sortKey, part) in request.by.enumerated() {
                guard let part = StatisticsQuery.Part(rawValue: UInt8(clamping: part.rawValue))
                else {
                    throw WireError.invalid("by[\(sortKey)]", "is not known here")
                }
                if !parts.contains(part) { parts.append(part) }
            }
            let zone = ZoneFiles.rules(named: context.system.machine.state.settings.zone) ?? .utc
            let days = zone.days(Int(max(1, request.days)), through: context.clock.now())
            let bounds = days.map { $0.start.rawValue / StatisticsKey.quarterMilliseconds }
            let query = StatisticsQuery(bounds: bounds, parts: parts)
            context.queryAll(ReadStatistics(query), for: reply.context) { result in
                reply.answer(result) { shards throws(WireError) in
                    var all: [StatisticsGroup: CaseStatistics] = [:]
                    for row in shards.joined() {
                        all[row.group, default: CaseStatistics()].add(row.figures)
                    }
                    all.countBacklog(periods: bounds.count - 1)
                    guard all.count <= Self.rowsMax else { throw Self.tooMany }
                    let rows = all.map { group, figures in
                        let row = Statistics(group, figures, day: days[group.period].name)
                        return (sortKey: row.sortKey, row: row)
                    }
                    return .with { $0.rows = rows.sorted { $0.sortKey < $1.sortKey }.map(\.row) }
                }
            }
        }
    }
}

extension ReadStatistics: ShardQuery {
    func read(_ shard: ShardReader) throws -> [StatisticsRow] {
        guard let found = try shard.statistics(query, groupsMax: StatisticsService.rowsMax) else {
            throw StatisticsService.tooMany
        }
        return found.map { StatisticsRow(group: $0.key, figures: $0.value) }
    }
}

extension [StatisticsGroup: CaseStatistics] {
    /// Converts backlog deltas into absolute sizes. Starts from the current size and works
    /// backwards to compute the size at the end of each period.
    fileprivate mutating func countBacklog(periods: Int) {
        for (now, figures) in self where now.period == periods {
            self[now] = nil
            var backlog = figures.backlog
            for period in (0..<periods).reversed() {
                var group = now
                group.period = period
                let change = self[group]?.backlog
                guard change != nil || backlog != Backlog() else { continue }
                self[group, default: CaseStatistics()].backlog = backlog
                backlog.add(change ?? Backlog(), times: -1)
            }
        }
    }
}

extension Statistics {
    fileprivate init(_ group: StatisticsGroup, _ figures: CaseStatistics, day: String) {
        self.init()
        self.day = day
        queue = group.queue?.rawValue ?? ""
        team = group.team?.rawValue ?? ""
        agent = group.agent?.rawValue ?? ""
        channel = group.channel
        created = UInt64(max(0, figures.created))
        resolved = figures.resolved
        resolvedByAI = figures.resolvedByAI
        closed = figures.closed
        reopened = figures.reopened
        solvedAtOnce = figures.solvedAtOnce
        thanks = figures.thanks
        surveys = figures.surveys
        ratings = figures.ratings
        promised = figures.promised
        inTime = figures.inTime
        firstAnswer = Durations(figures.firstAnswer)
        solution = Durations(figures.solution)
        // Clamp the backlog counts to zero. They are summed over shards that are read at different
        // times, so they can be negative.
        waiting = UInt64(clamping: figures.backlog.waiting)
        open = UInt64(clamping: figures.backlog.open)
        pending = UInt64(clamping: figures.backlog.pending)
    }

    fileprivate var sortKey: [String] { [day, queue, team, agent, "\(channel?.rawValue ?? 0)"] }
}

extension Durations {
    fileprivate init(_ sketch: DurationSketch) {
        self.init()
        count = sketch.count
        averageMs = UInt64(sketch.average?.milliseconds ?? 0)
        medianMs = UInt64(sketch.percentile(50)?.milliseconds ?? 0)
        p90Ms = UInt64(sketch.percentile(90)?.milliseconds ?? 0)
    }
}

extension [String] {
    fileprivate static func < (left: [String], right: [String]) -> Bool {
        left.lexicographicallyPrecedes(right)
    }
}
