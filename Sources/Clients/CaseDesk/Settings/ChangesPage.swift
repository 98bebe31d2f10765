import CaseClient
import Translations

/// The admin page that lists changes to the directory and the settings, with their authors. Admins
/// can restore removed entries here.
struct ChangesPage: Sendable {
    /// The number of changes per page.
    static let rows: UInt32 = 50

    let client: CaseClient
    let session: Session

    private var options: CaseCallOptions { CaseCallOptions(token: session.token) }
    private var t: Language { session.t }

    func restore(_ form: FormValues) async throws {
        let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
        try await client.directory.restore(form["subject"], form["name"], options: options)
    }

    func html(below number: UInt64) async throws -> HTML {
        let changes = try await client.directory.changes(
            below: number,
            limit: Self.rows,
            options: options
        )
        let isMore = changes.count == Int(Self.rows)
        let more: HTML =
            isMore
            ? #"<a class="button" href="/changes?below=\#(changes.last?.number ?? 0)">\#(t("More"))</a>"#
            : .nothing
        return Frame.page(
            t,
            in: .settings,
            title: t("Changes"),
            reader: session.me,
            body: Navigation(session: session, destination: .changes).body(
                t("Changes"),
                """
                <main class="page"><header><h1>\(t("Changes"))</h1></header><div class="wide"><table>
                <tr><th>\(t("Since"))</th><th>\(t("By"))</th><th>\(t("What"))</th><th></th></tr>
                \(changes.map { row($0) })</table></div><p>\(more)</p></main>
                """
            )
        )
    }

    /// Removes the `mailto:` and `tel:` prefixes from addresses.
    private static func plain(_ value: String) -> String {
        value.replacing("mailto:", with: "").replacing("tel:", with: "")
    }

    private func row(_ change: DirectoryChange) -> HTML {
        let subject = t.subject(change.subject)
        let what = change.name.isEmpty ? subject : "\(subject) \(change.name)"
        let fields = change.fields.map { field -> HTML in
            let (before, after) = (Self.plain(field.before), Self.plain(field.after))
            return
                "<div>\(t.title(ofSetting: field.name)): <del>\(before)</del> <ins>\(after)</ins></div>"
        }
        let isRestorable = ["team", "queue", "principal"].contains(change.subject)
        let back: HTML =
            change.removed && isRestorable
            ? """
            <form method="post" action="/changes">\(Frame.hidden("key", client.makeKey()))\(Frame.hidden("subject", change.subject))\
            \(Frame.hidden("name", change.name))<button>\(t("Bring back"))</button></form>
            """ : .nothing
        return """
            <tr><td>\(Frame.time(change.atMs))</td><td>\(change.by)<br><small>\(change.origin)</small></td>
            <td>\(what)\(change.removed ? " – \(t("removed"))" : "")</td><td>\(back)\(change.removed ? [] : fields)</td></tr>
            """
    }
}

extension Language {
    /// The label of a directory field. Rare fields keep the name that `casectl` uses.
    func title(ofSetting name: String) -> String {
        switch name {
        case "name", "display_name": self("Name")
        case "role": self("Role")
        case "teams", "team": self("Team")
        case "queues": self("Queues")
        case "addresses": self("Mail address")
        case "phones": self("Phone")
        case "maximum": self("Maximum")
        case "presence": self("Presence")
        default: name.replacing("_", with: "-")
        }
    }

    /// Translates the protocol's name for a kind of directory entry.
    func subject(_ name: String) -> String {
        switch name {
        case "settings": self("Settings")
        case "team": self("Team")
        case "queue": self("Queue")
        case "principal": self("Person")
        case "token": self("Access")
        case "reply": self("Reply")
        case "node": self("Node")
        case "mailbox": self("Mailbox")
        case "provider": self("Provider")
        case "backup": self("Backup")
        case "restoration": self("Opened after a restore")
        default: name
        }
    }
}
