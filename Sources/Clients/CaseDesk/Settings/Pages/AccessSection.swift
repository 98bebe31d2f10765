import CaseClient
import Translations
import WebPages

/// The parts of a page that create and revoke sign-in links, sessions and tokens.
extension SettingsData {
    func access(of principal: Principal) -> HTML {
        let fields: KeyValuePairs = ["key": key, "name": principal.name]
        func button(_ label: String, _ step: String) -> HTML {
            SettingsPage.button(label, action: url("/people/\(step)"), fields)
        }
        let held = tokens.filter { $0.principal == principal.name }
            .sorted { $0.createdAtMs > $1.createdAtMs }
        let rows = held.map { token -> [HTML] in
            let revoke = SettingsPage.button(
                t("Revoke"),
                action: url("/people/revoke"),
                ["name": principal.name, "id": token.tokenID],
                look: "bare"
            )
            return [
                "\(title(of: token.kind)) \(SettingsPage.name(token.name))",
                Frame.time(token.createdAtMs),
                token.expiresAtMs == 0 ? "\(t("Never"))" : Frame.time(token.expiresAtMs, .short),
                revoke,
            ]
        }
        let table = Table(
            label: t("Sessions and tokens"),
            columns: [
                .init(title: t("Type")), .init(title: t("Created")), .init(title: t("Expires")),
                .init(title: t("Revoke"), isNumber: true, isTitleHidden: true),
            ],
            rows: rows,
            empty: t("There are no sessions or tokens.")
        )
        var buttons = principal.isProgram ? [] : [button(t("Create sign-in link"), "link")]
        if !principal.email.isEmpty {
            buttons.insert(button(t("Resend invitation"), "invite"), at: 0)
        }
        if held.count > 1, principal.name != session.me.name {
            buttons.append(button(t("Revoke all"), "revoke"))
        }
        return """
            <section class="apart"><h2>\(t("Sessions and tokens"))</h2><div class="buttons">\(buttons)</div>\
            \(table)\(tokenForm(principal))</section>
            """
    }

    /// Tells of the admins' tokens that nodes keep in their data directories.
    ///
    /// The cluster keeps one lasting token of the role admin, so only another such admin can revoke one.
    var tokensOnDisk: HTML {
        let found = tokens.filter { $0.kind == .node && $0.principal != session.me.name }
        let rows = found.map { token -> HTML in
            let owner = staff.first { $0.name == token.principal }?.title ?? token.principal
            let revoke: HTML? =
                session.me.role == .admin
                ? SettingsPage.button(
                    t("Revoke token"),
                    action: url("/people/end-token"),
                    ["id": token.tokenID]
                ) : nil
            let words = t.markup(
                "The account \(SettingsPage.name(owner)) is your emergency way in when email is down. Its token is in a file on the server, and anybody who can read that file can sign in."
            )
            return #"<div class="row"><p class="soft">\#(words)</p>\#(revoke)</div>"#
        }
        return "\(rows)"
    }

    var lifetimes: [Field.Option] {
        [("30d", t("After 30 days")), ("365d", t("After a year")), ("", t("Never"))]
    }

    private func tokenForm(_ principal: Principal) -> HTML {
        let form = Form(t, FormValues(["lifetime": principal.isProgram ? "" : "30d"]))
        return """
            <details class="fold"><summary>\(Icon.down.html())\(t("New token for the API"))</summary>\
            <form class="line" method="post" action="\(url("/people/token"))">\(Frame.hidden("name", principal.name))\
            \(form.field("lifetime", t("Expires"), .select(lifetimes)))<button>\(t("Create token"))</button></form></details>
            """
    }

    private func title(of kind: TokenKind?) -> String {
        switch kind {
        case .session: t("Browser session")
        case .signIn: t("Sign-in link")
        case .node: t("Token on a node's disk")
        default: t("API token")
        }
    }
}

extension SettingsPage {
    /// Shows a new token's secret, which the cluster does not keep.
    static func secret(_ secret: String, _ t: Language) -> HTML {
        """
        <section class="callout" id="token" role="status"><label for="secret">\(t("Copy this token now. It is shown only once."))</label>\
        <div class="row"><input id="secret" readonly value="\(secret)">\
        <button type="button" data-copy="\(secret)" data-copied="\(t("Copied"))">\(t("Copy token"))</button></div></section>
        """
    }
}
