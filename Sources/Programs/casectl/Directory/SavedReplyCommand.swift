import ArgumentParser
import CaseClient

/// Commands that manage saved replies.
struct SavedReplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "saved-reply",
        abstract: "Manage saved replies, which staff can choose from at the desk.",
        discussion: """
            {customer} and {agent} in a text are replaced by their names. Needs a supervisor's or \
            an admin's token.

            EXAMPLES
              casectl saved-reply set Restart "Hello {customer}! Please restart it."
            """,
        subcommands: [Set.self, List.self, Remove.self, RestoreEntry<Self>.self]
    )

    struct Set: AsyncParsableCommand, TextCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Add a saved reply, or change its text."
        )

        static let textHelp = "The reply's text."
        static let isTextRequired = true

        @OptionGroup var target: NameOptions
        @OptionGroup var text: TextOptions<Self>

        func run() async throws {
            let text = try text.read()
            guard !text.isEmpty else {
                throw ValidationError("the text is empty: use saved-reply remove")
            }
            try await target.change("is a saved reply") { session, name in
                let reply = SavedReply.with {
                    $0.name = name
                    $0.text = text
                }
                return try await session.client.directory.put(reply, options: session.call)
            }
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List saved replies."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.directory.replies(),
                columns: ["name", "text"]
            )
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
                let none = SavedReply.with { $0.name = name }
                return try await session.client.directory.put(none, options: session.call)
            }
        }
    }
}
