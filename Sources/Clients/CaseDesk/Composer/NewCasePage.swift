import CaseClient
import Translations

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
        let t = session.t
        let queues = try await client.directory.queues(options: options)
        let own = queues.filter { session.hasView(ofTeam: $0.team) }
        let others = queues.filter { !session.hasView(ofTeam: $0.team) }
        let notice: HTML =
            failure.map { #"<p class="late" role="alert">\#(t.refusal($0))</p>"# }
            ?? .nothing
        let options = (own + others).map { queue -> HTML in
            let mark: HTML = queue.name == form["queue"] ? " selected" : .nothing
            return #"<option value="\#(queue.name)"\#(mark)>\#(queue.title)</option>"#
        }
        func field(_ name: String, _ title: String, _ type: String) -> HTML {
            #"<label>\#(title)<input name="\#(name)" type="\#(type)" value="\#(form[name])"></label>"#
        }
        return Frame.page(
            t,
            in: .composer,
            title: t("New case"),
            reader: session.me,
            body: Navigation(session: session, destination: .new, queues: own).body(
                t("New case"),
                """
                <main class="page"><header><h1>\(t("New case"))</h1></header>\(notice)<form class="sheet" method="post" action="/new">
                \(Frame.hidden("key", client.makeKey()))\(field("name", t("Name"), "text"))
                \(field("phone", t("Phone"), "tel"))\(field("address", t("Mail address"), "email"))
                <label>\(t("Queue"))<select name="queue">\(options)</select></label>
                <label>\(t("Subject (the customer sees it)"))<input name="title" value="\(form["title"])" required></label>
                <label class="first"><span class="as-note">\(t("Internal note"))</span><span class="as-reply">\(t("Message to the customer"))</span>
                <textarea name="text" required>\(form["text"])</textarea></label>
                <label><input type="checkbox" name="send" value="yes"\(form["send"].isEmpty ? .nothing : " checked" as HTML)>\
                \(t("Send this text to the customer"))</label>
                <footer><small id="draft" hidden>\(t("Draft kept"))</small><button type="reset" class="bare">\(t("Clear"))</button>
                <a class="button" href="/desk/mine">\(t("Cancel"))</a>
                <button class="primary">\(t("Create case"))</button></footer>\(MessageBody.filePicker(t))</form></main>
                """
            )
        )
    }
}
