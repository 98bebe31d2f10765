import CaseClient
import Translations
import WebPages

/// One case as its customer sees it: the next step, then the conversation with the newest on top.
struct CustomerCasePage: Component {
    let session: Session
    let record: Case
    let entries: [CaseEntry]
    /// Makes an idempotency key for each form.
    let makeKey: () -> String
    /// A form that was refused, and the action that it asked for.
    var refused: (action: String, form: Form)?
    /// True if the customer's message has just gone to the case that this one is merged into.
    var hasPassedOn = false
    /// True if the case that this one is merged into has refused a message because it has ended.
    var hasTargetEnded = false

    private var t: Language { session.t }

    var html: HTML {
        let subject = record.customerSubject(t)
        let messages = entries.filter {
            [.created, .comment].contains($0.kind) && !$0.text.isEmpty
        }
        // A merged case has no updates to follow, and one would remove the notice of `hasPassedOn`.
        let follows: HTML? = record.isMerged ? nil : #" data-case="\#(record.id)""#
        return CustomerFrame(session).page(
            title: subject,
            """
            <header><h1 id="title" translate="no">\(subject)</h1><p class="row soft" id="moves"\(follows)>\
            <span class="tag\(record.awaitsCustomer ? " on" : "")">\(record.customerStatus(t))</span>\(owner)</p></header>\
            <p id="notice" class="late" role="alert" hidden></p><div id="answer">\(rating)\(nextStep)</div>\
            <ol id="log" class="said">\(messages.reversed().map(message))</ol>\
            <footer class="row"><small>\(t("Case \(record.number)"))</small><div class="push" id="ending">\(ending)</div></footer>
            """
        )
    }

    /// Names the owner once they have written to the customer.
    private var owner: HTML? {
        let last = entries.last { $0.kind == .comment && $0.actor == record.owner }
        guard !record.hasEnded, let last, last.role != .aiAgent else { return nil }
        return "<span>\(t.markup("\(Self.name(of: last)) is looking after your case"))</span>"
    }

    private static func name(of entry: CaseEntry) -> HTML {
        #"<span translate="no">\#(entry.actorName.isEmpty ? entry.actor : entry.actorName)</span>"#
    }

    // MARK: Messages

    private func message(_ entry: CaseEntry) -> HTML {
        guard entry.chat.isEmpty else {
            return "\(entry.chat.reversed().map { message($0, isUnverified: entry.isUnverified) })"
        }
        let isMine = entry.role == .requester || entry.kind == .created && entry.from.isEmpty
        let author: HTML
        if entry.isUnverified {
            author = unverifiedAuthor
        } else if isMine {
            // Anybody who got the email can write through its link, so that need not be "you".
            let isByLink = !entry.linkSentTo.isEmpty && session.me.onlyCase.isEmpty
            author = "\(isByLink ? t("Via the link sent to \(entry.linkSentTo)") : t("You"))"
        } else if entry.isByBuiltInAIAgent {
            author = #"<span translate="no">\#(session.me.centre)</span>"#
        } else if entry.isByStaff {
            author = Self.name(of: entry)
        } else {
            let name = entry.from.isEmpty ? session.me.centre : entry.from
            author = #"<span translate="no">\#(name)</span>"#
        }
        let body = MessageBody(t: t, caseID: record.id, entry: entry).html
        return item(by: author, isMine, entry.role, at: entry.atMs, body)
    }

    /// Anybody can give the reader's address, so such a message is not shown as theirs.
    private var unverifiedAuthor: HTML {
        #"\#(t("Sent in your name")) <span class="tag">\#(t("Unverified"))</span>"#
    }

    private func message(_ line: ChatLine, isUnverified: Bool) -> HTML {
        let isMine = line.role == .requester
        let you: HTML = isUnverified ? unverifiedAuthor : "\(t("You"))"
        let author: HTML = isMine ? you : #"<span translate="no">\#(line.name)</span>"#
        let body: HTML = #"<p class="text" translate="no">\#(line.text)</p>"#
        return item(by: author, isMine, line.role, at: line.atMs, body)
    }

    private func item(
        by author: HTML,
        _ isMine: Bool,
        _ role: Role?,
        at time: Int64,
        _ body: HTML
    ) -> HTML {
        let mark: HTML? = role == .aiAgent ? #"<span class="tag">\#(t("AI agent"))</span>"# : nil
        return """
            <li class="\(isMine ? "me" : "")"><header><b>\(author)</b>\(mark)\(Frame.time(time))</header>\(body)</li>
            """
    }

    // MARK: Forms

    private func values(of actions: String...) -> Form {
        refused.flatMap { actions.contains($0.action) ? $0.form : nil } ?? Form(t)
    }

    private func form(_ action: String, _ attributes: HTML, _ content: HTML) -> HTML {
        """
        <form method="post" action="/cases/\(record.id)/\(action)" novalidate \(attributes)>\
        \(Frame.hidden("key", makeKey()))\(content)</form>
        """
    }

