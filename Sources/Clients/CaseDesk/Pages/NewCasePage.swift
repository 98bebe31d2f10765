import CaseClient

/// The page on which staff create a case for a customer, typically during a phone call.
struct NewCasePage: Sendable {
    let client: CaseClient
    let session: Session

    private var options: CaseCallOptions { CaseCallOptions(token: session.token) }

    /// Creates the case with the current user as owner. A case for another team's queue waits there
    /// unassigned.
    func create(_ form: FormValues) async throws -> CaseID {
        let queues = try await client.directory.queues(options: options)
        let team = queues.first { $0.name == form["queue"] }?.team
        let isOwn = team.map { session.hasView(ofTeam: $0) } ?? true
        let new = CreateRequest.with {
            $0.title = form["title"]
            $0.message = form["text"]
            $0.queue = form["queue"]
            $0.requester = .init(name: form["name"], address: form["address"], phone: form["phone"])
            $0.files = form.files
            $0.asOwner = isOwn
            $0.send = !form["send"].isEmpty
        }
        let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
        return try await client.cases.create(new, options: options).caseID
    }

    /// Renders the form. After a failed submission, it shows the typed values and the error.
    func html(
        _ form: FormValues = FormValues(),
        _ failure: CaseClientError? = nil
    ) async throws -> HTML {
        let phrases = session.phrases
        let queues = try await client.directory.queues(options: options)
        let own = queues.filter { session.hasView(ofTeam: $0.team) }
        let others = queues.filter { !session.hasView(ofTeam: $0.team) }
        let notice: HTML =
            failure.map { #"<p class="late" role="alert">\#(phrases.refusal($0))</p>"# }
            ?? .nothing
        let options = (own + others).map { queue -> HTML in
            let mark: HTML = queue.name == form["queue"] ? " selected" : .nothing
            return #"<option value="\#(queue.name)"\#(mark)>\#(queue.title)</option>"#
        }
        func field(_ name: String, _ title: String, _ type: String) -> HTML {
            #"<label>\#(title)<input name="\#(name)" type="\#(type)" value="\#(form[name])"></label>"#
        }
        return Frame.page(
            phrases,
            title: phrases.newCase,
            reader: session.me,
            body: Navigation(session: session, destination: .new, queues: own).body(
                phrases.newCase,
                """
                <main class="page"><header><h1>\(phrases.newCase)</h1></header>\(notice)<form class="sheet" method="post" action="/new">
                \(Frame.hidden("key", client.makeKey()))\(field("name", phrases.name, "text"))
                \(field("phone", phrases.phone, "tel"))\(field("address", phrases.address, "email"))
                <label>\(phrases.queue)<select name="queue">\(options)</select></label>
                <label>\(phrases.publicSubject)<input name="title" value="\(form["title"])" required></label>
                <label class="first"><span class="as-note">\(phrases.noteMark)</span><span class="as-reply">\(phrases.message)</span>
                <textarea name="text" required>\(form["text"])</textarea></label>
                <label><input type="checkbox" name="send" value="yes"\(form["send"].isEmpty ? .nothing : " checked" as HTML)>\
                \(phrases("Send this text to the customer", "Skicka texten till kunden"))</label>
                <footer><small id="draft" hidden>\(phrases.draftKept)</small><button type="reset" class="bare">\(phrases.clear)</button>
                <a class="button" href="/desk/mine">\(phrases.cancel)</a>
                <button class="primary">\(phrases("Create case", "Skapa ärende"))</button></footer>\(MessageBody.filePicker(phrases))</form></main>
                """
            )
        )
    }
}
