import CaseClient
import CaseLabels
import Translations
import WebPages

/// Shows the metrics of a period. Each number leads to its cases.
struct ReportPage {
    /// `previous` is the period to compare with, and `ratings` are the latest ones.
    typealias Results = (report: CaseReport, previous: CaseReport?, ratings: [CountedCase])

    private static let ratingsShown = 5
    private static let figures: [Metric] = [
        .created, .resolved, .reopened, .resolvedByAI, .backlog,
        .responseAverage, .responseMedian, .responseP90, .resolutionAverage, .firstContact,
        .slaMet, .csat, .review, .replies, .missedCalls,
    ]

    let session: Session
    let address: ReportAddress
    /// The query as it was sent, with its errors.
    let form: Form
    let names: ReportNames
    /// Nil if the form has errors.
    let results: Results?

    private var t: Language { session.t }
    private var whole: CountScope { CountScope(address, session) }

    var html: HTML {
        let periods = ReportPeriod.allCases.map {
            Self.choice($0.title(t), address.showing($0).path, isCurrent: $0 == address.period)
        }
        return Frame.page(
            t,
            in: .reports,
            title: t("Reports"),
            reader: session.me,
            body: Navigation(session: session, destination: .reports).body(
                t("Reports"),
                """
                <main class="page" id="reports"><header><h1>\(t("Reports"))</h1>\
                <nav class="periods" aria-label="\(t("Period"))" data-commands="\(t("Period"))">\(periods)</nav></header>
                <div class="scope">\(results.map(scope))\(filters)</div>\(results.map(content))</main>
                """
            )
        )
    }

    /// Renders one of several links, of which one is chosen.
    static func choice(_ title: String, _ path: String, isCurrent: Bool) -> HTML {
        let mark: HTML? = isCurrent ? #" aria-current="true""# : nil
        return #"<a href="\#(path)" data-command\#(mark)>\#(title)</a>"#
    }

    private func scope(_ results: Results) -> HTML {
        let zone: HTML =
            #"<span translate="no">\#(results.report.timeZone.isEmpty ? "UTC" : results.report.timeZone)</span>"#
        let compared = results.previous?.days.map {
            " · " + t("Previous period: \(t.text(of: $0))")
        }
        let chosen = names.filters(of: address).map { " · \($0)" }
        return """
            <p><b>\(t.text(of: address.days))\(chosen.joined())</b> <span class="soft">\(t.markup("Time zone: \(zone)"))\(compared ?? "")</span></p>\(limits)
            """
    }

