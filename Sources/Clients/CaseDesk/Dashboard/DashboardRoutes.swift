import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// The team's load and statistics.
    static let dashboard = Area(loads: ["Dashboard"], routes: DeskRoutes.addDashboard)
}

extension DeskRoutes {
    fileprivate func addDashboard(to router: DeskRouter) {
        page(router, "board") { session, _, _ in
            guard session.me.role != .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            return html(try await BoardPage(client: client, session: session).html())
        }
        form(router, "relieve/:agent") { session, _, context, form in
            let agent = try context.parameters.require("agent").removingPercentEncoding ?? ""
            try await client.cases.relieve(
                agent,
                to: form["agent"].isEmpty ? nil : form["agent"],
                reason: form["reason"],
                options: CaseCallOptions(token: session.token)
            ) { _ in }
            return .redirect(to: "/board")
        }
    }
}
