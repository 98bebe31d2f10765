import ArgumentParser
import CaseClient

/// Commands that manage webhooks.
struct WebhookCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook",
        abstract: "Webhooks: send the changes of cases and customers to a CRM or a chat room.",
        discussion: """
            A case's events arrive in their order. One that fails is tried until it arrives or is \
            skipped. One that the receiver refuses, while it takes others, is set aside. Needs an admin's token.

            EXAMPLES
              casectl webhook add crm --url https://crm.example.com/events
              casectl webhook secret crm
              casectl webhook test crm
              casectl webhook deliveries crm
            """,
        subcommands: WebhookOptions.commands + [
            Secret.self, Test.self, Deliveries.self, Resend.self, Skip.self,
        ]
    )

    struct Secret: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "secret",
            abstract: "Show the secret with which the receiver verifies signatures."
        )

        @Argument(help: "The webhook's name.") var name: String
        @Flag(help: "Replace the secret first. The old one signs for one more day, beside it.")
        var renew =
            false
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let secret = try await session.client.webhooks.secret(of: name, renew: renew)
            try session.show(["name": name, "secret": secret], secret + "\n")
        }
    }

    struct Test: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "test",
            abstract: "Send a test. If it arrives, failing events are tried at once."
        )

        @Argument(help: "The webhook's name.") var name: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let delivery = try await session.client.webhooks.test(name)
            guard delivery.error.isEmpty else {
                throw Failure(.refused, "the test failed: \(delivery.error)")
            }
            try session.show(delivery.json, "the test arrived: HTTP \(delivery.status)\n")
        }
    }

    struct Deliveries: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "deliveries",
            abstract: "Show the events that fail or are set aside, and the latest deliveries."
        )

        @Argument(help: "The webhook's name.") var name: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let found = try await session.client.webhooks.deliveries(of: name)
            var text = "changes that wait: \(found.waiting)\n"
            let lists = [
                ("FAILING", found.failing), ("SET ASIDE", found.setAside), ("LATEST", found.latest),
            ]
            for (title, list) in lists where !list.isEmpty {
                text += "\n\(title)\n"
                for item in list {
                    let result = item.error.isEmpty ? "HTTP \(item.status)" : item.error
                    let words = [
                        Times.text(item.createdAt), item.eventID, item.type, item.caseID,
                        item.customerID,
                        "attempt \(item.attempt)", result,
                    ]
                    text += words.filter { !$0.isEmpty }.joined(separator: "  ") + "\n"
                }
            }
            try session.show(found.json, text)
        }
    }

    struct Resend: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "resend",
            abstract: "Send an event that is set aside once more."
        )

        @Argument(help: "The webhook's name.") var name: String
        @Argument(help: "The event's id, from \"webhook deliveries\".") var event: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let sent = try await session.client.webhooks.resend(event, of: name)
            if let problem = sent.delivery?.error, !problem.isEmpty {
                throw Failure(.refused, "\(event) failed again: \(problem)")
            }
            let result = sent.delivery == nil ? "is outdated, so it was not sent" : "arrived"
            try session.show(sent.json, "\(event) \(result)\n")
        }
    }

    struct Skip: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "skip",
            abstract: "Give up on an event that fails or is set aside. It will never be sent."
        )

        @Argument(help: "The webhook's name.") var name: String
        @Argument(help: "The event's id, from \"webhook deliveries\".") var event: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try await session.client.webhooks.skip(event, of: name)
            try session.show(["name": name, "skipped": event], "\(event) is skipped\n")
        }
    }
}

private struct WebhookOptions: EntryOptions {
    static let noun = "a webhook"
    static let removal = "Remove a webhook. Events that wait are never sent."

    @Option(help: "The receiver, as https://crm.example.com/events.")
    var url: String?

    @Option(help: "Send only what this user may see, and not its own changes.")
    var user: String?

    @Option(
        help:
            "\(WebhookEventType.allCases.map(\.rawValue).joined(separator: ", ")). Repeatable. Default: all."
    )
    var event: [String] = []

    @Option(
        help:
            "json for the whole event, text for a chat room such as Slack, or teams. Default: json.",
        transform: WebhookFormat.parse
    )
    var format: WebhookFormat?

    @Option(help: "A header for every request, such as Authorization. An empty name removes it.")
    var headerName: String?

    @Option(
        name: .customLong("header-value-file"),
        help: "A file with the header's value, or - for standard input.",
        transform: { try Files.secret(in: $0) }
    )
    var headerValue: String?

    @Flag(inversion: .prefixedNo, help: "Send nothing for now. Events wait.")
    var paused: Bool?

    func apply(to entry: inout Webhook) {
        if let url { entry.url = url }
        if let user { entry.user = user }
        if !event.isEmpty { entry.events = event.given }
        if let format { entry.format = format }
        if let headerName { entry.headerName = headerName }
        if let headerValue { entry.headerValue = headerValue }
        if let paused { entry.paused = paused }
    }

    static func list(_ session: Session) async throws {
        try session.show(
            try await session.client.webhooks.list(),
            columns: [
                "name", "url", "user", "events", "format", "paused", "set_aside_count",
                "error",
            ]
        )
    }
}