    /// Says why numbers are missing.
    private var limits: [HTML] {
        let ofAgent = t(
            "New cases and missed calls have no agent, so they and the busiest hours are left out."
        )
        let ofTag = t("Replies are not counted by tag.")
        return [
            address.filters[.agent] == nil ? nil : ofAgent,
            address.filters[.tag] == nil ? nil : ofTag,
        ]
        .compactMap { $0.map { #"<p class="soft">\#($0)</p>"# } }
    }

    private var filters: HTML {
        var form = form
        if form.isValid {
            form.values["from"] = "\(address.days.lowerBound)"
            form.values["to"] = "\(address.days.upperBound)"
        }
        let dates = [("from", t("First day")), ("to", t("Last day"))].map {
            form.field($0, $1, .line("date"), attributes: #"max="\#(address.today.description)""#)
                .html
        }
        let choices = ReportAddress.dimensions.map { dimension in
            let options = names.options(dimension, chosen: form[dimension.label])
            let kind: Field.Kind = dimension == .tag ? .line("text") : .select(options)
            return form.field(dimension.label, t.word(for: dimension), kind).html
        }
        let clear: HTML? =
            address.filters.isEmpty
            ? nil
            : #"<a class="button bare" href="\#(address.unfiltered.path)">\#(t("Clear filters"))</a>"#
        let isOpen = !form.isValid || address.period == nil || !address.filters.isEmpty
        return """
            <details id="report-filters"\(isOpen ? " open" : "")><summary class="button" data-key="F">\
            \(Icon.filter.html())\(t("Custom dates and filters"))</summary>\
            <form action="\(ReportAddress.path)" novalidate>\(Frame.alert(form.errors[""] ?? ""))\
            \(Frame.hidden("period", address.period?.rawValue ?? ""))\(Frame.hidden("by", address.by.label))\
            \(dates)\(choices)<footer><button class="primary">\(t("Apply"))</button>\(clear)</footer></form></details>
            """
    }

    private func content(_ results: Results) -> HTML {
        let (report, whole) = (results.report, self.whole)
        let breakdown = Breakdown(
            address: address,
            scope: whole,
            names: names,
            groups: report.groups
        )
        let charts = ReportChart.allCases.filter { $0.isShown(for: report.total) }.map {
            $0.chart(of: report, in: whole, now: session.now, t, csv: address.csv($0.rawValue)).html
        }
        return """
            <section><h2 class="unseen">\(t("Summary"))</h2>\
            <dl class="figures">\(Self.figures.map { figure($0, results).html })</dl><p class="row">\
            <a class="csv" href="#definitions">\(t("How the metrics are defined"))</a>\
            \(Chart.download(t, address.csv("summary"), of: t("Summary")))</p></section>
            \(breakdown)\(ratings(results.ratings))\(heatMap(report))<div class="charts">\(charts)</div>\(definitions)
            """
    }

    private func heatMap(_ report: CaseReport) -> HTML? {
        guard address.filters[.agent] == nil else { return nil }
        let links: [String?] = report.busiestHours.enumerated().map { index, count in
            whole.hour(index % 24, on: index / 24).link(.created, length: count)
        }
        return HeatMap(t: t, hours: BusiestHours(report), csv: address.csv("hours"), links: links)
            .html
    }

    /// Shows the latest comments, or the latest ratings if none has a comment.
    private func ratings(_ latest: [CountedCase]) -> HTML? {
        let readable = latest.filter { $0.id != nil }
        guard !readable.isEmpty else { return nil }
        let commented = readable.filter { !$0.comment.isEmpty }
        let lines = Array((commented.isEmpty ? readable : commented).prefix(Self.ratingsShown))
        let title = commented.isEmpty ? t("Latest ratings") : t("Latest ratings with a comment")
        return """
            <section id="ratings"><h2>\(title)</h2>\(CountedTable(count: .ratings, lines: lines, names: names))\
            <a class="csv" href="\(whole.path(.ratings))">\(t("Show all ratings"))</a></section>
            """
    }

    private func figure(_ metric: Metric, _ results: Results) -> MetricTile {
        let total = results.report.total
        var notes: [HTML] = []
        let counts = parts(of: metric, in: total).map { count, text -> HTML in
            MetricTile.number(text, link: whole.link(count, length: total[count]))
        }
        if !counts.isEmpty { notes.append(#"<span class="parts">\#(counts)</span>"#) }
        if let business = metric.inBusinessHours, business.value(in: total) != nil {
            notes.append("\(t("\(business.text(in: total, t)) in business hours"))")
        }
        if let previous = results.previous, let days = previous.days {
            let number = whole.days(days).number(metric, in: previous.total, t)
            notes.append(t.markup("Previous: \(number)"))
        }
        return MetricTile(
            title: metric.title(t),
            value: metric.text(in: total, t),
            note: "\(notes.map { "<div>\($0)</div>" as HTML })",
            link: whole.link(metric, in: total)
        )
    }

    /// Returns the counts that make up a metric, each with its text.
    private func parts(of metric: Metric, in total: Metrics) -> [(ReportCount, String)] {
        let all: [(ReportCount, String)]
        switch metric {
        case .backlog:
            all = [
                (.unassigned, t("\(total.unassigned) unassigned")),
                (.open, t("\(total.open) open")),
                (.pending, t("\(total.pending) pending or parked")),
            ]
        case .slaMet:
            let missed = total[.slaMissed]
            all = [(.slaMet, t("\(total.slaMet) met")), (.slaMissed, t("\(missed) missed"))]
        case .csat:
            let (count, rating) = (total.ratingCount, Metric.rating.text(in: total, t))
            let text = t("\(count) rating, \(rating)", "\(count) ratings, \(rating)", count: count)
            all = [(.ratings, text)]
        case .review:
            let count = total.reviews
            all = [(.reviews, t("\(count) review", "\(count) reviews", count: count))]
        default: all = []
        }
        return all.filter { total[$0.0] > 0 }
    }

    private var definitions: HTML {
        let lines = Metric.allCases.compactMap { metric in
            metric.definition(t).map {
                "<div><dt>\(metric.title(t))</dt><dd>\($0)</dd></div>" as HTML
            }
        }
        return """
            <section id="definitions"><h2>\(t("How the metrics are defined"))</h2><dl>\(lines)</dl>\
            <p class="soft">\(t("A dash means that there was nothing to measure."))</p></section>
            """
    }
}
