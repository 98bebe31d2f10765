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
        case .mine:
            // Only agents are assigned new cases automatically.
            let text =
                session.me.role == .supervisor
                ? t("No customer is waiting for you.")
                : t(
                    "No customer is waiting for you. While you are Available, new cases are assigned to you."
                )
            return state(
                .solved,
                t("All answered"),
                text,
                link(.unassigned, t("See unassigned cases"))
            )
        case .unassigned:
            return state(
                .solved,
                t("No unassigned cases"),
                t("New cases appear here as they arrive.")
            )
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
        case .find, .customer:
            return state(
                .search,
                t("No cases found"),
                t("Try a name, an email address, a phone number or a case number.")
            )
        case .resolved, .allResolved, .all, .queue, .owner, .saved:
            return state(.inbox, t("No cases here"), "")
        }
    }

    private func link(_ view: DeskView, _ title: String) -> HTML {
        #"<a class="button" href="\#(view.path)">\#(title)</a>"#
    }

    private func state(_ icon: Icon, _ title: String, _ text: String, _ link: HTML? = nil) -> HTML {
        "\(icon.html())<h1>\(title)</h1><p>\(text)</p>\(link)"
    }
}
