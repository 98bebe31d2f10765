import ArgumentParser
import CaseClient

/// Commands for customer emails that are waiting to be sent.
struct EmailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "email",
        abstract: "List and retry unsent emails to customers, and preview emails.",
        discussion: """
            A failed email is retried automatically for two days, and within seconds if the email \
            relay was unreachable. Needs a supervisor's or an admin's token.

            EXAMPLES
              casectl email list
              casectl email retry
              casectl email retry ID
              casectl email preview ID
            """,
        subcommands: [List.self, Retry.self, Preview.self]
    )

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List unsent emails, oldest first, with the reason."
        )

        @Option(help: "At most this many.")
        var limit: UInt32 = 100

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            var emails = try await session.client.cases.outbox().collect(limit: Int(limit))
            // Each attempt clears the error of the one before, and a server that hangs makes it long.
            for (index, email) in emails.enumerated()
            where session.format == .table && email.attempts > 0 && email.error.isEmpty {
                emails[index].error = "(an attempt is under way)"
            }
            try session.show(
                emails,
                columns: ["case_id", "entry", "since", "attempts", "next_at", "error"]
            )
            guard session.format == .table, emails.count == limit else { return }
            let total = try await session.client.cases.listOutbox(pageSize: 1).count
            if total > limit { try Terminal.write("\(limit) of \(total)\n") }
        }
    }

    struct Retry: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "retry",
            abstract: "Retry failed emails now, for all cases or for one."
        )

        @Argument(help: "The case's number or id. Default: all cases.")
        var id: String?

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let count = try await session.client.cases.retryOutbox(
                of: session.caseID(ifGiven: id)
            )
            try session.show(
                ["count": count],
                "\(count) \(count == 1 ? "email is" : "emails are") tried now\n"
            )
        }
    }

    struct Preview: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "preview",
            abstract: "Show an email as the customer gets it. Its links open nothing."
        )

        @Argument(help: "The case's number or id. Default: a sample reply.")
        var id: String?

        @Option(help: "The number of the reply's entry. Default: the latest reply.")
        var entry: UInt64 = 0

        @Flag(help: "Print only the HTML part.")
        var html = false

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let caseID = try await session.caseID(ifGiven: id)
            let email = try await session.client.cases.previewEmail(
                .with { ($0.caseID, $0.entry) = (caseID, entry) }
            )
            let whole = """
                From: \(email.fromName) <\(email.fromEmail)>
                To: \(email.toName) <\(email.toEmail)>
                Subject: \(email.subject)

                \(email.text)
                """
            try session.show(email.json, printable(html ? email.html : whole, keepLines: true))
        }
    }
}
