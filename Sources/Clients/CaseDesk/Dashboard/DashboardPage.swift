import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// Shows the present: which cases are overdue or unassigned and why, each agent's load, and today
/// by the hour.
struct DashboardPage {
    /// The most overdue cases that are counted, and the most that are listed.
    static let (overdueMax, overdueShown) = (100, 5)

    let session: Session
    let board: Dashboard
    let people: [User]
    let queues: [Queue]
    let teams: [Team]
    /// The cases with the earliest SLA targets, earliest first.
    let due: ListResponse
    /// Today by hour and by agent. Nil for a user who may not read statistics.
    let today: CaseReport?

    private var t: Language { session.t }
    private var overdue: [Case] { DueList.overdue.part(of: due, now: session.now).cases }

    var html: HTML {
        Frame.page(
            t,
            in: .dashboard,
            title: t("Dashboard"),
            reader: session.me,
            body: Navigation(session: session, destination: .dashboard).body(
                t("Dashboard"),
                """
                <main class="page"><header><h1>\(t("Dashboard"))</h1>\(reports)</header><div id="board">\(metrics)
                <div class="halves">\(chart)\(overdueCases)</div>\(section(unassigned, id: "unassigned"))\(section(agents, id: "agents"))</div></main>
                """
            )
        )
    }

    private static let todayPath = "\(ReportAddress.path)?period=\(ReportPeriod.today.rawValue)"

    private var reports: HTML? {
        guard session.seesReports else { return nil }
        return
            #"<a class="button" href="\#(ReportAddress.path)">\#(t("Earlier days and weeks"))</a>"#
    }

    private func path(to view: DeskView) -> String? { session.seesCases ? view.path : nil }

    /// The scope of today's numbers, for the links to their cases.
    private var scope: CountScope? {
        today?.days.map { CountScope(ReportAddress(today: $0.upperBound), session) }
    }

    private var metrics: HTML {
        let oldest = board.queues.map(\.oldestAtMs).min().map {
            RelativeTime.waiting(since: $0, t, session.now).html
        }
        let available = board.agents.count { $0.presence == .available }
        let unassigned = MetricTile(
            title: t("Unassigned"),
            value: "\(board.queues.reduce(0) { $0 + $1.unassigned })",
            note: oldest.map { t.markup("Oldest: \($0)") } ?? .nothing,
            link: path(to: .unassigned)
        )
        let inProgress = MetricTile(
            title: t("In progress"),
            value: "\(board.agents.reduce(0) { $0 + $1.activeCases })",
            note:
                "\(t("\(available) agent available", "\(available) agents available", count: available))",
            link: path(to: DeskView(.inProgress)) ?? "#agents"
        )
        let all =
            [unassigned, overdueFigure, inProgress].compactMap { $0 } + (today.map(figures) ?? [])
        return #"<dl class="figures">\#(all.map(\.html))</dl>"#
    }

    private var overdueFigure: MetricTile? {
        guard session.seesCases else { return nil }
        // The list is cut, so a count that reaches its end is only a lower bound.
        func text(_ count: Int, upTo end: Int) -> String {
            end < Self.overdueMax ? "\(count)" : "\(count)+"
        }
        let count = overdue.count
        let withSoon = count + DueList.soon.part(of: due, now: session.now).cases.count
        let soon = t("\(text(withSoon - count, upTo: withSoon)) due within an hour")
        let past: HTML = "\(t("Past an SLA target"))"
        return MetricTile(
            title: t("Overdue"),
            value: text(count, upTo: count),
            note: withSoon > count ? MetricTile.number(soon, link: DueList.soon.path) : past,
            link: DueList.overdue.path,
            isBad: count > 0
        )
    }

    private func figures(_ today: CaseReport) -> [MetricTile] {
        func figure(_ metric: Metric, _ title: String, _ note: HTML) -> MetricTile {
            MetricTile(
                title: title,
                value: metric.text(in: today.total, t),
                note: note,
                link: scope?.link(metric, in: today.total) ?? Self.todayPath
            )
        }
        let lists = [CaseStatus.pending, .parked].compactMap { status in
            path(to: DeskView(.all).choosing(.status, status.label)).map {
                #"<a href="\#($0)">\#(t.word(for: status))</a> "# as HTML
            }
        }
        let byAI = today.total.resolvedByAI
        let ofAI = MetricTile.number(
            t("and \(byAI) by the AI agent"),
            link: scope?.link(.resolvedByAI, length: byAI)
        )
        return [
            figure(.pending, t("Pending or parked"), "\(lists)"),
            figure(.resolved, t("Resolved today"), byAI > 0 ? ofAI : HTML.nothing),
            figure(.responseMedian, t("First response"), "\(t("Median today"))"),
            figure(.slaMet, t("SLA met"), "\(t("Today"))"),
        ]
    }

