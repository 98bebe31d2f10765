import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// Actions on a case, and the parts of its messages that load by themselves.
    static let conversation = Area(loads: ["Conversation"], routes: DeskRoutes.addConversation)
}

extension DeskRoutes {
    fileprivate func addConversation(to router: DeskRouter) {
        form(router, "cases/:case/:action") { session, request, context, form in
            try await act(
                session,
                try context.parameters.require("case"),
                try context.parameters.require("action"),
                form
            )
        }
        addFiles(to: router)
    }

    /// Performs an action on a case and shows the updated case. After a refusal, the page still
    /// contains the typed text.
    private func act(
        _ session: Session,
        _ caseID: String,
        _ name: String,
        _ form: FormValues
    ) async throws -> Response {
        if session.me.role == .requester {
            return try await actAsCustomer(session, caseID, name, form)
        }
        let (request, view) = (ActionRequest(name, form), DeskView(form["view"]) ?? .mine)
        let (name, desk) = (request.name, Desk(client: client, session: session))
        do {
            guard let action = try request.operation(now: session.now) else {
                return Response(status: .notFound)
            }
            let id = try CaseID(checking: caseID)
            let receipt = try await desk.execute(action, named: name, on: id, form)
            if name == "mark-sender",
                let merge = try await desk.updateProfile(afterMarking: form, on: id)
            {
                return .redirect(to: merge)
            }
            if form.given("was-name") != nil { try await desk.renameProfile(after: form, on: id) }
            // These steps can take the case out of the user's sight.
            let mayHide = [
                "transfer-to-queue", "transfer-to-agent", "escalate", "decline", "delete",
                "mark-spam",
            ]
            var isGone = name == "erase"
            if mayHide.contains(name) { isGone = try await desk.actions(on: id) == nil }
            let path = "/desk/\(view.address)\(isGone ? "" : "/\(caseID)")"
            let query = SpamStep(name, receipt)?.query ?? StepResult.query(after: name)
            return .redirect(to: path + query)
        } catch let error as CaseClientError {
            guard Self.isForms(error) else { throw error }
            var page = DeskPage(
                session: session,
                content: try await desk.load(view, caseID),
                client: client
            )
            page.rejection = DeskPage.RejectedForm(error: error, action: name, form: form)
            return html(page.html, status: Self.status(of: error))
        }
    }
}
