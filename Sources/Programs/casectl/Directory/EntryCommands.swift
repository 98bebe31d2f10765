import ArgumentParser
import CaseClient

/// The options that the `add` and `set` commands share for one kind of directory entry. An omitted
/// option leaves its field unchanged.
protocol EntryOptions: ParsableArguments {
    associatedtype Entry: JSONConvertible, DirectoryResource

    /// The name of this kind of entry in help texts and messages, such as "a queue".
    static var noun: String { get }
    /// The help text of the `remove` command.
    static var removal: String { get }

    static func new(_ name: String) -> Entry
    static func find(_ name: String, _ client: CaseClient) async throws -> Entry?
    static func list(_ session: Session) async throws
    /// The words for fields whose empty value means more than "none", by their JSON keys.
    static func blanks(_ client: CaseClient) async throws -> [String: String]

    func apply(to entry: inout Entry)
    /// Gives a new entry the defaults that depend on the directory.
    func complete(_ entry: inout Entry, _ client: CaseClient) async throws
    /// Prints what else the user must know about an entry that was added or changed.
    func didSave(_ name: String, _ session: Session) async throws
}

extension EntryOptions {
    static func new(_ name: String) -> Entry { .with { $0.name = name } }

    static func find(_ name: String, _ client: CaseClient) async throws -> Entry? {
        try await Entry.named(name, on: client)
    }

    func complete(_ entry: inout Entry, _ client: CaseClient) async throws {}
    func didSave(_ name: String, _ session: Session) async throws {}
    static func blanks(_ client: CaseClient) async throws -> [String: String] { [:] }

    static var commands: [any ParsableCommand.Type] {
        [AddEntry<Self>.self, SetEntry<Self>.self, ListEntries<Self>.self, RemoveEntry<Self>.self]
    }
}

private struct AddEntry<Options: EntryOptions>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(commandName: "add", abstract: "Add \(Options.noun).")
    }

    @OptionGroup var options: Options
    @OptionGroup var target: NameOptions

    func run() async throws {
        let done = Options.Entry.self == User.self ? "is in the directory" : "is \(Options.noun)"
        try await Session.run(target.global, key: target.keyOption.idempotencyKey) { session in
            var entry = Options.new(target.name)
            options.apply(to: &entry)
            try await options.complete(&entry, session.client)
            let version = try await entry.put(
                if: .isNew,
                renaming: "",
                on: session.client,
                options: session.call
            )
            try session.show(directoryVersion: version, "\(target.name) \(done)")
            try await options.didSave(target.name, session)
        }
    }
}

private struct SetEntry<Options: EntryOptions>: SessionCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: "set",
            abstract: "Change \(Options.noun); options that are not given keep their values.",
            discussion: "A repeatable option replaces the whole list; one empty value clears it."
        )
    }

    @Argument(help: "The name.") var name: String
    @OptionGroup var options: Options

    @Option(
        help: .init("A new name. A name that cases refer to can't be changed.", valueName: "name")
    )
    var rename: String?

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        try await session.change(
            name,
            blanks: try await Options.blanks(session.client),
            read: { try await Options.find(name, session.client) },
            edit: { entry in
                options.apply(to: &entry)
                if let rename { entry.name = rename }
            }
        )
        try await options.didSave(rename ?? name, session)
    }
}

private struct ListEntries<Options: EntryOptions>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(commandName: "list", abstract: "List all entries of this kind.")
    }

    @OptionGroup var global: GlobalOptions

    func run() async throws { try await Session.run(global, Options.list) }
}

private struct RemoveEntry<Options: EntryOptions>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(commandName: "remove", abstract: Options.removal)
    }

    @OptionGroup var target: NameOptions

    func run() async throws {
        try await target.change("is removed") { session, name in
            try await Options.Entry.remove(name, on: session.client, options: session.call)
        }
    }
}
