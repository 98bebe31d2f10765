import CaseClient
import CaseLabels
import Translations
import WebPages

/// Shows the metrics of a period: first the answers to the common questions, then the details.
struct ReportPage {
    /// `previous` is the period to compare with.
    typealias Results = (report: CaseReport, previous: CaseReport?)

    private static let figures: [Metric] = [
        .created, .resolved, .resolutionAverage, .firstContact, .reopened, .resolvedByAI,
        .responseAverage, .responseMedian, .responseP90, .slaMet, .csat, .backlog,
    ]

    let session: Session
    let address: ReportAddress
    /// The query as it was sent, with its errors.
    let form: Form
    let names: ReportNames
    /// Nil if the form has errors.
    let results: Results?

    private var t: Language { session.t }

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
            #"<span translate="no">\#(results.report.zone.isEmpty ? "UTC" : results.report.zone)</span>"#
        let compared = results.previous?.days.map {
            " · " + t("Previous period: \(t.text(of: $0))")
        }
        let chosen = ReportAddress.dimensions.compactMap { dimension in
            address.filters[dimension].map {
                " · \(t.word(for: dimension)): \(names.title(of: $0, in: dimension))"
            }
        }
        return """
            <p><b>\(t.text(of: address.days))\(chosen.joined())</b> <span class="soft">\(t.markup("Time zone: \(zone)"))\(compared ?? "")</span></p>\(limits)
            """
    }

    /// Says why numbers are missing.
    private var limits: [HTML] {
        let ofAgent = t(
            "New cases have no agent yet, so Created and the busiest hours are left out."
        )
        let ofAge = t(
            "Statistics are kept for \(ClosedRange<ReportDay>.lengthMax) days. Earlier days are empty."
        )
        return [
            address.filters[.agent] == nil ? nil : ofAgent,
            address.isKept(address.days) ? nil : ofAge,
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
        let report = results.report
        let breakdown = Breakdown(address: address, names: names, groups: report.groups)
        let hours = BusiestHours(report)
        let heatMap = HeatMap(t: t, hours: hours, csv: address.csv("hours"))
        let charts = ReportChart.allCases.filter { $0 != .aiAgent || report.total.resolvedByAI > 0 }
            .map {
                $0.chart(of: report, now: session.now, t, csv: address.csv($0.rawValue)).html
            }
        return """
            \(findings(breakdown, hours))<section><h2 class="unseen">\(t("Summary"))</h2>\
            <dl class="figures">\(Self.figures.map { figure($0, results).html })</dl><p class="row">\
            <a class="csv" href="#definitions">\(t("How the metrics are defined"))</a>\
            \(Chart.download(t, address.csv("summary"), of: t("Summary")))</p></section>
            \(breakdown)\(address.filters[.agent] == nil ? heatMap.html : nil)<div class="charts">\(charts)</div>\(definitions)
            """
    }

    /// Says in words which group was slowest, and when the most cases come.
    private func findings(_ breakdown: Breakdown, _ hours: BusiestHours) -> HTML? {
        let dates = t.text(of: address.days)
        let period = address.period.map { "\($0.title(t)) · \(dates)" } ?? dates
        func finding(_ section: String, _ sentence: String, _ detail: String) -> HTML {
            ##"<li><a href="#\##(section)"><span class="soft">\##(period)</span><b>\##(sentence)</b><span class="soft">\##(detail)</span></a></li>"##
        }
        var all = [Metric.resolutionAverage, .responseAverage].compactMap { metric -> HTML? in
            guard let row = breakdown.slowest(in: metric) else { return nil }
            let name = breakdown.title(of: row)
            let sentence =
                metric == .resolutionAverage
                ? t("Slowest to resolve: \(name)") : t("Slowest to respond: \(name)")
            return finding("breakdown", sentence, "\(metric.title(t)): \(metric.text(in: row, t))")
        }
        if let peak = hours.peak, let sentence = hours.sentence(t) {
            let average = MetricUnit.average.text(peak.average, t)
            all.append(
                finding("hours", sentence, t("New cases in that hour, on average: \(average)"))
            )
        }
        return all.isEmpty ? nil : #"<ul class="findings">\#(all)</ul>"#
    }

    private func figure(_ metric: Metric, _ results: Results) -> Figure {
        let total = results.report.total
        var notes: [String] = []
        if metric == .backlog {
            notes.append(
                t(
                    "\(total.waiting) unassigned, \(total.open) open, \(total.pending) pending or parked"
                )
            )
        } else if metric == .csat, total.surveys > 0 {
            let (count, rating) = (total.surveys, Metric.rating.text(in: total, t))
            notes.append(
                t("\(count) rating, \(rating)", "\(count) ratings, \(rating)", count: count)
            )
        }
        if let previous = results.previous {
            notes.append(t("Previous: \(metric.text(in: previous.total, t))"))
        }
        return Figure(
            title: metric.title(t),
            value: metric.text(in: total, t),
            note: "\(notes.map { "<div>\($0)</div>" as HTML })"
        )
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
