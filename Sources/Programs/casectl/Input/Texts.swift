import ArgumentParser

/// A command that takes a text: a reply, a note, a reason.
protocol TextCommand {
    /// Says what the text is for, and who reads it.
    static var textHelp: String { get }
    static var isTextRequired: Bool { get }
}

/// The text of a command: its last argument, or the value of `--text`.
struct TextOptions<Command: TextCommand>: ParsableArguments {
    @Argument(help: .init("\(Command.textHelp) Use - for standard input.", valueName: "text"))
    private var argument: String?

    @Option(name: .customLong("text"), help: .init("The text, as an option.", valueName: "text"))
    private var option: String?

    /// The text as it was typed, which may be `-`.
    var given: String { argument ?? option ?? "" }

    var isGiven: Bool { argument != nil || option != nil }

    func validate() throws {
        guard argument == nil || option == nil else {
            throw ValidationError("the text is given twice: put a text of several words in quotes")
        }
        if Command.isTextRequired { try require() }
    }

    func require() throws {
        guard isGiven else {
            throw ValidationError(
                "the text is missing: give it as the last argument, or - for standard input"
            )
        }
    }

    func read() throws(Failure) -> String { try Texts.read(given) }
}

/// Reads texts from an option's value, or from standard input if the value is `-`.
enum Texts {
    /// The protocol's size limit for a reply, note, reason or message, in bytes.
    static let textBytesMax = 262_144

    /// Returns the option's text. Removes one trailing newline from standard input, because editors
    /// add it automatically.
    static func read(_ option: String) throws(Failure) -> String {
        guard option == "-" else { return option }
        let bytes = try Files.read("-", bytesMax: textBytesMax + 2)
        guard var text = String(validating: bytes, as: UTF8.self) else {
            throw Failure(.badInput, "standard input is not UTF-8")
        }
        if text.last?.isNewline == true { text.removeLast() }
        return text
    }

    /// At most one of the options may be `-`: there is one standard input.
    static func checkStandardInput(_ options: String?...) throws {
        guard options.filter({ $0 == "-" }).count <= 1 else {
            throw ValidationError("only one text can come from standard input (-)")
        }
    }

    static func pair(_ text: String, option: String) throws -> (name: String, value: String) {
        guard let equals = text.firstIndex(of: "="), equals > text.startIndex else {
            throw ValidationError("\(option): '\(text)' is not name=value")
        }
        return (String(text[..<equals]), String(text[text.index(after: equals)...]))
    }
}

extension StringProtocol {
    /// The text without white space at either end.
    var trimmed: String {
        String(drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }

    /// The items of a list such as `a, b`, without empty ones.
    var commaSeparated: [String] { split(separator: ",").map(\.trimmed).filter { !$0.isEmpty } }
}
