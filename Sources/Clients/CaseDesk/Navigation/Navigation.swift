import CaseClient
import CaseLabels
import Translations
import WebPages

/// The sidebar on every staff page. It lists only the views that the user may open.
struct Navigation {
    /// A navigation target: a list of cases or another page.
    enum Destination: Hashable {
        case view(DeskView)
        /// The results for these words.
        case search(String)
        case new, dashboard, customers, reports, articles, aiAgent, settings, setup, none
    }

    let session: Session
    /// The current page.
    let destination: Destination
    /// Newer problems than the session's, for a page that has just changed them.
    var problems: [Problem]?

    private var t: Language { session.t }
    private var role: Role? { session.me.role }

    /// Renders the page body. `bar` is the title shown when the sidebar is hidden. `content` must
    /// be a single element.
    func body(_ bar: String, _ content: HTML, isReading: Bool = false) -> HTML {
        """
        <body class="app\(isReading ? " reading" : "")">\(ProblemBanner.html(problems ?? session.me.problems, session))\(html)
        \(Palette(session: session))<header class="bar"><a class="button icon bare" href="#nav" aria-label="\(t("Menu"))">\(Icon.menu.html())</a>
        <b class="cut">\(bar)</b></header>\(content)</body>
        """
    }

    private var view: DeskView? { if case .view(let view) = destination { view } else { nil } }

    private var html: HTML {
        // The search terms stay in the field, so that the user can edit them.
        var words = if case .search(let words) = view?.kind { words } else { "" }
        if case .search(let typed) = destination { words = typed }
        let find: HTML = """
            <form class="find" action="/search" role="search">\(Icon.search.html())<input name="q" type="search" maxlength="\(SearchPage.wordsMax)" \
            aria-label="\(t("Search cases and customers"))" placeholder="\(t("Search"))" value="\(words)" data-key="/" required><kbd aria-hidden="true">/</kbd></form>
            """
        let new: HTML = """
            <a class="button icon" href="/new/email" data-key="C" aria-label="\(t("New email"))" title="\(t("New email")) (C)">\
            \(Icon.plus.html())</a>
            """
        return """
            <nav class="nav" id="nav" aria-label="\(t("Menu"))" data-commands="\(t("General"))">\
            <header>\(session.seesCases ? find : nil)\(session.ownsCases ? new : nil)
            <a class="button icon bare close" href="#" aria-label="\(t("Close"))">\(Icon.close.html())</a></header>
            <div id="views" data-commands="\(t("Go to"))">\(session.seesCases ? lists : nil)\(pages)\(setup)</div>\
            <div class="extras">\(Palette.button(t))</div>\
            \(Account(session: session, view: view ?? .mine))</nav>
            """
    }

    private var lists: HTML {
        let (sidebar, isSupervisor) = (session.sidebar, role == .supervisor)
        let views: [(isShown: Bool, kind: DeskView.Kind, icon: Icon, key: String)] = [
            (session.ownsCases, .mine, .inbox, "G M"),
            (true, .unassigned, .people, "G U"),
            (role != .aiAgent, .mentions, .at, "G N"),
            (sidebar.hasSLA, .due, .clock, "G D"),
            (isSupervisor, .alerts, .warning, ""),
            (isSupervisor, .all, .texts, "G A"),
            (true, role == .agent ? .resolved : .allResolved, .check, "G S"),
            (isSupervisor, .trash, .bin, ""),
        ]
        let fixed = views.filter(\.isShown).map {
            link(DeskView($0.kind), t.title(of: $0.kind), $0.icon, key: $0.key)
        }
        let queues = sidebar.queues.map { link(.queue($0.name), $0.title) }
        func saved(shared: Bool) -> [HTML] {
            sidebar.views.filter { $0.shared == shared }.map { link(DeskView($0), $0.name) }
        }
        let groups = [
            (t("My views"), saved(shared: false)), (t("Shared views"), saved(shared: true)),
            (t("Queues"), queues),
        ]
        return "\(fixed)\(groups.filter { !$1.isEmpty }.map { "<h2>\($0)</h2>\($1)" as HTML })"
    }

