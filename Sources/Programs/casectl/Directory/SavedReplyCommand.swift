import ArgumentParser
import CaseClient

/// Commands that manage saved replies.
struct SavedReplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "saved-reply",
        abstract: "Manage saved replies and macros, which staff can choose from at the desk.",
        discussion: """
            {customer} and {agent} in a text are replaced by their names. Needs a supervisor's or \
            an admin's token.

            EXAMPLES
              casectl saved-reply set Restart "Hello {customer}! Please restart it."
              casectl saved-reply set Refunded "Paid." --add-tag refund --status resolved
              casectl saved-reply set "To billing" --priority high --queue billing
              casectl case macro ID Refunded
            """,
        subcommands: [Set.self, List.self, Remove.self, RestoreEntry<SavedReply>.self]
    )

    struct Set: AsyncParsableCommand, TextCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Add or change a saved reply. With steps, it is a macro.",
            discussion:
                "The text and the steps that you leave out stay. An empty value removes one."
        )

        static let textHelp = "The reply's text. A macro needs none, unless it sets pending."
        static let isTextRequired = false

        @OptionGroup var target: NameOptions
        @OptionGroup var text: TextOptions<Self>

        @Option(help: .init("Add this tag. Repeatable.", valueName: "tag"))
        var addTag: [String] = []

        @Option(help: .init("Remove this tag. Repeatable.", valueName: "tag"))
        var removeTag: [String] = []

        @Option(help: "Set this priority.")
        var priority: String?

        @Option(help: "Transfer the case to this queue.")
        var queue: String?

        @Option(help: "Set the case to pending or resolved. Not with --queue.")
        var status: String?

        @Option(help: .init("A new name. Triggers that send the reply follow.", valueName: "name"))
        var rename: String?

        func run() async throws {
            let given = text.isGiven ? try text.read() : nil
            try await target.change(rename.map { "is now \($0)" } ?? "is a saved reply") {
                session,
                name in
                let known = try await SavedReply.named(name, on: session.client)
                var reply = known ?? SavedReply()
                reply.name = rename ?? name
                reply.text = given ?? reply.text
                try change(&reply.steps)
                guard !reply.text.isEmpty || !reply.steps.isEmpty || rename != nil else {
                    throw ValidationError("give a text or a step, or use saved-reply remove")
                }
                return try await session.client.directory.put(
                    reply,
                    renaming: rename == nil ? "" : name,
                    options: session.call
                )
            }
        }

        private func change(_ steps: inout MacroSteps) throws {
            if !addTag.isEmpty { steps.addTags = addTag.given }
            if !removeTag.isEmpty { steps.removeTags = removeTag.given }
            if let priority { steps.priority = try Priority.parse(orEmpty: priority) }
            if let queue { steps.queue = queue }
            if let status { steps.status = try CaseStatus.parse(orEmpty: status) }
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List saved replies."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let replies = try await session.client.directory.savedReplies()
            var table = Table("NAME", "STEPS", "TEXT")
            for reply in replies {
                table.add(
                    reply.name,
                    reply.steps.all.map(\.text).joined(separator: ", "),
                    reply.text
                )
            }
            try session.show(rows: replies.map(\.json), table)
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a saved reply."
        )

        @OptionGroup var target: NameOptions

        func run() async throws {
            try await target.change("is removed") { session, name in
                try await session.client.directory.removeSavedReply(name, options: session.call)
            }
        }
    }
}
