import ArgumentParser
import CaseClient

// Labels in the requested language. JSON output always uses the English labels, because programs
// compare them.

extension Session {
    func label(_ status: CaseState) -> String {
        language == .sv ? status.swedish : status.label
    }

    func label(_ priority: CasePriority) -> String {
        language == .sv ? priority.swedish : priority.label
    }

    func label(_ channel: CaseChannel) -> String {
        language == .sv ? channel.swedish : channel.label
    }

    func label(_ role: PrincipalRole) -> String {
        language == .sv ? role.swedish : role.label
    }
}

/// A protocol enum whose labels can be used as the values of a command-line option.
protocol Labelled: CaseIterable {
    init?(label: String)
    var label: String { get }
}

extension CaseState: Labelled {}
extension CasePriority: Labelled {}
extension CaseChannel: Labelled {}
extension PrincipalRole: Labelled {}
extension CaseLinkKind: Labelled {}
extension CaseSenderKind: Labelled {}

extension Labelled {
    static var labels: [String] { allCases.map(\.label).filter { !$0.isEmpty } }

    static var choices: String { labels.joined(separator: ", ") }

    static func parse(_ text: String) throws -> Self {
        guard let value = Self(label: text) else {
            throw ValidationError("'\(text)' is none of \(choices)")
        }
        return value
    }
}
