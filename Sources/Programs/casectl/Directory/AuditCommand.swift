import ArgumentParser
import CaseClient
import Primitives

/// Commands for the audit log, which records each change to the directory or the settings and its
/// author.
struct AuditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "audit",
        abstract: "The audit log: who changed settings, queues, people and tokens.",
        discussion: """
            The changes form a hash chain, like the entries of a case (see casectl case verify). \
            To undo a removal, use casectl queue restore, team restore, saved-reply restore or \
            agent restore. Needs an admin's token.

            EXAMPLES
              casectl audit list
              casectl audit list --limit 500 -o json
              casectl audit verify
            """,
        subcommands: [List.self, Verify.self],
        defaultSubcommand: List.self
    )

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List changes, the latest first."
        )

        @Option(help: "At most this many.")
        var limit: UInt32 = 100

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let changes = try await session.client.directory.auditLog().collect(limit: Int(limit))
            var table = Table("NUMBER", "AT", "BY", "FROM", "WHAT", "CHANGED")
            for change in changes {
                table.add(
                    "\(change.number)",
                    Times.text(change.createdAtMs),
                    "\(change.author) (\(change.role.label))",
                    change.origin,
                    change.title,
                    change.summary
                )
            }
            try session.show(rows: changes.map(\.json), table)
        }
    }

    struct Verify: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Recompute the chain of changes.",
            discussion: """
                Prints the hash of the last change. Store it elsewhere to prove later that no \
                earlier change was altered. Exits with status 2 if the chain is broken.
                """
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let found = try await session.client.directory.verifyAuditLog()
            let head = Hex.encode(found.head)
            let isValid = found.valid
            let verdict = isValid ? "holds" : "is BROKEN at change \(found.broken)"
            try session.show(
                found.json,
                "the chain \(verdict): \(found.count) changes, head \(head)\n"
            )
            guard isValid else { throw Failure(.someFailed) }
        }
    }
}

extension AuditEvent {
    fileprivate var title: String {
        // The log omits customers' names. Other subjects, such as the backup, have none.
        let isCustomers = name.isEmpty && ["user", "token", "blocked-sender"].contains(subject)
        let what = isCustomers ? "a customer's \(subject)" : "\(subject) \(name)"
        return removed ? "\(what), removed" : what
    }

    fileprivate var summary: String {
        func shown(_ value: String) -> String { value.isEmpty ? "(none)" : value }
        return fields.map { "\($0.name): \(shown($0.oldValue)) -> \(shown($0.newValue))" }
            .joined(separator: "; ")
    }
}

/// Implements `restore` for one kind of directory entry.
struct RestoreEntry<Entry: DirectoryResource>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: "restore",
            abstract: "Restore a removed entry, with everything except its tokens."
        )
    }

    @OptionGroup var target: NameOptions

    func run() async throws {
        try await target.change("is back") { session, name in
            try await session.client.directory.restore(Entry.subject, name, options: session.call)
        }
    }
}
