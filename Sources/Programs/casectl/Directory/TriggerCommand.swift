import ArgumentParser
import CaseClient

/// Commands that manage triggers.
struct TriggerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trigger",
        abstract: "Triggers: rules that act on new cases, on changes, and after a time.",
        discussion: """
            A trigger acts at the moment that --when names, if all of its conditions hold. Triggers \
            run in their order: the first to set a value wins, and tags add up. Needs a \
            supervisor's or an admin's token; test needs a supervisor's.

            EXAMPLES
              casectl trigger test --word stolen --word "charged twice"
              casectl trigger add Fraud --word stolen --priority urgent --add-tag fraud
              casectl trigger add Bad --when rated --if-rating 1 --alert-supervisors
              casectl trigger template add pending-reminders
              casectl trigger move Fraud 1
              casectl trigger set Fraud --disabled
            """,
        subcommands: TriggerOptions.commands + [
            Show.self, Move.self, Test.self, TriggerTemplateCommand.self,
            RestoreEntry<Trigger>.self,
        ]
    )

    struct Show: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a trigger's conditions and actions."
        )

        @Argument(help: "The name.") var name: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let trigger = try await TriggerOptions.saved(name, session.client)
            let lines =
                ["\(trigger.position). \(trigger.name)\(trigger.disabled ? " (disabled)" : "")"]
                + trigger.conditionTexts.map { "when  \($0)" }
                + trigger.actionTexts.map { "then  \($0)" }
            try session.show(
                trigger.json,
                lines.map { printable($0, keepLines: false) + "\n" }.joined()
            )
        }
    }

    struct Move: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "move",
            abstract: "Move a trigger to another place in the list."
        )

        @Argument(help: "The name.") var name: String
        @Argument(help: "The new position; 1 runs first.") var position: UInt32
        @OptionGroup var global: GlobalOptions

        func validate() throws {
            guard position > 0 else { throw ValidationError("positions begin at 1") }
        }

        func run(_ session: Session) async throws {
            try await session.change(
                name,
                read: { try await TriggerOptions.find(name, session.client) },
                edit: { $0.position = position }
            )
        }
    }

    struct Test: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "test",
            abstract: "List those of the last 1,000 cases that a trigger would act on.",
            discussion: "Changes nothing. Options replace the saved trigger's conditions."
        )

        @Argument(help: "A saved trigger. Without it, only the options count.") var name: String?
        @OptionGroup(title: "Conditions") var conditions: TriggerConditions
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            var trigger = Trigger()
            if let name { trigger = try await TriggerOptions.saved(name, session.client) }
            conditions.apply(to: &trigger)
            let result = try await session.client.triggers.test(trigger)
            var table = Table("ID", "NUMBER", "CREATED", "FROM", "TITLE")
            for match in result.matches {
                table.add(
                    match.idText,
                    match.number.description,
                    Times.text(match.createdAtMs),
                    match.from,
                    match.title
                )
            }
            let sum = "\(result.matches.count) of the last \(result.tested) cases match\n"
            try session.show(result.json, (result.matches.isEmpty ? "" : table.text) + sum)
        }
    }
}

extension Trigger {
    var conditionTexts: [String] {
        let value = headerValue.isEmpty ? "" : ": \(headerValue)"
        var moment = runsOn.label
        if runsOn == .updated { moment += " " + changes.map(\.label).joined(separator: ", ") }
        if runsOn == .timeInStatus {
            moment += " \(hours) \(businessHours ? "business " : "")hours"
        }
        let message = Self.texts([
            "from": from, "to": to, "channel": channels.map(\.label),
            "words": words.map { "\"\($0)\"" }, "header": header.isEmpty ? [] : [header + value],
        ])
        let wanted = Self.texts([
            "status": statuses.map(\.label), "queue": queues, "assignee": assignees,
            "priority": priorities.map(\.label), "tag": tags, "field": Self.pairs(fieldValues),
            "company": companies, "rating": ratings.map(\.description),
        ])
        let unwanted = Self.texts([
            "status not": notStatuses.map(\.label), "queue not": notQueues,
            "assignee not": notAssignees, "priority not": notPriorities.map(\.label),
            "tag not": notTags, "field not": Self.pairs(notFieldValues),
            "company not": notCompanies, "rating not": notRatings.map(\.description),
        ])
        let closed: [String] = outsideHours ? ["outside business hours"] : []
        return Array([[moment], message, wanted, unwanted, closed].joined())
    }

    var actionTexts: [String] {
        let flags = [
            ("alert supervisors", alertSupervisors), ("no acknowledgement", noAcknowledgement),
            ("no AI agent", noAIAgent), ("trash", trash),
        ]
        return Self.texts([
            "queue": [queue].given, "assign to": [assignee].given,
            "priority": [priority?.label ?? ""].given, "tag": addTags, "remove tag": removeTags,
            "field": Self.pairs(fields), "note": [note].given, "email": [savedReply].given,
            "notify": [webhook].given,
        ]) + flags.filter(\.1).map(\.0)
    }

    private static func pairs(_ fields: [NamedValue]) -> [String] {
        fields.map { "\($0.name)=\($0.value)" }
    }

    private static func texts(_ parts: KeyValuePairs<String, [String]>) -> [String] {
        parts.filter { !$1.isEmpty }.map { "\($0) \($1.joined(separator: ", "))" }
    }
}
