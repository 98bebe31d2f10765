import CaseClient
import HTTP1Transport
import Hummingbird
import Translations
import WebPages

/// The forms that invite people, and create and revoke their tokens.
///
/// A response with a secret is a page and not a redirect, because a URL is kept in the history.
extension DeskRoutes {
    func addAccess(to router: DeskRouter) {
        addStep(router, "invite") { calls, person, form in
            let invitation = try await invite(person, calls, key: form["key"])
            return notice(of: invitation, person, calls.session.t)
        }
        addStep(router, "link") { calls, person, form in
            guard !person.isProgram else { return try await newToken(for: person.name, calls) }
            let invitation = try await invite(person, calls, key: form["key"], withoutEmail: true)
            return notice(of: invitation, person, calls.session.t)
        }
        addStep(router, "token") { calls, person, form in
            try await newToken(for: person.name, lifetime: form["lifetime"], calls)
        }
        post(router, "/people/revoke", .people) { calls, data, form in
            try await showing(form["name"], calls, data) { person in
                let id = form.given("id")
                for token in data.tokens
                where token.principal == person.name && (id == nil || token.tokenID == id) {
                    try await client.directory.revokeToken(token.tokenID, options: calls.options)
                }
                return SettingsPage.success(data.t("Revoked"))
            }
        }
        post(router, "/people/end-token", .people, revokeTokenOnDisk)
        post(router, "/people/clock", .people) { calls, data, form in
            try await client.cluster.judgeClock(
                isRight: form["answer"] == "right",
                aheadMs: Int64(form["ahead"]) ?? 0,
                options: calls.options
            )
            return .redirect(to: data.url())
        }
    }

    /// Gives a new person an invitation, or a new program a token.
    func admit(
        _ added: Principal,
        _ calls: SettingsCalls,
        _ data: SettingsData
    ) async throws -> Response {
        var (notice, isEmailed) = (HTML.nothing, false)
        let error = try await Self.failure {
            guard !added.isProgram else {
                return notice = try await newToken(for: added.name, calls)
            }
            let invitation = try await invite(added, calls, key: "")
            (notice, isEmailed) = (self.notice(of: invitation, added, data.t), invitation.emailed)
        }
        if error != nil {
            let name = added.title
            notice = SettingsPage.failure(
                data.t("\(name) was added, but can't sign in yet. Open \(name) to try again.")
            )
        }
        if isEmailed, let back = data.back { return .redirect(to: back) }
        return html(try await calls.load(data).listPage(notice: notice))
    }

    private func addStep(
        _ router: DeskRouter,
        _ name: String,
        _ step: @escaping @Sendable (SettingsCalls, Principal, FormValues) async throws -> HTML
    ) {
        post(router, "/people/\(name)", .people) { calls, data, form in
            try await showing(form["name"], calls, data) { try await step(calls, $0, form) }
        }
    }

    /// Runs `step`, and shows the notice that it returns on the page of the person or program.
    private func showing(
        _ name: String,
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ step: (Principal) async throws -> HTML
    ) async throws -> Response {
        let person = try Self.found(data.staff.first { $0.name == name })
        var (data, notice) = (data, HTML.nothing)
        let error = try await Self.failure { notice = try await step(person) }
        if let error { notice = SettingsPage.failure(data.t.refusal(error)) }
        (data.section, data.query["name"]) = (person.isProgram ? .integrations : .people, name)
        let page = try Self.found(await calls.load(data).editPage)
        return html(page.html(notice: notice), status: error.map(Self.status) ?? .ok)
    }

    private func invite(
        _ person: Principal,
        _ calls: SettingsCalls,
        key: String,
        withoutEmail: Bool = false
    ) async throws -> InviteResponse {
        try await client.directory.invite(
            person.name,
            language: calls.session.t.code,
            withoutEmail: withoutEmail,
            options: calls.options(key: key)
        )
    }

    private func notice(of invitation: InviteResponse, _ person: Principal, _ t: Language) -> HTML {
        // Only a trusted proxy's Host header is believed. A forged one would make the link lead to
        // another site.
        let connection = HTTP1Connection.current
        let authority = connection?.forwardedHost ?? "\(host):\(connection?.localPort ?? 0)"
        let origin = "\(HTTP1Connection.scheme)://\(authority)"
        return InvitationNotice(invitation: invitation, person: person, deskOrigin: origin).html(t)
    }

    private func newToken(
        for name: String,
        lifetime: String = "",
        _ calls: SettingsCalls
    ) async throws -> HTML {
        let token = try await client.directory.issueToken(
            for: name,
            lifetime: lifetime,
            options: calls.options
        )
        return SettingsPage.secret(token.secret, calls.session.t)
    }

    /// Revokes a token that a node keeps in a file. An admin without a lasting token first gets
    /// one, so that they are not locked out.
    @Sendable private func revokeTokenOnDisk(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ form: FormValues
    ) async throws -> Response {
        let me = data.session.me.name
        let hasOwn = data.tokens.contains {
            $0.principal == me && $0.kind == .access && $0.expiresAt == nil
        }
        let own: HTML? = hasOwn ? nil : try await newToken(for: me, calls)
        let error = try await Self.failure {
            try await client.directory.revokeToken(form["id"], options: calls.options)
        }
        let outcome =
            error.map { SettingsPage.failure(data.t.refusal($0)) }
            ?? SettingsPage.success(data.t("Revoked"))
        return html(try await calls.load(data).listPage(notice: "\(outcome)\(own)"))
    }
}
