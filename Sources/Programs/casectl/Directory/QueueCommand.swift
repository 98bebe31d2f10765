import ArgumentParser
import CaseClient

struct QueueCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "queue",
        abstract: "Queues in the directory.",
        discussion: """
            A queue has the company's SLA, business hours and automatic emails, which `casectl \
            settings` sets. The options here override them for one queue.

            EXAMPLES
              casectl queue add billing --address billing@example.com
              casectl queue set billing --sla-target "first_response 4h"
              casectl queue set billing --business-hours "mon-fri 08:00-17:00"
              casectl queue set billing --holiday 2026-12-25
              casectl queue set billing --sla-target none --as-company business-hours
            """,
        subcommands: QueueOptions.commands + [
            RestoreEntry<Queue>.self
        ]
    )
}

private struct QueueOptions: EntryOptions {
    struct Rule: ExpressibleByArgument {
        static var allValueStrings: [String] { QueueRule.allCases.map(\.rawValue) }

        let rule: QueueRule

        init?(argument: String) {
            guard let rule = QueueRule(rawValue: argument) else { return nil }
            self.rule = rule
        }
    }

    static let noun = "a queue"
    static let removal = "Remove a queue whose cases are all closed. The default queue stays."

    @Option(
        help:
            "The team that serves the queue. Default: the other queues' team, if there is only one."
    )
    var team: String?

    @Option(help: "An email address, number or widget whose contacts wait here. Repeatable.")
    var address: [String] = []

    @Flag(inversion: .prefixedNo, help: "A reply keeps the case open, instead of pending.")
    var keepOpen: Bool?

    @Flag(inversion: .prefixedNo, help: "Acknowledge each email that opens a case.")
    var sendAcknowledgement: Bool?

    @Option(help: "The acknowledgement's text, with the placeholders of a saved reply.")
    var acknowledgementText: String?

    @Option(help: "The signature below each reply by email.")
    var signature: String?

    @Option(help: "Offer cases only to agents with this skill. Repeatable.")
    var skill: [String] = []

    @Flag(inversion: .prefixedNo, help: "Auto-assign chats only. Agents take the other cases.")
    var chatsOnly: Bool?

    @Option(help: "How long a chat rings at one agent, as 30s. Default: 1m.")
    var acceptTimeout: String?

    @Flag(
        inversion: .prefixedNo,
        help: """
            Let the built-in AI agent offer articles: in the acknowledgement of a new email, \
            and as the first reply in a chat.
            """
    )
    var aiAgent: Bool?

    @Flag(
        inversion: .prefixedNo,
        help: """
            Leave new cases to the queue's AI agents for the accept timeout. Needs \
            --ai-auto-reply.
            """
    )
    var aiFirst: Bool?

    @Flag(
        inversion: .prefixedNo,
        help: """
            A risk: AI agents answer customers without review, including anything that a model \
            invents or is talked into. By default they write drafts, which people send.
            """
    )
    var aiAutoReply: Bool?

    @Option(
        help: """
            An SLA target, in business hours: "first_response 4h", "next_response 8h", \
            "resolution 40h", or for one priority "urgent first_response 30m". Repeatable. Or none.
            """
    )
    var slaTarget: [String] = []

    @Option(
        help: """
            Business hours, as "mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00", or always.
            """
    )
    var businessHours: String?

    @Option(help: "A day on which the queue is closed, as 2026-12-25. Repeatable. Or none.")
    var holiday: [String] = []

    @Option(help: "The time zone of hours and holidays, as Europe/Stockholm.")
    var timeZone: String?

    @Flag(
        inversion: .prefixedNo,
        help: """
            Alert supervisors when a reply or a resolution is overdue; the assignee keeps the case. \
            Urgent cases always alert them immediately.
            """
    )
    var alertWhenOverdue: Bool?

    @Option(help: "A supervisor to alert. Repeatable. Default: all of the team's.")
    var supervisor: [String] = []

    @Option(
        help: """
            How long an absent assignee keeps a case whose customer is waiting, in business hours, \
            as 30m. Then the case returns to the front of the queue.
            """
    )
    var unassignAfter: String?

