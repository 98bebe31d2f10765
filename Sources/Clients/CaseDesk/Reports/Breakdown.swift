import CaseClient
import CaseLabels
import Translations
import WebPages

/// A report's table by queue, agent, channel or tag, with the slowest first.
struct Breakdown: Component {
    /// The most rows on the page. The CSV file has all of them.
    static let rowsMax = 100
    private static let metrics: [Metric] = [
        .resolutionAverage, .responseAverage, .created, .replies, .resolved, .firstContact,
        .reopened, .slaMet, .csat, .review, .missedCalls, .unassigned, .open, .pending,
    ]

    let address: ReportAddress
    let scope: CountScope
    let names: ReportNames
    let groups: [Metrics]

    private var t: Language { names.t }

    /// The group with the longest time. Nil unless at least two groups have one to compare.
    private func slowest(in metric: Metric) -> Metrics? {
        let measured = groups.filter { metric.value(in: $0) != nil && !name(of: $0).isEmpty }
        return measured.count > 1 ? metric.ranking(measured).first : nil
    }

    private func title(of row: Metrics) -> String {
        names.title(of: name(of: row), in: address.by)
    }

    private func name(of row: Metrics) -> String { row.name(in: address.by) }

    var html: HTML {
        let tabs = ReportAddress.dimensions.filter(address.offers).map {
            ReportPage.choice(
                heading($0),
                "\(address.grouping(by: $0).path)#breakdown",
                isCurrent: $0 == address.by
            )
        }
        let cut: HTML? =
            groups.count > Self.rowsMax
            ? #"<p class="soft">\#(t("The \(Self.rowsMax) slowest of \(groups.count). The CSV file has all."))</p>"#
            : nil
        let note = t(
            "Slowest first, by average resolution time. Choose a name for its own report, or a number for its cases."
        )
        return """
            <section id="breakdown"><header><h2>\(t("Breakdown"))</h2>\
            <nav class="periods" aria-label="\(t("Breakdown"))" data-commands="\(t("Breakdown"))">\(tabs)</nav></header>\
            <p class="soft">\(note)</p>\(table)\(cut)\
            \(groups.isEmpty ? nil : Chart.download(t, address.csv("breakdown"), of: heading(address.by)))</section>
            """
    }

    private func heading(_ dimension: Dimension) -> String {
        switch dimension {
        case .queue, .team: t("By queue")
        case .agent: t("By agent")
        case .channel: t("By channel")
        case .tag: t("By tag")
        }
    }

    private func isShown(_ metric: Metric) -> Bool {
        let isOfAgents = address.by == .agent || address.filters[.agent] != nil
        switch metric {
        case .created: return !isOfAgents
        case .missedCalls: return !isOfAgents && groups.contains { $0.missedCalls > 0 }
        case .replies: return address.by != .tag && address.filters[.tag] == nil
        case .review: return isOfAgents
        default: return true
        }
    }

    /// Returns a time's counterpart in business hours, unless the two are the same in all groups.
    private func business(of metric: Metric) -> Metric? {
        guard let business = metric.inBusinessHours else { return nil }
        return groups.contains { business.value(in: $0) != metric.value(in: $0) } ? business : nil
    }

    private func columnTitle(_ metric: Metric) -> String {
        if metric == .pending { return t("Pending or parked") }
        guard business(of: metric) != nil else { return metric.title(t) }
        return t("\(metric.title(t)) (business hours)")
    }

    private var table: Table {
        let rows = Metric.resolutionAverage.ranking(groups).prefix(Self.rowsMax)
        let metrics = Self.metrics.filter(isShown)
        let titles = metrics.map(columnTitle)
        let columns = metrics.map { cells($0, Array(rows)) }
        return Table(
            label: heading(address.by),
            columns: [.init(title: t.word(for: address.by))]
                + zip(titles, metrics).map { .init(title: $0, isNumber: $1.unit != .seconds) },
            rows: rows.enumerated().map { index, row in [link(to: row)] + columns.map { $0[index] }
            },
            empty: t("No data for this period. Samples are not counted.")
        )
    }

    private func link(to row: Metrics) -> HTML {
        guard !name(of: row).isEmpty else { return "\(title(of: row))" }
        return
            #"<a class="link" href="\#(address.narrowed(to: name(of: row)).path)">\#(title(of: row))</a>"#
    }

    private func number(_ metric: Metric, _ row: Metrics) -> HTML {
        scope.row(name(of: row), in: address.by).number(metric, in: row, t)
    }

    /// A time has a bar, and the longest one a word too. Its part in business hours stands below it.
    private func cells(_ metric: Metric, _ rows: [Metrics]) -> [HTML] {
        guard metric.unit == .seconds else { return rows.map { number(metric, $0) } }
        let (longest, slowest) = (rows.compactMap(metric.value).max() ?? 0, slowest(in: metric))
        let inHours = business(of: metric)
        return rows.map { row -> HTML in
            guard let value = metric.value(in: row) else { return "\(MetricUnit.unmeasured)" }
            let mark: HTML? =
                row == slowest ? #"<small class="late">\#(t("Slowest"))</small>"# : nil
            let below = inHours.map { "<small>(\($0.text(in: row, t)))</small>" as HTML }
            return """
                <span class="row"><progress class="\(mark == nil ? "" : "full")" max="\(max(1, Int(longest)))" \
                value="\(Int(value))" aria-hidden="true"></progress>\(number(metric, row))\(mark)</span>\(below)
                """
        }
    }
}
