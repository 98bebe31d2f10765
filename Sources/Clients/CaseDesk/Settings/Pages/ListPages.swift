import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

/// The lists of people, programs, teams, queues, custom fields, webhooks and saved replies.
extension SettingsData {
    /// The most people on one page. The other lists have limits in the directory.
    private static let peopleMax = 200
    /// A saved reply's row shows this many characters of its text.
    private static let excerptLength = 120

    var addLabel: String {
        switch section {
        case .people: t("Invite teammate")
        case .integrations: t("Add AI agent or channel")
        case .teams: t("Add team")
        case .queues: t("Add queue")
        case .fields: t("Add custom field")
        case .triggers: t("Add trigger")
        case .webhooks: t("Add webhook")
        case .chat, .form: t("Add another widget")
        default: t("Add saved reply")
        }
    }

    func listPage(notice: HTML = .nothing) -> HTML {
        let content: HTML =
            switch section {
            case .people: "\(peopleTable(staff.filter { !$0.isProgram }))\(tokensOnDisk)"
            case .integrations: programTable.html
            case .teams: teamTable.html
            case .queues: queueTable.html
            case .triggers: TriggerList(data: self).html
            case .webhooks: webhookTable.html
            case .fields: fieldTable.html
            default: replyTable.html
            }
        let add: HTML = """
            <a class="button primary" href="\(url("\(section.path)/new"))" data-command>\(Icon.plus.html())\(addLabel)</a>
            """
        return SettingsPage(data: self, actions: add, notice: notice, content: content).html
    }

    /// Says how far a person has come, by the kinds of their valid tokens.
    static func signInState(_ held: [TokenKind?], _ t: Language) -> HTML {
        held.contains(.session)
            ? #"<span class="fine">\#(t("Signed in"))</span>"#
            : held.contains(.signIn) ? #"<span class="soft">\#(t("Invited"))</span>"# : .nothing
    }

    func peopleTable(_ people: [Principal]) -> HTML {
        let skipped = Int(UInt16(query["skip"]) ?? 0)
        let kinds = Dictionary(grouping: tokens, by: \.principal).mapValues { $0.map(\.kind) }
        let rows = people.dropFirst(skipped).prefix(Self.peopleMax).map { person -> [HTML] in
            let state = Self.signInState(kinds[person.name] ?? [], t)
            let admin: HTML? = person.admin ? #" <span class="tag">\#(t("Admin"))</span>"# : nil
            return [
                """
                <div class="row">\(Frame.face(person.title, isOurs: true))<div>\(link(person.title, .people, person.name))\
                <small translate="no">\(person.email)</small></div></div>
                """,
                "\(t.word(for: person.role))\(admin)", names(person.teams, teamOptions), state,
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

    private var programTable: Table {
        table(
            [t("Name"), t("Role"), t("Queues")],
            staff.filter(\.isProgram).map {
                [
                    link($0.title, .integrations, $0.name), "\(t.word(for: $0.role))",
                    names($0.queues, queueOptions),
                ]
            },
            empty: t("There are no AI agents or channels yet.")
        )
    }

    private var teamTable: Table {
        let members = Dictionary(grouping: staff.flatMap(\.teams)) { $0 }
        let served = Dictionary(grouping: queues, by: \.team)
        return table(
            [t("Name"), t("Members"), t("Queues")],
            teams.map { team in
                [
                    link(team.title, .teams, team.name), "\(members[team.name]?.count ?? 0)",
                    SettingsPage.name(String(items: served[team.name]?.map(\.title) ?? [])),
                ]
            }
        )
    }

    private var queueTable: Table {
        let (teams, usual) = (teamOptions, defaultQueue?.name)
        return table(
            [t("Name"), t("Team"), t("Addresses")],
            queues.map { queue in
                let mark: HTML? =
                    queue.name == usual ? #" <span class="tag">\#(t("Default"))</span>"# : nil
                return [
                    "\(link(queue.title, .queues, queue.name))\(mark)", names([queue.team], teams),
                    SettingsPage.name(String(items: queue.addresses.map(Self.plain))),
                ]
            }
        )
    }

    private var fieldTable: Table {
        table(
            [t("Name"), t("Type"), t("Key")],
            fields.map { field in
                [
                    link(field.title, .fields, field.name),
                    "\(fieldKinds.words(for: field.kind?.label ?? "", t))",
                    #"<code translate="no">\#(field.name)</code>"#,
                ]
            },
            empty: t("There are no custom fields yet.")
        )
    }

    private var webhookTable: Table {
        table(
            [t("Name"), t("Status"), t("URL")],
            webhooks.map { webhook in
                let (look, state) =
                    webhook.paused
                    ? ("soft", t("Paused"))
                    : webhook.problem.isEmpty ? ("fine", t("On")) : ("late", t("Failing"))
                return [
                    link(webhook.name, .webhooks, webhook.name),
                    #"<span class="\#(look)">\#(state)</span>"#,
                    SettingsPage.name(WebAddress(webhook.url)?.origin ?? ""),
                ]
            },
            empty: t("There are no webhooks yet.")
        )
    }

    private var replyTable: Table {
        table(
            [t("Name"), t("Text"), t("Steps")],
            replies.map { reply in
                let cut = reply.text.count > Self.excerptLength ? "…" : ""
                return [
                    link(reply.name, .replies, reply.name),
                    SettingsPage.name(reply.text.prefix(Self.excerptLength) + cut),
                    "\(String(items: reply.steps.all.map { t.label(of: $0, among: queues) }))",
                ]
            },
            empty: t("There are no saved replies yet.")
        )
    }

    private func table(_ titles: [String], _ rows: [[HTML]], empty: String = "") -> Table {
        Table(
            label: section.title(t),
            columns: titles.map { Table.Column(title: $0) },
            rows: rows,
            empty: empty
        )
    }

    private func link(_ title: String, _ section: SettingsSection, _ name: String) -> HTML {
        #"<a class="opens" href="\#(url(of: section, named: name))" translate="no">\#(title)</a>"#
    }

    private func names(_ ids: [String], _ options: [Field.Option]) -> HTML {
        SettingsPage.name(Choices(options: options).words(for: String(items: ids), t))
    }
}
