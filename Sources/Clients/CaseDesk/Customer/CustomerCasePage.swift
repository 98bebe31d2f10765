import CaseChannels
import CaseClient
import CaseLabels
import CaseModel
import Translations
import WebPages

/// One case as its customer sees it: the next step, then the conversation with the newest on top.
struct CustomerCasePage: Component {
    let session: Session
    let record: Case
    let entries: [Entry]
    /// Makes an idempotency key for each form.
    let makeKey: () -> String
    /// A form that was refused, and the action that it asked for.
    var refused: (action: String, form: Form)?
    /// True if the customer's message has just gone to the case that this one is merged into.
    var hasPassedOn = false
    /// True if the case that this one is merged into has refused a message because it has ended.
    var hasTargetEnded = false
    /// The choice that the customer has made in an email.
    var choice: EmailChoice?

    private var t: Language { session.t }
    private var path: String { "/my/\(record.id)" }

    var html: HTML {
        let subject = record.customerSubject(t)
        var messages = entries.filter {
            [.created, .reply].contains($0.kind) && !$0.text.isEmpty
        }.compactMap(Self.withoutAutomaticEmail)
        let confirmation = choice.flatMap { self.confirmation(of: $0) }
        // A merged case has no updates to follow, and one would remove the notice of `hasPassedOn`.
        // A confirmation leads on to the whole page.
        let isLive = !record.isMerged && confirmation == nil
        let follows: HTML? = isLive ? #" data-case="\#(record.id)""# : nil
        var answer: HTML = confirmation ?? "\(rating)\(nextStep)"
        // The customer reads the solution before the questions about it, as in the email.
        if confirmation == nil, question != nil, let last = messages.last, last.isByStaff,
            last.kind == .reply, last.chat.isEmpty
        {
            messages.removeLast()
            answer = #"<ol id="solution" class="said">\#(message(last))</ol>\#(nextStep)\#(rating)"#
        }
        return CustomerFrame(session).page(
            title: subject,
            """
            <header><h1 id="title" translate="no">\(subject)</h1><p class="row soft" id="moves"\(follows)>\
            <span class="tag\(record.awaitsCustomer ? " on" : "")">\(record.customerStatus(t))</span>\(assignee)</p></header>\
            <p id="notice" class="late" role="alert" hidden></p><div id="answer">\(answer)</div>\
            <ol id="log" class="said">\(messages.reversed().map(message))</ol>\
            <footer class="row"><small>\(t("Case \(record.number)"))\(linkNote)</small>\
            <div class="push" id="ending">\(confirmation == nil ? ending : nil)</div></footer>
            """
        )
    }

    /// Names the link's address, because a link opens at once and may be somebody else's.
    private var linkNote: HTML? {
        guard !session.me.onlyCase.isEmpty, session.me.name.hasPrefix("mailto:") else { return nil }
        let address = String(session.me.name.dropFirst("mailto:".count))
        return " · \(t("Via the link sent to \(address)"))"
    }

    /// Names the assignee once they have written to the customer.
    private var assignee: HTML? {
        // An automatic reply's author is empty too.
        guard !record.assignee.isEmpty else { return nil }
        let last = entries.last { $0.kind == .reply && $0.author.id == record.assignee }
        guard !record.hasEnded, record.status != .resolved, let last, last.role != .aiAgent else {
            return nil
        }
        return "<span>\(t.markup("\(Self.name(of: last)) is looking after your case"))</span>"
    }

    private static func name(of entry: Entry) -> HTML {
        #"<span translate="no">\#(entry.author.name.isEmpty ? entry.author.id : entry.author.name)</span>"#
    }

    // MARK: Messages

    /// Leaves out an acknowledgement, a reminder or a trigger's email, because its words are meant for
    /// a mailbox. The articles that an acknowledgement offers stay, since the page asks about them.
    private static func withoutAutomaticEmail(_ entry: Entry) -> Entry? {
        guard entry.kind == .reply, entry.author.type == .system, !entry.isImported else {
            return entry
        }
        guard entry.articles?.offered.isEmpty == false else { return nil }
        var offer = entry
        offer.text = ""
        return offer
    }

    private func message(_ entry: Entry) -> HTML {
        guard entry.chat.isEmpty else {
            return "\(entry.chat.reversed().map { message($0, isUnverified: entry.isUnverified) })"
        }
        let isMine =
            entry.role == .requester || entry.kind == .created && entry.author.type != .thirdParty
        let author: HTML
        if entry.isUnverified {
            author = unverifiedAuthor
        } else if isMine {
            // Anybody who got the email can write through its link, so that need not be "you".
            let isByLink = entry.author.byLink && session.me.onlyCase.isEmpty
            author = "\(isByLink ? t("Via the link sent to \(entry.author.email)") : t("You"))"
        } else if entry.isByBuiltInAIAgent {
            author = #"<span translate="no">\#(CustomerFrame(session).name)</span>"#
        } else if entry.isByStaff, entry.author.name + entry.author.id != "" {
            author = Self.name(of: entry)
        } else {
            let name = entry.author.email.isEmpty ? CustomerFrame(session).name : entry.author.email
            author = #"<span translate="no">\#(name)</span>"#
        }
        let body = MessageBody(t: t, caseID: record.id, entry: entry, root: "my").html
        return item(by: author, isMine, entry.role, at: entry.createdAtMs, body)
    }

