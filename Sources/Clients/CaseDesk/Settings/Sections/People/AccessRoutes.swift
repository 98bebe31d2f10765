import CaseClient
import HTTP1Transport
import Hummingbird
import Translations
import WebPages

/// The forms that invite people, and create and revoke their tokens.
///
/// A response with a secret is a page and not a redirect, because a URL is kept in the history.
extension PeoplePages {
    static func addAccess(_ routes: SectionRoutes) {
        addStep(routes, "invite") { calls, person, form in
            try await calls.invite(person, key: form["key"]).notice
        }
        addStep(routes, "link") { calls, person, form in
            guard !person.isProgram else { return try await calls.newToken(for: person.name) }
            return try await calls.invite(person, key: form["key"], withoutEmail: true).notice
        }
        addStep(routes, "token") { calls, person, form in
            try await calls.newToken(for: person.name, lifetime: form["lifetime"])
        }
        addStep(routes, "unlink") { calls, person, _ in
            var person = person
            person.singleSignOnLinked = false
            try await calls.directory.put(person, options: calls.options)
            return SettingsPage.success(calls.t("Unlinked. The next single sign-on links anew."))
        }
        addStep(routes, "revoke") { calls, person, form in
            let id = form.given("id")
            for token in try await calls.tokens()
            where token.user == person.name && (id == nil || token.id == id) {
                try await calls.directory.revokeToken(token.id, options: calls.options)
            }
            return SettingsPage.success(calls.t("Revoked"))
        }
        routes.post(at: "/people/end-token") { calls, form in
            try await revokeTokenOnDisk(form["id"], calls)
        }
        routes.post(at: "/people/clock") { calls, form in
            try await calls.client.cluster.confirmClock(
                isRight: form["answer"] == "right",
                aheadMs: Int64(form["ahead"]) ?? 0,
                options: calls.options
            )
            return .redirect(to: calls.url())
        }
    }

    /// Adds a button's route, which shows the notice of `step` on the page of the person or program.
    private static func addStep(
        _ routes: SectionRoutes,
        _ name: String,
        _ step: @escaping @Sendable (SettingsCalls, User, FormValues) async throws -> HTML
    ) {
        routes.post(at: "/people/\(name)") { calls, form in
            let staff = try await calls.staff()
            let account = try DeskRoutes.found(staff.first { $0.name == form["name"] })
            var notice = HTML.nothing
            let error = try await DeskRoutes.failure {
                notice = try await step(calls, account, form)
            }
            if let error { notice = SettingsPage.failure(calls.t.refusal(error)) }
            guard account.isProgram else {
                let pages = try await load(calls)
                let page = pages.page(of: pages.staff.first { $0.name == account.name } ?? account)
                return Response(page.html(notice: notice), after: error)
            }
            var programs = calls
            programs.request.section = .integrations
            let page = try await IntegrationPages.load(programs).page(of: account)
            return Response(page.html(notice: notice), after: error)
        }
    }

    /// Revokes a token that a node keeps in a file. An admin without a lasting token first gets
    /// one, so that they are not locked out.
    private static func revokeTokenOnDisk(
        _ id: String,
        _ calls: SettingsCalls
    ) async throws -> Response {
        let (me, t) = (calls.session.me.name, calls.t)
        let hasOwn = try await calls.tokens().contains {
            $0.user == me && $0.kind == .access && $0.expiresAt == nil
        }
        let own: HTML? = hasOwn ? nil : try await calls.newToken(for: me)
        let error = try await DeskRoutes.failure {
            try await calls.directory.revokeToken(id, options: calls.options)
        }
        let outcome =
            error.map { SettingsPage.failure(t.refusal($0)) } ?? SettingsPage.success(t("Revoked"))
        return Response(try await load(calls).overview(notice: "\(outcome)\(own)"))
    }
}

extension SettingsCalls {
    func invite(
        _ person: User,
        key: String,
        withoutEmail: Bool = false
    ) async throws -> (notice: HTML, isEmailed: Bool) {
        let invitation = try await directory.invite(
            person.name,
            language: t.code,
            withoutEmail: withoutEmail,
            options: options(key: key)
        )
        // Only a trusted proxy's Host header is believed. A forged one would make the link lead to
        // another site.
        let connection = HTTP1Connection.current
        let authority = connection?.forwardedHost ?? "\(desk.host):\(connection?.localPort ?? 0)"
        let origin = "\(HTTP1Connection.scheme)://\(authority)"
        let notice = InvitationNotice(
            invitation: invitation,
            person: person,
            deskOrigin: origin,
            leadsToProvider: try await client.access.welcome().requiresSingleSignOn
        )
        return (notice.html(t), invitation.emailed)
    }

    /// Issues a token, and returns the notice with its secret.
    func newToken(for name: String, lifetime: String = "") async throws -> HTML {
        let token = try await directory.issueToken(for: name, lifetime: lifetime, options: options)
        return TokenPages.notice(ofSecret: token.secret, t)
    }
}