    /// The reply form, with the question above it if there is a solution; or why there is none.
    private var nextStep: HTML {
        let typed = values(of: "comment", "accept-solution", "reject-solution")
        guard record.actions.contains("comment") || record.isMerged && !hasTargetEnded else {
            return closed(unsent: typed["text"])
        }
        var field = typed.field(
            "text",
            t("Write to us"),
            .paragraphs,
            attributes: #"placeholder="\#(t("Write to us"))""#
        )
        field.isLabelHidden = true
        // The question's buttons belong to the same form, so either sends the typed text too.
        return form(
            "comment",
            #"class="composer write" data-live data-case="\#(record.id)""#,
            """
            \(unverifiedNotice)\(question)\(handOverNotice)\(mergeNotice)\(Frame.alert(typed.errors[""] ?? ""))\(field)\
            <footer><button class="primary">\(t("Send"))</button></footer>\(MessageBody.filePicker(t, takesPhotos: true))
            """
        )
    }

    /// Says that an AI agent's answer is not the last word.
    private var handOverNotice: HTML? {
        guard [.new, .escalated, .assigned].contains(record.status),
            entries.last(where: { $0.kind == .comment && $0.isByStaff })?.role == .aiAgent
        else { return nil }
        return #"<p class="ask-you" role="status">\#(t("A person will answer you."))</p>"#
    }

    private var unverifiedNotice: HTML? {
        guard record.isUnverified else { return nil }
        let words = t(
            "Answer here to confirm that this case is yours. If it is not, you need do nothing."
        )
        return #"<p class="ask-you" role="status">\#(words)</p>"#
    }

    private var mergeNotice: HTML? {
        guard record.isMerged else { return nil }
        let words =
            hasPassedOn
            ? t("We have received your message. It is not shown on this page.")
            : t("We handle this together with another case. You can still write to us here.")
        return #"<p class="ask-you" role="status">\#(words)</p>"#
    }

    private var question: HTML? {
        // After an AI agent's offer there is nothing to reject, and a person's reply supersedes it.
        let mayReject = record.actions.contains("reject-solution")
        guard record.actions.contains("accept-solution"), mayReject || record.firstResponseAtMs == 0
        else { return nil }
        let reject: HTML =
            #"<button formaction="/cases/\#(record.id)/reject-solution">\#(t("No, I still need help"))</button>"#
        let closes: HTML? =
            record.status == .resolved && record.dueAtMs > 0
            ? "<small>\(t.markup("If we do not hear from you, the case closes by itself: \(Frame.time(record.dueAtMs))"))</small>"
            : nil
        return """
            <section class="ask-you"><h2>\(t("Did this solve your problem?"))</h2><div class="pairs">\
            <button formaction="/cases/\(record.id)/accept-solution">\(Icon.check.html())\(t("Yes, this solved it"))</button>\
            \(mayReject ? reject : nil)</div>\(closes)</section>
            """
    }

    private func closed(unsent: String) -> HTML {
        let new = session.me.onlyCase.isEmpty ? "/my/new" : "/my/signin"
        let link: HTML = #"<a class="link" href="\#(new)">\#(t("Start a new case"))</a>"#
        let kept: HTML =
            unsent.isEmpty
            ? Frame.keptDrafts(t)
            : """
            \(Frame.alert(t("Your text was not sent, because the case is closed.")))\
            <label id="kept">\(t("Your unsent text"))<textarea readonly>\(unsent)</textarea></label>
            """
        return """
            <p>\(t("This case is closed. If you need more help, reply to one of our emails.")) \(link)</p>\(kept)
            """
    }

    private var rating: HTML? {
        guard record.actions.contains("submit-survey") else {
            return record.survey.map { _ in
                #"<p class="ask-you" role="status">\#(t("Thank you for your rating."))</p>"#
            }
        }
        let typed = values(of: "submit-survey")
        let error = typed.errors["rating"]
        let invalid: HTML? =
            error == nil ? nil : #" aria-invalid="true" aria-describedby="rating-error""#
        let choices = (1...5).map { number -> HTML in
            let isChosen = typed["rating"] == "\(number)"
            return
                #"<label><input type="radio" name="rating" value="\#(number)"\#(isChosen ? " checked" : "")\#(invalid)>\#(number)</label>"#
        }
        let problem = error.map { text -> HTML in
            #"<p class="late" id="rating-error" role="alert">\#(text)</p>"#
        }
        return form(
            "submit-survey",
            #"class="composer ask-you" data-live data-case="\#(record.id)""#,
            """
            \(Frame.alert(typed.errors[""] ?? ""))<fieldset class="field rate">\
            <legend>\(t("How did we do?"))</legend>\(choices)<small>\(t("1 is bad"))</small><small>\(t("5 is good"))</small>\
            \(problem)</fieldset>\(typed.field("text", t("Anything to add? (optional)"), .paragraphs))\
            <footer><button class="primary">\(t("Send rating"))</button></footer>
            """
        )
    }

    /// The button that closes a live case, after a question, or that closes a resolved case and
    /// removes it from the customer's list.
    private var ending: HTML? {
        if record.actions.contains("withdraw") {
            return form(
                "withdraw",
                "",
                #"<button class="bare">\#(t("Close and hide this case"))</button>"#
            )
        }
        guard record.actions.contains("close") else { return nil }
        let question: HTML = """
            <p>\(t("We will stop working on it. A closed case can't be opened again."))</p>\
            <button class="primary">\(t("Yes, close it"))</button>
            """
        return """
            <details class="move"><summary>\(t("Close this case"))</summary>\(form("close", "", question))</details>
            """
    }
}
