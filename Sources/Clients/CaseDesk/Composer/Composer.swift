import CaseClient
import CaseModel
import Translations
import WebPages

/// The form below a conversation, which sends every reply and internal note.
///
/// To prevent mix-ups, note mode colours the whole form and has its own button. The script keeps the
/// other tab's draft in the field `other`.
struct Composer: Component {
    let session: Session
    let content: Desk.Content
    let opened: Desk.Opened
    let client: CaseClient
    /// A refused submission, which is shown as it was typed.
    var refused: ReplyForm?

    private var t: Language { session.t }
    private var record: Case { opened.record }
    private var form: Form { refused?.form ?? Form(t) }
    private var mayReply: Bool { record.allows(.reply) }
    private var customer: String { t.customer(of: record) }

    var html: HTML {
        let kept = mayReply ? nil : Frame.keptDrafts(t)
        guard mayReply || record.allows(.note) else { return "\(kept)" }
        let isNote = !mayReply || refused?.step == .note
        let (toCustomer, toTeam) = (t("Reply to \(customer)"), t("Write an internal note"))
        let prompt = isNote ? toTeam : toCustomer
        let text = form.field(
            "text",
            t("Message"),
            .richText(EditingTools.editor),
            attributes: #"placeholder="\#(prompt)""#
        )
        let reply = mayReply ? tab("reply", t("Reply"), "R", isChosen: !isNote) : nil
        let tools = EditingTools(
            t: t,
            replies: opened.replies,
            agent: session.me.title,
            queues: mayReply ? content.allQueues : nil,
            omitsReplies: opened.omitsReplies
        )
        let macros = MacroField(t: t, replies: opened.replies, omitsReplies: opened.omitsReplies)
        let greeting = Greeting(of: record, profileName: opened.customer?.profileName ?? "")
        // Tab leads from the text straight to "Send", so the tools come last in the markup.
        return """
            \(recipients.missing(known: opened.customer?.emails ?? []))\(kept)<form class="editor" id="composer" method="post" action="/cases/\(record.id)/reply" \
            novalidate data-live data-case="\(record.id)">\(ActionForms.frame(record, content.view, client))\(Frame.hidden("other", ""))\(article)
            <header>\(reply)\(tab("note", t("Internal note"), "N", isChosen: isNote))\
            <small class="as-note">\(t("The customer does not see it"))</small>\(mayReply ? addressing : nil)</header>
            \(mayReply ? copies : nil)\(mayReply ? suggestion : nil)\(text)\(mayReply ? macros.html : nil)\(tools.panels)
            <footer><div id="ways" data-customer="\(greeting.name)" data-first-name="\(greeting.firstName)" \
            data-number="\(record.number.digits)" data-reply="\(toCustomer)" data-note="\(toTeam)" \
            data-news="\(t("A new message has arrived while you were writing."))">\(mayReply ? sendButtons : nil)\
            <button class="primary as-note" name="step" value="note" title="\(t("Add note")) (Ctrl Enter)">\(t("Add note"))</button></div>\
            \(tools.buttons)</footer></form>
            """
    }

    /// Names the article that the reply quotes: see `ArticleFields`. It is a text field, so that the
    /// scripts save, restore and clear it with the reply's text.
    private var article: HTML? {
        opened.assistance.hasArticles ? #"<input name="article" class="as-reply" hidden>"# : nil
    }

    private func tab(
        _ kind: String,
        _ label: String,
        _ key: String,
        isChosen: Bool
    ) -> HTML {
        """
        <label class="kind" data-key="\(key)" data-focus="#composer textarea" title="\(label) (\(key))"><input type="radio" name="kind" \
        value="\(kind)" id="as-\(kind)"\(isChosen ? " checked" : "")>\(label)</label>
        """
    }

    // MARK: Recipients

    private var recipients: Recipients {
        Recipients(
            t: t,
            record: record,
            view: content.view,
            client: client,
            typed: refused?.form.values
        )
    }

    /// The recipients' chips, and the switch that shows the fields Cc and Bcc.
    private var addressing: HTML {
        let isTyped = !form["cc"].isEmpty || !form["bcc"].isEmpty
        return """
            \(recipients.html)<span class="as-reply" id="typed" data-remove="\(t("Remove \("{}")"))"></span>\
            <label class="button bare as-reply" data-command="\(t("Add Cc or Bcc"))" data-focus="#field-cc">\
            <input class="unseen" type="checkbox" id="shows-copies"\(isTyped ? " checked" : "")>\(t("Cc/Bcc"))</label>
            """
    }

