import CaseClient
import CaseLabels
import Foundation
import Translations

/// The desk's view of one case: title and buttons, conversation, reply field and side panel.
struct CasePane {
    let session: Session
    let content: Desk.Content
    let opened: Desk.Opened
    let client: CaseClient
    let rejection: DeskPage.RejectedForm?

    private var t: Language { session.t }
    private var record: Case { opened.record }

    var html: HTML {
        let log = ConversationLog(
            t: t,
            record: record,
            customer: t.customer(of: record),
            name: { content.name(of: $0) },
            queues: content.allQueues,
            senders: SenderButtons(
                t: t,
                record: record,
                view: content.view,
                client: client
            ),
            customerChangedAt: opened.entries.last { $0.kind == .field && $0.field == "requester" }?
                .number ?? 0
        )
        let forms = ActionForms(
            t: t,
            content: content,
            record: record,
            client: client,
            rejection: rejection
        )
        let facts = CaseFacts(session: session, opened: opened, forms: forms)
        let header = CaseHeader(
            session: session,
            forms: forms,
            title: facts.title,
            readers: opened.readers
        )
        let notice = RefusalNotice(session: session, opened: opened, log: log, rejection: rejection)
        let cut: HTML? =
            opened.entries.first?.number ?? 1 > 1
            ? #"<li class="entry event"><a class="link" href="?all=1">\#(t("Show earlier messages"))</a></li>"#
            : nil
        return """
            <main class="talk">\(header)
            <div class="log" tabindex="0" role="region" aria-label="\(t("Conversation"))">
            <ol class="entries" id="log">\(cut)\(log.entries(opened.entries, for: session.me.name))</ol></div>\(notice)\
            \(recipients.missing)\(composer)</main>
            <aside class="about" id="about" aria-label="\(t("Customer and case details"))"><a class="button icon bare close" href="#"
            aria-label="\(t("Hide the details"))">\(Icon.close.html())</a>\(facts)</aside>
            """
    }

    // MARK: Writing

    /// The form for replies and internal notes. To prevent mix-ups, note mode colours the whole
    /// field and has its own button label. The script keeps the other kind's draft in `other`.
    private var composer: HTML {
        let mayReply = record.actions.contains("comment")
        let mayNote = record.actions.contains("note")
        guard mayReply || mayNote else { return Frame.keptDrafts(t) }
        let written =
            rejection.map { ["comment", "note", "request-info"].contains($0.action) } ?? false
        let text = written ? rejection?.form["text"] ?? "" : ""
        let isNote = !mayReply || (written && rejection?.action == "note")
        let wait: HTML =
            record.actions.contains("request-info")
            ? #"<button class="as-reply" formaction="/cases/\#(record.id)/request-info">\#(t("Send and wait"))</button>"#
            : .nothing
        let reply: HTML =
            mayReply
            ? """
            <label class="kind"><input type="radio" name="kind" value="reply" id="as-reply"\(isNote ? .nothing : " checked" as HTML)>
            \(t("Reply")) <kbd>R</kbd></label>
            """ : .nothing
        return """
            <form class="composer" id="composer" method="post" action="/cases/\(record.id)/comment" data-live data-case="\(record.id)">
            \(ActionForms.frame(record, content.view, client))
            <header>\(reply)<label class="kind"><input type="radio" name="kind" value="note" id="as-note"\(isNote ? " checked" as HTML : .nothing)>
            \(t("Note")) <kbd>N</kbd></label>
            <span class="to cut as-note">\(t("Internal note"))</span>\(replies)</header>\(mayReply ? suggestion : .nothing)
            <textarea name="text" aria-label="\(t("Message to the customer"))" required>\(text)</textarea>\(Frame.hidden("other", ""))\(mayReply ? recipients.html(id: #" id="people""#) : .nothing)
            <footer><small id="draft" hidden>\(t("Draft kept"))</small><span class="row" id="ways">\(wait)
            <button class="primary as-reply" title="Ctrl Enter">\(t("Send"))</button>
            <button class="primary as-note" formaction="/cases/\(record.id)/note" title="Ctrl Enter">\(t("Keep note"))</button>
            </span></footer>\(MessageBody.filePicker(t, formats: true))</form>
            """
    }

    /// Shows an AI agent's suggested reply, with a button that adds it to the reply field.
    private var suggestion: HTML {
        guard let draft = record.draft else { return #"<div id="suggestion" hidden></div>"# }
        return """
            <div id="suggestion"><header>\(Icon.program.html())<b>\(content.name(of: draft.by))</b>
            <small class="cut">\(t("suggestion by a program")) \(Frame.time(draft.atMs))</small>
            <button type="button" class="push" data-text="\(draft.text)">\(t("Put into the answer"))</button></header>
            <p tabindex="0">\(draft.text)</p></div>
            """
    }

    private var recipients: Recipients {
        Recipients(
            t: t,
            record: record,
            view: content.view,
            client: client,
            typed: rejection?.form
        )
    }

    /// The menu of canned replies, with names filled in. The script inserts the chosen reply at the
    /// cursor.
    private var replies: HTML {
        guard !opened.replies.isEmpty else { return .nothing }
        let buttons = opened.replies.map { reply -> HTML in
            let name = record.requester.name
            let text = reply.text
                .replacing(" {customer}", with: name.isEmpty ? "" : " \(name)")
                .replacing("{customer}", with: name).replacing("{agent}", with: session.me.title)
            return #"<button type="button" data-text="\#(text)">\#(reply.name)</button>"#
        }
        return """
            <details class="move replies push"><summary data-key="B" title="\(t("Replies"))  B">\(Icon.texts.html())
            <span>\(t("Replies"))</span></summary><div>\(buttons)</div></details>
            """
    }
}
