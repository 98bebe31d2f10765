import CaseClient
import Foundation
import Translations
import WebPages

/// Shows the team's load, why cases wait, and the statistics of the last days.
struct DashboardPage {
    /// The number of days of statistics.
    static let days: UInt32 = 14
    /// The most overdue cases that are counted, and the most that are listed.
    static let (overdueMax, overdueShown) = (100, 5)

    let session: Session
    let board: BoardResponse
    let people: [Principal]
    let queues: [Queue]
    let teams: [Team]
    /// The cases with the earliest SLA targets, earliest first.
    let due: [Case]
    /// The last days that have data, oldest first. Nil for a user who may not read statistics.
    let statistics: [Statistics]?

    private var t: Language { session.t }

    /// The last days, oldest first, with zeros for those without data.
    private var days: [Statistics] {
        guard let statistics else { return [] }
        let style = Date.ISO8601FormatStyle().year().month().day()
        // The days are those of the cluster's time zone, which is at most 12 hours behind UTC.
        let today = max(style.format(session.now - 12 * 3_600), statistics.last?.day ?? "")
        let dates = (-1...Int(Self.days)).map { style.format(session.now - Double($0) * 86_400) }
        return dates.filter { $0 <= today }.prefix(Int(Self.days)).reversed().map { day in
            statistics.first { $0.day == day } ?? .with { $0.day = day }
        }
    }

    private var overdue: [Case] {
        due.filter { Double($0.slaTargetMs ?? .max) / 1_000 < session.now.timeIntervalSince1970 }
    }

    var html: HTML {
        Frame.page(
            t,
            in: .dashboard,
            title: t("Dashboard"),
            reader: session.me,
            body: Navigation(session: session, destination: .board).body(
                t("Dashboard"),
                """
                <main class="page"><header><h1>\(t("Dashboard"))</h1></header><div id="board">\(metrics)
                <div class="halves">\(chart)\(overdueCases)</div>\(section(agents))\(section(unassigned))\(section(lastDays))</div></main>
                """
            )
        )
    }

    private var metrics: HTML {
        func metric(_ title: String, _ value: String, _ note: HTML, isBad: Bool = false) -> HTML {
            #"<div><dt>\#(title)</dt><dd class="\#(isBad ? "late" : "")">\#(value)</dd><dd class="soft">\#(note)</dd></div>"#
        }
        let oldest = board.lines.map(\.oldestAtMs).min().map { Frame.time($0) }
        let available = board.agents.count { $0.presence == .available }
        var all = [
            metric(
                t("Unassigned"),
                "\(board.lines.reduce(0) { $0 + $1.waiting })",
                oldest.map { t.markup("Oldest since \($0)") } ?? .nothing
            ),
            metric(
                t("In progress"),
                "\(board.agents.reduce(0) { $0 + $1.inHand })",
                "\(t("\(available) agent available", "\(available) agents available", count: available))"
            ),
        ]
        if session.seesCases {
            let count = overdue.count
            let value = count < Self.overdueMax ? "\(count)" : "\(count)+"
            all.insert(
                metric(t("Overdue"), value, "\(t("Past an SLA target"))", isBad: count > 0),
                at: 1
            )
        }
        if let days = statistics {
            let latest = days.last { $0.firstAnswer.count > 0 }
            let note = latest.map { t("Median on \($0.day)") } ?? ""
            let met = share(
                days.reduce(0) { $0 + $1.inTime },
                of: days.reduce(0) { $0 + $1.promised }
            )
            all.append(
                metric(t("First response"), median(latest?.firstAnswer ?? Durations()), "\(note)")
            )
            all.append(metric(t("SLA met"), met, "\(t("Last \(Self.days) days"))"))
            let byAI = days.reduce(0) { $0 + $1.resolvedByAI }
            if byAI > 0 {
                let period: HTML = "\(t("Last \(Self.days) days"))"
                all.append(metric(t("Resolved by the AI agent"), "\(byAI)", period))
            }
        }
        return #"<dl class="figures">\#(all)</dl>"#
    }

    private var chart: HTML? {
        let days = days
        guard !days.isEmpty else { return nil }
        return Chart(
            t: t,
            title: t("Cases per day"),
            labelsTitle: t("Day"),
            labels: days.map { (String($0.day.suffix(2).drop { $0 == "0" }), $0.day) },
            series: [
                .init(name: t("Created", context: "cases"), values: days.map(\.created)),
                .init(name: t("Resolved", context: "cases"), values: days.map(\.resolved)),
            ]
        ).html
    }

