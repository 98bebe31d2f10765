import CaseClient
import CaseDirectory
import CaseLabels
import Translations

/// The forms for people, programs, teams and saved replies. A nil entry stands for a new one.
extension SettingsData {
    func editor(ofPerson person: Principal?) -> Editor<Principal> {
        let new = Principal.with { ($0.role, $0.teams) = (.agent, [defaultTeam]) }
        // Admins must not lock themselves out, which a new role or the loss of the permission does.
        let isMe = person?.name == session.me.name
        let roles: [Field.Option] =
            [Role.agent, .supervisor, .reviewer].map { ($0.label, t.word(for: $0)) }
            + [(Role.admin.label, t("Admin who sees no cases"))]
        let hint =
            person == nil
            ? t(
                "Agents answer cases, supervisors also oversee them, and reviewers only read and score."
            )
            : t("A new role signs the person out and revokes their tokens.")
        let shown = person?.role ?? .agent
        let access =
            isMe
            ? (shown.hasTeams ? [teamChoice] : [])
            : [role(roles, hint: hint), teamChoice, permission]
        let hasWorkload = person != nil && (!isMe || shown.mayOwn)
        let work = hasWorkload ? [notifications, phones] + workload : []
        return Editor(
            subject: person ?? new,
            entry: SettingsEntry.principal,
            isNew: person == nil,
            groups: [
                .init(properties: [principalName, email] + access + work)
            ],
            finish: { changed, form in
                changed.dropValuesOfOtherRoles()
                guard person == nil else { return }
                let alike = staff.filter { $0.email == changed.email }.map(\.title)
                form.rejectDuplicate(changed.title, was: nil, among: alike)
                if changed.role == .agent, changed.teams.isEmpty {
                    form.reject("teams", t("Choose at least one team."))
                }
            }
        )
    }

    func editor(ofProgram program: Principal?) -> Editor<Principal> {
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
            Choices(options: queueOptions),
            \.queues
        )
        let work = program?.role == .intake ? [] : [served] + workload
        return Editor(
            subject: program ?? new,
            entry: SettingsEntry.principal,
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

    func editor(of team: Team?) -> Editor<Team> {
        let name = Property<Team>.displayName(t, read: { $0.title }, write: { $0.displayName = $1 })
        return Editor(
            subject: team ?? Team(),
            entry: SettingsEntry.team,
            isNew: team == nil,
            groups: [.init(properties: [name])],
            finish: { $1.rejectDuplicate($0.title, was: team?.title, among: teams.map(\.title)) }
        )
    }

    private var principalName: Property<Principal> {
        .displayName(t, read: { $0.title }, write: { $0.displayName = $1 })
    }

    private var email: Property<Principal> {
        Property(
            "email",
            t("Email address"),
            TextControl(kind: .line("email")),
            \.email,
            hint: t("Sign-in links go here. Without an address, you pass them on yourself."),
            refusals: [
                .invalid: t("Enter an email address, such as \("eva@example.com")."),
                .exists: t("A teammate has this address already."),
                .inUse: t("Emails to this address become cases. Enter a personal address."),
            ]
        )
    }

    private var notifications: Property<Principal> {
        let hint = t("While they are offline: assigned cases, customers' replies and mentions.")
        return Property(
            "email_notifications",
            t("Email notifications"),
            \.emailNotifications,
            hint: hint
        )
    }

    private var phones: Property<Principal> {
        Property(
            "phones",
            t("Phone numbers"),
            LineList(shown: { $0 }) { _, _ in nil },
            \.phones,
            hint: t(
                "Whoever answers a call gets its case. Enter one number or extension on each line."
            ),
            refusals: [
                .invalid: t("Enter at most \(SystemLimits.staffPhonesMax) numbers or extensions."),
                .exists: t("A teammate has one of these numbers already."),
            ]
        )
    }

    private func role(_ options: [Field.Option], hint: String) -> Property<Principal> {
        Property(
            name: "role",
            label: t("Role"),
            control: Choice(options: options, hasNames: false),
            hint: hint,
            read: { $0.role.label },
            write: { $0.role = Role(label: $1) }
        )
    }

    private var teamChoice: Property<Principal> {
        Property("teams", t("Teams"), Choices(options: teamOptions), \.teams)
    }

    private var permission: Property<Principal> {
        let hint = t("Admins can change all settings and invite teammates.")
        return Property("admin", t("Admin permission"), \.admin, hint: hint)
    }

    private var workload: [Property<Principal>] {
        let usual = SystemLimits.caseMaximumDefault
        return [
            Property(
                name: "maximum",
                label: t("Most cases at a time"),
                control: NumberControl(1...Int(SystemLimits.caseMaximumMax), empty: "0"),
                hint: t("Automatic assignment stops there. Leave it empty for \(usual)."),
                apiNames: ["case_maximum"],
                read: { "\($0.maximum)" },
                write: { $0.maximum = UInt32($1) ?? 0 }
            ),
            skills(t("Skills"), \.skills, hint: t("Queues can require them.")),
        ]
    }
}

extension Principal {
    /// True for AI agents and channels, which have tokens but no browser.
    var isProgram: Bool { role == .aiAgent || role == .intake }

    /// The form hides the fields that don't go with the chosen role, and the cluster refuses them.
    fileprivate mutating func dropValuesOfOtherRoles() {
        if role?.hasTeams != true { (teams, admin) = ([], false) }
        if role?.mayOwn != true { (skills, maximum, phones) = ([], 0, []) }
        if role != .agent, role != .supervisor { emailNotifications = false }
        if role != .aiAgent { queues = [] }
    }
}
