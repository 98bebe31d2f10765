import ArgumentParser
import CaseClient
import Primitives

/// `case read-mention`: does what opening a case does at the desk.
struct ReadMentionCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "read-mention",
        abstract: "Take a case out of your mentions.",
        discussion: """
            The case itself does not change. Your own note or reply on it has the same effect.

            EXAMPLES
              casectl case note ID "@anna can you check the invoice?"
              casectl case list --mentions
              casectl case read-mention ID
            """
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let id = try await session.caseID(caseID)
        try await session.client.cases.readMention(on: id)
        try session.show(
            .object([.init("id", .string("\(id)"))]),
            "\(id) is not in your mentions any more\n"
        )
    }
}