    private var chart: HTML? {
        guard let today, let scope else { return nil }
        var chart = ReportChart.volume.chart(
            of: today,
            in: scope,
            now: session.now,
            t,
            title: t("Today by the hour"),
            csv: scope.report.csv(ReportChart.volume.rawValue)
        )
        let name = today.timeZone.isEmpty ? "UTC" : today.timeZone
        let zone: HTML = #"<span translate="no">\#(name)</span>"#
        chart.zoneNote = " · \(t.markup("Time zone: \(zone)"))"
        return chart.html
    }

    // MARK: Overdue cases

    private var overdueCases: HTML? {
        guard session.seesCases else { return nil }
        let rows = overdue.prefix(Self.overdueShown).map(row)
        let list: HTML =
            rows.isEmpty
            ? #"<p class="soft">\#(t("No case is overdue."))</p>"#
            : #"<ul class="overdue">\#(rows)</ul>"#
        let more: HTML? =
            overdue.count > rows.count
            ? #"<a class="csv" href="\#(DueList.overdue.path)">\#(t("Show all overdue cases"))</a>"#
            : nil
        return "<section><h2>\(t("Overdue"))</h2>\(list)\(more)</section>"
    }

    private func row(_ record: Case) -> HTML {
        """
        <li><a href="/desk/due/\(record.id)"><b class="cut">\(record.title)</b>\
        <small>\(missedTarget(of: record)) · \(whyOverdue(record))</small></a>\
        <span class="due">\(RelativeTime.due(record.slaTargetMs ?? 0, t, session.now))</span></li>
        """
    }

