import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// The lists of cases, with the open case beside them.
    static let inbox = Area(
        loads: ["Inbox", "Conversation", "Composer"],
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
        page(router, "find") { session, request, _ in
            // Query strings encode a space as "+".
            let words =
                request.uri.query?.split(separator: "=", maxSplits: 1).last
                .flatMap { $0.replacing("+", with: "%20").removingPercentEncoding } ?? ""
            return .redirect(
                to: "/desk/\(try await Desk(client: client, session: session).find(words))"
            )
        }
    }

    private func desk(
        _ session: Session,
        _ request: Request,
        _ view: String,
        _ caseID: String?
    ) async throws -> Response {
        guard session.me.role != .requester, session.me.role != .admin, let view = DeskView(view)
        else { return .redirect(to: Self.home(of: session.me)) }
        let parameters = request.uri.queryParameters
        let content = try await Desk(client: client, session: session).load(
            view,
            caseID,
            from: parameters["from"].map(String.init) ?? "",
            whole: parameters["all"] != nil,
            onlyCase: caseID != nil && parameters["only"] == "case"
        )
        return html(DeskPage(session: session, content: content, client: client).html)
    }
}
