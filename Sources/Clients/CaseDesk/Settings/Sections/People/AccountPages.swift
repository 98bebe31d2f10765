import CaseClient
import CaseDirectory
import CaseLabels
import Hummingbird
import Translations
import WebPages

/// The pages of a person or a program: its form, and its sign-in links, sessions and tokens.
protocol AccountPages: EntryPages where Entry == User {
    var queues: [Queue] { get }
    /// People and programs.
    var staff: [User] { get }
    var tokens: [Token] { get }
}

extension AccountPages {
    func page(of account: User) -> EditPage<User> {
        entryPage(
            account,
            title: account.title,
            remove: account.name == session.me.name ? nil : t("Remove \(account.title)"),
            after: access(of: account)
        )
    }

    /// Gives a new person an invitation, or a new program a token.
    static func added(_ account: User, _ calls: SettingsCalls) async throws -> Response {
        var (notice, isEmailed) = (HTML.nothing, false)
        let error = try await DeskRoutes.failure {
            guard !account.isProgram else {
                return notice = try await calls.newToken(for: account.name)
            }
            (notice, isEmailed) = try await calls.invite(account, key: "")
        }
        if error != nil {
            let (t, name) = (calls.t, account.title)
            notice = SettingsPage.failure(
                t("\(name) was added, but can't sign in yet. Open \(name) to try again.")
            )
        }
        if isEmailed, let back = calls.request.back { return .redirect(to: back) }
        return Response(try await load(calls).overview(notice: notice))
    }

    var userName: Property<User> {
        .displayName(t, read: { $0.title }, write: { $0.displayName = $1 })
    }

    func role(_ options: [Field.Option], hint: String) -> Property<User> {
        Property(
            name: "role",
            label: t("Role"),
            control: Choice(options: options, hasNames: false),
            hint: hint,
            read: { $0.role.label },
            write: { $0.role = Role(label: $1) }
        )
    }

    var workload: [Property<User>] {
        let usual = SystemLimits.caseLimitDefault
        let known = queues.flatMap(\.skills) + staff.flatMap(\.skills)
        return [
            Property(
                name: "maximum",
                label: t("Most cases at a time"),
                control: NumberControl(1...Int(SystemLimits.caseLimitMax), empty: "0"),
                hint: t("Automatic assignment stops there. Leave it empty for \(usual)."),
                apiNames: ["case_limit"],
                read: { "\($0.caseLimit)" },
                write: { $0.caseLimit = UInt32($1) ?? 0 }
            ),
            skills(t("Skills"), \.skills, known: known, hint: t("Queues can require them.")),
        ]
    }

    private func access(of user: User) -> HTML {
        let fields: KeyValuePairs = ["key": key, "name": user.name]
        func button(_ label: String, _ step: String) -> HTML {
            SettingsPage.button(label, action: url("/people/\(step)"), fields)
        }
        let held = tokens.filter { $0.user == user.name }
            .sorted { $0.createdAtMs > $1.createdAtMs }
        let rows = held.map { token -> [HTML] in
            let revoke = SettingsPage.button(
                t("Revoke"),
                action: url("/people/revoke"),
                ["name": user.name, "id": token.id],
                look: "bare"
            )
            return [
                "\(title(of: token.kind)) \(SettingsPage.name(token.name))",
                Frame.time(token.createdAtMs),
                token.expiresAtMs == 0 ? "\(t("Never"))" : Frame.time(token.expiresAtMs, .short),
                revoke,
            ]
        }
        let table = Table(
            label: t("Sessions and tokens"),
            columns: [
                .init(title: t("Type")), .init(title: t("Created")), .init(title: t("Expires")),
                .init(title: t("Revoke"), isNumber: true, isTitleHidden: true),
            ],
            rows: rows,
            empty: t("There are no sessions or tokens.")
        )
        var buttons = user.isProgram ? [] : [button(t("Create sign-in link"), "link")]
        if !user.email.isEmpty {
            buttons.insert(button(t("Resend invitation"), "invite"), at: 0)
        }
        if user.singleSignOnLinked == true {
            buttons.append(button(t("Unlink single sign-on"), "unlink"))
        }
        if held.count > 1, user.name != session.me.name {
            buttons.append(button(t("Revoke all"), "revoke"))
        }
        return """
            <section class="apart"><h2>\(t("Sessions and tokens"))</h2><div class="buttons">\(buttons)</div>\
            \(table)\(tokenForm(user))</section>
            """
    }

    private func tokenForm(_ user: User) -> HTML {
        let form = Form(t, FormValues(["lifetime": user.isProgram ? "" : "30d"]))
        return """
            <details class="fold"><summary>\(Icon.down.html())\(t("New token for the API"))</summary>\
            <form class="line" method="post" action="\(url("/people/token"))">\(Frame.hidden("name", user.name))\
            \(form.field("lifetime", t("Expires"), .select(TokenPages.lifetimes(t))))<button>\(t("Create token"))</button></form></details>
            """
    }

    private func title(of kind: TokenKind?) -> String {
        switch kind {
        case .session: t("Browser session")
        case .signIn: t("Sign-in link")
        case .node: t("Token on a node's disk")
        default: t("API token")
        }
    }
}

extension User {
    /// True for integrations, AI agents and channels, which have tokens but no browser.
    var isProgram: Bool { role == .integration || role == .aiAgent || role == .intake }

    /// The form hides the fields that don't go with the chosen role, and the cluster refuses them.
    mutating func dropValuesOfOtherRoles() {
        if role?.hasTeams != true { admin = false }
        if role?.mayNameTeams != true { teams = [] }
        if role?.mayOwn != true { (skills, caseLimit, phones) = ([], 0, []) }
        if role != .agent, role != .supervisor { emailNotifications = false }
        if role != .aiAgent { queues = [] }
    }
}

extension User: SettingsEntry {
    func identifier(avoiding taken: Set<String>) -> String {
        let taken = taken.union(["me", "system"])
        guard !email.isEmpty else {
            return SettingsCalls.identifier(displayName, or: "agent", taken)
        }
        return User.suggestedName(forEmail: email, displayName: displayName, taken: taken)
    }
}
