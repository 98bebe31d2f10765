import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import Translations

extension HistoryEntry {
    /// The usual text of a reminder, which is stored without text unless the queue defines its own.
    /// Nil for any other entry.
    var usualText: AutomaticText? {
        guard role == .system, !isRedacted, case .commentAdded = event else { return nil }
        return event.outgoingMail?.text.isEmpty == true ? .reminder : nil
    }
}

extension ShardReader {
    /// Whether the command that wrote a public message also resolved the case.
    func resolves(_ entry: HistoryEntry, in id: CaseID) throws -> Bool {
        // A change of assignee and the mark of a reopening may stand between the two.
        try entries(of: id, after: entry.number, limit: 3, includeStaff: false).contains {
            guard case .statusChanged(_, .resolved, _, _) = $0.event else { return false }
            return $0.version == entry.version
        }
    }

    /// Returns the customer's language, as detected in the case's first message.
    func language(of id: CaseID) throws -> String? {
        try entries(of: id, after: 0, limit: 1, includeStaff: true).first?
            .event.interaction?.info.first { $0.name == "language" }?.value
    }
}

extension Entry {
    /// Names a usual text that still needs the company's language, which a shard does not know.
    private static let untranslated = "usual-text"

    mutating func setText(_ usual: AutomaticText, customerLanguage code: String?) {
        let language = code.flatMap(Language.forEmails)
        text = usual.text(language ?? .english)
        if language == nil { interaction.append(NamedValue(Self.untranslated, usual.rawValue)) }
    }

    /// Puts a usual text into the company's language, if the customer's is not known.
    mutating func translateUsualText(_ state: SystemState) {
        guard role == .system, let mark = interaction.last, mark.name == Self.untranslated,
            let usual = AutomaticText(rawValue: mark.value)
        else { return }
        interaction.removeLast()
        text = usual.text(state.language(preferring: nil))
    }
}
