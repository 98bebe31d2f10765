import ArgumentParser
import CaseClient
import CaseJSON
import CaseLabels
import Translations

/// Commands that list and add ready-made triggers.
struct TriggerTemplateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "template",
        abstract: "List or add ready-made triggers.",
        subcommands: [List.self, Add.self]
    )

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the templates."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let rows = TriggerTemplate.allCases.map { template -> JSONValue in
                ["name": template.rawValue, "description": template.summary(session.t)]
            }
            try session.format.show(rows, columns: ["name", "description"])
        }
    }

    struct Add: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Add a template's triggers, with the saved replies that they send.",
            discussion: "Names and texts are in --language. Items that exist stay as they are."
        )

        @Argument(
            help: "The template, from trigger template list.",
            transform: { text in
                guard let template = TriggerTemplate(rawValue: text) else {
                    let names = TriggerTemplate.allCases.map(\.rawValue).joined(separator: ", ")
                    throw ValidationError("'\(text)' is none of \(names)")
                }
                return template
            }
        )
        var template: TriggerTemplate

        @Option(help: "For unassigned: the queue. The default is overflow, which is added.")
        var queue: String?

        @Option(help: "For urgent-to-chat: the name of a webhook.")
        var webhook: String?

        @Option(help: "For urgent-to-chat: a chat room's URL, for which a webhook is added.")
        var url: String?

        @Flag(help: "Also act on the cases that are due already.")
        var includeDue = false

        @OptionGroup var global: GlobalOptions

        func validate() throws {
            let given = [webhook, url].compactMap(\.self).count
            guard given == (template == .urgentToChat ? 1 : 0) else {
                throw ValidationError(
                    "urgent-to-chat, and no other, takes either --webhook or --url"
                )
            }
            guard queue == nil || template == .unassigned else {
                throw ValidationError("only unassigned takes --queue")
            }
        }

        func run(_ session: Session) async throws {
            let (client, t) = (session.client, session.t)
            var target = queue ?? webhook ?? ""
            var items: [any DirectoryResource] = template.savedReplies(t)
            if let url {
                let new = TriggerTemplate.newWebhook(url: url, t)
                try await client.webhooks.put(new, if: .isNew)
                target = new.name
            } else if template == .unassigned, queue == nil {
                let new = TriggerTemplate.newQueue(among: try await client.directory.queues(), t)
                (target, items) = (new.name, [new])
            }
            var triggers = template.triggers(t, target: target)
            if includeDue {
                // The longest wait comes first, so that a customer who is due for two emails gets one.
                triggers.sort { $0.hours > $1.hours }
                for index in triggers.indices {
                    triggers[index].includeDue = triggers[index].hours > 0
                }
            }
            for trigger in triggers { items.append(trigger) }
            for item in items {
                do throws(CaseClientError) {
                    try await item.put(if: .isNew, renaming: "", on: client, options: .init())
                } catch {
                    guard error.kind == .exists else { throw error }
                    Terminal.note("\(item.name) exists already, and stays as it is")
                }
            }
            let names = triggers.map(\.name)
            let version = try await client.directory.directoryVersion()
            try session.show(
                directoryVersion: version,
                "triggers: " + names.joined(separator: ", ")
            )
            for trigger in try await client.triggers.list() where names.contains(trigger.name) {
                try await session.reportDue(for: trigger)
            }
        }
    }
}
