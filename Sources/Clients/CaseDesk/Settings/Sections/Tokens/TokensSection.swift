import CaseClient
import CaseLabels
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let tokens = SettingsSection(
        "api-tokens",
        in: .apps,
        title: Phrase("API tokens"),
        summary: Phrase("With a token, another system can read, create and change cases."),
        TokenPages.self
    )
}

/// The form that creates an API token, and the staff's API tokens with the newest first.
struct TokenPages: SectionPages {
    /// Older tokens are on the pages of their accounts.
    private static let rowsMax = 200

    let request: SettingsRequest
    let staff: [User]
    let tokens: [Token]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, staff: calls.staff(), tokens: calls.tokens())
    }

    func html(_ form: Form, notice: HTML = .nothing) -> HTML {
        let accounts = staff.map {
            ($0.name, "\($0.title) (\(t.word(for: $0.role))\($0.admin ? ", " + t("Admin") : ""))")
        }
        let fields = [
            form.field(
                "name",
                t("Name"),
                hint: t("Name it after the system that uses it."),
                isRequired: true,
                attributes: #"autocomplete="off""#
            ),
            form.field(
                "account",
                t("User"),
                .select([("", t("A new integration with the token's name"))] + accounts),
                hint: t(
                    "The token has this user's rights, and cases show its name. A new integration reaches all teams' cases; limit it under Integrations."
                ),
                attributes: #"translate="no""#
            ),
            form.field("lifetime", t("Expires"), .select(Self.lifetimes(t))),
        ]
        let create = form.html(
            action: url(),
            key: key,
            submit: t("Create token"),
            attributes: "data-plain",
            "\(fields.map(\.html))"
        )
        return SettingsPage(
            request: request,
            actions: #"<a class="button" href="/api" target="_blank">\#(t("API reference"))</a>"#,
            notice: notice,
            content: #"\#(create)<section class="apart">\#(table)</section>\#(tokenKey)"#
        ).html
    }

    static func lifetimes(_ t: Language) -> [Field.Option] {
        [("30d", t("After 30 days")), ("365d", t("After a year")), ("", t("Never"))]
    }

    /// Shows a new token's secret, which the cluster does not keep.
    static func notice(ofSecret secret: String, _ t: Language) -> HTML {
        let label = t("Copy this token now. It is shown only once.")
        return SettingsPage.secret(secret, label, copy: t("Copy token"), t)
    }

    /// Shows a first call with a new token, which changes nothing.
    private func firstCall(with secret: String) -> HTML {
        let call =
            "curl \(request.origin)/casecluster.v1.Directory/Me --json '{}' \\\n  -H 'Authorization: Bearer \(secret)'"
        let snippet = SettingsPage.snippet(call, id: "call", copy: t("Copy code"), t)
        return "<section><h2>\(t("Try it"))</h2>\(snippet)</section>"
    }

    private var tokenKey: HTML {
        let rotate = SettingsPage.confirmed(
            t("Rotate key"),
            t(
                "Customers are signed out, open chats end, and the links in earlier emails lead to a page where customers ask for a new one. Staff and API tokens are not affected."
            ),
            SettingsPage.button(
                t("Rotate token key"),
                action: url("\(section.path)/rotate"),
                ["key": key],
                look: "danger"
            )
        )
        let use = t(
            "This key protects customers' links, sessions and chats. Rotate it if a node's disk or a backup may be in the wrong hands."
        )
        return
            #"<section class="apart"><h2>\#(t("Token key"))</h2><p>\#(use)</p>\#(rotate)</section>"#
    }

    private var table: Table {
        let holders = Dictionary(staff.map { ($0.name, $0.title) }) { $1 }
        let listed = tokens.filter { $0.kind == .access && holders[$0.user] != nil }.sorted {
            $0.createdAtMs > $1.createdAtMs
        }
        return Table(
            label: section.title(t),
            columns: [t("Name"), t("User"), t("Created"), t("Expires")].map {
                Table.Column(title: $0)
            }
                + [.init(title: t("Revoke"), isNumber: true, isTitleHidden: true)],
            rows: listed.prefix(Self.rowsMax).map { token in
                [
                    SettingsPage.name(token.name.isEmpty ? token.id : token.name),
                    SettingsPage.name(holders[token.user] ?? ""),
                    Frame.time(token.createdAtMs),
                    token.expiresAtMs == 0
                        ? "\(t("Never"))" : Frame.time(token.expiresAtMs, .short),
                    SettingsPage.confirmed(
                        t("Revoke"),
                        t("It stops working at once."),
                        SettingsPage.button(
                            t("Revoke token"),
                            action: url("\(section.path)/revoke"),
                            ["id": token.id],
                            look: "danger"
                        )
                    ),
                ]
            },
            empty: t("There are no API tokens yet.")
        )
    }
}

