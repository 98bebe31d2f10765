import CaseClient
import CaseLabels
import Translations

/// Prints the tables of `casectl stats` as text, JSON or CSV.
struct StatsOutput {
    private static let columns: [(title: String, metric: Metric)] = [
        ("CREATED", .created), ("RESOLVED", .resolved), ("REOPENED", .reopened),
        ("BACKLOG", .backlog), ("AVG RESOLUTION", .resolutionAverage),
        ("AVG FIRST RESPONSE", .responseAverage), ("FIRST CONTACT", .firstContact),
        ("SLA MET", .slaMet), ("CSAT", .csat), ("BY AI AGENT", .resolvedByAI),
        ("REPLIES", .replies),
    ]

    let session: Session
    let isCSV: Bool

    /// Writes a line for each row. Only the text has the `heading`.
    func write(_ rows: [Metrics], keys: [ReportCSV.Key], below heading: String = "") throws {
        guard !isCSV else { return try Terminal.write(ReportCSV.table(rows, keys: keys)) }
        guard session.format == .table else {
            for row in rows { try Terminal.write(row.jsonWithMetrics.text + "\n") }
            return
        }
        var table = Table(keys.map { $0.name.uppercased() } + Self.columns.map(\.title))
        for row in rows {
            table.add(
                keys.map { $0.text(row) } + Self.columns.map { $0.metric.text(in: row, .english) }
            )
        }
        try Terminal.write(heading + table.text)
    }

    /// Writes a list of cases. `read` takes a page's token, and returns its lines and the next token.
    func writeCases(_ read: (String) async throws -> ([CountedCase], String)) async throws {
        var table = Table("CASE", "TIME", "QUEUE", "AGENT", "TITLE", "DETAILS")
        var token = ""
        repeat {
            let (lines, next) = try await read(token)
            if isCSV {
                let header = token.isEmpty ? ReportCSV.casesHeader : ""
                try Terminal.write(header + ReportCSV.lines(lines))
            } else if session.format == .table {
                for line in lines { table.add(line.cells) }
            } else {
                for line in lines { try Terminal.write(line.json.text + "\n") }
            }
            token = next
        } while !token.isEmpty
        if !isCSV, session.format == .table { try Terminal.write(table.text) }
    }

    func writeTotal(of report: CaseReport) throws {
        guard !isCSV else { return try Terminal.write(ReportCSV.table([report.total], keys: [])) }
        var table = Table("METRIC", "VALUE")
        for metric in Metric.allCases {
            table.add(metric.title(session.t), metric.text(in: report.total, session.t))
        }
        let period: JSONValue = ["first_day": report.firstDay, "last_day": report.lastDay]
        try session.show(period + report.total.jsonWithMetrics, report.heading + table.text)
    }

    func write(_ hours: BusiestHours, of report: CaseReport) throws {
        guard !isCSV else { return try Terminal.write(ReportCSV.table(hours)) }
        let names = (0..<7).map(Language.english.weekday)
        guard session.format == .table else {
            for (name, averages) in zip(names, hours.averages) {
                for (hour, average) in averages.enumerated() {
                    let line: JSONValue = [
                        "weekday": name, "hour": hour,
                        "created_average": MetricUnit.average.json(average),
                    ]
                    try Terminal.write(line.text + "\n")
                }
            }
            return
        }
        var table = Table(["HOUR"] + names.map { $0.prefix(3).uppercased() })
        for hour in 0..<24 {
            let cells = hours.averages.map { MetricUnit.average.text($0[hour], .english) }
            table.add([BusiestHours.clock(hour)] + cells)
        }
        let sentence = hours.sentence(session.t).map { "\($0)\n\n" } ?? ""
        try Terminal.write(report.heading + sentence + table.text)
    }
}

extension CaseReport {
    var heading: String { "\(firstDay) to \(lastDay), \(timeZone.isEmpty ? "UTC" : timeZone)\n\n" }

    /// The heading, the trends, and the present backlog.
    var overview: String {
        let trends = [Metric.created, .backlog].filter { _ in series.count > 1 }.map { metric in
            "\(metric.rawValue) \(Self.sparkline(series.map { metric.value(in: $0) ?? 0 }))\n"
        }
        return heading + trends.joined()
            + "now: \(now.unassigned) unassigned, \(now.open) open, \(now.pending) pending\n\n"
    }

    /// Draws a bar for each value, scaled to the highest.
    private static func sparkline(_ values: [Double]) -> String {
        let (bars, highest) = (Array("▁▂▃▄▅▆▇█"), max(1, values.max() ?? 1))
        return String(values.map { bars[Int($0 * Double(bars.count - 1) / highest)] })
    }
}

extension CountedCase {
    fileprivate var cells: [String] {
        guard id != nil else {
            return ["", localTime, queue, agent, isErased ? "(erased)" : "(not yours to read)", ""]
        }
        return [number.description, localTime, queue, agent, title, details]
    }

    private var details: String {
        func time(_ milliseconds: UInt64) -> String {
            MetricUnit.seconds.text(Double(milliseconds) / 1_000, .english)
        }
        if let target { return "\(target.label) \(isMet ? "met" : "missed")" }
        if let durationMs, let businessMs {
            return "\(time(durationMs)), \(time(businessMs)) in business hours"
        }
        return rating == 0 ? "" : "\(rating) of 5 \(comment)"
    }
}

extension Metrics {
    /// The cluster's counts, followed by the metrics that are derived from them.
    fileprivate var jsonWithMetrics: JSONValue {
        let counts = Set(json.members.map(\.name))
        let derived = Metric.allCases.filter { !counts.contains($0.rawValue) }
        return json + .object(derived.map { .init($0.rawValue, $0.unit.json($0.value(in: self))) })
    }
}

extension MetricUnit {
    fileprivate func json(_ value: Double?) -> JSONValue {
        value.map(rounded).map { Int64(exactly: $0).map(JSONValue.number) ?? .decimal($0) } ?? .null
    }
}
