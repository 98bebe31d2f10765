import CaseClient
import Hummingbird
import Translations
import WebPages

typealias SettingsEditor = Editor<SettingTexts>

/// A section that is one form for some of the cluster's settings.
protocol SettingsFormPages: SectionPages {
    var editor: SettingsEditor { get }
    var page: EditPage<SettingTexts> { get }
    /// The audit log's sentence for a change of the settings, if the section has a better one than
    /// the general.
    static func sentence(_ said: AuditSentence) -> HTML?
}

extension SettingsFormPages {
    var page: EditPage<SettingTexts> { formPage }

    var formPage: EditPage<SettingTexts> {
        EditPage(
            request: request,
            editor: editor,
            address: url(),
            saved: url(nil, ["saved": "yes"])
        )
    }

    static func sentence(_ said: AuditSentence) -> HTML? { nil }

    static var audit: [AuditDescriptions] { [settingsAudit] }

    static var settingsAudit: AuditDescriptions {
        AuditDescriptions(
            subject: "settings",
            sentence: { Self.sentence($0) },
            details: {
                AuditDescriptions.Details(labels: try await Self.load($0).editor.auditLabels)
            }
        )
    }

    static func add(_ routes: SectionRoutes) { addForm(routes) }

    static func addForm(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await Self.load(calls).page.html()) }
        routes.post { calls, typed in try await Self.submitSettings(typed, calls) }
    }

    static func submitSettings(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response
    {
        try await calls.submit(typed) {
            try await Self.load(calls).page
        } save: { new, page, _ in
            try await calls.save(new, replacing: page.editor.subject)
            return page.done
        }
    }

    func setting(
        _ name: String,
        _ label: String,
        _ control: any Control,
        hint: String = "",
        invalid: String? = nil
    ) -> Property<SettingTexts> {
        Property(
            name: name,
            label: label,
            control: control,
            hint: hint,
            refusals: invalid.map { [.invalid: $0] } ?? [:],
            read: { $0[name] ?? "" },
            write: { $0[name] = $1 }
        )
    }
}

extension SettingsCalls {
    /// Saves the settings that differ, unless one of them has changed since `old` was read.
    func save(_ new: SettingTexts, replacing old: SettingTexts) async throws {
        let changed = new.filter { old[$0.key] != $0.value }.sorted { $0.key < $1.key }
        guard !changed.isEmpty else { return }
        try await client.cluster.setSettings(
            changed.map { NamedValue($0.key, $0.value) },
            if: changed.map { NamedValue($0.key, old[$0.key] ?? "") },
            options: options
        )
    }
}