    /// Anybody can give the reader's address, so such a message is not shown as theirs.
    private var unverifiedAuthor: HTML { "\(t("Sent in your name"))" }

    private func message(_ line: ChatMessage, isUnverified: Bool) -> HTML {
        let isMine = line.role == .requester
        let you: HTML = isUnverified ? unverifiedAuthor : "\(t("You"))"
        let author: HTML = isMine ? you : #"<span translate="no">\#(line.name)</span>"#
        let body: HTML = #"<p class="text" translate="no">\#(line.text)</p>"#
        return item(by: author, isMine, line.role, at: line.createdAtMs, body)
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
        <form method="post" action="\(path)/\(action)" novalidate \(attributes)>\
        \(Frame.hidden("key", makeKey()))\(content)</form>
        """
    }

    /// The reply form, with the question above it if there is a solution; or why there is none.
    private var nextStep: HTML {
        var typed = values(of: ActionName.reply.slug, "accept-solution", "reject-solution")
        guard record.allows(.reply) || record.isMerged && !hasTargetEnded else {
            return closed(unsent: typed["text"])
        }
        // The case that goes on may be about more, so its agent reads the answer and decides.
        if record.isMerged, choice == .works || choice == .fails {
            typed.values["text"] = label(isSolved: choice == .works)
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
            ActionName.reply.slug,
            #"class="composer write" data-live data-case="\#(record.id)""#,
            """
            \(unverifiedNotice)\(reopenedNotice)\(question)\(handOverNotice)\(mergeNotice)\(Frame.alert(typed.errors[""] ?? ""))\(field)\
            <footer><button class="primary">\(t("Send"))</button></footer>\(MessageBody.filePicker(t, takesPhotos: true))
            """
        )
    }

    /// Says that an AI agent's answer is not the last word.
    private var handOverNotice: HTML? {
        guard [.new, .escalated, .assigned].contains(record.status),
            entries.last(where: { $0.kind == .reply && $0.isByStaff })?.role == .aiAgent
        else { return nil }
        return #"<p class="ask-you" role="status">\#(t("A person will answer you."))</p>"#
    }

    /// Confirms "No, I still need help", until the next message of ours.
    private var reopenedNotice: HTML? {
        let last = entries.last {
            $0.actionName == .rejectSolution || $0.kind == .reply && $0.isByStaff
        }
        guard last?.actionName == .rejectSolution,
            [.new, .assigned, .open].contains(record.status),
            handOverNotice == nil
        else { return nil }
        let words = t(
            "Thank you for telling us. Your case is open again, and we will get back to you."
        )
        return #"<p class="ask-you" role="status">\#(words)</p>"#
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
            : t("We handle this together with another case.")
        return #"<div class="ask-you" role="status"><p>\#(words)</p>\#(onwardLink)</div>"#
    }

    /// Leads from a merged case to the one that goes on, if that is this customer's too.
    private var onwardLink: HTML? {
        guard let link = record.links.first(where: { $0.kind == .mergedInto }) else { return nil }
        // An email's link opens only its own case.
        let (path, words) =
            session.me.onlyCase.isEmpty
            ? ("/my/\(link.id)", t("Go to case \(link.number)"))
            : ("/my/signin", t("Sign in to see case \(link.number)"))
        return #"<p><a class="link" href="\#(path)">\#(words)</a></p>"#
    }

    private func label(isSolved: Bool) -> String {
        isSolved ? t("Yes, this solved it") : t("No, I still need help")
    }

    /// The only form of the page that an email's choice opens. Nil if the case no longer allows it.
    private func confirmation(of choice: EmailChoice) -> HTML? {
        if case .rating(let number) = choice {
            let values = FormValues([
                "rating": "\(number)", "text": record.satisfactionRating?.text ?? "",
            ])
            return mayRate ? ratingForm(Form(t, values)) : nil
        }
        let isSolved = choice == .works
        let action = isSolved ? "accept-solution" : "reject-solution"
        guard record.allows(slug: action) else { return nil }
        let heading =
            isSolved
            ? t("Good to hear! Confirm below, and we close the case.")
            : t("Sorry about that. Let us know, and we will take another look.")
        let prompt =
            isSolved ? t("Anything to add? (optional)") : t("What is still wrong? (optional)")
        return form(
            action,
            #"class="composer ask-you" data-live data-case="\#(record.id)""#,
            """
            <h2>\(heading)</h2>\(Form(t).field("text", prompt, .paragraphs))\
            <footer><button class="primary">\(label(isSolved: isSolved))</button></footer>
            """
        )
    }

    private var question: HTML? {
        // After an AI agent's offer there is nothing to reject, and a person's reply supersedes it.
        let mayReject = record.allows(.rejectSolution)
        guard record.allows(.acceptSolution), mayReject || record.firstResponseAtMs == 0
        else { return nil }
        let reject: HTML =
            #"<button formaction="\#(path)/reject-solution">\#(t("No, I still need help"))</button>"#
        let accept: HTML =
            #"<button formaction="\#(path)/accept-solution">\#(Icon.check.html())\#(t("Yes, this solved it"))</button>"#
        // The first button is the highlighted one.
        var buttons = mayReject ? [accept, reject] : [accept]
        if record.satisfactionRating?.isBad == true { buttons.reverse() }
        let closes: HTML? =
            record.status == .resolved && record.nextTimerAtMs > 0
            ? "<small>\(t.markup("If we do not hear from you, the case closes by itself: \(Frame.time(record.nextTimerAtMs))"))</small>"
            : nil
        return """
            <section class="ask-you"><h2>\(t("Did this solve your problem?"))</h2><div class="pairs">\(buttons)</div>\(closes)</section>
            """
    }

    private func closed(unsent: String) -> HTML {
        let new = session.me.onlyCase.isEmpty ? "/my/new" : "/my/signin"
        let link: HTML = #"<a class="link" href="\#(new)">\#(t("Start a new case"))</a>"#
        // The script shows only the alert, so that must say what to do.
        let refusal = t(
            "Your text was not sent, because the case is closed. If you need more help, reply to one of our emails."
        )
        let kept: HTML =
            unsent.isEmpty
            ? Frame.keptDrafts(t)
            : """
            \(Frame.alert(refusal))\
            <label id="kept">\(t("Your unsent text"))<textarea readonly>\(unsent)</textarea></label>
            """
        return """
            <p>\(t("This case is closed. If you need more help, reply to one of our emails.")) \(link)</p>\(onwardLink)\(kept)
            """
    }

    private var mayRate: Bool { record.allows(.rate) }

    /// The question for a rating, the thanks for one, or the reason why none can be given.
    private var rating: HTML? {
        let typed = values(of: ActionName.rate.slug)
        if mayRate, record.satisfactionRating == nil || !typed.isValid { return ratingForm(typed) }
        let problem = Frame.alert(typed.errors[""] ?? "")
        if let survey = record.satisfactionRating {
            let query = EmailChoice.rating(Int(survey.rating)).query
            let change: HTML =
                #" <a class="link" href="\#(path)?\#(query)">\#(t("Change your rating"))</a>"#
            let thanks: HTML =
                "\(t("Thank you for your rating."))\(mayRate ? change : HTML.nothing)"
            return #"\#(problem)<p class="ask-you" role="status"><span>\#(thanks)</span></p>"#
        }
        var isWanted = !typed.isValid
        if case .rating = choice { isWanted = true }
        guard isWanted, !record.hasEnded, record.status != .resolved else { return problem }
        let words = t("We are working on your case again. You can rate it once it is resolved.")
        return #"<p class="ask-you" role="alert">\#(words)</p>"#
    }

    private func ratingForm(_ typed: Form) -> HTML {
        let error = typed.errors["rating"]
        let invalid: HTML? =
            error == nil ? nil : #" aria-invalid="true" aria-describedby="rating-error""#
        let choices = zip(1..., t.ratingWords).map { (number: Int, word: String) -> HTML in
            let checked: HTML? = typed["rating"] == "\(number)" ? " checked" : nil
            return """
                <label><input type="radio" name="rating" value="\(number)"\(checked)\(invalid)>\
                \(RatingFace(number))\(word)</label>
                """
        }
        let problem = error.map { text -> HTML in
            #"<p class="late" id="rating-error" role="alert">\#(text)</p>"#
        }
        var comment = typed.field("text", t("Anything to add? (optional)"), .paragraphs)
        comment.id = "rating-comment"
        return form(
            ActionName.rate.slug,
            #"class="composer ask-you" id="rating" data-live data-case="\#(record.id)""#,
            """
            \(Frame.alert(typed.errors[""] ?? ""))<fieldset class="field rate">\
            <legend>\(t("How did we do?"))</legend>\(choices)\(problem)</fieldset>\(comment)\
            <footer><button class="primary">\(t("Send rating"))</button></footer>
            """
        )
    }

    /// The button that closes a live case, after a question, or that closes a resolved case and
    /// removes it from the customer's list.
    private var ending: HTML? {
        if record.allows(.withdraw) {
            return form(
                "withdraw",
                "",
                #"<button class="bare">\#(t("Close and hide this case"))</button>"#
            )
        }
        guard record.allows(.close) else { return nil }
        let question: HTML = """
            <p>\(t("We will stop working on it. A closed case can't be opened again."))</p>\
            <button class="primary">\(t("Yes, close it"))</button>
            """
        return """
            <details class="move"><summary>\(t("Close this case"))</summary>\(form("close", "", question))</details>
            """
    }
}