    private var overdueCases: HTML? {
        guard session.seesCases else { return nil }
        let rows = overdue.prefix(Self.overdueShown).map { record -> HTML in
            """
            <li><a class="cut" href="/desk/due/\(record.id)"><b>\(record.title)</b><br>\
            <small>\(record.owner.isEmpty ? t("Unassigned", context: "case") : t.staffName(record.ownerName))</small></a>\
            <span class="due late">\(Frame.time(record.slaTargetMs ?? 0, .due))</span></li>
            """
        }
        let list: HTML =
            rows.isEmpty
            ? #"<p class="soft">\#(t("No case is overdue."))</p>"#
            : #"<ul class="overdue">\#(rows)</ul>"#
        return "<section><h2>\(t("Overdue"))</h2>\(list)</section>"
    }

    // MARK: Tables

    private func section(_ table: Table?) -> HTML? {
        table.map { "<section><h2>\($0.label)</h2>\($0)</section>" }
    }

    /// Links to a view, for those who can open it.
    private func link(to view: DeskView, _ title: String) -> HTML {
        session.seesCases ? #"<a href="\#(view.path)"><b>\#(title)</b></a>"# : "<b>\(title)</b>"
    }

    private var agents: Table {
        let names = Dictionary(people.map { ($0.name, $0.title) }) { first, _ in first }
        let rows = board.agents.map { agent -> [HTML] in
            let (name, load) = (
                names[agent.name] ?? agent.name, t("\(agent.inHand) of \(agent.maximum)")
            )
            return [
                #"<span class="row">\#(Frame.face(name, isOurs: true))\#(link(to: .owner(agent.name), name))</span>"#,
                #"<span class="row">\#(Account.light(agent.presence))\#(t.word(for: agent.presence))</span>"#,
                """
                <span class="row"><progress class="\(agent.inHand >= agent.maximum ? "full" : "")" max="\(max(1, agent.maximum))" \
                value="\(min(agent.inHand, agent.maximum))" aria-label="\(name): \(load)"></progress>\(load)</span>
                """,
            ]
        }
        return Table(
            label: t("Agents"),
            columns: [t("Name"), t("Availability"), t("In progress")].map { .init(title: $0) },
            rows: rows,
            empty: t("No agents yet.")
        )
    }

    private var unassigned: Table {
        let rows = board.lines.map { line -> [HTML] in
            let queue = queues.first { $0.name == line.queue }?.title ?? line.queue
            let team = teams.first { $0.name == line.team }?.displayName ?? ""
            return [
                link(to: DeskView.unassigned.choosing(.queue, line.queue), queue),
                "\(line.team.isEmpty ? t("Supervisors") : team.isEmpty ? line.team : team)",
                "\(line.waiting)", Frame.time(line.oldestAtMs), "\(why(line.obstacle))",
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

    private func why(_ obstacle: Obstacle?) -> String {
        switch obstacle {
        case .nobody: t("The team has no agents")
        case .skills: t("No agent has the required skills")
        case .absent: t("No agent is available")
        case .full: t("All agents are at their maximum")
        case .keptForChat: t("The remaining capacity is kept for chats")
        case .offers: t("Each agent has an offer to accept")
        case .declined: t("Just offered to every free agent")
        case nil: ""
        }
    }

    private var lastDays: Table? {
        guard let days = statistics else { return nil }
        let rows = days.reversed().map { day -> [HTML] in
            let tenths = day.surveys == 0 ? 0 : (day.ratings * 10 + day.surveys / 2) / day.surveys
            return [
                day.day, "\(day.reopened)", "\(day.waiting + day.open + day.pending)",
                median(day.firstAnswer), median(day.solution),
                tenths == 0 ? Self.none : t("\(tenths / 10).\(tenths % 10) of 5"),
                share(day.inTime, of: day.promised),
            ].map { "\($0)" }
        }
        let numbers = [
            t("Reopened", context: "cases"), t("Backlog"), t("First response"),
            t("Resolution time"),
            t("CSAT"), t("SLA met"),
        ]
        return Table(
            label: t("Last \(Self.days) days"),
            columns: [.init(title: t("Day"))] + numbers.map { .init(title: $0, isNumber: true) },
            rows: rows
        )
    }

    /// Stands for a number that nothing has been measured for.
    private static let none = "–"

    private func share(_ part: UInt64, of whole: UInt64) -> String {
        whole == 0 ? Self.none : t("\(part * 100 / whole)%")
    }

    /// Formats the median in whole minutes, hours or days.
    private func median(_ lengths: Durations) -> String {
        guard lengths.count > 0 else { return Self.none }
        let minutes = lengths.medianMs / 60_000
        switch minutes {
        case 0..<120: return t("\(minutes) min")
        case 120..<2_880: return t("\(minutes / 60) h")
        default: return t("\(minutes / 1_440) d")
        }
    }
}
