import CaseClient
import CaseModel
import Hummingbird
import Translations
import WebPages

extension DeskRoutes {
    private static let refusedShownMax: UInt32 = 10

    func addMailboxes(to router: DeskRouter) {
        // OAuth providers have the second URL as the desk's redirect address.
        for path in [SettingsSection.mailboxes.path, "/mailboxes"] {
            get(router, path, .mailboxes, showMailboxes)
        }
        post(router, "/mailboxes/connect", .mailboxes, connect)
        post(router, "/mailboxes/test", .mailboxes, sendTestEmail)
        post(router, "/mailboxes/import", .mailboxes) { calls, data, form in
            try await client.mailboxes.importMail(
                form["imports"],
                from: form["address"],
                options: calls.options
            )
            return .redirect(to: data.url(nil, ["saved": "yes"]))
        }
        post(router, "/mailboxes/remove", .mailboxes) { calls, data, form in
            let listed = try await client.mailboxes.list(options: calls.options)
            let address = form["address"].lowercased()
            let mailbox = try Self.found(listed.mailboxes.first { $0.address == address })
            try await client.mailboxes.remove(address, options: calls.options)
            // The password is deleted, so the opposite step is the form that asks for it.
            var again = MailboxForm(data, for: mailbox, among: listed.providers)
            again.notice = SettingsPage.success(
                data.t("\(address) was disconnected. To undo that, sign in again below.")
            )
            return html(again.html)
        }
    }

    @Sendable private func showMailboxes(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _: FormValues
    ) async throws -> Response {
        let (query, t) = (data.query, data.t)
        var error: CaseClientError?
        if let code = query.given("code") {
            error = try await Self.failure {
                let state = query["state"]
                try await client.mailboxes.authorize(
                    code: code,
                    state: state,
                    options: calls.options
                )
            }
            guard error != nil else { return .redirect(to: data.url(nil, ["saved": "yes"])) }
        }
        var page = try await mailboxesPage(calls, data)
        let (mailboxes, providers) = (page.listed.mailboxes, page.listed.providers)
        if let id = query.given("connect") {
            return html(MailboxForm(data, .init(id: id, among: providers)).html)
        }
        if let mailbox = mailboxes.first(where: { $0.address == query["change"] }) {
            return html(MailboxForm(data, for: mailbox, among: providers).html)
        }
        if let error {
            page.notice = MailboxForm.failure(error, t)
        } else if query.given("error") != nil {
            page.notice = SettingsPage.failure(t("The provider did not allow the sign-in."))
        }
        return html(page.html, status: error.map(Self.status) ?? .ok)
    }

    @Sendable private func connect(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues
    ) async throws -> Response {
        let (mailboxes, options) = (client.mailboxes, calls.options)
        let providers = try await mailboxes.list(options: options).providers
        var page = MailboxForm(data, typed: typed, among: providers)
        guard page.form.isValid else { return html(page.html, status: .badRequest) }
        var signIn: String?
        let error = try await Self.failure {
            if page.mailbox.provider.isEmpty {
                try await mailboxes.connect(
                    page.mailbox,
                    password: typed["password"],
                    smtpPassword: typed["smtp-password"],
                    options: options
                )
            } else {
                try await mailboxes.put(
                    page.provider,
                    clientSecret: typed["secret"],
                    options: options
                )
                signIn = try await mailboxes.authorizationURL(
                    for: page.mailbox,
                    redirect: page.redirect,
                    options: options
                )
            }
        }
        if let error {
            page.reject(error)
            return html(page.html, status: Self.status(of: error))
        }
        // This page is shown even if the user came from another, because it asks about older emails.
        guard let signIn else { return .redirect(to: data.url(nil, ["saved": "yes"])) }
        // The Content Security Policy forbids an HTTP redirect from a form to another site.
        return html(
            #"<!doctype html><meta http-equiv="refresh" content="0; url=\#(signIn)"><a href="\#(signIn)">\#(data.t("Sign in"))</a>"#
        )
    }

    @Sendable private func sendTestEmail(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues
    ) async throws -> Response {
        var form = Form(data.t, typed)
        if ContactURI.mail(form.required("me")) == nil {
            form.reject("me", data.t("Enter an email address, such as \("eva@example.com")."))
        }
        var progress: TestMailboxResponse?
        let error = try await Self.failure {
            guard form.isValid else { return }
            progress = try await client.mailboxes.test(
                form["address"],
                replyTo: form["me"],
                key: form["key"],
                options: calls.options
            )
        }
        var page = try await mailboxesPage(calls, data)
        page.test = (form, progress)
        if let error {
            page.notice = SettingsPage.failure(data.t("The test failed."), because: error.message)
        }
        return html(page.html, status: error.map(Self.status) ?? (form.isValid ? .ok : .badRequest))
    }

    private func mailboxesPage(
        _ calls: SettingsCalls,
        _ data: SettingsData
    ) async throws -> MailboxesPage {
        let listed = try await client.mailboxes.list(options: calls.options)
        // The list needs every shard. Mailboxes must stay manageable while one is down.
        var refused: [RefusedMail]?
        _ = try await Self.failure {
            let limit = Self.refusedShownMax
            refused = try await client.intake.refusedMails(limit: limit, options: calls.options)
        }
        return MailboxesPage(data: data, listed: listed, refused: refused)
    }
}
