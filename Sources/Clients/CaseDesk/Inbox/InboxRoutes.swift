import CaseClient
import Foundation
import HTTPTypes
import Hummingbird
import NIOCore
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

    /// Shows a list again, with the error in its form that was refused.
    func list(
        _ view: DeskView,
        after rejection: DeskPage.RejectedForm,
        _ session: Session
    ) async throws -> Response {
        let content = try await Desk(client: client, session: session).load(view, nil)
        var page = DeskPage(session: session, content: content, client: client)
        page.rejection = rejection
        return html(page.html, status: Self.status(of: rejection.error))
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
            // Among many queues or colleagues, the name is typed and may be unknown.
            do throws(CaseClientError) {
                let count = chosen.filter(for: session.me.name).countQuery
                if chosen.choices[.queue] != nil || chosen.choices[.assignee] != nil {
                    _ = try await client.cases.count([count], options: .init(token: session.token))
                }
            } catch {
                guard error.field.hasSuffix("queue") || error.field.hasSuffix("assignee") else {
                    throw error
                }
                let rejection = DeskPage.RejectedForm(
                    error: error,
                    action: ListControls.action,
                    form: query
                )
                return try await list(view, after: rejection, session)
            }
            return .redirect(to: chosen.path)
        }
        let shown = try ShownCase(request, caseID: caseID)
        let content = try await Desk(client: client, session: session).load(
            view,
            caseID,
            from: query["from"],
            whole: request.uri.queryParameters["all"] != nil,
            onlyCase: caseID != nil && query["only"] == "case",
            shown: shown
        )
        guard content.view.kind == view.kind else {
            return .redirect(
                to: content.view.path + (caseID.map { "/\(DeskView.encoded($0))" } ?? "")
            )
        }
        var page = DeskPage(session: session, content: content, client: client)
        page.done = query["done"]
        return shown == nil ? compressed(page.html, for: request) : html(page.html)
    }

    /// Compresses a page that the user has asked for. The size of compressed text tells whether a guess
    /// matches other text on the page (BREACH). So an update, which a customer causes at will, and a
    /// page that another site opens are sent as they are.
    private func compressed(_ page: HTML, for request: Request) -> Response {
        var response = html(page)
        let site = HTTPField.Name("Sec-Fetch-Site").flatMap { request.headers[$0] } ?? "none"
        guard ["none", "same-origin"].contains(site),
            request.headers[.acceptEncoding]?.contains("gzip") == true,
            let bytes = gzip(Array(page.text.utf8), level: 1)
        else { return response }
        response.body = ResponseBody(byteBuffer: ByteBuffer(bytes: bytes))
        response.headers[.contentEncoding] = "gzip"
        return response
    }
}
