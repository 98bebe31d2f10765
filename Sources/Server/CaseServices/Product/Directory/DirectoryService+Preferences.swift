import CaseAPI
import CaseDirectory
import CaseModel
import Foundation
import Primitives
import Translations

extension DirectoryService {
    @Sendable
    func setPreferences(
        _ request: SetPreferencesRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        let reachesCustomers = request.displayName != nil || request.signature != nil
        guard !reachesCustomers || actor.role.hasTeams || actor.role == .admin else {
            throw .forbidden(actor.role, needs: "an agent, a supervisor, a reviewer or an admin")
        }
        try EmailNames.check(request.signature ?? "", field: "signature")
        var preferences = Preferences(signature: request.signature)
        preferences.hasEmailNotifications = request.emailNotifications
        if let name = request.displayName {
            // A wide or otherwise styled letter would pass for the plain one.
            let words = name.precomposedStringWithCompatibilityMapping.split(separator: " ")
            guard !words.contains(where: { Self.mixesAlphabets($0) }) else {
                throw .invalid("display_name", "has a word that mixes alphabets")
            }
            let title = words.joined(separator: " ")
            // The directory has no translations, and so cannot know this name.
            guard !Language.all.contains(where: { t in t("AI agent") == title }) else {
                throw WireError(SystemRefusal.exists(field: "display_name", id: title))
            }
            preferences.title = title
        }
        if let code = request.language {
            preferences.language = try knownLanguage(code, field: "language")
        }
        let isMe = request.name.isEmpty || request.name == "me"
        return SystemChange(
            command: .setPreferences(isMe ? actor.id : UserID(request.name), preferences),
            answer: DirectoryReceipt.init
        )
    }

    /// True if a word has both Latin letters and Greek or Cyrillic ones, many of which look the same.
    private static func mixesAlphabets(_ word: Substring) -> Bool {
        let letters = word.unicodeScalars.filter(\.properties.isAlphabetic).map(\.value)
        return letters.contains { $0 < 0x250 } && letters.contains { $0 >= 0x370 && $0 < 0x530 }
    }

    /// Returns the code of a language that the desk speaks. An empty code stays empty.
    func knownLanguage(_ code: String, field: String) throws(WireError) -> String {
        guard !code.isEmpty else { return "" }
        guard let language = Language.named(code) else {
            let known = Language.all.map(\.code).joined(separator: ", ")
            throw .invalid(field, "must be one of: \(known)")
        }
        return language.code
    }
}
