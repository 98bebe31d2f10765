import ArgumentParser
import CaseClient

/// The options for a trigger's conditions.
struct TriggerConditions: ParsableArguments {
    @Option(help: "The customer's address, domain or phone number. Repeatable.")
    var from: [String] = []

    @Option(help: "The address or number that was used, or widget:NAME. Repeatable.")
    var to: [String] = []

    @Option(
        help: "email, chat, phone, web-form or api. Repeatable.",
        transform: { $0.isEmpty ? nil : try CaseChannel.parse($0) }
    )
    var channel: [CaseChannel?] = []

    @Option(help: "A word or phrase in the title or text. Repeatable: one must occur.")
    var word: [String] = []

    @Option(help: "An email header, as NAME or 'NAME: WORDS'.")
    var header: String?

    @Option(help: "The company in the customer's profile. Repeatable.")
    var company: [String] = []

    @Flag(inversion: .prefixedNo, help: "Only outside the business hours of the case's queue.")
    var outsideHours: Bool?

    func apply(to trigger: inout Trigger) {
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
        if let outsideHours { trigger.outsideHours = outsideHours }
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

    @Option(help: "Set a custom field, as NAME=VALUE. Repeatable.")
    var field: [String] = []

    @Option(help: "Acknowledge an email with this saved reply.")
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
        if !field.isEmpty {
            trigger.fields = field.given.map { pair in
                let name = pair.prefix { $0 != "=" }
                return NamedValue(String(name), String(pair.dropFirst(name.count + 1)))
            }
        }
        if let savedReply { trigger.acknowledgement = savedReply }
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

    func apply(to entry: inout Trigger) {
        conditions.apply(to: &entry)
        actions.apply(to: &entry)
        if let state { entry.disabled = state == .disabled }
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
