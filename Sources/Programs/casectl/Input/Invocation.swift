import ArgumentParser

/// A command line, with former names replaced by today's.
///
/// Why not the parser's aliases: its help lists them, and it suggests nothing for a mistyped command.
struct Invocation {
    /// Former names that scripts may still use, and those of other tools: the command's path and the old word, then the new
    /// word. Most entries for case verbs come from cases.proto.
    static let formerNames = CaseCommand.formerNames.merging([
        "board": "dashboard", "mail": "email", "reply": "saved-reply", "intake mail": "email",
        "case take": "assign-to-me", "case review --mark": "--rating", "case file": "attachment",
        "case create --message": "--text", "case reply": "comment", "case view": "show",
        "case create --file": "--attach", "agent relieve --reason": "--text",
        "case list --needs-help-from": "--alerted", "watch --needs-help-from": "--alerted",
        "export --needs-help-from": "--alerted",
        "queue add --helper": "--supervisor", "queue set --helper": "--supervisor",
        "queue add --call-for-help": "--alert", "queue set --call-for-help": "--alert",
        "queue add --no-call-for-help": "--no-alert", "queue set --no-call-for-help": "--no-alert",
    ]) { first, _ in first }

    private(set) var arguments: [String]
    /// The names of the subcommands that the line begins with, such as `["case", "list"]`.
    private var path: [String] = []
    /// The command that the line names, if it has no subcommands.
    private var leaf: (any ParsableCommand.Type)?
    /// The word that stands where a subcommand must, and the subcommands that it might have meant.
    private var unknown: (word: String, choices: [String])?

    init(_ given: [String]) {
        arguments = given
        var command: any ParsableCommand.Type = Casectl.self
        var index = given.first == "help" ? 1 : 0
        while index < given.count, !given[index].hasPrefix("-") {
            let subcommands = command.configuration.subcommands
            if subcommands.isEmpty { break }
            arguments[index] = current(given[index])
            guard let next = subcommands.first(where: { $0._commandName == arguments[index] })
            else {
                let shown = subcommands.filter { $0.configuration.shouldDisplay }
                unknown = (given[index], shown.map { $0._commandName })
                return
            }
            path.append(arguments[index])
            (command, index) = (next, index + 1)
        }
        if given.first != "help", command.configuration.subcommands.isEmpty { leaf = command }
        // An option's value never begins with a dash, unless it follows "=" or "--".
        while index < given.count, given[index] != "--" {
            let name = given[index].prefix { $0 != "=" }
            if name.hasPrefix("--") {
                arguments[index] = current(name) + given[index][name.endIndex...]
            }
            index += 1
        }
    }

    private func current(_ word: some StringProtocol) -> String {
        Self.formerNames[(path + [String(word)]).joined(separator: " ")] ?? String(word)
    }

    /// Parses the line into a command that is ready to run.
    func parse() throws -> any ParsableCommand {
        // The parser takes a third of casectl's start to build the tree of all commands. Only help
        // and errors need it, so a line that fails here is parsed again from the root.
        if let leaf, let command = try? leaf.parseAsRoot(Array(arguments.dropFirst(path.count))),
            type(of: command) == leaf
        {
            return command
        }
        guard let unknown else { return try Casectl.parseAsRoot(arguments) }
        let former = Self.formerNames.keys.map { $0.split(separator: " ").map(String.init) }
            .filter { $0.dropLast() == path[...] }.compactMap(\.last).sorted()
        let meant = Spelling.closest(to: unknown.word, in: unknown.choices + former).map(current)
        throw ValidationError("unknown command '\(unknown.word)'" + Spelling.question(meant))
    }

    /// Turns any error of parsing or running the line into a message, hints and an exit status.
    func failure(for error: any Error) -> Failure {
        if let failure = error as? Failure {
            // A refusal begins with the action's name in the API, which may be a former verb.
            let action = failure.description.prefix { $0 != " " }
            guard path.first == "case", let verb = Self.formerNames["case \(action)"],
                verb == path.last
            else { return failure }
            return Failure(
                failure.status,
                verb + failure.description[action.endIndex...],
                hints: failure.hints
            )
        }
        guard Casectl.exitCode(for: error) == .validationFailure else {
            return Failure(.internalError, "\(error)")
        }
        var message = Casectl.message(for: error)
        message = message.prefix(1).lowercased() + message.dropFirst()
        // The parser quotes a bad value, its option and then the valid values.
        let quoted = message.split(separator: "'").enumerated().filter { $0.offset % 2 == 1 }
            .map { String($0.element) }
        if message.hasPrefix("the value '"), message.contains("Please provide"),
            let meant = quoted.first.flatMap({ Spelling.closest(to: $0, in: quoted.dropFirst(2)) })
        {
            message += " Did you mean '\(meant)'?"
        }
        let help = (["casectl"] + path + ["--help"]).joined(separator: " ")
        return Failure(.usage, message, hints: ["see '\(help)'"])
    }
}
