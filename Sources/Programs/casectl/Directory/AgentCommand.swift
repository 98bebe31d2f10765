import ArgumentParser
import CaseClient

/// Commands that manage staff, such as agents, supervisors and admins.
struct AgentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "agent",
        abstract: "Agents, supervisors and other staff in the directory.",
        discussion: """
            EXAMPLES
              casectl agent add anna --case-limit 5 --display-name "Anna Berg"
              casectl agent set anna --email anna@example.com --admin
              casectl agent invite anna
              casectl agent add triage-bot --role ai-agent --queue default
              casectl agent add crm --role integration --display-name CRM
              casectl agent presence available
              casectl agent relieve anna "ill today"
              casectl token issue anna
            """,
        subcommands: AgentOptions.commands + [
            InviteCommand.self, PresenceCommand.self, NotificationsCommand.self,
            PreferencesCommand.self, Relieve.self, RestoreEntry<User>.self,
        ]
    )

    struct Relieve: SessionCommand, TextCommand {
        static let configuration = CommandConfiguration(
            commandName: "relieve",
            abstract: "Return all of an agent's cases to their queues, or to a colleague.",
            discussion: """
                For supervisors, when an agent is ill or had to leave. The agent is set to away first, \
                and gets no new cases. A case that changes meanwhile stays, and the exit status is then 2: run it again. JSON: one receipt a line.
                """
        )

        @Argument(help: "The agent who has the cases.")
        var name: String

        @Option(
            help:
                "The colleague who gets the cases, even above their case limit."
        )
        var to: String?

        static let textHelp = "The reason, recorded in each case."
        static let isTextRequired = false

        @OptionGroup var text: TextOptions<Self>

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let reason = try text.read()
            var (token, left) = ("", 0)
            repeat {
                let page = try await session.client.cases.reassignAll(
                    of: name,
                    to: to ?? "",
                    reason: reason,
                    pageToken: token
                )
                for result in page.results {
                    if let receipt = result.receipt { try session.show(receipt) }
                    guard let error = result.error else { continue }
                    Terminal.note("\(result.caseID): \(error.message) (\(error.kind))")
                    left += 1
                }
                token = page.nextPageToken
            } while !token.isEmpty
            guard left == 0 else {
                throw Failure(
                    .someFailed,
                    "cases that were not moved: \(left)",
                    hints: ["run it again"]
                )
            }
        }
    }

}

private struct AgentOptions: EntryOptions {
    static let noun = "a member of staff"
    static let removal = "Remove a member of staff, revoke their tokens and requeue their cases."

    @Option(
        help: """
            agent (default), supervisor, reviewer, ai-agent, integration, admin or intake. A change \
            of role revokes their tokens.
            """,
        transform: Role.parse
    )
    var role: Role?

    @Option(
        help: """
            A team that the person belongs to. Repeatable. Default for a new agent or supervisor: \
            the queues' team, if there is only one. An integration without a team reaches all.
            """
    )
    var team: [String] = []

    @Option(help: "A queue that an AI agent serves. Repeatable.")
    var queue: [String] = []

    @Option(help: "The most cases that they work on at a time. 0 means the default, 20.")
    var caseLimit: UInt32?

    @Option(help: "A skill that queues can require. Repeatable.")
    var skill: [String] = []

    @Option(help: "The name that people see.")
    var displayName: String?

    @Option(help: "The address that gets their invitation and sign-in links.")
    var email: String?

    @Option(help: "A phone number, extension or SIP name at which they answer calls. Repeatable.")
    var phone: [String] = []

    @Flag(
        inversion: .prefixedNo,
        help: "Whether an agent, supervisor or reviewer may also change settings and people."
    )
    var admin: Bool?

    @Flag(help: "Forget their account at the identity provider, so that they can link a new one.")
    var unlink = false

    func validate() throws {
        switch role {
        case .requester:
            throw ValidationError("requesters have a command: casectl requester")
        case .system: throw ValidationError("the role system is the coordinator's own")
        default: break
        }
    }

    func apply(to entry: inout User) {
        if let role { entry.role = role }
        if entry.role != .agent, entry.role != .supervisor { entry.emailNotifications = false }
        if !team.isEmpty { entry.teams = team.given }
        if !queue.isEmpty { entry.queues = queue.given }
        if let caseLimit { entry.caseLimit = caseLimit }
        if !skill.isEmpty { entry.skills = skill.given }
        if let displayName { entry.displayName = displayName }
        if let email { entry.email = email }
        if !phone.isEmpty { entry.phones = phone.given }
        if let admin { entry.admin = admin }
        if unlink { entry.singleSignOnLinked = false }
    }

    func complete(_ entry: inout User, _ client: CaseClient) async throws {
        guard team.isEmpty, entry.role == .agent || entry.role == .supervisor,
            let sole = try await Team.sole(on: client)
        else { return }
        entry.teams = [sole]
    }

    static func new(_ name: String) -> User { .with { ($0.name, $0.role) = (name, .agent) } }

    static func find(_ name: String, _ client: CaseClient) async throws -> User? {
        try await User.named(name, on: client).flatMap {
            $0.role == .requester ? nil : $0
        }
    }

    static func list(_ session: Session) async throws {
        let staff = try await session.client.directory.users().filter { $0.role != .requester }
        var table = Table(
            "NAME",
            "ROLE",
            "TEAMS",
            "QUEUES",
            "PRESENCE",
            "DISPLAY NAME",
            "EMAIL",
            "ADMIN"
        )
        for person in staff {
            table.add(
                person.name,
                session.label(person.role),
                person.teams.joined(separator: ", "),
                person.queues.joined(separator: ", "),
                person.presence.label,
                person.displayName,
                person.email,
                person.isAdmin ? "yes" : ""
            )
        }
        try session.show(rows: staff.map(\.json), table)
    }
}
