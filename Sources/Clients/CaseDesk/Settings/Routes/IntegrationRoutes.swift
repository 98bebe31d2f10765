import CaseClient
import Hummingbird
import WebPages

/// The steps on API tokens and webhooks.
extension DeskRoutes {
    func addTokens(to router: DeskRouter) {
        let path = SettingsSection.tokens.path
        get(router, path, .tokens) { _, data, _ in
            html(TokensPage(data: data, form: Form(data.t)).html)
        }
        post(router, path, .tokens, createToken)
        post(router, "\(path)/revoke", .tokens) { calls, data, form in
            try await showingTokens(data.t("Revoked"), calls, data) {
                try await client.directory.revokeToken(form["id"], options: calls.options)
            }
        }
        post(router, "\(path)/rotate", .tokens) { calls, data, form in
            try await showingTokens(data.t("The token key was rotated."), calls, data) {
                try await client.directory.rotateTokenKey(options: calls.options(key: form["key"]))
            }
        }
    }

    /// Runs `step`, and shows the page of tokens with `success` or the reason for the failure.
    private func showingTokens(
        _ success: String,
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ step: () async throws -> Void
    ) async throws -> Response {
        let error = try await Self.failure { try await step() }
        let notice =
            error.map { SettingsPage.failure(data.t.refusal($0)) } ?? SettingsPage.success(success)
        let page = TokensPage(data: try await calls.load(data), form: Form(data.t), notice: notice)
        return html(page.html, status: error.map(Self.status) ?? .ok)
    }

    @Sendable private func createToken(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues
    ) async throws -> Response {
        var form = Form(data.t, typed)
        let name = TextControl(isRequired: true).stored(from: &form, named: "name")
        // This also keeps a reload of the page from making a second token.
        form.rejectDuplicate(name, was: nil, among: data.tokens.map(\.name))
        if form["account"].isEmpty,
            data.staff.contains(where: { $0.title.lowercased() == name.lowercased() })
        {
            form.reject(
                "account",
                data.t("An account with this name exists. Choose it here, or change the name.")
            )
        }
        guard form.isValid else {
            return html(TokensPage(data: data, form: form).html, status: .badRequest)
        }
        var secret = ""
        let error = try await Self.failure {
            // Without a team, the account is assigned no cases.
            let new = Principal.with { ($0.displayName, $0.role) = (name, .supervisor) }
            if form["account"].isEmpty,
                case .principal(let added) = try await calls.add(.principal(new), data)
            {
                form.values["account"] = added.name
            }
            secret = try await client.directory.issueToken(
                for: form["account"],
                name: name,
                lifetime: form["lifetime"],
                options: calls.options
            ).secret
        }
        if let error { form.reject(error, fields: ["principal": "account"]) }
        var page = TokensPage(
            data: try await calls.load(data),
            form: error == nil ? Form(data.t) : form
        )
        if error == nil { page.notice = page.notice(ofSecret: secret) }
        return html(page.html, status: error.map(Self.status) ?? .ok)
    }

    func addWebhooks(to router: DeskRouter) {
        addWebhookStep(router, "test") { page, options, _ in
            let (t, delivery) = (
                page.data.t, try await client.webhooks.test(page.webhook.name, options: options)
            )
            return delivery.problem.isEmpty
                ? SettingsPage.success(t("The test arrived at the saved URL."))
                : SettingsPage.failure(
                    t("The test of the saved URL failed."),
                    because: delivery.problem
                )
        }
        addWebhookStep(router, "secret") { page, options, form in
            // A reload of the page must not replace a secret that the receiver now uses.
            let renew = form["replaces"] == "\(page.webhook.secretRenewedAtMs)"
            return page.notice(
                ofSecret: try await client.webhooks.secret(
                    of: page.webhook.name,
                    renew: renew,
                    options: options
                )
            )
        }
        addWebhookStep(router, "skip") { page, options, form in
            let t = page.data.t
            guard page.data.deliveries.failing.contains(where: { $0.eventID == form["event"] })
            else {
                return SettingsPage.success(t("The event is no longer failing."))
            }
            try await client.webhooks.skip(form["event"], of: page.webhook.name, options: options)
            return SettingsPage.success(t("The event was skipped."))
        }
    }

    /// Adds a button's route, which shows the notice of `step` on the webhook's page.
    private func addWebhookStep(
        _ router: DeskRouter,
        _ name: String,
        _ step: @escaping @Sendable (WebhookPage, CaseCallOptions, FormValues) async throws -> HTML
    ) {
        let path = "\(SettingsSection.webhooks.path)/\(name)"
        get(router, path, .webhooks) { _, data, _ in
            .redirect(to: data.url(nil, ["name": data.query["name"]]))
        }
        post(router, path, .webhooks) { calls, data, form in
            let page = WebhookPage(data: data, webhook: try Self.found(data.webhook))
            var notice = HTML.nothing
            let error = try await Self.failure {
                notice = try await step(page, calls.options, form)
            }
            if let error {
                notice = SettingsPage.failure(data.t.refusal(error), because: error.message)
            }
            var after = try await calls.load(data)
            // The step may have ended the problem that the banner had.
            after.status = try await client.cluster.status(options: calls.options)
            let shown = try Self.found(after.editPage)
            return html(shown.html(notice: notice), status: error.map(Self.status) ?? .ok)
        }
    }
}
