import ArgumentParser
import Primitives

/// The command-line tool for a case cluster. It accesses the cluster only through `CaseClient`.
@main
struct Casectl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "casectl",
        abstract: "Manage the cases, intake, directory and settings of a cluster.",
        discussion: """
            EXAMPLES
              casectl cluster status
              casectl case create --message "The door is stuck" --requester-name "Eva Lind"
              casectl case list --status new --order queue
              casectl case take 0H5K2N8QT40V7
              casectl case comment 0H5K2N8QT40V7 --text - < answer.txt
              casectl intake mail --mbox inbox.mbox
              casectl watch --output json

            OUTPUT
              With --output json a command writes one object, on one line. Lists (case list, case
              history, the directory's lists) and watch write one object per line, so that they \
            can be
              read while they run. Times are UTC, as 2025-01-31T12:00:00.000Z; unset values are
              null.

            \(ExitStatus.help)
            """,
        version: "casectl \(ProgramVersion.text)",
        subcommands: [
            CaseCommand.self, BoardCommand.self, StatsCommand.self, ExportCommand.self,
            IntakeCommand.self, MailCommand.self, MailboxCommand.self, WatchCommand.self,
            AgentCommand.self,
            RequesterCommand.self, TeamCommand.self, QueueCommand.self, ReplyCommand.self,
            TokenCommand.self, AuditCommand.self,
            SettingsCommand.self, ClusterCommand.self, BackupCommand.self, NodeCommand.self,
            ClockCommand.self,
            TLSCommand.self,
        ]
    )
}
