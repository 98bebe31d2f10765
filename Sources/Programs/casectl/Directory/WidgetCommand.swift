import ArgumentParser
import CaseClient

/// Commands that manage the widgets of live chat and the web form.
struct WidgetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "widget",
        abstract: "Widgets: the live chat and the web form of a site.",
        discussion: """
            The desk's port shows a widget's chat at /chat/NAME, and its form at /form/NAME. The \
            desk's settings have the line that a site pastes. Their color and logo are those of \
            casectl brand.

            EXAMPLES
              casectl widget add shop --site https://shop.example.com
              casectl widget set shop --greeting "How can we help?"
              casectl widget key shop --to shop.key
            """,
        subcommands: WidgetOptions.commands + [Key.self]
    )

    struct Key: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "key",
            abstract: "Create the key with which a site signs for its users. It is shown once.",
            discussion: "The widget's former key stops working."
        )

        @Argument(help: "The widget's name.") var name: String

        @Option(help: "Write the key to a new file that only you can read, instead of showing it.")
        var to: String?

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try Files.requireNew(to)
            let key = try await session.client.directory.newSigningKey(for: name)
            if let to { try Files.create(to, with: key + "\n") }
            try session.show(
                ["widget": name, "key": JSONValue.optional(to == nil ? key : ""), "file": to],
                (to.map { "the key is in \($0)" } ?? key) + "\n"
            )
        }
    }
}

private struct WidgetOptions: EntryOptions {
    static let noun = "a widget"
    static let removal = "Remove a widget. Its visitors lose their chats; the cases stay."

    @Option(help: "The queue that gets the cases. Default: the default queue.")
    var queue: String?

    @Option(help: "A site that may show it, as https://shop.example.com. Repeatable.")
    var site: [String] = []

    @Option(help: "The text above the conversation.")
    var greeting: String?

    @Option(help: "The URL of your privacy policy.")
    var privacyLink: String?

    func apply(to entry: inout Widget) {
        if let queue { entry.queue = queue }
        if !site.isEmpty { entry.sites = site.given }
        if let greeting { entry.greeting = greeting }
        if let privacyLink { entry.privacyLink = privacyLink }
    }

    static func list(_ session: Session) async throws {
        try session.show(
            try await session.client.directory.widgets(),
            columns: ["name", "queue", "sites", "key_created_at"]
        )
    }
}
