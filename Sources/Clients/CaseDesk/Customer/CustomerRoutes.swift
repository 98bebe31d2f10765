import CaseClient
import CaseModel
import Foundation
import Hummingbird
import Translations
import WebPages

extension Area {
    /// The customer's own pages, and those that an email's links open.
    static let customer = Area(loads: ["Conversation", "Customer"], routes: DeskRoutes.addCustomer)
}

extension DeskRoutes {
    /// The most entries that a customer's page shows. The newest are kept.
    private static let customerEntriesMax: UInt64 = 2_000

    fileprivate func addCustomer(to router: DeskRouter) {
        customerPage(router, "my") { session, request, _ in
            let query = ListRequest.with {
                $0.order = .activeFirst
                $0.pageToken = request.uri.queryParameters["from"].map(String.init) ?? ""
            }
            let list = try await client.cases.list(query, options: .init(token: session.token))
            guard !list.cases.isEmpty else {
                return newCasePage(session, Form(session.t), replacesList: true)
            }
            return html(CustomerListPage(session: session, list: list).html)
        }
        customerPage(router, "my/new") { session, _, _ in newCasePage(session, Form(session.t)) }
        customerPage(router, "my/:case") { session, request, context in
            let caseID = try CaseID(checking: context.parameters.require("case"))
            var page = try await casePage(session, caseID)
            page.hasPassedOn = request.uri.queryParameters["sent"] != nil
            page.choice = EmailChoice(try FormValues(query: request))
            return html(page.html)
        }
        form(router, "my") { session, _, _, values in try await create(session, values) }
        // All that a case's page asks for lies below its path, where a link's cookie is valid.
        form(router, "my/:case/:action") { session, _, context, values in
            guard session.me.role == .requester else { return Response(status: .forbidden) }
            let path = context.parameters
            let (caseText, name) = try (path.require("case"), path.require("action"))
            return try await actAsCustomer(session, caseText, name, values)
        }
        addFiles(to: router, uploads: "my/:case/files", root: "my")
        addEvents(to: router, at: "my/:case/events")
        addCaseLinks(to: router)
    }

    private func customerPage(_ router: DeskRouter, _ path: RouterPath, _ body: @escaping Page) {
        page(router, path) { session, request, context in
            guard session.me.role == .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            return try await body(session, request, context)
        }
    }

    private func newCasePage(
        _ session: Session,
        _ form: Form,
        replacesList: Bool = false
    ) -> Response {
        // The link in an email opens one case, and does not prove the address well enough for more.
        guard session.me.onlyCase.isEmpty else { return .redirect(to: "/my/signin") }
        let page = CustomerNewCasePage(
            session: session,
            form: form,
            key: client.makeKey(),
            replacesList: replacesList
        )
        return html(page.html, status: form.isValid ? .ok : .badRequest)
    }

    private func create(_ session: Session, _ values: FormValues) async throws -> Response {
        var form = Form(session.t, values)
        var new = CreateRequest.with {
            ($0.title, $0.message) = (form.required("title"), form.required("text"))
            ($0.attachments, $0.channel) = (values.files, .webForm)
        }
        guard form.isValid else { return newCasePage(session, form) }
        // A customer who is not in the directory has a name only in their earlier cases.
        if session.me.name.hasPrefix("mailto:") {
            let earlier = try await client.cases.list(.init(), options: .init(token: session.token))
            new.requester = .init()
            new.requester?.name = earlier.cases.map(\.requester.name).first { !$0.isEmpty } ?? ""
        }
        do {
            let options = CaseCallOptions(idempotencyKey: values["key"], token: session.token)
            let receipt = try await client.cases.create(new, options: options)
            return .redirect(to: "/my/\(receipt.id)")
        } catch {
            guard Self.isForms(error), session.me.onlyCase.isEmpty else { throw error }
            form.reject(error, fields: ["message": "text"])
            return newCasePage(session, form)
        }
    }

    private func casePage(_ session: Session, _ caseID: CaseID) async throws -> CustomerCasePage {
        let options = CaseCallOptions(token: session.token)
        let record = try await client.cases.get(caseID, options: options)
        let after = record.entryCount - min(record.entryCount, Self.customerEntriesMax)
        var entries: [Entry] = []
        for try await entry in client.cases.entries(of: caseID, after: after, options: options) {
            entries.append(entry)
        }
        return CustomerCasePage(
            session: session,
            record: record,
            entries: entries,
            makeKey: { client.makeKey() }
        )
    }

    /// Performs a form of the customer's page. After a refusal, the page has the message beside its
    /// field, and the typed text.
    func actAsCustomer(
        _ session: Session,
        _ caseText: String,
        _ name: String,
        _ values: FormValues
    ) async throws -> Response {
        let caseID = try CaseID(checking: caseText)
        var form = Form(session.t, values)
        guard let action = Self.customerAction(name, &form) else {
            return Response(status: .forbidden)
        }
        var status = HTTPResponse.Status.badRequest
        if form.isValid {
            do {
                let options = CaseCallOptions(idempotencyKey: values["key"], token: session.token)
                let receipt = try await client.cases.execute(action, on: caseID, options: options)
                // Only a merged case takes a reply and stays closed. The receipt names the case
                // that goes on if the customer may read it.
                if name == ActionName.reply.slug,
                    receipt.status == .closed || receipt.status == .archived
                {
                    return .redirect(to: "/my/\(caseID)?sent")
                }
                // The customer can no longer see a withdrawn case, so return to their list.
                return .redirect(to: name == "withdraw" ? "/my" : "/my/\(receipt.id)")
            } catch {
                guard Self.isForms(error), !["close", "withdraw"].contains(name) else {
                    throw error
                }
                form.reject(error, fields: ["reason": "text"])
                status = Self.status(of: error)
            }
        }
        var page = try await casePage(session, caseID)
        page.refused = (name, form)
        page.hasTargetEnded = name == ActionName.reply.slug && status == .conflict
        return html(page.html, status: status)
    }

    /// Checks a form and returns its action. Nil if the customer's page has no such form.
    private static func customerAction(_ name: String, _ form: inout Form) -> CaseOperation? {
        let (t, text, files) = (form.t, form["text"], form.values.files)
        switch name {
        // A reply reopens the case too, and it can carry the files.
        case ActionName.reply.slug,
            "reject-solution" where !files.isEmpty:
            return .reply(form.required("text")).attaching(files)
        case "reject-solution": return .rejectSolution(reason: text)
        case "accept-solution":
            if !files.isEmpty {
                form.reject("text", t("Attachments need a reply. Press Send, or remove them."))
            }
            return .acceptSolution(saying: text)
        case ActionName.rate.slug:
            let rating = UInt8(form["rating"]) ?? 0
            if !(1...5).contains(rating) {
                form.reject("rating", t("Choose a rating."))
            }
            return .rate(rating: rating, text: text)
        case "close": return .close()
        case "withdraw": return CaseOperation(named: name) { _ in "" }
        default: return nil
        }
    }
}
