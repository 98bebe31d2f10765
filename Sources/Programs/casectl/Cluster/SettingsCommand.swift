import ArgumentParser
import CaseClient

/// Commands that list and change cluster settings.
struct SettingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Settings of the whole cluster.",
        discussion: """
            EXAMPLES
              casectl settings list
              casectl settings set reopen-window 7d
              casectl settings set sla-targets "first_response 4h, resolution 40h"
            """,
        subcommands: [List.self, Set.self]
    )

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List all settings with their values."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.cluster.settings(),
                columns: ["name", "value", "default", "description"]
            )
        }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change one setting."
        )

        @Argument(help: "Its name, as settings list shows it.")
        var name: String

        @Argument(
            help: "Its new value; - reads one line from standard input, which suits an API key."
        )
        var value: String

        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            let value = value == "-" ? try Files.secret(in: "-") : value
            if name == "erase-after", !["never", ""].contains(value) {
                try Terminal.confirm(
                    "After seven nightly runs, every case closed more than \(value) ago will be erased for good, as will equally old profiles without a case."
                )
            }
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                let setting = try await session.client.cluster.setSetting(
                    name,
                    to: value,
                    options: session.call
                )
                try session.show(setting.json, "\(setting.name) = \(setting.value)\n")
            }
        }
    }
}
