import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// Each person's page about themselves.
    static let preferences = Area(
        loads: ["Editor", "Preferences"],
        routes: DeskRoutes.addPreferences
    )
}

extension DeskRoutes {
    fileprivate func addPreferences(to router: DeskRouter) {
        let path = PreferencesPage.path
        staffPage(router, RouterPath(path)) { session, request, _ in
            guard session.hasPreferences else { return .redirect(to: Self.home(of: session.me)) }
            let page = PreferencesPage(
                session: session,
                form: Form(session.t, PreferencesPage.values(of: session.me)),
                key: client.makeKey(),
                isSaved: request.uri.queryParameters["saved"] != nil
            )
            return html(page.html)
        }
        form(router, RouterPath(path)) { session, _, _, values in
            guard session.hasPreferences else { throw HTTPError(.forbidden) }
            return try await savePreferences(Form(session.t, values), session)
        }
        form(router, "notifications") { session, _, _, values in
            try await client.directory.setPreferences(
                .with { $0.emailNotifications = values.given("email") != nil },
                options: CaseCallOptions(token: session.token)
            )
            return .redirect(to: path)
        }
    }

    private func savePreferences(_ given: Form, _ session: Session) async throws -> Response {
        let (t, stored) = (session.t, PreferencesPage.values(of: session.me))
        func changed(_ name: String) -> String? {
            given.values.given(name) == nil || given[name] == stored[name] ? nil : given[name]
        }
        var request = SetPreferencesRequest()
        (request.displayName, request.signature) = (changed("name"), changed("signature"))
        request.language = changed("language")
        var form = given
        if request.displayName != nil { _ = form.required("name") }
        _ = TextControl.signature.stored(from: &form, named: "signature")
        do throws(CaseClientError) {
            if form.isValid {
                let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
                try await client.directory.setPreferences(request, options: options)
                return .redirect(to: "\(PreferencesPage.path)?saved=yes")
            }
        } catch {
            guard Self.isForms(error) else { throw error }
            if error.kind == .exists {
                form.reject("name", t("A teammate has this name. Add a surname or an initial."))
            } else if error.field == "display_name", error.kind != .tooLong {
                form.reject(
                    "name",
                    t("Enter a name in one alphabet, without symbols such as \("< > [ ] * @").")
                )
            } else {
                form.reject(error, fields: ["display_name": "name"])
            }
        }
        let page = PreferencesPage(
            session: try await withSidebar(session),
            form: form,
            key: client.makeKey()
        )
        return html(page.html, status: .badRequest)
    }
}

extension Session {
    /// True for people, apart from customers.
    var hasPreferences: Bool { ownsCases || me.role == .reviewer || me.role == .admin }
}
