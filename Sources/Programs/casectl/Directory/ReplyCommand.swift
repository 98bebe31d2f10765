import ArgumentParser
import CaseClient

/// Commands that manage canned replies.
struct ReplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reply",
        abstract: "Manage saved replies, which staff can choose from at the desk.",
        discussion: """
            {customer} and {agent} in a text are replaced by their names. Needs a supervisor's or \
            an admin's token.

            EXAMPLE
              casectl reply set "Restart the router" --text "Hello {customer}! Please restart ..."
            """,
        subcommands: [Set.self, List.self, Remove.self]
    )

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Add a reply, or change its text."
        )

        @Option(help: "The reply's text, or - for standard input.")
        var text: String

        @OptionGroup var target: NameOptions

        func run() async throws {
            let text = try Texts.read(text)
            guard !text.isEmpty else { throw ValidationError("--text: is empty; see reply remove") }
            try await target.change("is a reply") { session, name in
                let reply = StandardReply.with {
                    $0.name = name
                    $0.text = text
                }
                return try await session.client.put(reply, options: session.call)
            }
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List replies."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(try await session.client.replies(), columns: "name", "text")
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a reply."
        )

        @OptionGroup var target: NameOptions

        func run() async throws {
            try await target.change("is removed") { session, name in
                let none = StandardReply.with { $0.name = name }
                return try await session.client.put(none, options: session.call)
            }
        }
    }
}
