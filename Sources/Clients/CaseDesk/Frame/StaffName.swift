import CaseClient
import Primitives
import Translations

extension Language {
    /// Returns a staff member's name for the screen. Only the built-in AI agent's is translated.
    func staffName(_ name: String) -> String {
        let t = self
        return name == PrincipalID.assistant.rawValue ? t("AI agent") : name
    }
}

extension CaseEntry {
    /// True if the built-in AI agent wrote the entry. Its name says what it is, so it needs no label.
    var isByBuiltInAIAgent: Bool { actor == PrincipalID.assistant.rawValue }
}
