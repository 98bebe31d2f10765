import CaseClient
import CaseLabels
import Foundation
import Translations

/// The sidebar on every staff page. It lists only the views that the user may open.
struct Navigation {
    /// A navigation target: a list of cases or another page.
    enum Destination: Hashable {
        case view(DeskView)
        case new, board, people, mailboxes, backup, changes
    }

    let session: Session
    /// The current page.
    let destination: Destination
    /// The queues that have their own view.
    var queues: [Queue] = []
    var counts: [DeskView: UInt64] = [:]
    var hasSLA = false
    /// Newer problems than the session's, for a page that has just changed them.
    var problems: [Problem]?

    private var t: Language { session.t }
    private var role: Role? { session.me.role }

    /// Renders the page body. `bar` is the title shown when the sidebar is hidden. `content` must
    /// be a single element.
    func body(_ bar: String, _ content: HTML, isReading: Bool = false) -> HTML {
        """
        <body class="app\(isReading ? " reading" : "")">\(ProblemBanner.html(problems ?? session.me.problems, session))\(html)
        <header class="bar"><a class="button icon bare" href="#nav" aria-label="\(t("Views"))">\(Icon.menu.html())</a>
        <b class="cut">\(bar)</b></header>\(content)</body>
        """
    }

    private var html: HTML {
        let hasCases = role != .admin
        let mayCreate = role == .agent || role == .supervisor
        let find: HTML =
            hasCases
            ? """
            <form class="find" action="/find">\(Icon.search.html())<input name="q" type="search" aria-label="\(t("Case or customer"))"
            placeholder="\(t("Search"))" value="\(words)" data-key="/" required></form>
            """ : .nothing
        let new: HTML =
            mayCreate
            ? """
            <a class="button icon" href="/new" data-key="C" aria-label="\(t("New case"))" title="\(t("New case"))  C">\
            \(Icon.plus.html())</a>
            """ : .nothing
        return """
            <nav class="nav" id="nav" aria-label="\(t("Views"))"><header>\(find)\(new)
            <a class="button icon bare close" href="#" aria-label="\(t("Close"))">\(Icon.close.html())</a></header>
            <div id="views">\(hasCases ? lists : .nothing)\(links)</div>\(hasCases ? alerts : .nothing)\(me)</nav>
            """
    }

    /// The current search terms. They stay in the search field so that the user can edit them.
    private var words: String {
        if case .view(.find(let words)) = destination { words } else { "" }
    }

    private var lists: HTML {
        let waiting = queues.reduce(0) { $0 + (counts[.queue($1.name)] ?? 0) }
        let ownsCases = role != .reviewer
        return """
            \(ownsCases ? link(.view(.mine), t("My cases"), .inbox, counts[.mine]) : .nothing)
            \(role == .supervisor ? link(.view(.help), t("Needs help"), .warning, counts[.help]) : .nothing)
            \(link(.view(.waiting), t("Waiting"), .people, counts.isEmpty ? nil : waiting))
            \(hasSLA ? link(.view(.due), t("Due first"), .clock) : .nothing)
            \(ownsCases ? link(.view(.solved), t("Resolved"), .check) : .nothing)
            \(role == .reviewer ? link(.view(.allSolved), t("Resolved"), .check) : .nothing)
            \(role == .supervisor ? link(.view(.bin), t("Bin"), .bin) : .nothing)
            \(queues.isEmpty ? .nothing : "<h2>\(t("Queues"))</h2>" as HTML)
            \(queues.map { link(.view(.queue($0.name)), $0.title, nil, counts[.queue($0.name)]) })
            """
    }

    private var links: HTML {
        let admins: HTML =
            role == .admin
            ? "\(link(.people, t("People and queues"), .gear))\(link(.mailboxes, t("Mailboxes"), .mail))\(link(.backup, t("Backup"), .undo))\(link(.changes, t("Changes"), .changes))"
            : .nothing
        return "<h2>\(t("Team"))</h2>\(link(.board, t("Board"), .board))\(admins)"
    }

