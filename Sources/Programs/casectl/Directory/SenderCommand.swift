import ArgumentParser
import CaseClient

/// Commands that manage blocked senders.
struct SenderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sender",
        abstract: "Blocked senders: their new cases begin in the trash.",
        discussion: """
            A reply to one of your emails always arrives. `casectl case mark-spam` blocks a case's sender, \
            and `casectl case restore` unblocks them.

            EXAMPLES
              casectl sender block offers@example.net
              casectl sender block example.net
              casectl sender unblock +46701234567
            """,
        subcommands: [ListSenders.self, BlockSender.self, UnblockSender.self]
    )
}

private struct ListSenders: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the blocked senders."
    )

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        try session.show(
            try await session.client.directory.blockedSenders(),
            columns: ["name", "blocked_at", "blocked_by", "case_id"]
        )
    }
}

private struct BlockSender: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block",
        abstract: "Block an email address, a domain with its subdomains, or a phone number."
    )

    @OptionGroup var target: NameOptions

    func run() async throws {
        try await target.change("is blocked") { session, name in
            try await session.client.directory.put(BlockedSender(name: name), options: session.call)
        }
    }
}

private struct UnblockSender: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unblock",
        abstract: "Unblock a sender. Their cases stay in the trash."
    )

    @OptionGroup var target: NameOptions

    func run() async throws {
        try await target.change("is unblocked") { session, name in
            try await session.client.directory.removeBlockedSender(name, options: session.call)
        }
    }
}
