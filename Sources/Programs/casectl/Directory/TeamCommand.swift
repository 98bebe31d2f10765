import ArgumentParser
import CaseClient

struct TeamCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "team",
        abstract: "Teams in the directory.",
        subcommands: TeamOptions.commands + [
            RestoreEntry<Self>.self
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

    static func new(_ name: String) -> Team { .with { $0.name = name } }

    static func find(_ name: String, _ client: CaseClient) async throws -> Team? {
        try await client.directory.teams().first { $0.name == name }
    }

    static func list(_ session: Session) async throws {
        try session.show(
            try await session.client.directory.teams(),
            columns: ["name", "display_name"]
        )
    }

    static func put(
        _ entry: Team,
        if condition: DirectoryCondition,
        _ session: Session
    ) async throws -> UInt64 {
        try await session.client.directory.put(entry, if: condition, options: session.call)
    }

    static func remove(_ name: String, _ session: Session) async throws -> UInt64 {
        try await session.client.directory.removeTeam(name, options: session.call)
    }
}
