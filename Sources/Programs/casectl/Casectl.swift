import ArgumentParser
// Nearly every command prints JSON.
@_exported import CaseJSON
import Glibc
import Primitives

/// The command-line tool for a case cluster. It accesses the cluster only through `CaseClient`.
@main
struct Casectl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "casectl",
        abstract: "Work on the cases of a cluster, and manage it.",
        discussion: """
            A new node writes an admin's token to ./casenode-data, where casectl finds it. An \
            admin manages the cluster but can't see cases, so the examples first add a supervisor \
            and sign in as them. ID is the first word that "case create" prints.

            EXAMPLES
              casectl cluster status
              casectl agent add sam --role supervisor
              casectl login --as sam
              casectl whoami
              casectl case create "The door is stuck" --requester-name "Eva Lind"
              casectl case list
              casectl case assign-to-me ID
              casectl case resolve ID "We have oiled the lock."
              casectl case show ID -o json
              casectl settings list --profile admin

            OUTPUT
              Tables show local times. With -o json, a command writes one object on one
              line, and a list one object a line. Times are then UTC, such as
              2025-01-31T12:00:00.000Z, and unset values are null.

            \(ExitStatus.help)
            """,
        version: "casectl \(ProgramVersion.text)",
        groupedSubcommands: [
            CommandGroup(
                name: "Sign-in",
                subcommands: [
                    LoginCommand.self, LogoutCommand.self, WhoamiCommand.self, ProfileCommand.self,
                ]
            ),
            CommandGroup(
                name: "Case",
                subcommands: [
                    CaseCommand.self, SearchCommand.self, CustomerCommand.self, WatchCommand.self,
                    DashboardCommand.self, StatsCommand.self,
                    ExportCommand.self, ImportCommand.self, IntakeCommand.self, EmailCommand.self,
                    MailboxCommand.self,
                    ChatCommand.self, SamplesCommand.self,
                ]
            ),
            CommandGroup(
                name: "Directory",
                subcommands: [
                    AgentCommand.self, RequesterCommand.self, TeamCommand.self, QueueCommand.self,
                    FieldCommand.self, WidgetCommand.self, SavedReplyCommand.self, ViewCommand.self,
                    TriggerCommand.self, SenderCommand.self, ArticleCommand.self,
                    AssistantCommand.self,
                    TokenCommand.self, SingleSignOnCommand.self, WebhookCommand.self,
                    SettingsCommand.self, BrandCommand.self,
                    AuditCommand.self,
                ]
            ),
            CommandGroup(
                name: "Cluster",
                subcommands: [
                    ClusterCommand.self, BackupCommand.self, StorageCommand.self, NodeCommand.self,
                    ClockCommand.self,
                ]
            ),
        ]
    )

    /// Runs the command line. Every error ends here, so that all are printed in one style.
    static func main() async {
        let invocation = Invocation(Array(CommandLine.arguments.dropFirst()))
        do {
            var command = try invocation.parse()
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch {
            // The parser also throws to print help, the version or a completion script.
            if exitCode(for: error) == .success { exit(withError: error) }
            let failure = invocation.failure(for: error)
            for line in failure.lines { Terminal.note(line) }
            Glibc.exit(failure.status.rawValue)
        }
    }
}
