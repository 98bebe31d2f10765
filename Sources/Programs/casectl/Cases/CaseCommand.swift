import ArgumentParser

/// The parent of all `case` subcommands.
struct CaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "case",
        abstract: "Create, read and work on cases.",
        discussion: """
            Pass a text as an option's value, or pass a single dash to read it from standard input.

            EXAMPLES
              casectl case create --message - --requester-address eva@example.com < letter.txt
              casectl case show 0H5K2N8QT40V7
              casectl case propose-solution 0H5K2N8QT40V7 --note "Reset" --message "Try again"
              casectl case close 0H5K2N8QT40V7 --notes "Duplicate" --expect-version 4
            """,
        groupedSubcommands: [
            CommandGroup(
                name: "Create and read",
                subcommands: [
                    CreateCommand.self,
                    ShowCommand.self, ListCommand.self, HistoryCommand.self, VerifyCommand.self,
                    RawCommand.self, FileCommand.self,
                ]
            )
        ] + verbs
    )
}
