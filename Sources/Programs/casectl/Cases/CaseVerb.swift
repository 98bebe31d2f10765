import ArgumentParser
import CaseClient

/// A command that does one action on one case.
protocol CaseVerb: AsyncParsableCommand {
    var target: VerbOptions { get }
    /// Paths of files to attach.
    var files: [String] { get }

    /// Builds the operation from the options, reading standard input if needed.
    func action() throws -> CaseOperation
}

/// The options shared by all commands that act on one case.
struct VerbOptions: ParsableArguments {
    @Argument(help: "The case's number, such as 104217, or its id.")
    var caseID: String

    @Option(help: "Do it only if the case is still at this version.")
    var expectVersion: UInt64?

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions
}

/// The options that add or remove Cc recipients, for commands that write to the customer.
struct CcOptions: ParsableArguments {
    @Option(help: "Also send it to this email address. Repeatable.")
    var cc: [String] = []

    @Option(help: "Also send it to this email address, which only staff can see. Repeatable.")
    var bcc: [String] = []

    @Option(help: "Leave out this address of the customer's Cc list. Repeatable.")
    var removeCc: [String] = []
}

extension CaseOperation {
    func copying(_ options: CcOptions) -> CaseOperation {
        withCc(options.cc, removing: options.removeCc).withBcc(options.bcc)
    }
}

extension CaseVerb {
    var files: [String] { [] }

    func run() async throws {
        try await target.perform { session in
            try await action().attaching(session.upload(files, for: target.caseID, session.call))
        }
    }
}

extension VerbOptions {
    /// Executes the operation returned by `action` and prints the receipt.
    func perform(_ action: (Session) async throws -> CaseOperation) async throws {
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let receipt = try await session.client.cases.execute(
                try await action(session),
                on: session.caseID(caseID),
                expecting: expectVersion,
                options: session.call
            )
            try session.show(receipt)
        }
    }
}
