import ArgumentParser

/// The parent of all `case` subcommands.
struct CaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "case",
        abstract: "Create, read and work on cases.",
        discussion: """
            A text is the last argument, or the value of --text. A single dash reads it from standard input.

            EXAMPLES
              casectl case create - --requester-email eva@example.com < letter.txt
              casectl case show ID
              casectl case resolve ID "Try again" --note "Reset"
              casectl case close ID "Duplicate" --expect-version 4
            """,
        groupedSubcommands: [
            CommandGroup(
                name: "Create and read",
                subcommands: [
                    CreateCommand.self,
                    ShowCommand.self, ListCommand.self, HistoryCommand.self, VerifyCommand.self,
                    OriginalEmailCommand.self, AttachmentCommand.self, ReadMentionCommand.self,
                ]
            )
        ] + verbs + [
            CommandGroup(
                name: "Many cases",
                subcommands: [BulkCommand.self]
            )
        ]
    )
}