extension TokenPages {
    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await load(calls).html(Form(calls.t))) }
        routes.post { calls, typed in try await load(calls).create(typed, calls) }
        routes.post("/revoke") { calls, form in
            try await showing(calls.t("Revoked"), calls) {
                try await calls.directory.revokeToken(form["id"], options: calls.options)
            }
        }
        routes.post("/rotate") { calls, form in
            try await showing(calls.t("The token key was rotated."), calls) {
                try await calls.directory.rotateTokenKey(options: calls.options(key: form["key"]))
            }
        }
    }

    /// Runs `step`, and shows the page with `success` or the reason for the failure.
    private static func showing(
        _ success: String,
        _ calls: SettingsCalls,
        _ step: () async throws -> Void
    ) async throws -> Response {
        let error = try await DeskRoutes.failure { try await step() }
        let notice =
            error.map { SettingsPage.failure(calls.t.refusal($0)) } ?? SettingsPage.success(success)
        return Response(try await load(calls).html(Form(calls.t), notice: notice), after: error)
    }

    private func create(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response {
        var form = Form(t, typed)
        let name = TextControl(isRequired: true).stored(from: &form, named: "name")
        // This also keeps a reload of the page from making a second token.
        form.rejectDuplicate(name, was: nil, among: tokens.map(\.name))
        if form["account"].isEmpty,
            staff.contains(where: { $0.title.lowercased() == name.lowercased() })
        {
            form.reject(
                "account",
                t("A user with this name exists. Choose it here, or change the name.")
            )
        }
        guard form.isValid else { return Response(html(form), status: .badRequest) }
        var secret = ""
        let error = try await DeskRoutes.failure {
            if form["account"].isEmpty {
                let new = User.with { ($0.displayName, $0.role) = (name, .integration) }
                let added = try await calls.add(new, among: staff)
                form.values["account"] = added.name
            }
            secret = try await calls.directory.issueToken(
                for: form["account"],
                name: name,
                lifetime: form["lifetime"],
                options: calls.options
            ).secret
        }
        let after = try await Self.load(calls)
        if let error {
            form.reject(error, fields: ["user": "account"])
            return Response(after.html(form), after: error)
        }
        let notice: HTML = "\(Self.notice(ofSecret: secret, t))\(firstCall(with: secret))"
        return Response(after.html(Form(t), notice: notice))
    }

    static var audit: [AuditDescriptions] {
        [
            AuditDescriptions(
                subject: "token",
                sentence: { sentence($0) },
                showsValues: { _ in false }
            ),
            AuditDescriptions(
                subject: "token-key",
                sentence: { $0.t.markup("\($0.who) rotated the token key.") }
            ),
        ]
    }

    private static func sentence(_ said: AuditSentence) -> HTML {
        let (t, who) = (said.t, said.who)
        guard let token = said.change.token else {
            return t.markup("\(who) created or revoked a customer's token.")
        }
        let holder = said.person(token.user)
        return switch (token.kind, said.change.added) {
        case (.signIn, true): t.markup("\(who) created a sign-in link for \(holder).")
        case (.signIn, false): t.markup("\(who) revoked a sign-in link of \(holder).")
        case (.session, _): t.markup("\(who) ended a session of \(holder).")
        case (_, true): t.markup("\(who) created a token for \(holder).")
        case (_, false): t.markup("\(who) revoked a token of \(holder).")
        }
    }
}
