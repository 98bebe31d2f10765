import CaseClient
import Foundation
import HTTP1Transport
import Hummingbird

extension Area {
    /// The admin's pages.
    static let settings = Area(loads: ["Settings"], routes: DeskRoutes.addSettings)
}

extension DeskRoutes {
    fileprivate func addSettings(to router: DeskRouter) {
        page(router, "people") { session, _, _ in
            html(try await PeopleDesk(client: client, session: session).page())
        }
        form(router, "people/:what") { session, _, context, form in
            let what = try context.parameters.require("what")
            // Build sign-in links from the configured host name. The request's Host header could be
            // forged to make the links point to another site.
            let port = HTTP1Connection.current?.localPort ?? 0
            let host = "\(isSecure ? "https" : "http")://\(host):\(port)"
            let desk = PeopleDesk(client: client, session: session)
            do {
                return html(try await desk.change(what, form, at: host))
            } catch let error as CaseClientError where Self.isForms(error) {
                return html(try await desk.page(failure: error), status: Self.status(of: error))
            }
        }
        page(router, "backup") { session, _, _ in
            html(
                BackupPage(
                    session: session,
                    status: try await client.backups.status(options: .init(token: session.token))
                ).html
            )
        }
        form(router, "backup") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            let status =
                try await form["step"] == "start"
                ? client.backups.verify(options: options) : client.backups.status(options: options)
            return html(BackupPage(session: session, status: status).html)
        }
        page(router, "changes") { session, request, _ in
            let below = request.uri.queryParameters["below"].flatMap { UInt64($0) } ?? 0
            return html(try await ChangesPage(client: client, session: session).html(below: below))
        }
        form(router, "changes") { session, _, _, form in
            try await ChangesPage(client: client, session: session).restore(form)
            return .redirect(to: "/people")
        }
        addMailboxes(to: router)
    }
}
