import ArgumentParser
import CaseClient

extension CustomerCommand {
    struct Change: ProfileWrite {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change a customer's profile, or create it."
        )

        @OptionGroup var target: Target
        @Option(help: "The name.") var name: String?
        @Option(help: "The company.") var company: String?
        @Option(help: "The customer's language, as a code such as sv.") var speaks: String?
        @Option(name: .customLong("external-id"), help: "The customer's ID in another system.")
        var externalID: String?
        @Option(help: "An email address or phone number to add. Repeatable.") var add: [String] = []
        @Option(help: "An email address or phone number to remove. Repeatable.") var remove:
            [String] = []
        @Option(help: "A note to add, which only staff can read; - reads standard input.")
        var note = ""
        @Option(help: "The number of a note to remove.") var removeNote: UInt64?
        @Option(help: "Do it only if the profile is still at this version.") var expectVersion:
            UInt64?
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func validate() throws {
            // `--language` is that of casectl's own output, and would seem to set the customer's.
            guard global.language == nil else {
                throw ValidationError("give the customer's language with --speaks")
            }
            let isGiven =
                [name, company, speaks, externalID].contains { $0 != nil } || removeNote != nil
            guard isGiven || !(add + remove).isEmpty || !note.isEmpty else {
                throw ValidationError("say what to change: --name, --add, --note …")
            }
        }

        func write(_ session: Session) async throws -> CustomerReceipt {
            var request = UpdateCustomerRequest()
            (request.customer, request.expectedVersion) = (target.customer, expectVersion)
            (request.name, request.company, request.language) = (name, company, speaks)
            (request.addIdentities, request.removeIdentities) = (add, remove)
            (request.addNote, request.removeNote) = (try Texts.read(note), removeNote ?? 0)
            request.externalID = externalID
            return try await session.client.customers.update(request, options: session.call)
        }
    }

    struct Merge: ProfileWrite {
        static let configuration = CommandConfiguration(
            abstract:
                "Make one customer of two. The older profile gets the other's identities and notes."
        )

        @OptionGroup var target: Target
        @Option(name: .customLong("with"), help: "The other customer.")
        var other: String
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func write(_ session: Session) async throws -> CustomerReceipt {
            try await session.client.customers.merge(
                target.customer,
                with: other,
                options: session.call
            )
        }
    }

    struct UndoMerge: ProfileWrite {
        static let configuration = CommandConfiguration(abstract: "Undo a merge of two customers.")

        @OptionGroup var target: Target
        @Option(help: "The merge's number, as show lists it. Default: the latest.") var number:
            UInt64?
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func write(_ session: Session) async throws -> CustomerReceipt {
            try await session.client.customers.undoMerge(
                target.customer,
                number: number ?? 0,
                options: session.call
            )
        }
    }
}

/// A command that changes a profile with one call, and prints the receipt.
protocol ProfileWrite: AsyncParsableCommand {
    var keyOption: KeyOption { get }
    var global: GlobalOptions { get }

    func write(_ session: Session) async throws -> CustomerReceipt
}

extension ProfileWrite {
    func run() async throws {
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let receipt = try await write(session)
            let line = "\(receipt.id)  version \(receipt.version)"
            try session.show(receipt.json, line + (receipt.unchanged ? "  unchanged\n" : "\n"))
        }
    }
}
