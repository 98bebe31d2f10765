import Foundation
import WebPages

/// A search as its URL holds it: the typed text, and the choices of the menus below it.
struct SearchAddress: Sendable {
    /// A menu. The raw value names it in the URL.
    enum Choice: String, CaseIterable {
        case status, channel, queue, assignee, days
    }

    /// The periods that the menu of dates offers, in days.
    static let periods = [7, 30, 365]

    private(set) var words: String
    private(set) var choices: [Choice: String] = [:]

    init(_ values: FormValues) {
        words = values["q"].trimmingCharacters(in: .whitespacesAndNewlines)
        for choice in Choice.allCases { self = choosing(choice, values[choice.rawValue]) }
    }

    /// Returns the search with one choice changed. An empty value removes the choice.
    func choosing(_ choice: Choice, _ value: String) -> SearchAddress {
        let isValid =
            choice == .days
            ? Self.periods.contains { "\($0)" == value }
            : (1...DeskView.choiceBytesMax).contains(value.utf8.count) && !value.contains("\"")
        var address = self
        address.choices[choice] = isValid ? value : nil
        return address
    }

    var chosen: [(name: String, value: String)] {
        Choice.allCases.compactMap { choice in choices[choice].map { (choice.rawValue, $0) } }
    }

    var path: String {
        "/search?"
            + ([("q", words)] + chosen).map { "\($0)=\(DeskView.encoded($1))" }
            .joined(separator: "&")
    }

    /// The query for the cluster. The choices come first, because the typed text may end inside
    /// quotes.
    var query: String {
        let filters = chosen.map { name, value in
            name == Choice.days.rawValue ? "after:\(value)d" : "\(name):\"\(value)\""
        }
        return (filters + [words]).joined(separator: " ")
    }
}
