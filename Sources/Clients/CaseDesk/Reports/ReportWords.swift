import CaseClient
import CaseLabels
import Translations

/// The display names of a report's groups.
struct ReportNames {
    let t: Language
    private let titles: [Dimension: [String: String]]

    init(t: Language, queues: [Queue], people: [User]) {
        self.t = t
        let staff = people.filter { [.agent, .supervisor, .aiAgent].contains($0.role) }
        let all: [Dimension: [(String, String)]] = [
            .queue: queues.map { ($0.name, $0.title) },
            .agent: staff.map { ($0.name, t.staffName($0.title)) },
            .channel: CaseChannel.allCases.map { ($0.label, t.word(for: $0)) },
        ]
        titles = all.mapValues { Dictionary($0) { first, _ in first } }
    }

    /// A queue or an agent that has been removed keeps its bare name.
    func title(of name: String, in dimension: Dimension) -> String {
        name.isEmpty && dimension == .agent ? t("No agent") : titles[dimension]?[name] ?? name
    }

    /// Names each filter of a report, as in `Queue: Billing`.
    func filters(of address: ReportAddress) -> [String] {
        ReportAddress.dimensions.compactMap { dimension in
            address.filters[dimension].map {
                "\(t.word(for: dimension)): \(title(of: $0, in: dimension))"
            }
        }
    }

    /// The choices of a filter. They include the chosen one, even if it has been removed.
    func options(_ dimension: Dimension, chosen: String) -> [Field.Option] {
        let names = Set(titles[dimension, default: [:]].keys).union([chosen]).subtracting([""])
        let options = names.map { (value: $0, label: title(of: $0, in: dimension)) }
        return [("", t("All"))] + options.sorted { ($0.label, $0.value) < ($1.label, $1.value) }
    }
}

extension Language {
    func word(for dimension: Dimension) -> String {
        switch dimension {
        case .queue: self("Queue")
        case .team: self("Team")
        case .agent: self("Agent")
        case .channel: self("Channel")
        case .tag: self("Tag")
        }
    }

    func word(for interval: ReportInterval?) -> String {
        switch interval {
        case .hour: self("Hour")
        case .day, nil: self("Day")
        case .week: self("Week beginning")
        case .month: self("Month")
        }
    }

    /// Formats a period like `14 Dec – 20 Dec 2026`.
    func text(of days: ClosedRange<ReportDay>) -> String {
        let (first, last) = (days.lowerBound, days.upperBound)
        if first == last { return "\(weekday(last.weekday)) \(date(last)) \(last.year)" }
        return
            "\(date(first))\(first.year == last.year ? "" : " \(first.year)") – \(date(last)) \(last.year)"
    }

    /// Names a point of a series, for a chart's axis and for its table.
    func labels(of point: Metrics, in report: CaseReport) -> (short: String, whole: String) {
        guard let day = ReportDay(point.day) else { return (point.day, point.day) }
        switch report.interval {
        case .hour:
            let clock = BusiestHours.clock(Int(point.hour))
            guard report.firstDay != report.lastDay else { return (clock, clock) }
            return (point.hour == 0 ? date(day) : clock, "\(date(day)) \(clock)")
        case .day, nil:
            let name = String(weekday(day.weekday).prefix(3))
            return (
                report.series.count <= 7 ? "\(name) \(day.day)" : date(day), "\(name) \(date(day))"
            )
        case .week: return (date(day), "\(date(day)) \(day.year)")
        case .month: return (month(day), "\(month(day)) \(day.year)")
        }
    }

    private func date(_ day: ReportDay) -> String {
        self("\(day.day) \(month(day))", context: "day and month")
    }

    private func month(_ day: ReportDay) -> String {
        let names = [
            Phrase("Jan"), Phrase("Feb"), Phrase("Mar"), Phrase("Apr"), Phrase("May"),
            Phrase("Jun"),
            Phrase("Jul"), Phrase("Aug"), Phrase("Sep"), Phrase("Oct"), Phrase("Nov"),
            Phrase("Dec"),
        ]
        return self(names[day.month - 1])
    }
}
