import ArgumentParser
import CaseClient
import Primitives

/// The options for a trigger's conditions.
struct TriggerConditions: ParsableArguments {
    @Option(
        help: "One of \(TriggerWhen.choices). The default is created.",
        transform: { try TriggerWhen.parse($0) }
    )
    var when: TriggerWhen?

    @Option(
        help: "For updated, what must have changed: \(ChangedValue.choices). Repeatable.",
        transform: { try ChangedValue.parse($0) }
    )
    var changed: [ChangedValue] = []

    @Option(help: "For time-in-status, the hours that the case must have had its status.")
    var hours: UInt32?

    @Flag(inversion: .prefixedNo, help: "Count only the business hours of the case's queue.")
    var businessHours: Bool?

    @Option(help: "The customer's address, domain or phone number. Repeatable.")
    var from: [String] = []

    @Option(help: "The address or number that was used, or widget:NAME. Repeatable.")
    var to: [String] = []

    @Option(
        help: "email, chat, phone, web-form or api. Repeatable.",
        transform: { $0.isEmpty ? nil : try CaseChannel.parse($0) }
    )
    var channel: [CaseChannel?] = []

    @Option(
        help:
            "A word or phrase in the new message, or in a new case's title. Repeatable: one must occur."
    )
    var word: [String] = []

    @Option(help: "An email header, as NAME or 'NAME: WORDS'.")
    var header: String?

    @Option(help: "The company in the customer's profile. Repeatable.")
    var company: [String] = []

    @Option(help: "The company is not this. Repeatable.")
    var unlessCompany: [String] = []

    @Option(
        help: "The status is this. Repeatable.",
        transform: { try CaseStatus.parse(orEmpty: $0) }
    )
    var ifStatus: [CaseStatus?] = []

    @Option(
        help: "The status is not this. Repeatable.",
        transform: { try CaseStatus.parse(orEmpty: $0) }
    )
    var unlessStatus: [CaseStatus?] = []

    @Option(help: "The queue is this. Repeatable.")
    var ifQueue: [String] = []

    @Option(help: "The queue is not this. Repeatable.")
    var unlessQueue: [String] = []

    @Option(help: "The assignee is this user, or none. Repeatable.")
    var ifAssignee: [String] = []

    @Option(help: "The assignee is not this user, or not none. Repeatable.")
    var unlessAssignee: [String] = []

    @Option(
        help: "The priority is this. Repeatable.",
        transform: { try Priority.parse(orEmpty: $0) }
    )
    var ifPriority: [Priority?] = []

    @Option(
        help: "The priority is not this. Repeatable.",
        transform: { try Priority.parse(orEmpty: $0) }
    )
    var unlessPriority: [Priority?] = []

    @Option(help: "The case has this tag. Repeatable.")
    var ifTag: [String] = []

    @Option(help: "The case does not have this tag. Repeatable.")
    var unlessTag: [String] = []

    @Option(help: "A custom field has this value, as NAME=VALUE. Repeatable.")
    var ifField: [String] = []

    @Option(help: "A custom field does not have this value, as NAME=VALUE. Repeatable.")
    var unlessField: [String] = []

    @Option(
        help: "The rating is this, from 1 to 5. Repeatable.",
        transform: { try TriggerConditions.rating($0) }
    )
    var ifRating: [UInt32?] = []

    @Option(
        help: "The rating is not this. Repeatable.",
        transform: { try TriggerConditions.rating($0) }
    )
    var unlessRating: [UInt32?] = []

    @Flag(inversion: .prefixedNo, help: "Only outside the business hours of the case's queue.")
    var outsideHours: Bool?

    private static func rating(_ text: String) throws -> UInt32? {
        guard text.isEmpty || UInt32(text) != nil else { throw ValidationError("takes 1 to 5") }
        return UInt32(text)
    }

    func apply(to trigger: inout Trigger) {
        if let when, when != trigger.runsOn {
            (trigger.when, trigger.changes) = (when, [])
            (trigger.hours, trigger.businessHours) = (0, false)
        }
        if !changed.isEmpty { trigger.changes = changed }
        if let hours { trigger.hours = hours }
        if let businessHours { trigger.businessHours = businessHours }
        applyValues(to: &trigger)
        if !from.isEmpty { trigger.from = from.given }
        if !to.isEmpty { trigger.to = to.given }
        if !channel.isEmpty { trigger.channels = channel.compactMap(\.self) }
        if !word.isEmpty { trigger.words = word.given }
        if let header {
            let name = header.prefix { $0 != ":" }
            trigger.header = String(name)
            trigger.headerValue = String(header.dropFirst(name.count + 1).drop { $0 == " " })
        }
        if !company.isEmpty { trigger.companies = company.given }
        if !unlessCompany.isEmpty { trigger.notCompanies = unlessCompany.given }
        if let outsideHours { trigger.outsideHours = outsideHours }
    }

    private func applyValues(to trigger: inout Trigger) {
        if !ifStatus.isEmpty { trigger.statuses = ifStatus.compactMap(\.self) }
        if !unlessStatus.isEmpty { trigger.notStatuses = unlessStatus.compactMap(\.self) }
        if !ifQueue.isEmpty { trigger.queues = ifQueue.given }
        if !unlessQueue.isEmpty { trigger.notQueues = unlessQueue.given }
        if !ifAssignee.isEmpty { trigger.assignees = ifAssignee.given }
        if !unlessAssignee.isEmpty { trigger.notAssignees = unlessAssignee.given }
        if !ifPriority.isEmpty { trigger.priorities = ifPriority.compactMap(\.self) }
        if !unlessPriority.isEmpty { trigger.notPriorities = unlessPriority.compactMap(\.self) }
        if !ifTag.isEmpty { trigger.tags = ifTag.given }
        if !unlessTag.isEmpty { trigger.notTags = unlessTag.given }
        if !ifField.isEmpty { trigger.fieldValues = ifField.namedValues }
        if !unlessField.isEmpty { trigger.notFieldValues = unlessField.namedValues }
        if !ifRating.isEmpty { trigger.ratings = ifRating.compactMap(\.self) }
        if !unlessRating.isEmpty { trigger.notRatings = unlessRating.compactMap(\.self) }
    }
}

