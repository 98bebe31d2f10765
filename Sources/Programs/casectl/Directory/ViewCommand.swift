import ArgumentParser
import CaseClient

/// Commands that manage saved views.
struct ViewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "view",
        abstract: "Saved views: named filters of the case list, your own or the team's.",
        discussion: """
            Your own views are private. All staff have the shared views, and supervisors change them.

            EXAMPLES
              casectl view add "My urgent" --assignee me --priority urgent
              casectl view add Refunds --tag refund --shared
              casectl view set Refunds --shared --rename "Open refunds"
              casectl case list --view "My urgent"
            """,
        subcommands: [Add.self, Set.self, List.self, Remove.self]
    )

    struct Target: ParsableArguments {
        @Argument(help: "The view's name.")
        var name: String

        @Flag(help: "A view for all staff, instead of one of your own.")
        var shared = false

        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func change(_ done: String, _ body: (Session) async throws -> Void) async throws {
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                try await body(session)
                let line = printable("\(name) \(done)\n", keepLines: true)
                try session.show(["name": name, "shared": shared], line)
            }
        }
    }

    struct Filters: ParsableArguments {
        @Option(help: "Only in this status. Repeatable. Default: those before resolved.")
        var status: [String] = []

        @Option(help: "Only with this priority.")
        var priority: String?

        @Option(help: "Only in this queue.")
        var queue: String?

        @Option(help: "Only this assignee's cases; me for whoever reads the view.")
        var assignee: String?

        @Option(help: "Only with this tag.")
        var tag: String?

        @Option(help: "Only cases that arrived through this channel.")
        var channel: String?

        @Option(help: "Only cases that this search finds, as in casectl search.")
        var query: String?

        @Option(help: "work (default), newest, oldest, updated or due.")
        var order: ListCommand.Order?

        func apply(to view: inout SavedView) throws {
            if !status.isEmpty { view.statuses = try status.given.map(CaseStatus.parse) }
            if let priority { view.priority = try Priority.parse(orEmpty: priority) }
            if let channel { view.channel = try CaseChannel.parse(orEmpty: channel) }
            (view.queue, view.assignee) = (queue ?? view.queue, assignee ?? view.assignee)
            (view.tag, view.query) = (tag ?? view.tag, query ?? view.query)
            view.order = order?.value ?? view.order
        }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "add", abstract: "Add a view.")

        @OptionGroup var target: Target
        @OptionGroup var filters: Filters

        func run() async throws {
            var view = SavedView(name: target.name, shared: target.shared)
            try filters.apply(to: &view)
            try await target.change("is a view") {
                try await $0.client.directory.put(view, createOnly: true, options: $0.call)
            }
        }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change or rename a view. An empty value removes a filter."
        )

        @OptionGroup var target: Target
        @OptionGroup var filters: Filters

        @Option(help: .init("The new name.", valueName: "name"))
        var rename: String?

        func run() async throws {
            try await target.change("is changed") { session in
                var view = try await session.view(named: target.name, shared: target.shared)
                try filters.apply(to: &view)
                view.name = rename ?? view.name
                try await session.client.directory.put(
                    view,
                    renaming: target.name,
                    options: session.call
                )
            }
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List your own views and the shared ones."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.directory.views(),
                columns: [
                    "name", "shared", "queue", "assignee", "priority", "tag", "channel", "query",
                    "statuses",
                ]
            )
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a view. Its cases stay."
        )

        @OptionGroup var target: Target

        func run() async throws {
            try await target.change("is removed") { session in
                try await session.client.directory.removeView(
                    target.name,
                    shared: target.shared,
                    options: session.call
                )
            }
        }
    }
}

extension Session {
    /// Finds a view. If `shared` is nil, the user's own comes before a shared one of the same name.
    func view(named name: String, shared: Bool? = nil) async throws -> SavedView {
        let views = try await client.directory.views().filter { $0.shared == shared ?? $0.shared }
        guard let view = views.first(where: { $0.name == name }) else {
            let kind = shared.map { $0 ? "shared view" : "view of your own" } ?? "view"
            let meant = Spelling.question(Spelling.closest(to: name, in: views.map(\.name)))
            throw Failure(.notFound, "there is no \(kind) named \(name)" + meant)
        }
        return view
    }
}

extension ListRequest {
    /// Takes the view's filters where the request has none of its own.
    mutating func fill(from view: SavedView) {
        let saved = view.list
        if statuses.isEmpty { statuses = saved.statuses }
        if priorities.isEmpty { priorities = saved.priorities }
        for text in [\Self.queue, \.assignee, \.tag, \.query] where self[keyPath: text].isEmpty {
            self[keyPath: text] = saved[keyPath: text]
        }
        (channel, order) = (channel ?? saved.channel, order ?? saved.order)
    }
}
