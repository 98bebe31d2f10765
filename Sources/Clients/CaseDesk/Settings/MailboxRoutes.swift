import CaseClient
import Foundation
import Hummingbird
import Translations

extension DeskRoutes {
    func addMailboxes(to router: DeskRouter) {
        page(router, "mailboxes") { session, request, _ in
            try await mailboxes(session, request) { page, options in
                let query = request.uri.queryParameters
                guard let code = query.get("code") else {
                    let problem = session.t("The provider did not allow the sign-in.")
                    return html(try await page.html(problem: query.has("error") ? problem : ""))
                }
                try await client.mailboxes.authorize(
                    code: code,
                    state: query.get("state") ?? "",
                    options: options
                )
                return .redirect(to: "/mailboxes")
            }
        }
        form(router, "mailboxes/:what") { session, request, context, form in
            try await mailboxes(session, request, form) { page, options in
                switch try context.parameters.require("what") {
                case "test":
                    let test = try await client.mailboxes.test(
                        form["address"],
                        replyTo: form["me"],
                        key: form["key"],
                        options: options
                    )
                    return html(try await page.html(form, test: test))
                case "import":
                    try await client.mailboxes.importMail(
                        form["imports"],
                        from: form["address"],
                        options: options
                    )
                case "remove": try await client.mailboxes.remove(form["address"], options: options)
                default:
                    // Redirect with a meta refresh, because the Content Security Policy forbids an
                    // HTTP redirect from a form to another site.
                    if let next = try await page.connect(form) {
                        return html(
                            #"<!doctype html><meta http-equiv="refresh" content="0; url=\#(next)"><a href="\#(next)">\#(session.t("Go back"))</a>"#
                        )
                    }
                }
                return .redirect(to: "/mailboxes")
            }
        }
    }

    /// Runs `step`, an action on the mailbox page. If the action is refused, shows the error on
    /// that page.
    private func mailboxes(
        _ session: Session,
        _ request: Request,
        _ form: FormValues = FormValues(),
        _ step: (MailboxPage, CaseCallOptions) async throws -> Response
    ) async throws -> Response {
        let options = CaseCallOptions(token: session.token)
        let desk =
            try await client.cluster.settings(options: options).first { $0.name == "desk-address" }?
            .value
            ?? ""
        // Build the OAuth redirect URL. It must use the host for which the admin has a session
        // cookie, and must match the URL registered with the provider.
        let base =
            desk.isEmpty
            ? "\(isSecure ? "https" : "http")://\(request.head.authority ?? host)" : desk
        let page = MailboxPage(client: client, session: session, redirect: base + "/mailboxes")
        do {
            return try await step(page, options)
        } catch let error as CaseClientError where Self.isForms(error) {
            let problem = String(error.message.trimmingPrefix("mailbox: "))
            return html(
                try await page.html(form, problem: problem),
                status: Self.status(of: error)
            )
        }
    }
}
