import CaseClient
import CaseLabels
import Translations
import WebPages

extension SettingsSection {
    static let integrations = SettingsSection(
        "integrations",
        in: .apps,
        title: Phrase("AI agents and channels"),
        summary: Phrase("These programs use the API with a token."),
        ProgramPages.self
    )
}

/// The AI agents and channels, which have tokens but no browser.
struct ProgramPages: AccountPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let staff: [Principal]
    let tokens: [Token]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            queues: calls.queues(),
            staff: calls.staff(),
            tokens: calls.tokens()
        )
    }

    var entries: [Principal] { staff.filter(\.isProgram) }
    var addLabel: String { t("Add AI agent or channel") }
    var auditLabels: [AuditLabel] { editor(of: Principal.with { $0.role = .aiAgent }).auditLabels }

    /// The sentences about people fit programs too.
    static func sentence(_ said: AuditSentence) -> HTML? { PeoplePages.sentence(said) }

    var list: HTML {
        table(
            [t("Name"), t("Role"), t("Queues")],
            entries.map {
                [
                    link($0.title, .integrations, $0.name), "\(t.word(for: $0.role))",
                    names($0.queues, queues.fieldOptions),
                ]
            },
            empty: t("There are no AI agents or channels yet.")
        ).html
    }

    func editor(of program: Principal?) -> Editor<Principal> {
        let new = Principal.with {
            ($0.role, $0.queues) = (.aiAgent, [settings["default-queue"] ?? ""])
        }
        let kind = role(
            [Role.aiAgent, .intake].map { ($0.label, t.word(for: $0)) },
            hint: t("An AI agent works on cases. A channel only brings in emails, chats or calls.")
        )
        let served = Property<Principal>(
            "queues",
            t("Queues"),
            Choices(options: queues.fieldOptions),
            \.queues
        )
        let work = program?.role == .intake ? [] : [served] + workload
        return Editor(
            subject: program ?? new,
            isNew: program == nil,
            groups: [
                .init(properties: [principalName] + (program == nil ? [kind, served] : work))
            ],
            finish: { changed, form in
                changed.dropValuesOfOtherRoles()
                form.rejectDuplicate(changed.title, was: program?.title, among: staff.map(\.title))
            }
        )
    }
}
