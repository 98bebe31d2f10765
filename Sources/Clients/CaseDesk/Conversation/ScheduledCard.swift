import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

/// Shows a case's scheduled reply, or the draft that it has become, at the end of the conversation.
struct ScheduledCard: Component {
    /// A reply that is this much overdue waits for a mailbox.
    private static let lateSeconds = 10.0

    let log: ConversationLog
    let view: DeskView
    let client: CaseClient
    let now: Date

    private var t: Language { log.t }
    private var record: Case { log.record }

    /// The mark of a list's row.
    static func mark(of record: Case, _ t: Language) -> HTML? {
        guard let reply = record.scheduledReply else { return nil }
        guard reply.isDraft else { return Icon.clock.html(t("Reply scheduled")) }
        return record.closedAtMs > 0 ? nil : #"<span class="soon">\#(t("Draft"))</span>"#
    }

    var html: HTML {
        guard let reply = record.scheduledReply, let message = reply.message else {
            return .nothing
        }
        let author = log.name(reply.author)
        let state: HTML =
            reply.isDraft
            ? #"<span class="soon">\#(Icon.warning.html()) \#(t("Draft, not sent"))</span>"#
            : "<span>\(Icon.clock.html()) \(t.markup("Scheduled for \(Frame.time(reply.sendAtMs))"))</span>"
        let remark = self.remark(reply).map { #"<small role="status">\#($0)</small>"# as HTML }
        return """
            <li class="entry us scheduled" id="scheduled">\(Frame.face(author, isOurs: true))<header><b>\(author)</b>\(state)</header>\
            \(RecipientList(message).markup(t))\(MessageBody(t: t, caseID: record.id, entry: message).html)\(remark)\(buttons(reply, message))</li>
            """
    }

    private func remark(_ reply: ScheduledReply) -> String? {
        guard reply.isDraft else {
            if reply.sendAt + Self.lateSeconds < now {
                return t(
                    "It waits until the mailbox has been read, in case the customer has written."
                )
            }
            let isLate = record.responseDueAtMs > 0 && reply.sendAtMs > record.responseDueAtMs
            let remarks = [
                isLate ? t("This is after the SLA target for a response.") : nil,
                reply.resolves ? t("The case is resolved when it is sent.") : nil,
            ].compactMap(\.self)
            return remarks.isEmpty ? nil : remarks.joined(separator: " ")
        }
        return switch reply.holdReason {
        case .cancelled: t("It was cancelled.")
        case .newMessage: t("A new message or call came first.")
        case .newAssignee: t("The case's assignee has changed.")
        case .otherReply: t("Another reply was sent first.")
        case .newRecipient: t("The customer or their email address has changed.")
        case .caseEnded: t("The case was closed or moved to Trash.")
        case .merged: t("The case was merged with another one.")
        case .authorRemoved: t("Its author has left the team.")
        case .mailboxUnread: t("The mailbox could not be read, so the customer may have written.")
        case .restored:
            t("A backup was restored. Check whether the customer has got this reply already.")
        case .refused, nil: t("It could not be sent when it was due.")
        }
    }

    private func buttons(_ reply: ScheduledReply, _ message: Entry) -> HTML? {
        guard record.allows(.cancelSend) else { return nil }
        func form(_ action: String, _ button: HTML) -> HTML {
            """
            <form method="post" action="/cases/\(record.id)/\(action)" data-live>\
            \(ActionForms.frame(record, view, client, hasVersion: false))\(Frame.hidden("entry", "\(reply.entry)"))\(button)</form>
            """
        }
        var forms: [HTML] = []
        if record.allows(.reply) {
            let edit: HTML = """
                <button class="with-script" name="discard" value="yes" data-command="\(t("Edit the scheduled reply"))" \
                data-advice="\(t("This reply is no longer scheduled. Send it, or schedule it again."))" \
                data-edit="\(composerValues(reply, message))">\(t("Edit"))</button>
                """
            forms.append(form("\(ActionName.cancelSend.slug)?edit", edit))
        }
        if record.allows(.sendNow) {
            let send: HTML =
                #"<button data-command="\#(t("Send the scheduled reply now"))">\#(t("Send now"))</button>"#
            forms.append(form(ActionName.sendNow.slug, send))
        }
        let cancel: HTML =
            reply.isDraft
            ? #"<button class="bare" name="discard" value="yes" data-command="\#(t("Discard the draft"))">\#(t("Discard"))</button>"#
            : #"<button class="bare" data-command="\#(t("Cancel the scheduled reply"))">\#(t("Cancel"))</button>"#
        return
            #"<div class="row">\#(forms)\#(form(ActionName.cancelSend.slug, cancel))</div>"#
    }

    /// The values of the composer's fields as a query string, for `later.js`.
    private func composerValues(_ reply: ScheduledReply, _ message: Entry) -> String {
        let cc = message.cc
        var values = [
            ("kind", "reply"), ("text", message.text),
            ("cc", cc.filter { !record.cc.contains($0) }.joined(separator: ", ")),
            ("bcc", message.bcc.joined(separator: ", ")),
            ("then", reply.resolves ? "resolve" : reply.keepOpen ? "keep-open" : ""),
        ]
        values += cc.map { (Recipients.without + $0, "") }
        return values.map { "\(DeskView.encoded($0))=\(DeskView.encoded($1))" }.joined(
            separator: "&"
        )
    }
}
