import ArgumentParser
import CaseClient
import Primitives

extension Session {
    /// A value's name in the requested language. JSON output always uses the English labels, because
    /// programs compare them.
    func label(_ value: (some SwedishNamed)?) -> String {
        language == .sv ? value.swedish : value.label
    }
}

// The labels of an enumeration are the values of its command-line option.
extension ProtoEnumeration {
    static var labels: [String] { allCases.map(\.label) }

    static var choices: String { labels.joined(separator: ", ") }

    static func parse(_ text: String) throws -> Self {
        guard let value = Self(label: text) else {
            let meant = Spelling.closest(to: text, in: labels)
            throw ValidationError("'\(text)' is none of \(choices)" + Spelling.question(meant))
        }
        return value
    }
}
