import CaseClient
import Foundation
import Translations
import WebPages

/// The agent's screen. The script fetches the same URL again, and morphs the page into the result.
struct DeskPage {
    /// A rejected form submission: the error and the values that the user typed.
    struct RejectedForm {
        let error: CaseClientError
        let action: String
        let form: FormValues
    }

    let session: Session
    let content: Desk.Content
    let client: CaseClient
    var rejection: RejectedForm?
    /// A submission of the composer that was refused.
    var reply: ReplyForm?
    /// The action that led to this page. See `StepResult`.
    var done = ""

    private var t: Language { session.t }

    var html: HTML {
        let list = CaseList(session: session, content: content, rejection: rejection)
        let count = content.sidebar.counts[.mine] ?? 0
        let title = content.opened?.record.title ?? list.title
        let pane =
            content.opened.map {
                CasePane(
                    session: session,
                    content: content,
                    opened: $0,
                    client: client,
                    rejection: rejection,
                    reply: reply
                ).html
            } ?? empty
        let result = StepResult(t: t, content: content, client: client, done: done).html
        let desk: HTML =
            #"<div class="desk">\#(result)\#(content.isOnlyCase ? nil : list.html)\#(pane)</div>"#
        var withSidebar = session
        withSidebar.sidebar = content.sidebar
        return Frame.page(
            t,
            in: .inbox,
            title: count > 0 ? "(\(count)) \(title)" : title,
            reader: session.me,
            body: content.isOnlyCase
                ? "<body>\(desk)</body>"
                : Navigation(session: withSidebar, destination: .view(content.view))
                    .body(list.title, desk, isReading: content.opened != nil)
        )
    }

    private var empty: HTML {
        var session = session
        session.sidebar = content.sidebar
        return WelcomePane(session: session, content: content).map {
            #"<main class="talk welcome">\#($0)</main>"#
        }
            ?? EmptyPane(session: session, view: content.view).html
    }
}
