import ArgumentParser
import CaseClient

/// `agent presence`: turns the automatic assignment of cases to an agent on or off.
struct PresenceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "presence",
        abstract: "Set your availability. Supervisors can set it for others.",
        discussion: """
            available   you get new cases while you are present
            away        you get no new cases, but keep your current ones
            offline     colleagues may take over your cases until you are active again

            You count as present for 10 minutes after your last activity: a key press or click at \
            the desk, or a casectl command that changed something. Activity alone does not make \
            you available.

            EXAMPLES
              casectl agent presence available
              casectl agent presence away --name anna
            """
    )

    @Argument(help: "available, away or offline.", transform: Presence.parse)
    var presence: Presence

    @Option(help: "The agent's name in the directory. Default: yourself.")
    var name: String?

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    func run() async throws {
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let version = try await session.client.directory.setPresence(
                presence,
                of: name ?? "",
                options: session.call
            )
            try session.show(
                directoryVersion: version,
                "\(name ?? "you") \(name == nil ? "are" : "is") \(presence.label)"
            )
        }
    }
}
