import CaseClient
import Foundation

/// A kind of thing that a section lists, adds and removes.
protocol SettingsEntry: DirectoryResource {
    /// False if the audit log keeps too little to undo a removal.
    static var isRestorable: Bool { get }

    /// Returns the name under which a new entry is stored.
    func identifier(avoiding taken: Set<String>) -> String
}

extension SettingsEntry {
    static var isRestorable: Bool { true }

    func identifier(avoiding taken: Set<String>) -> String { name }
}

extension SettingsCalls {
    /// A new entry tries this many identifiers. Those of removed people can't be seen, nor used again.
    private static let identifierAttemptsMax = 20
    private static let identifierLengthMax = 48

    /// Adds an entry under an identifier that none of `others` has, and returns it with that.
    func add<Entry: SettingsEntry>(_ entry: Entry, among others: [Entry]) async throws -> Entry {
        var (named, taken) = (entry, Set(others.map(\.name)))
        let takenMax = taken.count + Self.identifierAttemptsMax
        while true {
            named.name = entry.identifier(avoiding: taken)
            do throws(CaseClientError) {
                try await named.put(if: .isNew, renaming: "", on: client, options: options)
                return named
            } catch {
                let isTaken =
                    error.field.hasSuffix(".name") && [.exists, .invalid].contains(error.kind)
                guard isTaken, taken.insert(named.name).inserted, taken.count < takenMax else {
                    throw error
                }
            }
        }
    }

    func save<Entry: SettingsEntry>(
        _ new: Entry,
        replacing old: Entry,
        if condition: DirectoryCondition
    ) async throws {
        guard new != old else { return }
        let oldName = new.name == old.name ? "" : old.name
        try await new.put(if: condition, renaming: oldName, on: client, options: options)
    }

    /// Converts a display name to an unused identifier: `Kundtjänst Syd` becomes `kundtjanst-syd`.
    static func identifier(_ title: String, or fallback: String, _ taken: Set<String>) -> String {
        let letters = title.lowercased().decomposedStringWithCanonicalMapping.unicodeScalars
            .filter(\.isASCII)
        let words = String(letters).split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
        let base = words.isEmpty ? fallback : String(words.prefix(identifierLengthMax))
        var (name, number) = (base, 1)
        while taken.contains(name) {
            number += 1
            name = "\(base)-\(number)"
        }
        return name
    }
}