    private func link(
        _ destination: Destination,
        _ title: String,
        _ icon: Icon?,
        _ count: UInt64? = nil
    ) -> HTML {
        let (address, number): (String, HTML) =
            switch destination {
            case .view(let view):
                ("/desk/\(view.address)", count.map { Self.count(view, $0) } ?? .nothing)
            case .new: ("/new", .nothing)
            case .board: ("/board", .nothing)
            case .people: ("/people", .nothing)
            case .mailboxes: ("/mailboxes", .nothing)
            case .backup: ("/backup", .nothing)
            case .changes: ("/changes", .nothing)
            }
        let mark: HTML = destination == self.destination ? #" aria-current="page""# : .nothing
        return """
            <a class="view" href="\(address)"\(mark)>\(icon?.html() ?? .nothing)<span class="cut">\(title)</span>\(number)</a>
            """
    }

    /// Renders a view's case count, for both pages and live updates.
    static func count(_ view: DeskView, _ count: UInt64) -> HTML {
        #"<span class="count" id="count-\#(view.address)">\#(count)</span>"#
    }

    // MARK: The reader

    /// The notification settings for cases that arrive while this browser tab is hidden. The
    /// browser stores the settings.
    private var alerts: HTML {
        func field(_ name: String, _ title: String) -> HTML {
            #"<label class="row"><input type="checkbox" data-alert="\#(name)">\#(title)</label>"#
        }
        return """
            <details id="alerts"><summary>\(Icon.bell.html())\(t("Tell me of new cases"))</summary>
            \(field("title", t("Count in the tab's title")))\(field("notification", t("Notification")))
            <p id="alerts-refused" class="late" role="alert" hidden>\(t("This browser allows no notifications here. Its settings for this page say so."))</p>\(field("sound", t("Sound")))</details>
            """
    }

    private var me: HTML {
        let name = session.me.title
        return """
            <div id="me">\(notice)\(Frame.face(name, isOurs: true))<span class="cut"><b>\(name)</b><br><small>\(state)</small></span>
            \(presence)<form method="post" action="/signout"><button class="icon bare" aria-label="\(t("Sign out"))"
            title="\(t("Sign out"))">\(Icon.out.html())</button></form></div>
            """
    }

    /// True for the roles that can be assigned cases.
    private var takesCases: Bool { role == .agent || role == .supervisor }

    private var state: String {
        takesCases ? t.word(for: session.me.presence) : t.word(for: role)
    }

    /// A notice that explains why no cases are being assigned to the user, with a button to resume.
    /// It is not shown if the user turned assignment off themselves.
    private var notice: HTML {
        if session.me.restoreStage != nil {
            let text =
                session.me.restoreStage == .readOnly
                ? t("This is a backup, opened for reading.")
                : t(
                    "The system was restored. Answers are saved, but no mail comes or leaves until an admin has opened it."
                )
            return #"<p id="gone" role="status">\#(text)</p>"#
        }
        guard takesCases else { return .nothing }
        let me = session.me
        let (why, answer): (String, String)
        if me.presence == .offline {
            (why, answer) = (
                t("Nothing was heard of you for a while. Colleagues may take your cases over."),
                "here"
            )
        } else if !me.takesCases, !me.switchedBy.isEmpty, me.switchedBy != me.name {
            why =
                me.switchedBy == "system"
                ? t("A chat rang, and you did not accept it. You get no new cases.")
                : "\(me.switchedBy) \(t("has turned your new cases off."))"
            answer = "available"
        } else {
            return .nothing
        }
        return """
            <form id="gone" method="post" action="/presence" role="status"><div>\(why)<br><button name="presence"
            value="\(answer)">\(t("I'm here"))</button>\(Frame.hidden("view", viewAddress))</div></form>
            """
    }

    private var viewAddress: String {
        if case .view(let view) = destination { view.address } else { DeskView.mine.address }
    }

    /// The switch that turns automatic case assignment on or off.
    private var presence: HTML {
        guard takesCases else { return .nothing }
        let isOn = session.me.takesCases
        return """
            <form method="post" action="/presence">\(Frame.hidden("view", viewAddress))<button class="switch" name="presence"
            value="\(isOn ? "away" : "available")" aria-pressed="\(isOn ? "true" : "false")"
            aria-label="\(t("Give me cases"))" title="\(t("Give me cases"))"></button></form>
            """
    }
}

extension Queue {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}

extension Principal {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}

extension Icon {
    static func of(_ channel: CaseChannel?) -> Icon {
        switch channel {
        case .email: .mail
        case .chat: .chat
        case .call: .call
        case .api, nil: .web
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
