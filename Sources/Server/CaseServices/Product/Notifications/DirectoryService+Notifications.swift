import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import Translations

extension DirectoryService {
    @Sendable
    func setEmailNotifications(
        _ request: SetEmailNotificationsRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        let isMe = request.name.isEmpty || request.name == "me"
        return SystemChange(
            command: .setEmailNotifications(
                isMe ? actor.id : PrincipalID(request.name),
                isOn: request.enabled,
                language: try emailLanguage(request.language, field: "language")
            ),
            answer: DirectoryReceipt.init
        )
    }

    /// Returns the code of a language that the desk speaks. An empty code stays empty.
    func emailLanguage(_ code: String, field: String) throws(WireError) -> String {
        guard !code.isEmpty else { return "" }
        guard let language = Language.named(code) else {
            let known = Language.all.map(\.code).joined(separator: ", ")
            throw .invalid(field, "must be one of: \(known)")
        }
        return language.code
    }
}
