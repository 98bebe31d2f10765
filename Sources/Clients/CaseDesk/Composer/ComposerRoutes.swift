import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// Starting a case.
    static let composer = Area(loads: ["Conversation", "Composer"], routes: DeskRoutes.addComposer)
}

extension DeskRoutes {
    fileprivate func addComposer(to router: DeskRouter) {
        page(router, "new") { session, _, _ in
            html(try await NewCasePage(client: client, session: session).html())
        }
        form(router, "new") { session, _, _, form in
            let page = NewCasePage(client: client, session: session)
            do {
                let caseID = try await page.create(form)
                // The new case may be in another team's queue, where the user cannot see it.
                let desk = Desk(client: client, session: session)
                let isSeen = try await desk.actions(on: caseID) != nil
                return .redirect(to: "/desk/mine\(isSeen ? "/\(caseID)" : "")")
            } catch let error as CaseClientError where Self.isForms(error) {
                return html(try await page.html(form, error), status: Self.status(of: error))
            }
        }
    }
}
