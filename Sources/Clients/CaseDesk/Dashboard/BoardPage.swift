import CaseClient
import CaseLabels
import Foundation
import Translations

/// The team leader's page, which shows each agent's load and the waiting cases.
struct BoardPage {
    let client: CaseClient
    let session: Session

    private var t: Language { session.t }

    func html() async throws -> HTML {
        let options = CaseCallOptions(token: session.token)
        let board = try await client.directory.board(options: options)
        let people = try await client.directory.principals(options: options)
        let queues = try await client.directory.queues(options: options)
        func name(_ principal: String) -> String {
            people.first { $0.name == principal }?.title ?? principal
        }
        func title(_ queue: String) -> String {
            queues.first { $0.name == queue }?.title ?? queue
        }
        let waiting = board.lines.reduce(0) { $0 + $1.waiting }
        let stuck = board.lines.filter { $0.obstacle != nil }.reduce(0) { $0 + $1.waiting }
        let present = board.agents.count { $0.presence == .available }
        let inHand = board.agents.reduce(0) { $0 + $1.inHand }
        let statistics: [(UInt32, String)] = [
            (waiting, t("Waiting")), (stuck, t("Stuck")), (inHand, t("In hand")),
            (UInt32(present), t("Available")),
        ]
        let lines: HTML =
            board.lines.isEmpty
            ? #"<tr><td colspan="5" class="soft">\#(t("Nothing waits."))</td></tr>"#
            : "\(board.lines.map { row($0, title($0.queue)) })"
        let agents = board.agents.map { row($0, name($0.name)) }
        let mayCount = [.supervisor, .reviewer, .admin].contains(session.me.role)
        let days =
            mayCount ? try await client.cases.statistics(days: Self.days, options: options) : []
        return Frame.page(
            t,
            in: .dashboard,
            title: t("Board"),
            reader: session.me,
            body: Navigation(
                session: session,
                destination: .board,
                queues: queues.filter { session.hasView(ofTeam: $0.team) }
            ).body(
                t("Board"),
                """
                <main class="page"><header><h1>\(t("Board"))</h1></header><div id="board">
                <dl class="figures">\(statistics.map { "<div><dt>\($0.1)</dt><dd>\($0.0)</dd></div>" as HTML })</dl>
                <section><h2>\(t("Waiting"))</h2><div class="wide"><table><thead><tr><th>\(t("Queue"))</th>
                <th>\(t("To whom"))</th><th class="number">\(t("Waiting"))</th><th>\(t("Since"))</th>
                <th>\(t("Why it waits"))</th></tr></thead><tbody>\(lines)</tbody></table></div></section>
                <section><h2>\(t("Staff"))</h2><div class="wide"><table><thead><tr><th>\(t("Name"))</th>
                <th>\(t("Presence"))</th><th>\(t("In hand"))</th></tr></thead>
                <tbody>\(agents)</tbody></table></div></section>\(lastDays(days))</div></main>
                """
            )
        )
    }

    /// The number of days of statistics shown below the board.
    private static let days: UInt32 = 14

    private func lastDays(_ days: [Statistics]) -> HTML {
        guard !days.isEmpty else { return .nothing }
        let highest = days.map(\.created).max() ?? 0
        let rows = days.reversed().map { day -> HTML in
            let rating =
                day.surveys == 0 ? "" : String((day.ratings * 10 + day.surveys / 2) / day.surveys)
            return """
                <tr><td>\(day.day)</td><td><progress max="\(max(1, highest))" value="\(day.created)"
                aria-label="\(day.day): \(day.created)"></progress> \(day.created)</td><td class="number">\(day.resolved)</td>
                <td class="number">\(day.reopened)</td>
                <td class="number">\(day.waiting + day.open + day.pending)</td><td class="number">\(length(day.firstAnswer))</td>
                <td class="number">\(length(day.solution))</td><td class="number">\(Self.tenths(rating))</td>
                <td class="number">\(day.promised == 0 ? "" : "\(day.inTime * 100 / day.promised) %")</td></tr>
                """
        }
        return """
            <section><h2>\(t("The last days"))</h2><div class="wide"><table><thead><tr><th>\(t("Day"))</th><th>\(t("Came in"))</th>
            <th class="number">\(t("Resolved"))</th><th class="number">\(t("Came back"))</th>
            <th class="number">\(t("Not solved yet"))</th>
            <th class="number">\(t("First answer"))</th><th class="number">\(t("Solution"))</th>
            <th class="number">\(t("Rating"))</th><th class="number">\(t("In time"))</th></tr></thead><tbody>\(rows)</tbody></table></div></section>
            """
    }

    /// Formats the median in whole minutes, hours or days.
    private func length(_ lengths: Durations) -> String {
        guard lengths.count > 0 else { return "" }
        let minutes = lengths.medianMs / 60_000
        switch minutes {
        case 0..<120: return "\(minutes) min"
        case 120..<2_880: return "\(minutes / 60) \(t("h"))"
        default: return "\(minutes / 1_440) \(t("days"))"
        }
    }

    /// Formats two digits as a decimal number, for example `43` as `4.3`.
    private static func tenths(_ text: String) -> String {
        text.count == 2 ? "\(text.prefix(1)).\(text.suffix(1))" : text
    }

    /// Links to a view. Admins get plain text, because they cannot see cases.
    private func link(to view: DeskView, _ title: String) -> HTML {
        session.me.role == .admin
            ? "\(title)" : #"<a href="/desk/\#(view.address)">\#(title)</a>"#
    }

    private func row(_ line: BoardLine, _ queue: String) -> HTML {
        let why: String =
            switch line.obstacle {
            case .nobody: t("nobody is there for them")
            case .skills: t("nobody has the skills")
            case .absent: t("nobody is there who takes cases")
            case .full: t("all have their maximum")
            case .offers: t("a chat rings at each of them")
            case .declined: t("just offered to all who are free")
            case nil: ""
            }
        return """
            <tr><td>\(link(to: .queue(line.queue), queue))</td>
            <td>\(line.team.isEmpty ? t("supervisors") : line.team)</td><td class="number">\(line.waiting)</td>
            <td>\(Frame.time(line.oldestAtMs))</td><td class="late">\(why)</td></tr>
            """
    }

    private func row(_ agent: BoardAgent, _ name: String) -> HTML {
        let isFull = agent.inHand >= agent.maximum
        let label = "\(agent.inHand) / \(agent.maximum)"
        return """
            <tr><td>\(link(to: .owner(agent.name), name))</td><td>\(t.word(for: agent.presence))</td>
            <td><progress class="\(isFull ? "full" : "")" max="\(max(1, agent.maximum))" value="\(min(agent.inHand, agent.maximum))"
            aria-label="\(name): \(label)"></progress> \(label)</td></tr>
            """
    }
}

extension Language {
    func word(for presence: Presence?) -> String {
        switch presence {
        case .available: self("Available")
        case .away: self("Paused")
        case .offline, nil: self("Not there")
        }
    }
}
