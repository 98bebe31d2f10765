import CaseClient
import CaseLabels
import Translations
import WebPages

/// The form that creates an API token, and the staff's API tokens with the newest first.
struct TokensPage {
    /// Older tokens are on the pages of their accounts.
    private static let rowsMax = 200

    let data: SettingsData
    let form: Form
    var notice: HTML = .nothing

    private var t: Language { data.t }

    var html: HTML {
        let accounts = data.staff.map {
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
                t("Account"),
                .select([("", t("A new supervisor with the token's name"))] + accounts),
                hint: t(
                    "The token has this account's rights, and cases show its name. A supervisor sees and changes all cases. Its reply to an unassigned case makes it the assignee."
                ),
                attributes: #"translate="no""#
            ),
            form.field("lifetime", t("Expires"), .select(data.lifetimes)),
        ]
        let create = form.html(
            action: data.url(),
            key: data.key,
            submit: t("Create token"),
            attributes: "data-plain",
            "\(fields.map(\.html))"
        )
        return SettingsPage(
            data: data,
            actions: #"<a class="button" href="/api" target="_blank">\#(t("API reference"))</a>"#,
            notice: notice,
            content: #"\#(create)<section class="apart">\#(table)</section>\#(tokenKey)"#
        ).html
    }

    /// Shows a new token, and a first call that changes nothing.
    func notice(ofSecret secret: String) -> HTML {
        let call =
            "curl \(data.origin)/casecluster.v1.Directory/Me --json '{}' \\\n  -H 'Authorization: Bearer \(secret)'"
        return """
            \(SettingsPage.secret(secret, t))<section><h2>\(t("Try it"))</h2><div class="snippet"><pre><code id="call" translate="no">\(call)</code></pre>\
            <button type="button" data-copy="\(call)" data-copied="\(t("Copied"))">\(t("Copy code"))</button></div></section>
            """
    }

    private var tokenKey: HTML {
        let rotate = SettingsPage.confirmed(
            t("Rotate key"),
            t(
                "Customers are signed out, open chats end, and the links in earlier emails lead to a page where customers ask for a new one. Staff and API tokens are not affected."
            ),
            SettingsPage.button(
                t("Rotate token key"),
                action: data.url("\(data.section.path)/rotate"),
                ["key": data.key],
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
        let owners = Dictionary(data.staff.map { ($0.name, $0.title) }) { $1 }
        let tokens = data.tokens.filter { $0.kind == .access && owners[$0.principal] != nil }.sorted
        { $0.createdAtMs > $1.createdAtMs }
        return Table(
            label: data.section.title(t),
            columns: [t("Name"), t("Account"), t("Created"), t("Expires")].map {
                Table.Column(title: $0)
            }
                + [.init(title: t("Revoke"), isNumber: true, isTitleHidden: true)],
            rows: tokens.prefix(Self.rowsMax).map { token in
                [
                    SettingsPage.name(token.name.isEmpty ? token.tokenID : token.name),
                    SettingsPage.name(owners[token.principal] ?? ""),
                    Frame.time(token.createdAtMs),
                    token.expiresAtMs == 0
                        ? "\(t("Never"))" : Frame.time(token.expiresAtMs, .short),
                    SettingsPage.confirmed(
                        t("Revoke"),
                        t("It stops working at once."),
                        SettingsPage.button(
                            t("Revoke token"),
                            action: data.url("\(data.section.path)/revoke"),
                            ["id": token.tokenID],
                            look: "danger"
                        )
                    ),
                ]
            },
            empty: t("There are no API tokens yet.")
        )
    }
}
