import CaseClient
import CaseModel
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let mailboxes = SettingsSection(
        "mailboxes",
        in: .channels,
        title: Phrase("Mailboxes"),
        summary: Phrase(
            "Each new email becomes a case, and then moves to the folder “Cases”. Nothing is deleted."
        ),
        MailboxPages.self
    )
}

/// The connected mailboxes, and the routes that connect, test and disconnect one.
struct MailboxPages: SectionPages {
    private static let refusedShownMax: UInt32 = 10

    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let connected: [Mailbox]
    let providers: [EmailProvider]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            queues: calls.queues(),
            connected: calls.client.mailboxes.list(options: calls.options),
            providers: calls.client.mailboxes.providers(options: calls.options)
        )
    }

    static func add(_ routes: SectionRoutes) {
        // OAuth providers have the second URL as the desk's redirect address.
        for path in [routes.section.path, "/mailboxes"] {
            routes.get(at: path) { calls, _ in try await load(calls).show(calls) }
        }
        routes.post(at: "/mailboxes/connect") { calls, typed in
            try await load(calls).connect(typed, calls)
        }
        routes.post(at: "/mailboxes/test") { calls, typed in
            try await load(calls).sendTestEmail(typed, calls)
        }
        routes.post(at: "/mailboxes/import") { calls, form in
            try await calls.client.mailboxes.importEmails(
                form["imports"],
                from: form["address"],
                options: calls.options
            )
            return .redirect(to: calls.url(nil, ["saved": "yes"]))
        }
        routes.post(at: "/mailboxes/remove") { calls, form in
            let (pages, t, address) = (try await load(calls), calls.t, form["address"].lowercased())
            let mailbox = try DeskRoutes.found(
                pages.connected.first { $0.email == address }
            )
            try await calls.client.mailboxes.remove(address, options: calls.options)
            // The password is deleted, so the opposite step is the form that asks for it.
            var again = MailboxForm(pages, for: mailbox, among: pages.providers)
            again.notice = SettingsPage.success(
                t("\(address) was disconnected. To undo that, sign in again below.")
            )
            return Response(again.html)
        }
    }

    private func show(_ calls: SettingsCalls) async throws -> Response {
        var error: CaseClientError?
        if let code = query.given("code") {
            error = try await DeskRoutes.failure {
                let state = query["state"]
                try await calls.client.mailboxes.authorize(
                    code: code,
                    state: state,
                    options: calls.options
                )
            }
            guard error != nil else { return .redirect(to: url(nil, ["saved": "yes"])) }
        }
        if let id = query.given("connect") {
            return Response(MailboxForm(self, .init(id: id, among: providers)).html)
        }
        if let mailbox = connected.first(where: { $0.email == query["change"] }) {
            return Response(MailboxForm(self, for: mailbox, among: providers).html)
        }
        var page = try await listPage(calls)
        if let error {
            page.notice = MailboxForm.failure(error, t)
        } else if query.given("error") != nil {
            page.notice = SettingsPage.failure(t("The provider did not allow the sign-in."))
        }
        return Response(page.html, after: error)
    }

    private func connect(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response {
        let (mailboxes, options) = (calls.client.mailboxes, calls.options)
        var page = MailboxForm(self, typed: typed, among: providers)
        guard page.form.isValid else { return Response(page.html, status: .badRequest) }
        var signIn: String?
        let error = try await DeskRoutes.failure {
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
            return Response(page.html, after: error)
        }
        // This page is shown even if the user came from another, because it asks about older emails.
        guard let signIn else { return .redirect(to: url(nil, ["saved": "yes"])) }
        // The Content Security Policy forbids an HTTP redirect from a form to another site.
        let refresh: HTML =
            #"<!doctype html><meta http-equiv="refresh" content="0; url=\#(signIn)"><a href="\#(signIn)">\#(t("Sign in"))</a>"#
        return Response(refresh)
    }

    private func sendTestEmail(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response
    {
        var form = Form(t, typed)
        if ContactURI.mail(form.required("me")) == nil {
            form.reject("me", t("Enter an email address, such as \("eva@example.com")."))
        }
        var progress: TestMailboxResponse?
        let error = try await DeskRoutes.failure {
            guard form.isValid else { return }
            progress = try await calls.client.mailboxes.test(
                form["address"],
                replyTo: form["me"],
                key: form["key"],
                options: calls.options
            )
        }
        // The test may have found or ended a problem of the mailbox.
        var page = try await Self.load(calls).listPage(calls)
        page.test = (form, progress)
        if let error {
            page.notice = SettingsPage.failure(t("The test failed."), because: error.message)
        }
        return Response(
            page.html,
            status: error.map(DeskRoutes.status) ?? (form.isValid ? .ok : .badRequest)
        )
    }

    private func listPage(_ calls: SettingsCalls) async throws -> MailboxesPage {
        // The list needs every shard. Mailboxes must stay manageable while one is down.
        var refused: [RejectedEmail]?
        _ = try await DeskRoutes.failure {
            refused = try await calls.client.intake.listRejected(
                pageSize: Self.refusedShownMax,
                options: calls.options
            ).emails
        }
        return MailboxesPage(data: self, refused: refused)
    }

    // MARK: Audit log

    static var audit: [AuditDescriptions] {
        let mailbox = AuditDescriptions(
            subject: "mailbox",
            sentence: { sentence($0) },
            details: { labels($0.t) }
        )
        let provider = AuditDescriptions(
            subject: "provider",
            sentence: { $0.t.markup("\($0.who) set up the email provider \($0.what).") },
            details: { labels($0.t) }
        )
        return [mailbox, provider]
    }

    private static func labels(_ t: Language) -> AuditDescriptions.Details {
        AuditDescriptions.Details(labels: [
            AuditLabel("imap", t("IMAP server")), AuditLabel("smtp", t("SMTP server")),
            AuditLabel("user", t("User name")), AuditLabel("smtp_user", t("User name for sending")),
            AuditLabel("client_id", t("Client ID")), AuditLabel("scopes", t("Scopes")),
        ])
    }

    private static func sentence(_ said: AuditSentence) -> HTML {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) connected the mailbox \(what)."),
            removed: t.markup("\(who) disconnected the mailbox \(what)."),
            changed: t.markup("\(who) changed the mailbox \(what).")
        )
    }
}
