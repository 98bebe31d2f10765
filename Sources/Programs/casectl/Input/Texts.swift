import ArgumentParser
import Foundation

/// Reads texts from an option's value, or from standard input if the value is `-`.
enum Texts {
    /// The protocol's size limit for a comment, note, reason or message, in bytes.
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
            throw ValidationError("only one option can read standard input (-)")
        }
    }

    static func pair(_ text: String, option: String) throws -> (name: String, value: String) {
        guard let equals = text.firstIndex(of: "="), equals > text.startIndex else {
            throw ValidationError("\(option): '\(text)' is not name=value")
        }
        return (String(text[..<equals]), String(text[text.index(after: equals)...]))
    }
}
