import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// The page on which a supervisor removes one message or attachment.
    static let redact = Area(loads: ["Redact"], routes: DeskRoutes.addRedact)
}

extension DeskRoutes {
    /// The number of history entries that one page covers.
    private static let redactEntriesMax: UInt32 = 500

    fileprivate func addRedact(to router: DeskRouter) {
        staffPage(router, "redact/:case") { session, request, context in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let id = try CaseID(checking: context.parameters.require("case"))
            let form = Form(session.t, try FormValues(query: request))
            return html(try await redactPage(session, id, form).html)
        }
        form(router, "redact/:case") { session, _, context, values in
            guard session.seesCases else { return Response(status: .forbidden) }
            let id = try CaseID(checking: context.parameters.require("case"))
            return try await redact(session, id, Form(session.t, values))
        }
    }

    private func redact(_ session: Session, _ id: CaseID, _ given: Form) async throws -> Response {
        var (form, status) = (given, HTTPResponse.Status.badRequest)
        let numbers = form["item"].split(separator: ".").compactMap { UInt32($0) }
        if numbers.count != 2 {
            form.reject("item", session.t("Choose a message or an attachment."))
        }
        _ = form.required("sure")
        if form.isValid {
            do {
                try await client.cases.execute(
                    .redact(entry: UInt64(numbers[0]), attachment: numbers[1]),
                    on: id,
                    options: CaseCallOptions(idempotencyKey: form["key"], token: session.token)
                )
                let view = DeskView(form["view"]) ?? .mine
                return .redirect(to: "/desk/\(view.address)/\(id)?done=redact")
            } catch {
                guard Self.isForms(error) else { throw error }
                status = Self.status(of: error)
                form.reject(
                    "item",
                    error.field == "attachment"
                        ? session.t("This attachment can be removed only with its whole message.")
                        : session.t.refusal(error, namesField: false)
                )
            }
        }
        return html(try await redactPage(withSidebar(session), id, form).html, status: status)
    }

    private func redactPage(
        _ session: Session,
        _ id: CaseID,
        _ form: Form
    ) async throws -> RedactPage {
        let options = CaseCallOptions(token: session.token)
        let record = try await client.cases.get(id, options: options)
        guard record.actions.contains("redact") else { throw HTTPError(.forbidden) }
        let history = try await client.cases.history(
            id,
            after: UInt64(form["after"]) ?? 0,
            pageSize: Self.redactEntriesMax,
            options: options
        )
        return RedactPage(
            session: session,
            record: record,
            history: history,
            form: form,
            key: client.makeKey()
        )
    }
}