    private var pages: HTML {
        let reports = link(
            ReportAddress.path,
            t("Reports"),
            .trend,
            key: "G R",
            isCurrent: destination == .reports
        )
        let customers = link(
            ProfileListPage.path,
            t("Customers"),
            .person,
            key: "G C",
            isCurrent: destination == .customers
        )
        let aiAgent = link("/ai-agent", t("AI agent"), .program, isCurrent: destination == .aiAgent)
        let settings = link("/settings", t("Settings"), .gear, isCurrent: destination == .settings)
        return """
            <h2>\(t("Team"))</h2>\(link("/dashboard", t("Dashboard"), .dashboard, key: "G B", isCurrent: destination == .dashboard))\
            \(session.seesReports ? reports : nil)\(session.seesCustomers ? customers : nil)\
            \(link(ArticleFrame.home, t("Articles"), .book, key: "G K", isCurrent: destination == .articles))\
            \(session.me.isAdmin || role == .supervisor ? [aiAgent, settings] : [])
            """
    }

    /// The link to the setup checklist.
    private var setup: HTML? {
        session.me.unfinishedSetup.map {
            let count: HTML =
                #"<span class="count">\#($0.doneCount)/\#(SetupStep.allCases.count)</span>"#
            return link(
                ChecklistPage.path,
                t("Get started"),
                .check,
                isCurrent: destination == .setup,
                count
            )
        }
    }

    private func link(
        _ target: DeskView,
        _ title: String,
        _ icon: Icon? = nil,
        key: String = ""
    ) -> HTML {
        let count = session.sidebar.counts[target].map { Self.count(target, $0) }
        return link(target.path, title, icon, key: key, isCurrent: view?.kind == target.kind, count)
    }

    private func link(
        _ path: String,
        _ title: String,
        _ icon: Icon?,
        key: String = "",
        isCurrent: Bool,
        _ count: HTML? = nil
    ) -> HTML {
        let command: HTML = key.isEmpty ? "data-command" : #"data-key="\#(key)""#
        let mark: HTML? = isCurrent ? #" aria-current="page""# : nil
        return """
            <a class="view" href="\(path)" \(command)\(mark)>\(icon?.html())<span class="cut">\(title)</span>\(count)</a>
            """
    }

    /// Renders a view's case count, for both pages and live updates.
    static func count(_ view: DeskView, _ count: UInt64) -> HTML {
        #"<span class="count" id="count-\#(view.address)">\#(count)</span>"#
    }
}

extension Language {
    /// The title of a view. A view of a queue, a person or a search gives the bare name or words.
    func title(of kind: DeskView.Kind) -> String {
        switch kind {
        case .mine: self("My cases")
        case .unassigned: self("Unassigned")
        case .resolved, .allResolved: self("Resolved", context: "cases")
        case .all: self("All cases")
        case .inProgress: self("In progress")
        case .due: self("SLA due")
        case .alerts: self("Supervisor alerts")
        case .mentions: self("Mentions")
        case .trash: self("Trash")
        case .queue(let name), .assignee(let name), .search(let name), .customer(let name),
            .saved(let name, _):
            name
        }
    }
}

extension Queue {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}

extension User {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}

extension Icon {
    static func of(_ channel: CaseChannel?) -> Icon {
        switch channel {
        case .email: .mail
        case .chat: .chat
        case .phone: .call
        case .api, .webForm, nil: .web
        }
    }

    static func of(_ status: CaseStatus?) -> Icon {
        switch status {
        case .new: .new
        case .escalated: .escalated
        case .assigned, .open, nil: .open
        case .pending: .waiting
        case .parked: .parked
        case .resolved, .closed, .archived: .solved
        case .deleted: .bin
        }
    }
}