    @Option(help: "When to remind a silent customer, once: working days, as 3d, or never.")
    var remindAfter: String?

    @Option(help: "The reminder's text.")
    var reminder: String?

    @Option(
        help: """
            When an unanswered question, or a case parked without a time, returns to its assignee, \
            in working days.
            """
    )
    var noReplyTimeout: String?

    @Option(help: "A rule in which the queue follows the company again. Repeatable.")
    var asCompany: [Rule] = []

    @Option(help: "The name that people see.")
    var displayName: String?

    func validate() throws {
        guard slaTarget.given != ["none"],
            let wrong = slaTarget.given.first(where: {
                $0.contains(",") || SLATarget(text: $0) == nil
            })
        else { return }
        throw ValidationError(
            "'\(wrong)' is no SLA target: give first_response, next_response or resolution, and a time"
        )
    }

    func apply(to entry: inout Queue) {
        for choice in asCompany { entry[choice.rule] = "" }
        if let team { entry.team = team }
        if !address.isEmpty { entry.addresses = address.given }
        if let keepOpen { entry.keepOpen = keepOpen }
        if let sendAcknowledgement { entry.sendAcknowledgement = sendAcknowledgement }
        if let acknowledgementText { entry.acknowledgement = acknowledgementText }
        if let signature { entry.signature = signature }
        if !skill.isEmpty { entry.skills = skill.given }
        if let chatsOnly { entry.chatsOnly = chatsOnly }
        if let acceptTimeout { entry.acceptTimeout = acceptTimeout }
        if let aiAgent { entry.aiAgent = aiAgent }
        if let aiFirst { entry.aiFirst = aiFirst }
        if let aiAutoReply { entry.aiAutoReply = aiAutoReply }
        if !slaTarget.isEmpty { entry[.slaTargets] = slaTarget.given.joined(separator: ", ") }
        if let businessHours { entry.businessHours = businessHours }
        if !holiday.isEmpty { entry.holidays = holiday.given }
        if let timeZone { entry.timeZone = timeZone }
        if let alertWhenOverdue { entry.alertWhenOverdue = alertWhenOverdue }
        if !supervisor.isEmpty { entry.supervisors = supervisor.given }
        if let unassignAfter { entry.unassignAfter = unassignAfter }
        if let remindAfter { entry.remindAfter = remindAfter }
        if let reminder { entry.reminder = reminder }
        if let noReplyTimeout { entry.noReplyTimeout = noReplyTimeout }
        if let displayName { entry.displayName = displayName }
    }

    func complete(_ entry: inout Queue, _ client: CaseClient) async throws {
        if team == nil, let sole = try await Team.sole(on: client) { entry.team = sole }
    }

    static func blanks(_ client: CaseClient) async throws -> [String: String] {
        var blanks: [String: String] = [:]
        for setting in try await client.cluster.settings() {
            guard let rule = QueueRule(rawValue: setting.name) else { continue }
            let isText = rule == .acknowledgementText || rule == .reminderText
            blanks[rule.field] = isText ? "as the company" : "as the company (\(setting.value))"
        }
        return blanks
    }

    static func list(_ session: Session) async throws {
        let columns = [
            "name", "team", "addresses", "sla_targets", "business_hours", "send_acknowledgement",
            "display_name",
        ]
        let blanks = QueueRule.allCases.map { ($0.field, "as the company") }
        try session.show(
            try await session.client.directory.queues(),
            columns: columns,
            blanks: Dictionary(uniqueKeysWithValues: blanks)
        )
    }
}

extension Team {
    /// Returns the team of the queues, or nil if they belong to several teams. The built-in queue
    /// counts only while it is in use.
    static func sole(on client: CaseClient) async throws -> String? {
        let setting = try await client.cluster.settings().first { $0.name == "default-queue" }
        let inUse = try await client.directory.queues().filter {
            $0.name != setting?.default || $0.name == setting?.value || !$0.addresses.isEmpty
        }
        let teams = Set(inUse.map(\.team))
        return teams.count == 1 ? teams.first : nil
    }
}
