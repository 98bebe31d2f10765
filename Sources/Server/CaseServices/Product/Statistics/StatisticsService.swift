import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RPCServer

/// Implements `Report` and `ReportCases` of `casecluster.v1.Cases`: statistics in the cluster's time
/// zone, summed over all shards, and the cases behind them.
struct StatisticsService: Sendable {
    /// The maximum number of rows per response, chosen so that the response fits into one message.
    static let rowsMax = 10_000

    static let tooMany = WireError(
        RequestError("days", "gives over \(rowsMax) rows: ask for fewer days or fewer groupings")
    )

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.report, calling: report)
        context.serve(&router, CasesMethods.reportCases) { try await cases($0, by: $1) }
    }

    private func cases(
        _ request: ReportCasesRequest,
        by actor: Actor
    ) async throws -> ReportCasesResponse {
        guard actor.role == .supervisor || actor.role == .reviewer else {
            throw WireError.forbidden(actor.role, needs: "a supervisor or a reviewer")
        }
        let zone = ZoneFiles.rules(named: context.system.machine.state.settings.timeZone) ?? .utc
        let plan = try CountedPlan(
            request,
            zone: zone,
            now: context.clock.now(),
            shardCount: context.shards.count
        )
        let shards = try await context.queryAll(ReadCounted(caller: actor, query: plan.query))
        return plan.page(from: shards)
    }

    private func requireReader(_ actor: Actor) throws(WireError) {
        guard [.supervisor, .reviewer].contains(actor.role) || context.isAdmin(actor) else {
            throw .forbidden(actor.role, needs: "a supervisor, a reviewer or an admin")
        }
    }

    @Sendable
    private func report(_ request: ReportRequest, _ reply: MessageReply<CaseReport>) {
        context.answering(reply) { actor throws(WireError) in
            try requireReader(actor)
            let name = context.system.machine.state.settings.timeZone
            let zone = ZoneFiles.rules(named: name) ?? .utc
            let plan = try ReportPlan(request, zone: zone, now: context.clock.now())
            context.queryAll(plan.query, for: reply.context) { result in
                reply.answer(result) { shards throws(WireError) in
                    var report = try plan.report(from: shards)
                    report.timeZone = name
                    return report
                }
            }
        }
    }
}

extension ReadReport: ShardQuery {
    func read(_ shard: ShardReader) throws -> Answer {
        try Answer(series: rows(series, shard), groups: groups.map { try rows($0, shard) } ?? [])
    }

    private func rows(_ query: StatisticsQuery, _ shard: ShardReader) throws -> [StatisticsRow] {
        guard let found = try shard.statistics(query, groupsMax: StatisticsService.rowsMax) else {
            throw StatisticsService.tooMany
        }
        return found.map { StatisticsRow(group: $0, statistics: $1) }
    }
}

extension StatisticsRow {
    /// Sums the shards' rows, and converts the backlog's changes into its size at the end of each
    /// period, working backwards from the present size. The last period must reach the present.
    static func sum(
        _ rows: some Sequence<StatisticsRow>,
        periods: Int
    ) -> [StatisticsGroup: CaseStatistics] {
        var all: [StatisticsGroup: CaseStatistics] = [:]
        // A group without a present backlog has no row for it, but may have had a backlog before.
        var present: [StatisticsGroup: Backlog] = [:]
        for row in rows {
            var group = row.group
            if group.period < periods { all[group, default: CaseStatistics()].add(row.statistics) }
            let backlog = group.period < periods ? Backlog() : row.statistics.backlog
            group.period = periods
            present[group, default: Backlog()].add(backlog)
        }
        for (var group, var backlog) in present {
            for period in (0..<periods).reversed() {
                group.period = period
                let change = all[group]?.backlog
                guard change != nil || backlog != Backlog() else { continue }
                all[group, default: CaseStatistics()].backlog = backlog
                backlog.add(change ?? Backlog(), times: -1)
            }
        }
        return all
    }
}

extension Metrics {
    init(_ group: StatisticsGroup, _ figures: CaseStatistics, day: String) {
        self.init()
        self.day = day
        queue = group.queue?.rawValue ?? ""
        team = group.team?.rawValue ?? ""
        agent = group.agent?.rawValue ?? ""
        channel = group.channel
        tag = group.tag ?? ""
        created = UInt64(max(0, figures.created))
        resolved = figures.resolved
        resolvedByAI = figures.resolvedByAI
        closed = figures.closed
        reopened = figures.reopened
        firstContactResolutions = figures.firstContactResolutions
        noReplyNeeded = figures.noReplyNeeded
        ratingCount = figures.ratingCount
        ratingSum = figures.ratingSum
        satisfied = figures.satisfied
        slaTargets = figures.slaTargets
        slaMet = figures.slaMet
        firstResponseTime = Durations(figures.firstResponseTime)
        resolutionTime = Durations(figures.resolutionTime)
        firstResponseBusinessTime = Durations(figures.firstResponseBusinessTime)
        resolutionBusinessTime = Durations(figures.resolutionBusinessTime)
        replies = figures.replies
        missedCalls = figures.missedCalls
        reviews = figures.reviews
        reviewRatingSum = figures.reviewRatingSum
        // Clamp the backlog counts to zero. They are summed over shards that are read at different
        // times, so they can be negative.
        unassigned = UInt64(clamping: figures.backlog.unassigned)
        open = UInt64(clamping: figures.backlog.open)
        pending = UInt64(clamping: figures.backlog.pending)
    }

    static func precedes(_ left: Metrics, _ right: Metrics) -> Bool {
        left.sortKey.lexicographicallyPrecedes(right.sortKey)
    }

    private var sortKey: [String] { [day, queue, team, agent, "\(channel?.rawValue ?? 0)", tag] }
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
