import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

/// A strip that stays on every page of the desk for as long as a customer waits on the line, unless
/// the user hides it.
///
/// `LiveRings` sends a user's rings, and `rings.js` shows them.
struct Ring: Equatable, Sendable {
    struct Button: Equatable, Sendable {
        enum Effect: Equatable, Sendable {
            /// Opens the case.
            case open
            /// Performs the action of this name, and opens the case.
            case take(String)
            /// Performs the action of this name, and leaves the page as it is.
            case dismiss(String)
            /// Opens the page of the customer with this ID.
            case profile(String)
        }

        let label: String
        let effect: Effect
    }

    let record: Case
    /// A sentence that names the customer.
    let title: String
    var detail = ""
    /// The first button has the key Alt A, which works while the user types.
    var buttons: [Button] = []
    /// True if a tone repeats while the strip shows.
    var sounds = false
    /// For an accepted chat, the time of the visitor's unanswered line, or 0. The browser shrinks the
    /// strip to a tab once the line is read.
    var lineAtMs: Int64?
    /// If set, the case opens by itself unless the user is typing, and only once for this value.
    var opensOnce: String?

    /// Returns the ring that a case has for the user, if any.
    static func of(_ record: Case, _ session: Session, _ callers: CallerCases) async -> Ring? {
        if let ring = chat(record, session) { return ring }
        return call(record, session, from: await callers.caller(of: record, session))
    }

    /// The lists that hold the cases which ring when a user's stream begins.
    static func queries(for session: Session) -> [ListRequest] {
        [
            ListRequest.with {
                ($0.assignee, $0.statuses, $0.channel) = (
                    session.me.name, [.assigned, .open], .chat
                )
            },
            ListRequest.with { $0.inCall = true },
        ]
    }

    private static func chat(_ record: Case, _ session: Session) -> Ring? {
        guard record.assignee == session.me.name else { return nil }
        guard record.stage == .offered else { return line(record, session) }
        let t = session.t
        return Ring(
            record: record,
            title: t("Chat from \(t.customer(of: record))"),
            // After an AI agent's offer, the title has the visitor's words.
            detail: record.lastMessage?.fromCustomer == false ? record.title : record.preview,
            buttons: [
                Button(label: t("Accept"), effect: .take("accept")),
                Button(label: t("Decline"), effect: .dismiss("decline")),
            ],
            sounds: true
        )
    }

    /// Keeps an accepted chat at hand, wherever the list has it, and shows its visitor's new line.
    private static func line(_ record: Case, _ session: Session) -> Ring? {
        let now = Int64(session.now.timeIntervalSince1970 * 1_000)
        guard record.isActiveChat, let last = record.lastMessage,
            last.createdAtMs + CaseLimits.chatIdleTime.milliseconds > now
        else { return nil }
        return Ring(
            record: record,
            title: session.t.customer(of: record),
            detail: last.fromCustomer ? record.preview : "",
            buttons: [Button(label: session.t("Open", context: "verb"), effect: .open)],
            lineAtMs: last.fromCustomer ? last.createdAtMs : 0
        )
    }

    func html(_ client: CaseClient, _ t: Language) -> HTML {
        let opens = opensOnce.map { #" data-opens-once="\#($0)""# as HTML }
        let controls = buttons.enumerated().map { html(of: $1, isFirst: $0 == 0, client) }
        let line = lineAtMs.map { #" data-line="\#($0)""# as HTML }
        // A hidden strip returns with the visitor's next line, or with the call's next state.
        let news =
            lineAtMs.map { "\($0)" } ?? record.call.map { "\($0.id) \($0.state == .ringing)" }
        let hide: HTML? =
            sounds
            ? nil
            : #"<button class="icon bare" data-hides="\#(record.id) \#(news ?? "") hidden" aria-label="\#(t("Hide"))" title="\#(t("Hide"))">\#(Icon.close.html())</button>"#
        return """
            <div class="strip ring" id="ring-\(record.id)" data-case="\(record.id)"\(sounds ? " data-sounds" : "")\(line)\(opens)>\
            \(Icon.of(record.call == nil ? record.channel : .phone).html())<span><b>\(t.marking(title, of: record))</b><span class="cut">\(detail)</span></span>\
            <div>\(controls)\(hide)</div></div>
            """
    }

    private func html(of button: Button, isFirst: Bool, _ client: CaseClient) -> HTML {
        let key: HTML? = isFirst ? #" data-key="Alt A" title="\#(button.label) (Alt A)""# : nil
        func form(_ action: String, _ mark: HTML?) -> HTML {
            """
            <form method="post" action="/cases/\(record.id)/\(action)" data-case="\(record.id)" data-live\(mark)>\
            \(ActionForms.frame(record, .mine, client, hasVersion: false))<button\(key)>\(button.label)</button></form>
            """
        }
        return switch button.effect {
        case .open:
            #"<a class="button" href="/desk/mine/\#(record.id)" aria-label="\#(button.label): \#(title)"\#(key)>\#(button.label)</a>"#
        case .profile(let customer):
            #"<a class="button icon" href="\#(ProfilePage.path(customer))" aria-label="\#(button.label)" title="\#(button.label)">\#(Icon.person.html())</a>"#
        case .take(let action): form(action, nil)
        case .dismiss(let action): form(action, " data-stays")
        }
    }
}

extension Case {
    /// True for a live chat that its assignee has yet to finish.
    var isActiveChat: Bool { chat?.isLive == true && (status == .assigned || status == .open) }
}
