import ArgumentParser
import CaseClient
import CaseLabels
import Primitives
import Translations

extension Session {
    /// A value's name in the requested language. JSON output always uses the English labels, because
    /// programs compare them.
    func label(_ status: CaseStatus?) -> String {
        t == .english ? status.label : t.word(for: status)
    }
    func label(_ role: Role?) -> String { t == .english ? role.label : t.word(for: role) }
    func label(_ priority: Priority?) -> String {
        t == .english ? priority.label : t.word(for: priority)
    }
    func label(_ channel: CaseChannel?) -> String {
        t == .english ? channel.label : t.word(for: channel)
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

    /// An empty text clears a value.
    static func parse(orEmpty text: String) throws -> Self? { text.isEmpty ? nil : try parse(text) }
}

extension Language {
    @Sendable static func parse(_ code: String) throws -> Language {
        guard let language = named(code) else {
            throw ValidationError("'\(code)' is none of \(all.map(\.code).joined(separator: ", "))")
        }
        return language
    }
}
