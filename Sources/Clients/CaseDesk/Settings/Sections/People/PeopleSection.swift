import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

extension SettingsSection {
    static let people = SettingsSection(
        "people",
        in: .people,
        title: Phrase("People"),
        PeoplePages.self
    )
}

/// The teammates, with their roles and sessions.
struct PeoplePages: AccountPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let teams: [Team]
    let staff: [User]
    let tokens: [Token]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.requestWithStatus(),
            settings: calls.settings(),
            queues: calls.queues(),
            teams: calls.teams(),
            staff: calls.staff(),
            tokens: calls.tokens()
        )
    }

    static func add(_ routes: SectionRoutes) {
        addEntries(routes)
        addAccess(routes)
    }

    var entries: [User] { staff.filter { !$0.isProgram } }
    var addLabel: String { t("Invite teammate") }
    var list: HTML { "\(peopleTable(entries, teams, tokens))\(tokensOnDisk)" }
    var newPage: EditPage<User> { newPage(title: addLabel, submit: t("Send invitation")) }

    /// Says how far a person has come, by the kinds of their valid tokens.
    static func signInState(_ held: [TokenKind?], _ t: Language) -> HTML {
        held.contains(.session)
            ? #"<span class="fine">\#(t("Signed in"))</span>"#
            : held.contains(.signIn) ? #"<span class="soft">\#(t("Invited"))</span>"# : .nothing
    }

    /// Tells of the admins' tokens that nodes keep in their data directories.
    ///
    /// The cluster keeps one lasting token of the role admin, so only another such admin can revoke one.
    private var tokensOnDisk: HTML {
        let found = tokens.filter { $0.kind == .node && $0.user != session.me.name }
        let rows = found.map { token -> HTML in
            let holder = staff.first { $0.name == token.user }?.title ?? token.user
            let revoke: HTML? =
                session.me.role == .admin
                ? SettingsPage.button(
                    t("Revoke token"),
                    action: url("/people/end-token"),
                    ["id": token.id]
                ) : nil
            let words = t.markup(
                "The account \(SettingsPage.name(holder)) is your emergency way in when email is down. Its token is in a file on the server, and anybody who can read that file can sign in."
            )
            return #"<div class="row"><p class="soft">\#(words)</p>\#(revoke)</div>"#
        }
        return "\(rows)"
    }

    // MARK: Form

    func editor(of person: User?) -> Editor<User> {
        let new = User.with {
            ($0.role, $0.teams) = (.agent, [queues.defaultQueue(in: settings)?.team ?? ""])
        }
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
            isNew: person == nil,
            groups: [
                .init(properties: [userName, email] + access + work)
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

    private var email: Property<User> {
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

    private var notifications: Property<User> {
        let hint = t("While they are offline: assigned cases, customers' replies and mentions.")
        return Property(
            "email_notifications",
            t("Email notifications"),
            \.emailNotifications,
            hint: hint
        )
    }

    private var phones: Property<User> {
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

    private var teamChoice: Property<User> {
        Property("teams", t("Teams"), Choices(options: teams.fieldOptions), \.teams)
    }

    private var permission: Property<User> {
        let hint = t("Admins can change all settings and invite teammates.")
        return Property("admin", t("Admin permission"), \.admin, hint: hint)
    }

    // MARK: Audit log

    /// A new person's permissions matter, so the log lists them.
    static var audit: [AuditDescriptions] {
        var words = entryAudit
        words.showsValues = { _ in true }
        return [words]
    }

    var auditLabels: [AuditLabel] {
        let roles = Choice(options: Role.allCases.map { ($0.label, t.word(for: $0)) })
        let agent = User.with { $0.role = .agent }
        return [AuditLabel("role", t("Role"), roles)] + editor(of: agent).auditLabels
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        guard !said.change.name.isEmpty else {
            return said.change.removed
                ? t.markup("\(who) removed a customer's account.")
                : t.markup("\(who) added or changed a customer's account.")
        }
        if said.change.added { return t.markup("\(who) added \(what).") }
        if said.change.removed { return t.markup("\(who) removed \(what).") }
        return switch said.field {
        case "admin" where said.change.fields[0].newValue.isEmpty:
            t.markup("\(who) took the admin permission from \(what).")
        case "admin": t.markup("\(who) gave \(what) the admin permission.")
        case "role": t.markup("\(who) changed the role of \(what).")
        case "display_name": t.markup("\(who) changed the name of \(what).")
        case "signature": t.markup("\(who) changed the signature of \(what).")
        case "email_notifications": t.markup("\(who) changed the email notifications of \(what).")
        case "teams": t.markup("\(who) changed the teams of \(what).")
        case "email": t.markup("\(who) changed the email address of \(what).")
        case "linked_account" where said.change.fields[0].newValue.isEmpty:
            t.markup("\(who) unlinked the single sign-on of \(what).")
        case "linked_account": t.markup("\(what) used single sign-on for the first time.")
        default: t.markup("\(who) changed the profile of \(what).")
        }
    }
}

extension SettingsContent {
    /// The most people on one page. The other lists have limits in the directory.
    private static var peopleMax: Int { 200 }

    func peopleTable(_ people: [User], _ teams: [Team], _ tokens: [Token]) -> HTML {
        let skipped = Int(UInt16(query["skip"]) ?? 0)
        let kinds = Dictionary(grouping: tokens, by: \.user).mapValues { $0.map(\.kind) }
        let rows = people.dropFirst(skipped).prefix(Self.peopleMax).map { person -> [HTML] in
            let state = PeoplePages.signInState(kinds[person.name] ?? [], t)
            let admin: HTML? = person.admin ? #" <span class="tag">\#(t("Admin"))</span>"# : nil
            return [
                """
                <div class="row">\(Frame.face(person.title, isOurs: true))<div>\(link(person.title, .people, person.name))\
                <small translate="no">\(person.email)</small></div></div>
                """,
                "\(t.word(for: person.role))\(admin)", names(person.teams, teams.fieldOptions),
                state,
            ]
        }
        let table = table(
            [t("Name"), t("Role"), t("Teams"), t("Status")],
            rows,
            empty: t("This team has no members.")
        )
        let next = skipped + Self.peopleMax
        guard people.count > next else { return table.html }
        let more = url(nil, ["name": query["name"], "skip": "\(next)"])
        return #"\#(table)<p><a class="button" href="\#(more)">\#(t("Next page"))</a></p>"#
    }
}
