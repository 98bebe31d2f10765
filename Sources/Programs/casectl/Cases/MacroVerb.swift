import ArgumentParser
import CaseClient

/// Runs a macro, or sends a saved reply.
struct MacroVerb: AsyncParsableCommand {
    @OptionGroup var target: VerbOptions

    @Argument(help: "The macro's name, as in saved-reply list.")
    var name: String

    func run() async throws {
        try await Session.run(target.global, key: target.keyOption.idempotencyKey) { session in
            let id = try await session.caseID(target.caseID)
            do {
                let receipt = try await session.client.cases.execute(
                    .macro(.with { $0.name = name }),
                    on: id,
                    expecting: target.expectVersion,
                    options: session.call
                )
                try session.show(receipt)
            } catch let error as CaseClientError
                where error.field == "macro.name" && error.kind == .notFound
            {
                let names = try await session.client.directory.savedReplies().map(\.name)
                // The field is also named if a step of the saved reply is refused.
                guard !names.contains(name) else { throw error }
                let meant = Spelling.question(Spelling.closest(to: name, in: names))
                throw Failure(.notFound, "there is no saved reply named \(name)" + meant)
            }
        }
    }
}

extension MacroStep {
    /// The step as `saved-reply set` takes it, without the dashes.
    var text: String { "\(parts.kind) \(parts.value)" }
}
