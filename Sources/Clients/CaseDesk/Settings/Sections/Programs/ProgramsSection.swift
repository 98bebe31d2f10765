import CaseClient
import CaseLabels
import Translations
import WebPages

extension SettingsSection {
    static let integrations = SettingsSection(
        "integrations",
        in: .apps,
        title: Phrase("Integrations"),
        summary: Phrase("These programs use the API with a token."),
        IntegrationPages.self
    )
}

/// The integrations, AI agents and channels, which have tokens but no browser.
struct IntegrationPages: AccountPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let teams: [Team]
    let queues: [Queue]
    let staff: [User]
    let tokens: [Token]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            teams: calls.teams(),
            queues: calls.queues(),
            staff: calls.staff(),
            tokens: calls.tokens()
        )
    }

    var entries: [User] { staff.filter(\.isProgram) }
    var addLabel: String { t("Add integration") }
    var auditLabels: [AuditLabel] {
        editor(of: User.with { $0.role = .aiAgent }).auditLabels + [AuditLabel(reachedTeams)]
    }

    /// The sentences about people fit programs too.
    static func sentence(_ said: AuditSentence) -> HTML? { PeoplePages.sentence(said) }

    var list: HTML {
        table(
            [t("Name"), t("Role"), t("Teams or queues")],
            entries.map {
                [
                    link($0.title, .integrations, $0.name), "\(t.word(for: $0.role))",
                    reach(of: $0),
                ]
            },
            empty: t("There are no integrations yet.")
        ).html
    }

    private func reach(of program: User) -> HTML {
        guard program.role == .integration else {
            return names(program.queues, queues.fieldOptions)
        }
        return program.teams.isEmpty
            ? "\(t("All teams"))" : names(program.teams, teams.fieldOptions)
    }

    private var reachedTeams: Property<User> {
        Property(
            "teams",
            t("Teams"),
            Choices(options: teams.fieldOptions),
            \.teams,
            hint: t("It reaches only these teams' cases. Choose none for all teams.")
        )
    }

    func editor(of program: User?) -> Editor<User> {
        let new = User.with {
            ($0.role, $0.queues) = (.integration, [settings["default-queue"] ?? ""])
        }
        let kind = role(
            [Role.integration, .aiAgent, .intake].map { ($0.label, t.word(for: $0)) },
            hint: t(
                "An integration keeps another system in step. An AI agent works on cases. A channel only brings in emails, chats or calls."
            )
        )
        let served = Property<User>(
            "queues",
            t("Queues"),
            Choices(options: queues.fieldOptions),
            \.queues
        )
        let own: [Property<User>] =
            switch program?.role {
            case nil: [kind, reachedTeams, served]
            case .integration?: [reachedTeams]
            case .aiAgent?: [served] + workload
            default: []
            }
        return Editor(
            subject: program ?? new,
            isNew: program == nil,
            groups: [.init(properties: [userName] + own)],
            finish: { changed, form in
                changed.dropValuesOfOtherRoles()
                form.rejectDuplicate(changed.title, was: program?.title, among: staff.map(\.title))
            }
        )
    }
}
