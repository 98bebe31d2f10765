import ArgumentParser
import CaseClient
import CaseLabels
import Translations

struct StatsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats",
        abstract: "Show a period's metrics: cases, response times, SLAs and CSAT.",
        discussion: """
            The numbers are those of the desk's Reports. Days follow the cluster's time zone, and \
            weeks begin on Monday. Without a period, shows the last 7 days. Needs a supervisor's, \
            a reviewer's or an admin's token.

            EXAMPLES
              casectl stats
              casectl stats --period last-week --group-by queue
              casectl stats --period last-30-days --busiest-hours
              casectl stats --from 2026-03-01 --to 2026-03-31 --queue billing -o json
              casectl stats --days 30 --group-by day --group-by agent
              casectl stats --days 365 --csv > year.csv
              casectl stats --period this-month --queue billing --cases sla-missed
            """
    )

    /// A value of `--group-by`.
    enum Grouping: Equatable {
        case interval(ReportInterval)
        case dimension(Dimension)

        @Sendable static func parse(_ text: String) throws -> Grouping {
            if let interval = ReportInterval(label: text) { return .interval(interval) }
            if let dimension = Dimension(label: text) { return .dimension(dimension) }
            throw ValidationError(
                "'\(text)' is none of \(Dimension.choices), \(ReportInterval.choices)"
            )
        }
    }

    @Option(help: "A period by its name.")
    var period: ReportPeriod?

    @Option(help: "The period as a number of days, including today.")
    var days: UInt32?

    @Option(help: "The period's first day, such as 2026-03-01.")
    var from: String?

    @Option(help: "The period's last day. Default: today.")
    var to: String?

    @Option(
        help: """
            A row for each queue, team, agent, channel or tag, slowest first, or for each hour, \
            day, week or month. If repeated: a row for each interval and combination.
            """,
        transform: Grouping.parse
    )
    var groupBy: [Grouping] = []

    @Option(help: "Only this queue.")
    var queue = ""

    @Option(help: "Only this team.")
    var team = ""

    @Option(help: "Only this agent.")
    var agent = ""

    @Option(help: "Only this channel: \(CaseChannel.choices).", transform: CaseChannel.parse)
    var channel: CaseChannel?

    @Option(help: "Only cases with this tag.")
    var tag = ""

    @Flag(help: "Show only the whole period's numbers.")
    var total = false

    @Flag(help: "Show the new cases in each hour of the week, on average.")
    var busiestHours = false

    @Option(
        help: "List the cases behind a count: \(ReportCount.choices). Not for admins.",
        transform: ReportCount.parse
    )
    var cases: ReportCount?

    @Flag(help: "With --cases: only what counts for no agent.")
    var withoutAgent = false

    @Option(help: "With --cases: only this day of each week, from 1 for Monday to 7.")
    var weekday: UInt32?

    @Option(help: "With --cases: only this hour of each day, from 0 to 23.")
    var hour: UInt32?

    @Flag(help: "Print comma-separated values, for a spreadsheet.")
    var csv = false

    @OptionGroup var global: GlobalOptions

    private var dimensions: [Dimension] {
        groupBy.compactMap { if case .dimension(let dimension) = $0 { dimension } else { nil } }
    }

    private var intervals: [ReportInterval] {
        groupBy.compactMap { if case .interval(let interval) = $0 { interval } else { nil } }
    }

    func validate() throws {
        guard [period != nil, days != nil, from != nil].count(where: \.self) <= 1 else {
            throw ValidationError("--period, --days and --from exclude each other")
        }
        if to != nil, from == nil { throw ValidationError("--to needs --from") }
        if let days, !(1...ClosedRange<ReportDay>.lengthMax).contains(Int(days)) {
            throw ValidationError("--days: from 1 to \(ClosedRange<ReportDay>.lengthMax)")
        }
        guard [!groupBy.isEmpty, total, busiestHours, cases != nil].count(where: \.self) <= 1 else {
            throw ValidationError(
                "--group-by, --total, --busiest-hours and --cases exclude each other"
            )
        }
        if cases == nil, withoutAgent || weekday != nil || hour != nil {
            throw ValidationError("--without-agent, --weekday and --hour need --cases")
        }
        if busiestHours, !agent.isEmpty {
            throw ValidationError("--busiest-hours counts new cases, which have no --agent yet")
        }
        if intervals.count > 1 {
            throw ValidationError("--group-by takes one of hour, day, week and month")
        }
    }

    func run(_ session: Session) async throws {
        let output = StatsOutput(session: session, isCSV: csv)
        let request = try await self.request(session)
        if cases != nil { return try await list(request, output) }
        let report = try await session.client.cases.report(request).attributed(to: request)
        if groupBy.count > 1 {
            let keys = ReportCSV.Key.series(report.interval) + dimensions.map { .group($0) }
            try output.write(report.groups, keys: keys)
        } else if busiestHours {
            try output.write(BusiestHours(report), of: report)
        } else if total {
            try output.writeTotal(of: report)
        } else if let dimension = dimensions.first {
            let rows = Metric.resolutionAverage.ranking(report.groups)
            try output.write(rows, keys: [.group(dimension)], below: report.heading)
        } else {
            let keys = ReportCSV.Key.series(report.interval)
            try output.write(report.series, keys: keys, below: report.overview)
        }
    }

    private func list(_ report: ReportRequest, _ output: StatsOutput) async throws {
        var request = ReportCasesRequest()
        request.report = report
        request.count = cases
        request.withoutAgent = withoutAgent
        request.weekday = weekday ?? 0
        request.hour = hour
        request.pageSize = 500
        try await output.writeCases { token in
            request.pageToken = token
            let page = try await output.session.client.cases.reportCases(request)
            return (page.cases, page.nextPageToken)
        }
    }

    private func request(_ session: Session) async throws -> ReportRequest {
        var request = ReportRequest.with {
            ($0.queue, $0.team, $0.agent, $0.channel, $0.tag) = (queue, team, agent, channel, tag)
            $0.interval = intervals.first
            if groupBy.count > 1 { $0.seriesBy = dimensions } else { $0.groupBy = dimensions.first }
        }
        guard period != nil || from != nil else {
            (request.days, request.interval) = (days ?? 7, request.interval ?? .day)
            return request
        }
        let present = try await session.client.cases.report(.ofToday)
        guard let today = present.days?.upperBound else {
            throw Failure(.internalError, "the cluster's report has no dates")
        }
        do throws(PeriodError) {
            let days =
                if let period { period.days(today: today) } else {
                    try ClosedRange(from: from ?? "", to: to ?? "", today: today, .english)
                }
            (request.firstDay, request.lastDay) = ("\(days.lowerBound)", "\(days.upperBound)")
        } catch {
            throw Failure(.badInput, "--\(error.field): \(error.message)")
        }
        return request
    }
}

extension ReportPeriod: ExpressibleByArgument {}
