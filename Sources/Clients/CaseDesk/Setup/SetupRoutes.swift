import CaseClient
import Hummingbird

extension Area {
    /// A new desk's first steps: the samples and the checklist.
    static let setup = Area(loads: ["Editor", "Settings", "Setup"], routes: DeskRoutes.addSetup)
}

extension DeskRoutes {
    fileprivate func addSetup(to router: DeskRouter) {
        staffPage(router, RouterPath(ChecklistPage.path)) { session, request, _ in
            var calls = try self.calls(in: .people, session, request)
            calls.request.query["back"] = "\(ChecklistPage.path)#next"
            let samples =
                session.me.role == .supervisor
                ? try await client.intake.samples(options: calls.options) : []
            let page = ChecklistPage(
                data: try await PeoplePages.load(calls),
                mailboxes: try await client.mailboxes.list(options: calls.options),
                providers: try await client.mailboxes.providers(options: calls.options),
                hasSamples: !samples.isEmpty
            )
            return html(page.html)
        }
        form(router, RouterPath(ChecklistPage.path)) { session, _, _, form in
            let isShown = form["checklist"] == "on"
            try await client.cluster.setSetting(
                "setup-checklist",
                to: isShown ? "on" : "off",
                options: CaseCallOptions(token: session.token)
            )
            return .redirect(to: isShown ? ChecklistPage.path : Self.home(of: session.me))
        }
        form(router, "samples") { session, _, _, form in
            let options = CaseCallOptions(idempotencyKey: form.given("key"), token: session.token)
            let samples = try await client.intake.addSamples(options: options)
            let first = samples.first { $0.status.isLive } ?? samples.first
            return .redirect(to: DeskView.mine.path + (first.map { "/\($0.id)" } ?? ""))
        }
        form(router, "samples/remove") { session, _, _, _ in
            try await client.intake.removeSamples(options: CaseCallOptions(token: session.token))
            return .redirect(to: DeskView.mine.path)
        }
    }
}