extension [String] {
    /// The values of a repeatable option that takes NAME=VALUE.
    fileprivate var namedValues: [NamedValue] {
        given.map { pair in
            let name = pair.prefix { $0 != "=" }
            return NamedValue(String(name), String(pair.dropFirst(name.count + 1)))
        }
    }
}

/// The options for a trigger's actions.
struct TriggerActions: ParsableArguments {
    @Option(help: "Put the case into this queue.")
    var queue: String?

    @Option(
        help: "Set the priority: low, normal, high or urgent.",
        transform: { $0.isEmpty ? [] : [try Priority.parse($0)] }
    )
    var priority: [Priority]?

    @Option(help: "Add this tag. Repeatable.")
    var addTag: [String] = []

    @Option(help: "Remove this tag. Repeatable.")
    var removeTag: [String] = []

    @Option(help: "Assign the case to this agent or supervisor.")
    var assignee: String?

    @Option(help: "Add this internal note. @name notifies a teammate.")
    var note: String?

    @Flag(inversion: .prefixedNo, help: "Raise a supervisor alert.")
    var alertSupervisors: Bool?

    @Option(help: "Send the event case.triggered to the webhook of this name.")
    var webhook: String?

    @Option(help: "Set a custom field, as NAME=VALUE. Repeatable.")
    var field: [String] = []

    @Option(
        help: "Email this saved reply to the customer. For a new case, it is the acknowledgement."
    )
    var savedReply: String?

    @Flag(inversion: .prefixedNo, help: "With --no-acknowledgement, none is sent.")
    var acknowledgement: Bool?

    @Flag(inversion: .prefixedNo, help: "With --no-ai-agent, the case goes straight to people.")
    var aiAgent: Bool?

    @Flag(inversion: .prefixedNo, help: "Treat the case as spam, which begins in the trash.")
    var trash: Bool?

    func apply(to trigger: inout Trigger) {
        if let queue { trigger.queue = queue }
        if let priority { trigger.priority = priority.first }
        if !addTag.isEmpty { trigger.addTags = addTag.given }
        if !removeTag.isEmpty { trigger.removeTags = removeTag.given }
        if !field.isEmpty { trigger.fields = field.namedValues }
        if let assignee { trigger.assignee = assignee }
        if let note { trigger.note = note }
        if let alertSupervisors { trigger.alertSupervisors = alertSupervisors }
        if let webhook { trigger.webhook = webhook }
        if let savedReply { trigger.savedReply = savedReply }
        if let acknowledgement { trigger.noAcknowledgement = !acknowledgement }
        if let aiAgent { trigger.noAIAgent = !aiAgent }
        if let trash { trigger.trash = trash }
    }
}

struct TriggerOptions: EntryOptions {
    static let noun = "a trigger"
    static let removal = "Remove a trigger. Cases keep what it has set."

    enum State: EnumerableFlag { case enabled, disabled }

    @OptionGroup(title: "Conditions") var conditions: TriggerConditions
    @OptionGroup(title: "Actions") var actions: TriggerActions

    @Flag(help: "Switch the trigger on or off.")
    var state: State?

    @Flag(help: "For time-in-status: also act on the cases that are due already.")
    var includeDue = false

    func apply(to entry: inout Trigger) {
        conditions.apply(to: &entry)
        actions.apply(to: &entry)
        if let state { entry.disabled = state == .disabled }
        entry.includeDue = includeDue
    }

    func didSave(_ name: String, _ session: Session) async throws {
        guard !includeDue, let trigger = try await Self.find(name, session.client) else { return }
        try await session.reportDue(for: trigger)
    }

    static func saved(_ name: String, _ client: CaseClient) async throws -> Trigger {
        guard let trigger = try await find(name, client) else {
            throw Failure(.notFound, "there is no trigger \(name): see trigger list")
        }
        return trigger
    }

    static func list(_ session: Session) async throws {
        let triggers = try await session.client.triggers.list()
        var table = Table("POSITION", "NAME", "STATE", "WHEN", "THEN")
        for trigger in triggers {
            table.add(
                "\(trigger.position)",
                trigger.name,
                trigger.disabled ? "disabled" : "enabled",
                trigger.conditionTexts.joined(separator: "; "),
                trigger.actionTexts.joined(separator: "; ")
            )
        }
        try session.show(rows: triggers.map(\.json), table)
    }
}

extension Session {
    /// Says how many cases a saved trigger on time leaves out.
    func reportDue(for trigger: Trigger) async throws {
        guard trigger.runsOn == .timeInStatus, !trigger.disabled, trigger.activeSince != .zero
        else {
            return
        }
        let count = try await client.triggers.countDue(trigger)
        var line = "\(trigger.name): \(count) \(count == 1 ? "case is" : "cases are") due already"
        if count > 0 { line += ", and left out; trigger set with --include-due includes them" }
        line = printable(line, keepLines: false)
        if format == .table { try Terminal.write(line + "\n") } else { Terminal.note(line) }
    }
}
