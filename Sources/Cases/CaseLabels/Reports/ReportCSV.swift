import CaseAPI
import Translations

/// A report's tables as comma-separated values (RFC 4180). They are the same in every language.
package enum ReportCSV {
    /// A column that names a row.
    package struct Key {
        package let name: String
        package let text: (Metrics) -> String

        package static var day: Key { Key(name: "day") { $0.day } }
        package static var hour: Key { Key(name: "hour") { "\($0.hour)" } }

        package static func group(_ dimension: Dimension) -> Key {
            Key(name: dimension.label) { $0.name(in: dimension) }
        }

        /// The columns that name a point of a series.
        package static func series(_ interval: ReportInterval?) -> [Key] {
            interval == .hour ? [day, hour] : [day]
        }
    }

    package static func table(
        _ rows: [Metrics],
        keys: [Key],
        metrics: [Metric] = Metric.allCases
    ) -> String {
        let lines = rows.map { row in
            keys.map { cell($0.text(row)) } + metrics.map { $0.unit.plain($0.value(in: row)) }
        }
        return text([keys.map(\.name) + metrics.map(\.rawValue)] + lines)
    }

    package static func table(_ hours: BusiestHours) -> String {
        let lines = hours.averages.enumerated().flatMap { day, averages in
            averages.enumerated().map {
                [Language.english.weekday(day), "\($0)", MetricUnit.average.plain($1)]
            }
        }
        return text([["weekday", "hour", "created_average"]] + lines)
    }

    /// The first line of a list of cases.
    package static let casesHeader = """
        number,title,status,customer,time,queue,agent,channel,sla_target,sla_met,rating,comment,\
        seconds,business_seconds

        """

    /// Returns the lines of one page of cases. One that is erased or hidden has no number.
    package static func lines(_ cases: [CountedCase]) -> String {
        func seconds(_ milliseconds: UInt64?) -> String {
            MetricUnit.seconds.plain(milliseconds.map { Double($0) / 1_000 })
        }
        let rows = cases.map { line -> [String] in
            let number = line.id == nil ? "" : line.number.digits
            let status = line.isErased ? "erased" : line.status?.label ?? ""
            let met = line.target == nil ? "" : line.isMet ? "yes" : "no"
            let rating = line.rating == 0 ? "" : String(line.rating)
            let (channel, target) = (line.channel?.label ?? "", line.target?.label ?? "")
            let cells: [String] = [
                number, line.title, status, line.customer, line.localTime, line.queue, line.agent,
                channel, target, met, rating, line.comment, seconds(line.durationMs),
                seconds(line.businessMs),
            ]
            return cells.map(cell)
        }
        return text(rows)
    }

    /// Quotes a text where needed. A spreadsheet would run a text that begins like a formula, so
    /// such a text gets an apostrophe first. Some spreadsheets split at semicolons or tabs.
    static func cell(_ text: String) -> String {
        let first = text.unicodeScalars.first { !$0.properties.isWhitespace }
        let isFormula = first.map { "=+-@＝＋－＠".unicodeScalars.contains($0) } ?? false
        guard isFormula || text.utf8.contains(where: ",;\"\t\r\n".utf8.contains) else {
            return text
        }
        var quoted = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            if scalar == "\"" { quoted.append(scalar) }
            quoted.append(scalar)
        }
        return "\"\(isFormula ? "'" : "")\(String(quoted))\""
    }

    private static func text(_ lines: [[String]]) -> String {
        lines.map { $0.joined(separator: ",") + "\n" }.joined()
    }
}

extension Metrics {
    /// The name of the row's group. Empty for cases without an agent.
    package func name(in dimension: Dimension) -> String {
        switch dimension {
        case .queue: queue
        case .team: team
        case .agent: agent
        case .channel: channel.label
        case .tag: tag
        }
    }
}
