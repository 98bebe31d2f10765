import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// The customer's own pages.
    static let customer = Area(
        loads: ["Conversation", "Composer", "Customer"],
        routes: DeskRoutes.addCustomer
    )
}

extension DeskRoutes {
    fileprivate func addCustomer(to router: DeskRouter) {
        page(router, "my") { session, request, _ in
            let cursor = request.uri.queryParameters["from"].map(String.init) ?? ""
            return html(
                try await CustomerDesk(client: client, session: session).list(from: cursor)
            )
        }
        page(router, "my/:case") { session, _, context in
            let caseID = try context.parameters.require("case")
            return html(
                try await CustomerDesk(client: client, session: session).page(
                    of: CaseID(checking: caseID)
                )
            )
        }
        form(router, "my") { session, _, _, form in
            let made = try await CustomerDesk(client: client, session: session).create(form)
            return .redirect(to: "/my/\(made)")
        }
    }
}
