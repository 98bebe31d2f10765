import ArgumentParser
import CaseClient

struct TeamCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "team",
        abstract: "Teams in the directory.",
        subcommands: TeamOptions.commands + [
            RestoreEntry<Team>.self
        ]
    )

}

private struct TeamOptions: EntryOptions {
    static let noun = "a team"
    static let removal = "Remove a team that has no queues and no members."

    @Option(help: "The name that people see.")
    var displayName: String?

    func apply(to entry: inout Team) {
        if let displayName { entry.displayName = displayName }
    }

    static func list(_ session: Session) async throws {
        try session.show(
            try await session.client.directory.teams(),
            columns: ["name", "display_name"]
        )
    }
}
