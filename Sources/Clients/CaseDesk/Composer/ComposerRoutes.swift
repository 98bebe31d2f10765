import CaseClient
import CaseModel
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// Writing: replies, internal notes and new cases.
    static let composer = Area(
        loads: ["Conversation", "Editor", "Completion", "Composer"],
        routes: DeskRoutes.addComposer
    )
}

// A form with the field `check` is only checked: the response is 204, or the form with its errors.
// The script asks so before it begins the time for undo.
extension DeskRoutes {
    fileprivate func addComposer(to router: DeskRouter) {
        form(router, "cases/:case/reply") { session, _, context, values in
            try await reply(session, on: context.parameters.require("case"), values)
        }
        form(router, "cases/:case/typing") { session, _, context, _ in
            let caseID = try CaseID(checking: context.parameters.require("case"))
            try await client.cases.typing(in: caseID, options: .init(token: session.token))
            return Response(status: .noContent)
        }
        form(router, "greeting") { _, _, _, values in
            let greeting = Greeting(values["name"])
            return html(
                #"<span data-customer="\#(greeting.name)" data-first-name="\#(greeting.firstName)"></span>"#
            )
        }
        for (path, isEmail) in [("new", false), ("new/email", true)] {
            page(router, RouterPath(path)) { session, request, _ in
                let queues = try await client.directory.queues(options: .init(token: session.token))
                let fields = try await client.directory.fields(options: .init(token: session.token))
                var new = NewCaseForm(session.t, isEmail: isEmail, fields: fields)
                new.address(to: try FormValues(query: request))
                new.requireSender(among: queues)
                return html(try await newCasePage(new, queues, session))
            }
            form(router, RouterPath(path)) { session, _, _, values in
                try await create(session, values, isEmail: isEmail || !values["send"].isEmpty)
            }
        }
    }

    private func reply(
        _ session: Session,
        on caseID: String,
        _ values: FormValues
    ) async throws -> Response {
        let desk = Desk(client: client, session: session)
        let view = DeskView(values["view"]) ?? .mine
        let isCheck = values.given("check") != nil
        var reply = ReplyForm(session.t, values, now: session.now)
        var status = HTTPResponse.Status.badRequest
        if reply.isValid, !isCheck {
            do {
                // A solution collides with the same changes as any other reply.
                let name = reply.step == .note ? "note" : ActionName.reply.slug
                try await desk.execute(
                    reply.operation,
                    named: name,
                    on: CaseID(checking: caseID),
                    values
                )
                // A macro's transfer can take the case out of the user's sight.
                if !reply.steps.queue.isEmpty,
                    try await desk.visible(CaseID(checking: caseID)) == nil
                {
                    return .redirect(to: view.path)
                }
                guard reply.steps.isEmpty else { return .redirect(to: "\(view.path)/\(caseID)") }
                // The stream of events brings a chat's line, and the list's new row.
                guard values["only"] != "receipt" else { return Response(status: .noContent) }
                let part = values["only"] == "case" ? "?only=case" : ""
                return .redirect(to: "/desk/\(view.address)/\(caseID)\(part)")
            } catch let error as CaseClientError where Self.isForms(error) {
                reply.reject(error)
                status = Self.status(of: error)
            }
        }
        let content = try await desk.load(view, caseID, onlyCase: isCheck)
        if reply.isValid, let opened = content.opened {
            reply.check(opened, queues: content.allQueues, by: session.me.name)
            guard !reply.isValid else { return Response(status: .noContent) }
            status = .conflict
        }
        var page = DeskPage(session: session, content: content, client: client)
        page.reply = reply
        return html(page.html, status: status)
    }

    /// Creates a case that the user owns. A case for another team's queue waits there unassigned.
    private func create(
        _ session: Session,
        _ values: FormValues,
        isEmail: Bool
    ) async throws -> Response {
        let queues = try await client.directory.queues(options: .init(token: session.token))
        let fields = try await client.directory.fields(options: .init(token: session.token))
        var new = NewCaseForm(session.t, values, isEmail: isEmail, queues: queues, fields: fields)
        let isCheck = values.given("check") != nil
        if isCheck { new.requireSender(among: queues) }
        guard new.form.isValid else {
            return html(try await newCasePage(new, queues, session), status: .badRequest)
        }
        guard !isCheck else { return Response(status: .noContent) }
        let team = queues.first { $0.name == values["queue"] }?.team
        do {
            let caseID = try await client.cases.create(
                new.request(assignToMe: team.map { session.hasView(ofTeam: $0) } ?? true),
                options: CaseCallOptions(idempotencyKey: values["key"], token: session.token)
            ).id
            // The new case may be in another team's queue, where the user cannot see it.
            let isSeen = try await Desk(client: client, session: session).actions(on: caseID) != nil
            return .redirect(to: "/desk/mine\(isSeen ? "/\(caseID)" : "")")
        } catch let error as CaseClientError where Self.isForms(error) {
            new.reject(error)
            return html(try await newCasePage(new, queues, session), status: Self.status(of: error))
        }
    }

    private func newCasePage(
        _ new: NewCaseForm,
        _ queues: [Queue],
        _ session: Session
    ) async throws -> HTML {
        NewCasePage(
            session: try await withSidebar(session),
            new: new,
            queues: queues,
            replies: try await client.directory.savedReplies(options: .init(token: session.token)),
            key: client.makeKey()
        ).html
    }
}
