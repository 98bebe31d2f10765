import ArgumentParser
import CaseClient

/// Commands for customer mails that are waiting to be sent.
struct EmailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "email",
        abstract: "List and retry unsent emails to customers.",
        discussion: """
            A failed email is retried automatically for two days, and within seconds if the mail \
            relay was unreachable. Needs a supervisor's or an admin's token.

            EXAMPLES
              casectl email list
              casectl email retry
              casectl email retry ID
            """,
        subcommands: [List.self, Retry.self]
    )

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List unsent emails, oldest first, with the reason."
        )

        @Option(help: "At most this many, 1 to 500.")
        var limit: UInt32 = 100

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let mails = try await session.client.cases.mails(limit: limit)
            try session.show(
                mails.mails,
                columns: ["case_id", "entry", "since", "tries", "next_at", "problem"]
            )
            guard session.format == .table, mails.count > mails.mails.count else { return }
            try Terminal.write("\(mails.mails.count) of \(mails.count)\n")
        }
    }

    struct Retry: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "retry",
            abstract: "Retry failed emails now, for all cases or for one."
        )

        @Argument(help: "The case's id. Default: all cases.")
        var id: String?

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let count = try await session.client.cases.retryMails(
                of: id.map(CaseID.init(checking:))
            )
            try session.show(
                ["count": count],
                "\(count) \(count == 1 ? "email is" : "emails are") tried now\n"
            )
        }
    }
}