    private var copies: HTML { #"<div class="copies as-reply">\#(CcFields.html(form))</div>"# }

    // MARK: Sending

    /// One button that sends, and beside it a menu with the other ways to send.
    private var sendButtons: HTML {
        func button(_ step: ReplyForm.Step, _ label: HTML, _ attributes: HTML) -> HTML {
            #"<button name="step" value="\#(step.rawValue)" \#(attributes)>\#(label)</button>"#
        }
        let pends = content.allQueues.first { $0.name == record.queue }?.keepOpen != true
        let isTurn = [.new, .escalated, .assigned, .open].contains(record.status)
        let hint = pends && isTurn ? t("Send, and set the case to Pending") : t("Send")
        let title = isInWidget ? "\(t("Send")) (Enter)" : "\(hint) (Ctrl Enter)"
        let send = button(
            .send,
            "\(t("Send"))",
            #"class="primary" data-key="Ctrl Enter" title="\#(title)""#
        )
        var others: [HTML] = []
        if record.allows(.resolve) {
            let label = t("Send and resolve")
            let attributes: HTML = """
                data-key="Ctrl Shift Enter" data-next \
                data-advice="\(t("To resolve this case, send your reply with “\(label)”."))"
                """
            let key: HTML = #"<kbd aria-hidden="true">Ctrl Shift Enter</kbd>"#
            others.append(button(.resolve, "\(Icon.solved.html())\(label)\(key)", attributes))
        }
        if !isInWidget {
            if pends, isTurn {
                let label: HTML = "\(Icon.open.html())\(t("Send and keep open"))"
                others.append(button(.keepOpen, label, "data-command"))
            } else if !pends, record.allows(.requestInfo) {
                let label: HTML = "\(Icon.waiting.html())\(t("Send and wait"))"
                others.append(button(.wait, label, "data-command"))
            }
            let later = SendLater(form: form, record: record, pends: pends && isTurn)
            if later.isOffered { others.append(later.html) }
        }
        let menu = Menu(label: t("More ways to send"), icon: .down, items: others)
        let delay = SendDelay(
            t: t,
            sent: t("Sent to \(customer)"),
            refused: t("Not sent to \(customer)")
        )
        let timing: HTML = isInWidget ? chat : isHandedInChat ? .nothing : delay.html
        return #"<div class="send as-reply">\#(send)\#(menu.html)</div>\#(timing)"#
    }

    /// True if a reply is a line in the visitor's widget.
    private var isInWidget: Bool { record.chat?.isLive == true }

    /// Makes the scripts send each line at once and stay on the case, and holds their words.
    private var chat: HTML {
        let whose = record.assignee == session.me.name && record.stage != .offered ? "own" : "other"
        return """
            <span hidden data-chat="\(whose)" data-refused="\(t("Not sent to \(customer)"))" \
            data-open="\(t("Open", context: "verb"))" data-unsure="\(t("Check whether your last message was sent."))"></span>
            """
    }

    /// A visitor who waits in another system's chat gets each line at once.
    private var isHandedInChat: Bool {
        record.channel == .chat && record.chat == nil && !record.channelInfo.saysEnded
            && !opened.entries.contains { $0.detail("ended_at") != nil }
    }

    /// Shows an AI agent's suggested reply, with a button that adds it to the reply field.
    private var suggestion: HTML {
        guard let draft = record.draft else { return #"<div id="suggestion" hidden></div>"# }
        return """
            <div id="suggestion"><header>\(Icon.program.html())<b translate="no">\(content.name(of: draft.author))</b>
            <small class="cut">\(t("Suggested reply")) \(Frame.time(draft.createdAtMs))</small>
            <button type="button" class="push" \(RichText.attribute(for: draft.text))>\(t("Insert"))</button></header>
            <div class="formatted" tabindex="0" translate="no">\(HTML(stringLiteral: RichText().markup(of: draft.text)))</div></div>
            """
    }
}

/// Makes `outbox.js` wait before it sends the form around it, and holds the words of its strip.
struct SendDelay: Component {
    /// The time in which a message can be taken back.
    static let seconds = 10

    let t: Language
    let sent: String
    let refused: String

    var html: HTML {
        """
        <span hidden data-delay="\(Self.seconds)" data-sent="\(sent)" data-refused="\(refused)" data-undo="\(t("Undo"))" \
        data-pending="\(t("Sending…"))" data-now="\(t("Send now"))" data-open="\(t("Open", context: "verb"))" \
        data-unsure="\(t("Check whether your last message was sent."))"></span>
        """
    }
}
