import CaseClient
import Translations
import WebPages

/// The pane beside a list while no case is open.
///
/// It holds a text for a list with work in it and one for a list without. The style sheet shows the
/// one that fits, so the pane follows the live list.
struct EmptyPane: Component {
    let session: Session
    let view: DeskView

    private var t: Language { session.t }

    var html: HTML {
        let keys = t.markup(
            "\(key("J")) and \(key("K")) move through the list, \(key("Enter")) opens a case, and \(key("Ctrl K")) finds any command."
        )
        let isOwn = view.widened == view && view.kind == .mine
        return """
            <main class="talk \(isOwn ? "own" : "any")"><div class="empty if-work">\(Icon.inbox.html())<h1>\(t("Choose a case"))</h1>\
            <p class="keys">\(keys)</p></div><div class="empty if-none">\(none)</div></main>
            """
    }

    private func key(_ name: String) -> HTML { "<kbd>\(name)</kbd>" }

    private var none: HTML {
        guard view.narrowings.isEmpty else {
            let clear = link(view.widened, t("Clear filters"))
            return state(.filter, t("No cases match these filters"), "", clear)
        }
        switch view.kind {
        case .mine: return own
        case .unassigned:
            let text =
                session.me.role == .supervisor
                ? t("New cases appear here as they arrive.")
                : session.me.teams.isEmpty && session.me.role != .aiAgent
                    ? t("You are in no team, so you see no team's cases. Ask an admin to add you.")
                    : t("New cases of your teams appear here as they arrive.")
            return state(.solved, t("No unassigned cases"), text)
        case .alerts:
            let text = t("Urgent and overdue cases appear here if their queue alerts you.")
            return state(.solved, t("No supervisor alerts"), text)
        case .mentions:
            let text = t("A case appears here when a note mentions you with @, until you open it.")
            return state(.at, t("No unread mentions"), text)
        case .due: return state(.solved, t("No SLA target is running"), "")
        case .trash:
            let text = t("Deleted cases and spam can be restored from here for 30 days.")
            return state(.bin, t("Trash is empty"), text)
        case .search, .customer:
            return state(
                .search,
                t("No cases found"),
                t("Try a name, an email address, a phone number or a case number.")
            )
        case .resolved, .allResolved, .all, .inProgress, .queue, .assignee, .saved:
            return state(.inbox, t("No cases here"), "")
        }
    }

    /// Says whether customers wait in Unassigned. The stream sends it with each new count.
    static func waiting(_ count: UInt64, _ t: Language) -> HTML {
        let (icon, title, text): (Icon, String, String) =
            count == 0
            ? (.solved, t("All answered"), t("No customer is waiting for you."))
            : (
                .people, t("\(count) case is waiting", "\(count) cases are waiting", count: count),
                t("Until a case is assigned, anybody in its team can take it.")
            )
        return #"<div id="waiting-cases">\#(icon.html())<h1>\#(title)</h1><p>\#(text)</p></div>"#
    }

    /// The state of a user who has nothing to answer.
    private var own: HTML {
        let me = session.me
        let isAbsent = session.ownsCases && me.presence != .available
        var why = ""
        if me.role == .supervisor {
            why = t("Supervisors are assigned only escalated cases and chats, while Available.")
        } else if isAbsent {
            why = t("You are \(t.word(for: me.presence)), so no cases are assigned to you.")
        }
        let go: HTML = """
            <form method="post" action="/presence">\(Frame.hidden("view", view.address))\
            <button class="\(me.role == .agent ? "primary" : "")" name="presence" value="available">\(t("Go available"))</button></form>
            """
        return """
            \(Self.waiting(session.sidebar.counts[.unassigned] ?? 0, t))<p>\(why)</p>\
            <div class="row">\(isAbsent ? go : nil)\(link(.unassigned, t("See unassigned cases")))</div>
            """
    }

    private func link(_ view: DeskView, _ title: String) -> HTML {
        #"<a class="button" href="\#(view.path)">\#(title)</a>"#
    }

    private func state(_ icon: Icon, _ title: String, _ text: String, _ link: HTML? = nil) -> HTML {
        "\(icon.html())<h1>\(title)</h1><p>\(text)</p>\(link)"
    }
}
