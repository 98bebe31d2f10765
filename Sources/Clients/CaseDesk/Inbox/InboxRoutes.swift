import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The lists of cases, with the open case beside them.
    static let inbox = Area(
        loads: [
            "Inbox", "Conversation", "Editor", "Completion", "Composer", "Mentions", "Setup",
            "Bulk",
        ],
        routes: DeskRoutes.addInbox
    )
}

extension DeskRoutes {
    fileprivate func addInbox(to router: DeskRouter) {
        page(router, "desk/:view") { session, request, context in
            try await desk(session, request, try context.parameters.require("view"), nil)
        }
        page(router, "desk/:view/:case") { session, request, context in
            let caseID = try context.parameters.require("case")
            return try await desk(
                session,
                request,
                try context.parameters.require("view"),
                caseID
            )
        }
    }

    private func desk(
        _ session: Session,
        _ request: Request,
        _ view: String,
        _ caseID: String?
    ) async throws -> Response {
        guard session.seesCases, let view = DeskView(view)
        else { return .redirect(to: Self.home(of: session.me)) }
        // The filter form sends its choices as a query. They belong in the view's address.
        let query = try FormValues(query: request)
        if DeskView.Choice.allCases.contains(where: { query.given($0.rawValue) != nil }) {
            let chosen = DeskView.Choice.allCases.reduce(view) { view, choice in
                let value = query.given(choice.rawValue)?.trimmingCharacters(in: .whitespaces)
                return value.map { view.choosing(choice, $0) } ?? view
            }
            return .redirect(to: chosen.path)
        }
        let content = try await Desk(client: client, session: session).load(
            view,
            caseID,
            from: query["from"],
            whole: request.uri.queryParameters["all"] != nil,
            onlyCase: caseID != nil && query["only"] == "case",
            shown: try ShownCase(request, caseID: caseID)
        )
        guard content.view.kind == view.kind else {
            return .redirect(
                to: content.view.path + (caseID.map { "/\(DeskView.encoded($0))" } ?? "")
            )
        }
        var page = DeskPage(session: session, content: content, client: client)
        page.done = query["done"]
        return html(page.html)
    }
}
