import ArgumentParser
import CaseClient

/// Commands that manage customers and their verified addresses.
struct RequesterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "requester",
        abstract: "Customers in the directory, with their verified addresses and numbers.",
        discussion: """
            Email from a verified address, and a call from a verified number, count as the customer's own.

            EXAMPLES
              casectl requester add eva --email eva@example.com --phone +46701234567
              casectl token issue eva --lifetime 30d
            """,
        subcommands: RequesterOptions.commands
    )

}

private struct RequesterOptions: EntryOptions {
    static let noun = "a requester"
    static let removal = "Remove a requester: their tokens are revoked, their cases stay."

    @Option(help: "A verified email address. Repeatable.")
    var email: [String] = []

    @Option(help: "A verified number, as +46701234567. Repeatable.")
    var phone: [String] = []

    @Option(help: "The name that people see.")
    var displayName: String?

    func apply(to entry: inout User) {
        if !email.isEmpty { entry.emails = email.given }
        if !phone.isEmpty { entry.phones = phone.given }
        if let displayName { entry.displayName = displayName }
    }

    static func new(_ name: String) -> User {
        .with { ($0.name, $0.role) = (name, .requester) }
    }

    static func find(_ name: String, _ client: CaseClient) async throws -> User? {
        try await User.named(name, on: client).flatMap {
            $0.role == .requester ? $0 : nil
        }
    }

    static func list(_ session: Session) async throws {
        let people = try await session.client.directory.users().filter {
            $0.role == .requester
        }
        try session.show(people, columns: ["name", "emails", "phones", "display_name"])
    }
}
