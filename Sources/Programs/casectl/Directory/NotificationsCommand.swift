import ArgumentParser
import CaseClient

/// `agent notifications`: turns a person's email notifications on or off.
struct NotificationsCommand: AsyncParsableCommand {
    enum Switch: String, CaseIterable, ExpressibleByArgument {
        case on, off
    }

    static let configuration = CommandConfiguration(
        commandName: "notifications",
        abstract: "Turn your email notifications on or off. Admins can do it for others.",
        discussion: """
            While you are offline, you get an email when a case is assigned to you, its customer \
            replies, or a note mentions you: at most one in ten minutes.

            EXAMPLES
              casectl agent notifications on
              casectl agent notifications on --name anna
            """
    )

    @Argument(help: "on or off.")
    var state: Switch

    @Option(help: "The person's name in the directory. Default: yourself.")
    var name: String?

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    func run() async throws {
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let version = try await session.client.directory.setPreferences(
                .with { ($0.name, $0.emailNotifications) = (name ?? "", state == .on) },
                options: session.call
            )
            try session.show(
                directoryVersion: version,
                "email notifications are \(state.rawValue) for \(name ?? "you")"
            )
        }
    }
}
