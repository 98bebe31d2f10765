import ArgumentParser
import CaseClient

struct StatsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats",
        abstract: "Show daily statistics: cases, response times and ratings.",
        discussion: """
            Days follow the cluster's time zone. Times are measured from a case's creation and \
            reported on the day of the response or resolution. The backlog is the number of unresolved \
            cases at the end of the day (for today: now). Needs a supervisor's, a reviewer's or an \
            admin's token.

            EXAMPLES
              casectl stats
              casectl stats --days 30 --by queue --by agent
              casectl stats --days 365 --csv > year.csv
            """
    )

    @Option(help: "The number of days to show, including today.")
    var days: UInt32 = 7

    @Option(
        help: "Break each day down by queue, team, agent or channel. Repeatable.",
        transform: StatisticsDimension.parse
    )
    var by: [StatisticsDimension] = []

    @Flag(help: "Print comma-separated values, for a spreadsheet.")
    var csv = false

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let rows = try await session.client.cases.statistics(days: days, by: by)
        guard !csv else { return try Terminal.write(Statistics.csv(rows, by)) }
        var table = Table(
            ["DAY"] + by.map { $0.label.uppercased() } + [
                "CREATED", "RESOLVED", "CLOSED", "REOPENED", "BACKLOG", "FIRST CONTACT",
                "FIRST RESPONSE", "RESOLUTION", "CSAT", "SLA MET", "BY AI AGENT",
            ]
        )
        for row in rows { table.add([row.day] + by.map(row.part) + row.cells) }
        var lines = ""
        if by.isEmpty, let now = rows.last {
            lines = "now: \(now.waiting) unassigned, \(now.open) open, \(now.pending) pending\n\n"
            if rows.count > 1 {
                lines = """
                    created \(Self.sparkline(rows.map(\.created)))
                    backlog \(Self.sparkline(rows.map(\.backlog)))
                    \(lines)
                    """
            }
        }
        switch session.format {
        case .table: try Terminal.write(lines + table.text)
        case .json: for row in rows { try Terminal.write(row.json(by: by).text + "\n") }
        }
    }

    /// Draws one bar per day, scaled to the highest value.
    private static func sparkline(_ values: [UInt64]) -> String {
        let bars = Array("▁▂▃▄▅▆▇█")
        let highest = max(1, values.max() ?? 1)
        return String(values.map { bars[Int($0 * UInt64(bars.count - 1) / highest)] })
    }
}

extension Statistics {
    fileprivate var backlog: UInt64 { waiting + open + pending }

    fileprivate func part(_ part: StatisticsDimension) -> String {
        switch part {
        case .queue: queue
        case .team: team
        case .agent: agent
        case .channel: channel.label
        case .tag: tag
        }
    }

    fileprivate var cells: [String] {
        [
            "\(created)", "\(resolved)", "\(closed)", "\(reopened)", "\(backlog)",
            closed <= resolvedByAI ? "" : "\(solvedAtOnce * 100 / (closed - resolvedByAI)) %",
            firstAnswer.words, solution.words,
            surveys == 0
                ? "" : "\(ratings * 10 / surveys / 10).\(ratings * 10 / surveys % 10) (\(surveys))",
            promised == 0 ? "" : "\(inTime * 100 / promised) %", "\(resolvedByAI)",
        ]
    }

    fileprivate func json(by parts: [StatisticsDimension]) -> JSONValue {
        ["day": day] + .object(parts.map { .init($0.label, .string(part($0))) }) + json
    }

    /// Formats the rows as CSV with a header line. Names are quoted because they may contain commas
    /// (RFC 4180).
    fileprivate static func csv(_ rows: [Statistics], _ parts: [StatisticsDimension]) -> String {
        let header = ["day"] + parts.map(\.label) + Statistics().json.members.map(\.name)
        let lines = rows.map { row in
            let names = parts.map { "\"\(row.part($0).replacing("\"", with: "\"\""))\"" }
            return ([row.day] + names + row.json.members.map(\.value.text)).joined(separator: ",")
        }
        return ([header.joined(separator: ",")] + lines).joined(separator: "\n") + "\n"
    }
}

extension Durations {
    /// The median and the 90th percentile as text, such as `12 min, 90 % 3 h`.
    fileprivate var words: String {
        count == 0 ? "" : "\(Times.length(medianMs)), 90 % \(Times.length(p90Ms))"
    }
}
