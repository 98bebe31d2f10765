import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// The forms of the sidebar, and the banner of problems.
    static let navigation = Area(loads: [], routes: DeskRoutes.addNavigation)
}

extension DeskRoutes {
    fileprivate func addNavigation(to router: DeskRouter) {
        form(router, "presence") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            switch form["presence"] {
            case "here": try await client.directory.heartbeat(options: options)
            case "available": try await client.directory.setPresence(.available, options: options)
            case "offline": try await client.directory.setPresence(.offline, options: options)
            default: try await client.directory.setPresence(.away, options: options)
            }
            return .redirect(to: (DeskView(form["view"]) ?? .mine).path)
        }
        form(router, "heartbeat") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            try await client.directory.heartbeat(typingOn: CaseID(form["case"]), options: options)
            return Response(status: .noContent)
        }
        page(router, "me") { session, _, _ in html(Account(session: session, view: .mine).html) }
        page(router, "problems") { session, _, _ in
            html(ProblemBanner.html(session.me.problems, session))
        }
    }
}
