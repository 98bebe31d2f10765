import ArgumentParser
import CaseClient

/// Commands that define custom fields.
struct FieldCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "field",
        abstract: "Custom fields: the values that staff keep on each case.",
        discussion: """
            The desk shows a defined field beside each conversation, and nodes check its values. \
            Customers never see them.

            EXAMPLES
              casectl field add order --display-name "Order number"
              casectl field add plan --kind choice --choice Basic --choice Pro
              casectl case update ID --field plan=Pro
              casectl search plan:Pro
            """,
        subcommands: FieldOptions.commands + [RestoreEntry<CustomField>.self]
    )
}

private struct FieldOptions: EntryOptions {
    static let noun = "a custom field"
    static let removal = "Remove a custom field. Cases keep their values."

    @Option(help: "The label at the desk. Default: the name.")
    var displayName: String?

    @Option(
        help: "text (default), number, choice or date. It can't be changed later.",
        transform: FieldKind.parse
    )
    var kind: FieldKind?

    @Option(help: "A value of a choice. Repeatable.")
    var choice: [String] = []

    @Option(help: "The desk shows fields by rising position. Default: last.")
    var position: UInt32?

    func apply(to entry: inout CustomField) {
        if let displayName { entry.displayName = displayName }
        if !choice.isEmpty { entry.choices = choice.given }
        entry.kind = kind ?? entry.kind ?? (entry.choices.isEmpty ? .text : .choice)
        if let position { entry.position = position }
    }

    static func list(_ session: Session) async throws {
        try session.show(
            try await session.client.directory.fields(),
            columns: ["name", "display_name", "kind", "position", "choices"]
        )
    }
}
