import CaseClient
import Translations
import WebPages

extension SettingsSection {
    static let teams = SettingsSection(
        "teams",
        in: .people,
        title: Phrase("Teams"),
        summary: Phrase("A team's members work on the cases in its queues."),
        TeamPages.self
    )
}

/// The teams, each with its members.
struct TeamPages: EntryPages {
    let request: SettingsRequest
    let teams: [Team]
    let queues: [Queue]
    let staff: [User]
    let tokens: [Token]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            teams: calls.teams(),
            queues: calls.queues(),
            staff: calls.staff(),
            tokens: calls.tokens()
        )
    }

    var entries: [Team] { teams }
    var addLabel: String { t("Add team") }
    var auditLabels: [AuditLabel] { editor(of: Team()).auditLabels }

    var list: HTML {
        let members = Dictionary(grouping: staff.filter { !$0.isProgram }.flatMap(\.teams)) { $0 }
        let served = Dictionary(grouping: queues, by: \.team)
        return table(
            [t("Name"), t("Members"), t("Queues")],
            teams.map { team in
                [
                    link(team.title, .teams, team.name), "\(members[team.name]?.count ?? 0)",
                    SettingsPage.name(String(items: served[team.name]?.map(\.title) ?? [])),
                ]
            }
        ).html
    }

    func editor(of team: Team?) -> Editor<Team> {
        let name = Property<Team>.displayName(t, read: { $0.title }, write: { $0.displayName = $1 })
        return Editor(
            subject: team ?? Team(),
            isNew: team == nil,
            groups: [.init(properties: [name])],
            finish: { $1.rejectDuplicate($0.title, was: team?.title, among: teams.map(\.title)) }
        )
    }

    func page(of team: Team) -> EditPage<Team> {
        let people = peopleTable(
            staff.filter { !$0.isProgram && $0.teams.contains(team.name) },
            teams,
            tokens
        )
        let members: HTML = """
            <section class="apart"><h2>\(t("Members"))</h2>\
            <p class="soft">\(t("Open a person to change their teams."))</p>\(people)</section>
            """
        return entryPage(team, title: team.title, remove: t("Remove team"), after: members)
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? {
        queues.first { $0.team == name }.map {
            t("The queue \($0.title) belongs to this team. Give it another team first.")
        } ?? t("This team still has members. Move them to other teams first.")
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the team \(what)."),
            removed: t.markup("\(who) removed the team \(what)."),
            changed: t.markup("\(who) renamed the team \(what).")
        )
    }
}

extension Team: SettingsEntry {
    func identifier(avoiding taken: Set<String>) -> String {
        SettingsCalls.identifier(displayName, or: "team", taken)
    }
}

extension Team {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}

extension [Team] {
    var fieldOptions: [Field.Option] { map { ($0.name, $0.title) } }
}
