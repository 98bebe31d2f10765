import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The page that merges two cases.
    static let merge = Area(loads: ["Merge"], routes: DeskRoutes.addMerge)
}

extension DeskRoutes {
    /// The number of cases that the page offers as the second one.
    private static let candidatesMax: UInt32 = 20

    fileprivate func addMerge(to router: DeskRouter) {
        staffPage(router, "merge/:case") { session, request, context in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let id = try CaseID(checking: context.parameters.require("case"))
            return html(try await mergePage(session, id, FormValues(query: request)).html)
        }
        form(router, "merge/:case") { session, _, context, values in
            guard session.seesCases else { return Response(status: .forbidden) }
            let id = try CaseID(checking: context.parameters.require("case"))
            return try await merge(session, id, values)
        }
    }

    /// Merges the case `id` and the form's case `with`. The one named `keep` goes on.
    private func merge(
        _ session: Session,
        _ id: CaseID,
        _ values: FormValues
    ) async throws -> Response {
        let other = try CaseID(checking: values["with"])
        let (source, target) = CaseID(values["keep"]) == id ? (other, id) : (id, other)
        do {
            let options = CaseCallOptions(idempotencyKey: values["key"], token: session.token)
            try await client.cases.execute(.merge(into: target), on: source, options: options)
            let view = DeskView(values["view"]) ?? .mine
            return .redirect(to: "/desk/\(view.address)/\(target)?done=merge")
        } catch {
            guard Self.isForms(error) else { throw error }
            var page = try await mergePage(withSidebar(session), id, values)
            page.refusal = session.t.refusal(error)
            return html(page.html, status: Self.status(of: error))
        }
    }

    private func mergePage(
        _ session: Session,
        _ id: CaseID,
        _ values: FormValues
    ) async throws -> MergePage {
        let desk = Desk(client: client, session: session)
        let query = DeskRequest.with { ($0.caseID, $0.customersCases) = (id, Self.candidatesMax) }
        let found = try await client.cases.desk(query, options: desk.options)
        guard let record = found.opened else { throw HTTPError(.notFound) }
        var page = MergePage(
            session: session,
            record: record,
            values: values,
            key: client.makeKey()
        )
        page.customer = found.customer
        let words = values["q"].trimmingCharacters(in: .whitespacesAndNewlines)
        let name = values.given("with") ?? words
        if let other = try await readableCase(name, desk.options), other.id != id {
            page.pair = [
                (record, try await desk.entries(of: record)),
                (other, try await desk.entries(of: other)),
            ]
            .sorted { $0.0.id < $1.0.id }
            return page
        }
        page.candidates = found.customersCases.cases
        if !words.isEmpty {
            let search = ListRequest.with {
                ($0.query, $0.pageSize) = (
                    String(words.prefix(MergePage.wordsMax)), Self.candidatesMax
                )
            }
            page.candidates = try await client.cases.list(search, options: desk.options).cases
        }
        page.candidates.removeAll { $0.id == id || !$0.takesMerge }
        return page
    }
}
