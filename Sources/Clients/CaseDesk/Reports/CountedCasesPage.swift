import CaseClient
import CaseLabels
import Translations
import WebPages

/// Lists the cases behind one number of a report.
struct CountedCasesPage {
    /// The lists that are tabs of each other.
    private static let families: [[ReportCount]] = [
        [.slaTargets, .slaMet, .slaMissed], [.ratings, .satisfied, .dissatisfied],
        [.resolved, .firstContact], [.backlog, .unassigned, .open, .pending],
    ]

    let session: Session
    let scope: CountScope
    let count: ReportCount
    let names: ReportNames
    let found: ReportCasesResponse
    let isFirst: Bool

    private var t: Language { session.t }

    var html: HTML {
        let title = Self.title(of: count, t)
        let tabs = (Self.families.first { $0.contains(count) } ?? []).map {
            ReportPage.choice(Self.title(of: $0, t), scope.path($0), isCurrent: $0 == count)
        }
        let choice: HTML? =
            tabs.isEmpty ? nil : #"<nav class="periods" aria-label="\#(title)">\#(tabs)</nav>"#
        let file: HTML? = found.cases.isEmpty ? nil : Chart.download(t, scope.csv(count), of: title)
        let table = CountedTable(count: count, lines: found.cases, names: names)
        return Frame.page(
            t,
            in: .reports,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .reports).body(
                t("Reports"),
                """
                <main class="page" id="counted"><header><a class="link" href="\(scope.report.path)">\(t("Reports"))</a>\
                <h1>\(title)</h1>\(choice)</header><section>\
                <p class="row"><b id="total">\(t("\(found.total) in total"))</b> <span class="soft">\(details)</span>\(file)</p>\
                \(explanation)\(table)\(pages)</section></main>
                """
            )
        )
    }

    private static func title(of count: ReportCount, _ t: Language) -> String {
        count == .pending ? t("Pending or parked") : count.title(t)
    }

    /// Names the days, the hour and the filters.
    private var details: String {
        var parts = [t.text(of: scope.report.days)]
        if scope.part.weekday > 0 { parts.append(t.weekday(Int(scope.part.weekday) - 1)) }
        if let hour = scope.part.hour { parts.append(BusiestHours.span(ofHour: Int(hour))) }
        if scope.part.withoutAgent { parts.append(t("No agent")) }
        return (parts + names.filters(of: scope.report)).joined(separator: " · ")
    }

    private var explanation: HTML? {
        let text: String
        switch count {
        case .backlog, .unassigned, .open, .pending:
            text = t(
                "The cases at the end of this period, with their queue and agent then, and their status now."
            )
        case .slaTargets, .slaMet, .slaMissed, .replies, .missedCalls:
            text = t("A case has a line for each time that it counts.")
        default: return nil
        }
        return #"<p class="soft">\#(text)</p>"#
    }

    private var pages: HTML? {
        let first: HTML = #"<a class="button" href="\#(scope.path(count))">\#(t("First page"))</a>"#
        let path = scope.path(count, page: found.nextPageToken)
        let next: HTML = #"<a class="button" rel="next" href="\#(path)">\#(t("Older cases"))</a>"#
        let links: [HTML] = (isFirst ? [] : [first]) + (found.nextPageToken.isEmpty ? [] : [next])
        return links.isEmpty ? nil : #"<p class="row">\#(links)</p>"#
    }
}

/// The lines of one count, with the columns that belong to it.
struct CountedTable: Component {
    private typealias Column = (title: String, cell: (CountedCase) -> HTML)

    let count: ReportCount
    let lines: [CountedCase]
    let names: ReportNames

    private var t: Language { names.t }

    var html: HTML {
        var columns: [Column] = [(t("Case"), name)]
        columns += particulars
        columns.append((t("Status"), status))
        columns.append((t("Queue"), { "\(names.title(of: $0.queue, in: .queue))" }))
        if lines.contains(where: { !$0.agent.isEmpty }) {
            columns.append((t("Agent"), { "\(names.title(of: $0.agent, in: .agent))" }))
        }
        let isStay = [ReportCount.backlog, .unassigned, .open, .pending].contains(count)
        columns.append((isStay ? t("Since") : t("Time"), { "\($0.localTime)" }))
        let table = Table(
            label: count.title(t),
            columns: columns.map { Table.Column(title: $0.title) },
            rows: lines.map { line in columns.map { $0.cell(line) } },
            empty: t("There are no such cases in this period.")
        )
        return #"<div class="counted">\#(table)</div>"#
    }

    private var particulars: [Column] {
        switch count {
        case .firstResponses, .resolved, .firstContact:
            let title = count == .firstResponses ? t("First response") : t("Resolution time")
            return [
                (title, { duration($0.durationMs) }),
                (t("Business hours"), { duration($0.businessMs) }),
            ]
        case .slaTargets, .slaMet, .slaMissed: return [(t("SLA target"), target)]
        case .ratings, .satisfied, .dissatisfied:
            return [(t("Rating"), rating), (t("Comment"), comment)]
        case .reviews: return [(t("Rating"), rating), (t("Remarks"), comment)]
        default: return []
        }
    }

    private func name(_ line: CountedCase) -> HTML {
        guard let id = line.id else {
            let text = line.isErased ? t("An erased case") : t("A case that you may not open")
            return #"<span class="soft">\#(text)</span>"#
        }
        let list = DeskView(line.status == .deleted ? .trash : .all)
        return """
            <a href="\(list.path)/\(id)"><b translate="no" dir="auto">\(line.title)</b></a>\
            <small translate="no">\(line.number.description) <bdi>\(line.customer)</bdi></small>
            """
    }

    private func status(_ line: CountedCase) -> HTML {
        line.status == nil ? HTML.nothing : Frame.status(line.status, t)
    }

    private func duration(_ milliseconds: UInt64?) -> HTML {
        "\(MetricUnit.seconds.text(milliseconds.map { Double($0) / 1_000 }, t))"
    }

    private func target(_ line: CountedCase) -> HTML {
        let name: String
        switch line.target {
        case .firstResponse: name = t("First response")
        case .nextResponse: name = t("Later replies")
        case .resolution: name = t("Resolution time")
        case nil: return .nothing
        }
        let (look, word) = line.isMet ? ("fine", t("Met")) : ("late", t("Missed", context: "SLA"))
        return #"\#(name): <span class="\#(look)">\#(word)</span>"#
    }

    private func rating(_ line: CountedCase) -> HTML {
        guard line.rating > 0 else { return .nothing }
        let look = line.rating > 3 ? "fine" : line.rating < 3 ? "late" : ""
        return #"<b class="\#(look)">\#(t("\(line.rating) of \(5)"))</b>"#
    }

    private func comment(_ line: CountedCase) -> HTML {
        #"<p translate="no" dir="auto">\#(line.comment)</p>"#
    }
}
