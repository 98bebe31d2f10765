import ArgumentParser
import CaseClient

/// The options that the `add` and `set` commands share for one kind of directory entry. An omitted
/// option leaves its field unchanged.
protocol EntryOptions: ParsableArguments {
    associatedtype Entry: JSONConvertible, Equatable, Sendable

    /// The name of this kind of entry in help texts and messages, such as "a queue".
    static var noun: String { get }
    /// The help text of the `remove` command.
    static var removal: String { get }

    static func new(_ name: String) -> Entry
    static func find(_ name: String, _ client: CaseClient) async throws -> Entry?
    static func put(
        _ entry: Entry,
        if condition: DirectoryCondition,
        _ session: Session
    ) async throws -> UInt64
    static func remove(_ name: String, _ session: Session) async throws -> UInt64
    static func list(_ session: Session) async throws
    /// The words for fields whose empty value means more than "none", by their JSON keys.
    static func blanks(_ client: CaseClient) async throws -> [String: String]

    func apply(to entry: inout Entry)
    /// Gives a new entry the defaults that depend on the directory.
    func complete(_ entry: inout Entry, _ client: CaseClient) async throws
}

extension EntryOptions {
    func complete(_ entry: inout Entry, _ client: CaseClient) async throws {}
    static func blanks(_ client: CaseClient) async throws -> [String: String] { [:] }

    static var commands: [any ParsableCommand.Type] {
        [AddEntry<Self>.self, SetEntry<Self>.self, ListEntries<Self>.self, RemoveEntry<Self>.self]
    }
}

extension EntryOptions where Entry == Principal {
    static func put(
        _ entry: Entry,
        if condition: DirectoryCondition,
        _ session: Session
    ) async throws -> UInt64 {
        try await session.client.directory.put(entry, if: condition, options: session.call)
    }

    static func remove(_ name: String, _ session: Session) async throws -> UInt64 {
        try await session.client.directory.removePrincipal(name, options: session.call)
    }
}

private struct AddEntry<Options: EntryOptions>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(commandName: "add", abstract: "Add \(Options.noun).")
    }

    @OptionGroup var options: Options
    @OptionGroup var target: NameOptions

    func run() async throws {
        try await target.change(
            Options.Entry.self == Principal.self ? "is in the directory" : "is \(Options.noun)"
        ) { session, name in
            var entry = Options.new(name)
            options.apply(to: &entry)
            try await options.complete(&entry, session.client)
            return try await Options.put(entry, if: .isNew, session)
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
    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        try await session.change(
            name,
            blanks: try await Options.blanks(session.client),
            read: { try await Options.find(name, session.client) },
            edit: options.apply,
            put: { try await Options.put($0, if: $1, session) }
        )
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
        try await target.change("is removed") { try await Options.remove($1, $0) }
    }
}
