import CaseClient
import CaseLabels
import Translations
import WebPages

/// The audit log: a sentence for each change, and below it the values before and after.
struct AuditPage {
    /// The number of changes per page.
    static let rowsMax: UInt32 = 50

    let data: SettingsData
    let changes: [DirectoryChange]
    /// The result of checking the hash chain, if the admin asked for it.
    var verdict: VerifyChangesResponse?

    private var t: Language { data.t }

    var html: HTML {
        let labels = AuditLabels(data)
        let rows = changes.map { change -> HTML in
            let sentence = AuditSentence(t: t, change: change, data: data).html
            let restore: HTML? = isRestorable(change) ? data.restoreButton(for: change) : nil
            return """
                <li><div><p>\(sentence)</p>\(labels.details(of: change))</div>\(restore)\
                <small title="\(change.origin)">\(Frame.time(change.atMs))</small></li>
                """
        }
        let older: HTML? = changes.last.flatMap { last in
            changes.count < Self.rowsMax || last.number == 1
                ? nil
                : #"<p><a class="button" href="\#(data.url(nil, ["below": "\(last.number)"]))">\#(t("Older changes"))</a></p>"#
        }
        return SettingsPage(
            data: data,
            actions:
                #"<a class="button" href="\#(data.url(nil, ["verify": "yes"]))">\#(t("Verify the log"))</a>"#,
            notice: verdict.map { notice($0) } ?? .nothing,
            content: rows.isEmpty
                ? #"<p class="soft">\#(t("Nothing has been changed yet."))</p>"#
                : #"<ol class="audit">\#(rows)</ol>\#(older)"#
        ).html
    }

    private func notice(_ verdict: VerifyChangesResponse) -> HTML {
        verdict.broken == 0
            ? SettingsPage.success(t("The log is intact. No entry has been altered."))
            : SettingsPage.failure(t("The log was altered at entry \(verdict.broken)."))
    }

    /// True for the newest removal of an entry that is still gone.
    private func isRestorable(_ change: DirectoryChange) -> Bool {
        guard change.removed, !change.name.isEmpty else { return false }
        let names: [String]
        switch change.subject {
        case "team": names = data.teams.map(\.name)
        case "queue": names = data.queues.map(\.name)
        case "principal": names = data.staff.map(\.name)
        case "widget": names = data.widgets.map(\.name)
        case "field": names = data.fields.map(\.name)
        case "trigger": names = data.triggers.map(\.name)
        case "reply": names = data.replies.map(\.name)
        default: return false
        }
        let newest = changes.first { ($0.subject, $0.name) == (change.subject, change.name) }
        return !names.contains(change.name) && newest?.number == change.number
    }
}

/// Describes changed values with the labels and words of the forms that change them.
struct AuditLabels {
    private typealias Label = (isNamed: (String) -> Bool, text: String, control: any Control)

    private let t: Language
    /// The labels by the kind of entry.
    private let labels: [String: [Label]]

    init(_ data: SettingsData) {
        func labels<Subject>(_ editors: Editor<Subject>...) -> [Label] {
            editors.flatMap(\.groups).flatMap(\.properties).map {
                ($0.isNamed, $0.label, $0.control)
            }
        }
        func plain(_ pairs: KeyValuePairs<String, String>) -> [Label] {
            pairs.map { name, text in ({ $0 == name }, text, TextControl()) }
        }
        let (t, queue) = (data.t, Queue())
        let agent = Principal.with { $0.role = .agent }
        let servers = plain(["imap": t("IMAP server"), "smtp": t("SMTP server")])
        let roles = Role.allCases.map { ($0.label, t.word(for: $0)) }
        self.t = t
        self.labels = [
            "settings": labels(
                data.generalEditor,
                data.rulesEditor(in: .hours),
                data.rulesEditor(in: .slas),
                data.rulesEditor(in: .automaticEmails),
                data.emailEditor,
                data.visitorEditor,
                data.modelsEditor,
                data.crmEditor
            ),
            "queue": labels(
                data.editor(of: queue),
                data.rulesEditor(in: .hours, of: queue),
                data.rulesEditor(in: .slas, of: queue),
                data.rulesEditor(in: .automaticEmails, of: queue)
            ),
            "team": labels(data.editor(of: Team())),
            "webhook": labels(data.editor(of: Webhook())) + plain(["last_skipped": t("Event")]),
            "widget": labels(data.editor(of: Widget())),
            "field": labels(data.editor(of: CustomField.with { $0.kind = .choice })),
            "trigger": [
                ({ $0 == "disabled" }, t("Off"), Toggle()),
                ({ $0 == "no_acknowledgement" }, t("Send no acknowledgement"), Toggle()),
                ({ $0 == "fields" }, t("Custom fields"), TextControl()),
            ] + labels(data.editor(of: Trigger())),
            "reply": labels(data.editor(of: SavedReply())),
            "view": plain([
                "name": t("Name"), "statuses": t("Status"), "priority": t("Priority"),
                "queue": t("Queue"), "owner": t("Assignee"), "tag": t("Tag"),
                "channel": t("Channel"), "words": t("Words"), "order": t("Sort"),
            ]),
            "article": plain([
                "display_name": t("Title"), "language": t("Language"), "version": t("Version"),
                "question_count": t("Example questions"),
            ]) + [
                ({ $0 == "public" }, t("Public"), Toggle()),
                ({ $0 == "automatic" }, t("The AI agent may offer it"), Toggle()),
            ],
            "principal": [({ $0 == "role" }, t("Role"), Choice(options: roles))]
                + labels(data.editor(ofPerson: agent), data.editor(ofProgram: agent)),
            "mailbox": servers
                + plain(["user": t("User name"), "smtp_user": t("User name for sending")]),
            "provider": servers + plain(["client_id": t("Client ID"), "scopes": t("Scopes")]),
            "backup": plain(["location": t("Location")])
                + [({ $0 == "keep" }, t("Keep backups for"), BackupPage.retention)],
        ]
    }

    func label(of field: String, in subject: String) -> String? {
        labels[subject]?.first { $0.isNamed(field) }?.text
    }

    /// Lists the changed values. A new entry has only defaults, except for a person's permissions.
    func details(of change: DirectoryChange) -> HTML? {
        guard !change.removed, !change.added || change.subject == "principal",
            change.subject != "token", change.subject != "blocked-sender", !change.isNewSigningKey
        else { return nil }
        let fields = change.fields.filter {
            !change.added || !["name", "display_name"].contains($0.name)
        }
        let lines = fields.map { field -> HTML in
            let found = labels[change.subject]?.first { $0.isNamed(field.name) }
            let control = found?.control ?? TextControl()
            // A field without a form keeps the name that casectl uses.
            let label: HTML =
                found.map { "\($0.text)" } ?? #"<code translate="no">\#(field.name)</code>"#
            let before: HTML? =
                change.added || control.words(for: field.before, t).isEmpty
                ? nil : "<del>\(control.summary(of: field.before, t))</del> "
            return
                #"<div><dt>\#(label)</dt> <dd translate="no">\#(before)<ins>\#(control.summary(of: field.after, t))</ins></dd></div>"#
        }
        return lines.isEmpty ? nil : "<dl>\(lines)</dl>"
    }
}
