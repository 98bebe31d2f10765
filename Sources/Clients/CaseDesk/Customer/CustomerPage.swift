import CaseClient
import Translations

/// The customer's pages: their list of cases, and one conversation with the newest message on top.
struct CustomerDesk: Sendable {
    let client: CaseClient
    let session: Session

    private var options: CaseCallOptions { CaseCallOptions(token: session.token) }
    private var t: Language { session.t }

    func create(_ form: FormValues) async throws -> CaseID {
        let new = CreateRequest.with {
            $0.title = form["title"]
            $0.message = form["text"]
            $0.files = form.files
        }
        let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
        return try await client.cases.create(new, options: options).caseID
    }

    private func page(_ title: String, _ content: HTML) -> HTML {
        // A customer who signed in through the link in a mail can access only one case, so omit the
        // link to the case list.
        let cases: HTML =
            session.me.onlyCase.isEmpty
            ? #"<a class="button bare" href="/my">\#(t("Your cases"))</a>"# : .nothing
        return Frame.page(
            t,
            in: .customer,
            title: title,
            reader: session.me,
            body: """
                <body class="mine"><header class="top"><b class="cut">\(session.me.centre)</b>
                <span class="push"></span>\(cases)<form method="post" action="/signout"><button class="icon bare" aria-label="\(t("Sign out"))"
                title="\(t("Sign out"))">\(Icon.out.html())</button></form></header><main>\(content)</main></body>
                """
        )
    }

    /// Lists the customer's cases with their dates: active cases first, then ended cases.
    func list(from cursor: String = "") async throws -> HTML {
        let query = ListRequest.with {
            $0.order = .liveFirst
            $0.pageToken = cursor
        }
        let page = try await client.cases.list(query, options: options)
        let rows = page.cases.map { record -> HTML in
            """
            <li><a href="/my/\(record.id)"><b class="cut">\(record.title)</b>\(Frame.time(record.shownAt, .short))
            \(Frame.status(record.status, t))</a></li>
            """
        }
        let more: HTML =
            page.nextPageToken.isEmpty
            ? .nothing
            : #"<p><a class="button" href="/my?from=\#(page.nextPageToken)">\#(t("More"))</a></p>"#
        return self.page(
            t("Your cases"),
            """
            <h1>\(t("Your cases"))</h1><ul class="many" id="cases">\(rows)</ul>\(more)
            \(session.me.onlyCase.isEmpty ? newCase : .nothing)
            """
        )
    }

    private var newCase: HTML {
        """
        <form class="composer ask-you" method="post" action="/my">\(Frame.hidden("key", client.makeKey()))
        <h2>\(t("New case"))</h2><label>\(t("Subject"))<input name="title" required></label>
        <label>\(t("What it is about"))<textarea name="text" required></textarea></label>
        <footer><button class="primary">\(t("Send"))</button></footer>\(MessageBody.filePicker(t, takesPhotos: true))</form>
        """
    }

    func page(of caseID: CaseID) async throws -> HTML {
        let record = try await client.cases.get(caseID, options: options)
        let desk = Desk(client: client, session: session)
        let entries = try await desk.entries(of: record, whole: true)
        let talk = entries.filter { [.created, .comment].contains($0.kind) && !$0.text.isEmpty }
        let closes: HTML =
            record.status == .resolved && record.dueAtMs > 0
            ? " · \(t("closes")) \(Frame.time(record.dueAtMs))" : .nothing
        return page(
            record.title,
            """
            <header><h1 id="title">\(record.title)</h1><p class="row soft" id="moves" data-case="\(record.id)">
            \(Frame.status(record.status, t))\(closes)</p></header><p id="notice" class="late" role="alert" hidden></p>
            \(answer(to: record))<ol id="log" class="said">\(talk.reversed().map { said($0, in: record.id) })</ol>
            <footer class="row"><small>\(t("Case")) \(record.id)</small>\(ending(of: record))</footer>
            """
        )
    }

    private func said(_ entry: CaseEntry, in caseID: CaseID) -> HTML {
        guard entry.chat.isEmpty else { return "\(entry.chat.reversed().map { said($0) })" }
        let isMine = entry.role == .requester || entry.kind == .created
        // True if the message should be attributed to the address that a sign-in link was mailed
        // to, instead of to "you". The person who wrote through that link may not be the current
        // user.
        let isLinks = !entry.linkSentTo.isEmpty && session.me.onlyCase.isEmpty
        let author =
            isMine
            ? isLinks ? "\(t("Via the link sent to")) \(entry.linkSentTo)" : t("You")
            : entry.role == .intake ? "" : entry.actorName.isEmpty ? entry.actor : entry.actorName
        let program = entry.role == .aiAgent ? t("a program") : ""
        return line(
            isMine,
            author,
            program,
            entry.atMs,
            MessageBody(t: t, caseID: caseID, entry: entry).html
        )
    }

