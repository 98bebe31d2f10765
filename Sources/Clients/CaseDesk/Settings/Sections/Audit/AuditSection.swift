import CaseClient
import CaseLabels
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let audit = SettingsSection(
        "audit",
        in: .advanced,
        title: Phrase("Audit log"),
        summary: Phrase("Every change to settings, people and tokens is recorded here."),
        AuditPages.self
    )
}

/// The audit log: a sentence for each change, and below it the values before and after. The words
/// come from the section that makes such changes.
struct AuditPages: SectionPages {
    /// The number of changes per page.
    private static let rowsMax: UInt32 = 50

    let request: SettingsRequest
    let staff: [User]
    let log: ListAuditLogResponse
    /// The sections' words by the kinds of the changes.
    var words: [String: [(words: AuditDescriptions, details: AuditDescriptions.Details)]] = [:]
    /// The result of checking the hash chain, if the admin asked for it.
    var verdict: VerifyAuditLogResponse?

    private var changes: [AuditEvent] { log.events }

    static func load(_ calls: SettingsCalls) async throws -> Self {
        var page = try await Self(
            request: calls.request,
            staff: calls.staff(),
            log: calls.directory.listAuditLog(
                pageSize: rowsMax,
                pageToken: calls.query["page"],
                options: calls.options
            )
        )
        let subjects = Set(page.changes.map(\.subject))
        for section in SettingsSection.all {
            for words in section.pages.audit where subjects.contains(words.subject) {
                let details = try await words.details(calls)
                page.words[words.subject, default: []].append((words, details))
            }
        }
        if !calls.query["verify"].isEmpty {
            page.verdict = try await calls.directory.verifyAuditLog(options: calls.options)
        }
        return page
    }

    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await load(calls).html) }
        routes.post("/restore") { calls, form in try await calls.restore(form["subject"], form) }
    }

    var html: HTML {
        let rows = changes.map { change -> HTML in
            let sentence = self.sentence(for: change)
            let restore: HTML? = isRestorable(change) ? restoreButton(for: change) : nil
            return """
                <li><div><p>\(sentence)</p>\(values(of: change))</div>\(restore)\
                <small title="\(change.origin)">\(Frame.time(change.createdAtMs))</small></li>
                """
        }
        let older: HTML? =
            log.nextPageToken.isEmpty
            ? nil
            : #"<p><a class="button" href="\#(url(nil, ["page": log.nextPageToken]))">\#(t("Older changes"))</a></p>"#
        return SettingsPage(
            request: request,
            actions:
                #"<a class="button" href="\#(url(nil, ["verify": "yes"]))">\#(t("Verify the log"))</a>"#,
            notice: verdict.map { notice($0) } ?? .nothing,
            content: rows.isEmpty
                ? #"<p class="soft">\#(t("Nothing has been changed yet."))</p>"#
                : #"<ol class="audit">\#(rows)</ol>\#(older)"#
        ).html
    }

    private func notice(_ verdict: VerifyAuditLogResponse) -> HTML {
        verdict.broken == 0
            ? SettingsPage.success(t("The log is intact. No entry has been altered."))
            : SettingsPage.failure(t("The log was altered at entry \(verdict.broken)."))
    }

    private func sentence(for change: AuditEvent) -> HTML {
        let said = AuditSentence(t: t, change: change, staff: staff)
        let all = words[change.subject, default: []].compactMap { $0.words.sentence(said) }
        return all.first ?? t.markup("\(said.who) changed the settings.")
    }

    /// True for the newest removal of an entry that is still gone.
    private func isRestorable(_ change: AuditEvent) -> Bool {
        let lists = words[change.subject, default: []].compactMap { $0.details.existing }
        guard change.removed, !change.name.isEmpty, !lists.isEmpty else { return false }
        let newest = changes.first { ($0.subject, $0.name) == (change.subject, change.name) }
        return !lists.joined().contains(change.name) && newest?.number == change.number
    }

    private func values(of change: AuditEvent) -> HTML? {
        let known = words[change.subject, default: []]
        guard !change.removed, known.contains(where: { $0.words.showsValues(change) }) else {
            return nil
        }
        let labels = known.flatMap { $0.details.labels }
        let fields = change.fields.filter {
            !change.added || !["name", "display_name"].contains($0.name)
        }
        let lines = fields.map { field -> HTML in
            let found = labels.first { $0.isNamed(field.name) }
            let control = found?.control ?? TextControl()
            // A field without a form keeps the name that casectl uses.
            let label: HTML =
                found.map { "\($0.text)" } ?? #"<code translate="no">\#(field.name)</code>"#
            let before: HTML? =
                change.added || control.words(for: field.oldValue, t).isEmpty
                ? nil : "<del>\(control.summary(of: field.oldValue, t))</del> "
            return
                #"<div><dt>\#(label)</dt> <dd translate="no">\#(before)<ins>\#(control.summary(of: field.newValue, t))</ins></dd></div>"#
        }
        return lines.isEmpty ? nil : "<dl>\(lines)</dl>"
    }
}

/// The words for the changes that are made outside the settings.
extension AuditPages {
    static var audit: [AuditDescriptions] {
        [
            AuditDescriptions(
                subject: "view",
                sentence: { viewSentence($0) },
                details: { viewLabels($0.t) }
            ),
            AuditDescriptions(
                subject: "article",
                sentence: { articleSentence($0) },
                details: { articleLabels($0.t) }
            ),
            AuditDescriptions(subject: "node", sentence: { nodeSentence($0) }),
            AuditDescriptions(
                subject: "restoration",
                sentence: { $0.t.markup("\($0.who) opened the restored cluster.") }
            ),
        ]
    }

    private static func viewSentence(_ said: AuditSentence) -> HTML {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the shared view \(what)."),
            removed: t.markup("\(who) deleted the shared view \(what)."),
            changed: t.markup("\(who) changed the shared view \(what).")
        )
    }

    private static func viewLabels(_ t: Language) -> AuditDescriptions.Details {
        let labels: KeyValuePairs<String, String> = [
            "name": t("Name"), "statuses": t("Status"), "priority": t("Priority"),
            "queue": t("Queue"), "assignee": t("Assignee"), "tag": t("Tag"),
            "channel": t("Channel"), "query": t("Words"), "order": t("Sort"),
        ]
        return AuditDescriptions.Details(labels: labels.map { AuditLabel($0.key, $0.value) })
    }

    private static func articleSentence(_ said: AuditSentence) -> HTML {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the article \(what)."),
            removed: t.markup("\(who) deleted the article \(what)."),
            changed: t.markup("\(who) changed the article \(what).")
        )
    }

    private static func articleLabels(_ t: Language) -> AuditDescriptions.Details {
        AuditDescriptions.Details(labels: [
            AuditLabel("display_name", t("Title")), AuditLabel("language", t("Language")),
            AuditLabel("version", t("Version")),
            AuditLabel("question_count", t("Example questions")),
            AuditLabel("public", t("Public"), Toggle()),
            AuditLabel("ai_approved", t("The AI agent may offer it"), Toggle()),
        ])
    }

    private static func nodeSentence(_ said: AuditSentence) -> HTML {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added node \(what)."),
            removed: t.markup("\(who) removed node \(what)."),
            changed: t.markup("\(who) changed node \(what).")
        )
    }
}
