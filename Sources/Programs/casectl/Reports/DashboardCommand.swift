import ArgumentParser
import CaseClient
import Primitives

struct DashboardCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "dashboard",
        abstract: "Show each agent's load and the unassigned cases.",
        discussion: """
            Cases are assigned automatically to agents who are present and available: see casectl \
            agent presence --help. If a case can't be assigned, the dashboard shows why. For \
            overdue cases, see casectl case list --order due; for today's numbers, casectl stats \
            --period today.

            EXAMPLES
              casectl dashboard
              casectl dashboard --follow
              casectl dashboard -o json
            """
    )

    /// The refresh interval for `--follow`. It equals the longest time that the cluster takes to
    /// assign a case to a free agent.
    private static let interval = Duration.seconds(1)

    @Flag(help: "Refresh every second, until q or Ctrl-C.")
    var follow = false

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        guard follow, session.format == .table, Screen.isPossible else {
            let board = try await session.client.directory.dashboard()
            return try session.show(board.json, board.text(at: Times.now))
        }
        try await Screen.follow(every: Self.interval) {
            let board = try await session.client.directory.dashboard()
            return "casectl dashboard   \(Times.now)   q quits\n\n" + board.text(at: Times.now)
        }
    }
}

extension Dashboard {
    fileprivate func text(at now: Timestamp) -> String {
        var people = Table("AGENT", "PRESENCE", "CASES", "LIMIT")
        for agent in agents {
            people.add(
                agent.name,
                agent.presence.label,
                "\(agent.activeCases)",
                "\(agent.caseLimit)"
            )
        }
        var queues = Table("QUEUE", "FOR", "UNASSIGNED", "LONGEST", "WHY")
        for line in self.queues {
            queues.add(
                line.queue,
                line.team.isEmpty ? "supervisors" : line.team,
                "\(line.unassigned)",
                Times.length(UInt64(max(0, now.rawValue - line.oldestAtMs))),
                line.obstacleText
            )
        }
        return people.text + "\n" + (self.queues.isEmpty ? "no case is unassigned\n" : queues.text)
    }
}

extension QueueBacklog {
    /// The reason why the waiting cases are not being assigned. Empty if nothing prevents
    /// assignment.
    var obstacleText: String {
        switch reason {
        case nil: ""
        case .noAgents: "the team has no agents"
        case .skills: "nobody has the skills"
        case .unavailable: "no agent is available"
        case .full: "all have reached their case limit"
        case .keptForChat: "the remaining capacity is kept for chats"
        case .unaccepted: "each has three cases that they have not accepted"
        case .chatsOnly: "the queue auto-assigns chats only"
        case .offers: "a chat rings at each of them"
        case .declined: "just offered to all who are free"
        }
    }
}