    /// Renders one chat message.
    private func said(_ line: ChatLine) -> HTML {
        let isMine = line.role == .requester
        let program = line.role == .aiAgent ? t("a program") : ""
        return self.line(
            isMine,
            isMine ? t("You") : line.name,
            program,
            line.atMs,
            "<p>\(line.text)</p>"
        )
    }

    private func line(
        _ isMine: Bool,
        _ author: String,
        _ mark: String,
        _ at: Int64,
        _ text: HTML
    ) -> HTML {
        """
        <li class="\(isMine ? "me" : "")"><header><b>\(author)</b><span>\(mark) \(Frame.time(at))</span></header>
        \(text)</li>
        """
    }

    /// The button that closes a live case, after a question, or that ends a resolved case and
    /// removes it from the customer's list.
    private func ending(of record: Case) -> HTML {
        func form(_ action: String, _ content: HTML) -> HTML {
            #"<form method="post" action="/cases/\#(record.id)/\#(action)">\#(Frame.hidden("key", client.makeKey()))\#(content)</form>"#
        }
        var button = HTML.nothing
        if record.actions.contains("withdraw") {
            button = form("withdraw", #"<button class="bare">\#(t("Delete"))</button>"#)
        } else if record.actions.contains("close") {
            let question: HTML = """
                <p>\(t("We will stop working on it. A closed case can't be opened again."))</p>
                <button class="primary">\(t("Yes, close it"))</button>
                """
            button = """
                <details class="move"><summary>\(t("Close this case"))</summary>\(form("close", question))</details>
                """
        }
        return #"<div class="push" id="ending">\#(button)</div>"#
    }

    /// The form for the case's status: a reply field while it is active, accept and reject buttons
    /// once it is solved, and a survey at the end.
    private func answer(to record: Case) -> HTML {
        func form(_ action: String, _ content: HTML, isAsked: Bool = false) -> HTML {
            """
            <form class="composer\(isAsked ? " ask-you" : "")" method="post" action="/cases/\(record.id)/\(action)" data-live
            data-case="\(record.id)">\(Frame.hidden("key", client.makeKey()))\(content)</form>
            """
        }
        let field: HTML = """
            <textarea name="text" aria-label="\(t("Write an answer"))" placeholder="\(t("Write an answer"))"
            required></textarea><footer><button class="primary">\(t("Send"))</button></footer>\(MessageBody.filePicker(t, takesPhotos: true))
            """
        var parts: [HTML] = []
        if record.actions.contains("accept-solution") {
            // Both buttons share one form, so either submits the typed text.
            let choice: HTML = """
                <h2>\(t("Did this solve your problem?"))</h2><div class="pairs"><button formnovalidate
                formaction="/cases/\(record.id)/accept-solution">\(t("Yes, this solved it"))</button>
                <button formnovalidate formaction="/cases/\(record.id)/reject-solution">\(t("No, I still need help"))</button></div>
                """
            parts.append(form("comment", "\(choice)\(field)", isAsked: true))
        } else if record.actions.contains("comment") {
            parts.append(form("comment", field))
        }
        if parts.isEmpty {
            let new: HTML =
                session.me.onlyCase.isEmpty
                ? #" <a class="link" href="/my">\#(t("New case"))</a>"# : .nothing
            parts.append(
                "<p>\(t("This case is closed. If you need more help, reply to one of our emails."))\(new)</p>\(Frame.keptDrafts(t))"
            )
        }
        if record.actions.contains("submit-survey") {
            let remark = t("Comment on your rating (optional)")
            let stars = (1...5).map { number -> HTML in
                #"<label><input type="radio" name="rating" value="\#(number)" required> \#(number)</label>"#
            }
            parts.append(
                form(
                    "submit-survey",
                    """
                    <fieldset class="rate"><legend>\(t("How did we do? 1 is bad, 5 is good."))</legend>\(stars)</fieldset>
                    <textarea name="text" aria-label="\(remark)" placeholder="\(remark)"></textarea>
                    <footer><button class="primary">\(t("Send rating"))</button></footer>
                    """,
                    isAsked: true
                )
            )
        } else if record.survey != nil {
            parts.append("<p>\(t("Thank you for your answer."))</p>")
        }
        return #"<div id="answer">\#(parts)</div>"#
    }
}
