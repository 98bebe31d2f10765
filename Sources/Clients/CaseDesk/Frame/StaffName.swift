import CaseClient
import Primitives
import Translations

extension Language {
    /// The built-in AI agent's name in each language.
    static let namesOfAIAgent = Set(all.map { $0.staffName(UserID.assistant.rawValue) })

    /// Returns a staff member's name for the screen. Only the built-in AI agent's is translated.
    func staffName(_ name: String) -> String {
        let t = self
        return name == UserID.assistant.rawValue ? t("AI agent") : name
    }
}

extension Entry {
    /// True if the built-in AI agent wrote the entry. Its name says what it is, so it needs no label.
    var isByBuiltInAIAgent: Bool { author.id == UserID.assistant.rawValue }
}