    /// Renders one page of the cases behind a count.
    func page(of list: DueList) -> HTML {
        let (title, part) = (list.title(t), list.part(of: due, now: session.now))
        let rows: HTML =
            part.cases.isEmpty
            ? #"<p class="soft">\#(t("No cases here"))</p>"#
            : #"<ul class="overdue">\#(part.cases.map(row))</ul>"#
        let path = "\(list.path)?page=\(DeskView.encoded(part.next))"
        let next: HTML? =
            part.next.isEmpty
            ? nil : #"<p><a class="button" href="\#(path)">\#(t("Next page"))</a></p>"#
        let file: HTML? =
            session.seesReports ? Chart.download(t, "\(list.path).csv", of: title) : nil
        return Frame.page(
            t,
            in: .dashboard,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .dashboard).body(
                t("Dashboard"),
                """
                <main class="page"><header><h1>\(title)</h1>\(file)</header>\
                <div id="board">\(rows)\(next)</div></main>
                """
            )
        )
    }

    private func missedTarget(of record: Case) -> String {
        guard record.slaTargetMs == record.responseDueAtMs else { return t("Not resolved") }
        return record.firstResponseAtMs == 0 ? t("No first response") : t("No reply")
    }

    private func whyOverdue(_ record: Case) -> String {
        guard !record.assignee.isEmpty else {
            // A queue's escalated cases wait for other people than its new ones.
            let obstacles = Set(board.queues.filter { $0.queue == record.queue }.map(\.reason))
            let reason = obstacles.count == 1 ? why(obstacles.first ?? nil) : ""
            return t("Unassigned", context: "case") + (reason.isEmpty ? "" : ": \(reason)")
        }
        let name = t.staffName(record.assigneeName.isEmpty ? record.assignee : record.assigneeName)
        guard let agent = board.agents.first(where: { $0.name == record.assignee }) else {
            return name
        }
        if record.stage == .offered { return t("\(name) has not accepted it") }
        if [.parked, .pending].contains(record.status) {
            return "\(name): \(t.word(for: record.status))"
        }
        guard agent.presence == .available else { return "\(name): \(t.word(for: agent.presence))" }
        let load = agent.activeCases
        return t(
            "\(name) has \(load) case in progress",
            "\(name) has \(load) cases in progress",
            count: load
        )
    }

    // MARK: Tables

    private func section(_ table: Table, id: String) -> HTML {
        #"<section id="\#(id)"><h2>\#(table.label)</h2>\#(table)</section>"#
    }

    /// Links to a view, for those who can open it.
    private func link(to view: DeskView, _ title: String) -> HTML {
        session.seesCases ? #"<a href="\#(view.path)"><b>\#(title)</b></a>"# : "<b>\(title)</b>"
    }

    private var agents: Table {
        let names = Dictionary(people.map { ($0.name, $0.title) }) { first, _ in first }
        let results = Dictionary((today?.groups ?? []).map { ($0.agent, $0) }) { first, _ in first }
        let metrics: [Metric] = today == nil ? [] : [.pending, .resolved]
        let rows = board.agents.map { agent -> [HTML] in
            let (name, load) = (
                names[agent.name] ?? agent.name, t("\(agent.activeCases) of \(agent.caseLimit)")
            )
            let list = DeskView(.inProgress).choosing(.assignee, agent.name)
            let held = MetricTile.number(load, link: agent.activeCases > 0 ? path(to: list) : nil)
            let cells: [HTML] = [
                #"<span class="row">\#(Frame.face(name, isOurs: true))\#(link(to: .assignee(agent.name), name))</span>"#,
                #"<span class="row">\#(Account.light(agent.presence))\#(t.word(for: agent.presence))</span>"#,
                """
                <span class="row"><progress class="\(agent.activeCases >= agent.caseLimit ? "full" : "")" max="\(max(1, agent.caseLimit))" \
                value="\(min(agent.activeCases, agent.caseLimit))" aria-label="\(name): \(load)"></progress>\(held)</span>
                """,
            ]
            let (own, row) = (
                scope?.row(agent.name, in: .agent), results[agent.name] ?? Metrics()
            )
            return cells + metrics.compactMap { own?.number($0, in: row, t) }
        }
        return Table(
            label: t("Agents"),
            columns: [t("Name"), t("Availability"), t("In progress")].map { .init(title: $0) }
                + [t("Pending or parked"), t("Resolved today")].prefix(metrics.count).map {
                    .init(title: $0, isNumber: true)
                },
            rows: rows,
            empty: t("No agents yet.")
        )
    }

    private var unassigned: Table {
        let rows = board.queues.map { line -> [HTML] in
            let queue = queues.first { $0.name == line.queue }?.title ?? line.queue
            let team = teams.first { $0.name == line.team }?.displayName ?? ""
            return [
                link(to: DeskView.unassigned.choosing(.queue, line.queue), queue),
                "\(line.team.isEmpty ? t("Supervisors") : team.isEmpty ? line.team : team)",
                MetricTile.number("\(line.unassigned)", link: path(to: cases(of: line))),
                RelativeTime.waiting(since: line.oldestAtMs, t, session.now).html,
                "\(why(line.reason))",
            ]
        }
        return Table(
            label: t("Unassigned cases"),
            columns: [
                .init(title: t("Queue")), .init(title: t("Team")),
                .init(title: t("Cases"), isNumber: true), .init(title: t("Oldest")),
                .init(title: t("Why they wait")),
            ],
            rows: rows,
            empty: t("No unassigned cases.")
        )
    }

    /// The list of one line. A queue has further lines for cases that are escalated to other teams.
    private func cases(of line: QueueBacklog) -> DeskView {
        let list = DeskView.unassigned.choosing(.queue, line.queue)
        guard board.queues.contains(where: { $0.queue == line.queue && $0.team != line.team })
        else {
            return list
        }
        let isOwn = queues.contains { $0.name == line.queue && $0.team == line.team }
        return list.choosing(.status, (isOwn ? CaseStatus.new : CaseStatus.escalated).label)
    }

    private func why(_ obstacle: UnassignedReason?) -> String {
        switch obstacle {
        case .noAgents: t("The team has no agents")
        case .skills: t("No agent has the required skills")
        case .unavailable: t("No agent is available")
        case .full: t("All agents are at their case limit")
        case .keptForChat: t("The remaining capacity is kept for chats")
        case .unaccepted: t("Each agent has three cases that they have not accepted")
        case .chatsOnly: t("This queue auto-assigns chats only")
        case .offers: t("Each agent has an offer to accept")
        case .declined: t("Just offered to every free agent")
        case nil: ""
        }
    }
}
