import ArgumentParser
import CaseClient

/// Runs a macro, or sends a saved reply.
struct MacroVerb: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "macro",
        abstract: "Send a saved reply to the customer, and run its steps.",
        discussion: """
            The reply goes first, and sets the status. If it is refused, nothing else happens. Any \
            other step that is refused is named on standard error, and the exit status is 2. With the \
            same --key, a second run repeats nothing.

            EXAMPLES
              casectl case macro ID Refund
            """
    )

    @OptionGroup var target: VerbOptions

    @Argument(help: "The macro's name, as in saved-reply list.")
    var name: String

    func run() async throws {
        try await Session.run(target.global, key: target.keyOption.key) { session in
            let (client, id) = (session.client, try await session.caseID(target.caseID))
            let all = try await client.directory.replies()
            guard let macro = all.first(where: { $0.name == name }) else {
                let meant = Spelling.question(Spelling.closest(to: name, in: all.map(\.name)))
                throw Failure(.notFound, "there is no saved reply named \(name)" + meant)
            }
            let (me, record) = (try await client.directory.me(), try await client.cases.get(id))
            let agent = me.displayName.isEmpty ? me.name : me.displayName
            let customer = try await client.customers.greeting(for: record)
            let result = try await client.cases.run(
                macro.steps,
                saying: macro.text(customer: customer, agent: agent, number: record.number),
                on: id,
                expecting: target.expectVersion,
                options: session.call
            )
            if let receipt = result.receipt {
                try session.show(receipt)
            } else {
                try session.show(["id": id, "version": record.version], "\(id) is as it was\n")
            }
            for refusal in result.refusals {
                Terminal.note("casectl: \(refusal.step.text) was refused: \(refusal.error)")
            }
            guard result.refusals.isEmpty else { throw Failure(.someFailed) }
        }
    }
}

extension MacroStep {
    /// The step as `saved-reply set` takes it, without the dashes.
    var text: String { "\(parts.kind) \(parts.value)" }
}
