import CaseAPI
import Translations

extension RefusedAction {
    /// Says what a trigger did not do, and why.
    package func sentence(_ t: Language) -> String {
        let why = cause(t)
        return switch action {
        case "saved_reply": t("Email not sent: \(why).")
        case "assignee": t("Not assigned: \(why).")
        case "queue": t("Not transferred: \(why).")
        case "priority": t("Priority not set: \(why).")
        case "fields": t("Field not set: \(why).")
        case "note": t("Note not added: \(why).")
        default: t("Tags not changed: \(why).")
        }
    }

    private func cause(_ t: Language) -> String {
        switch reason {
        case .caseEnded: t("the case is resolved or closed")
        case .escalated: t("the case is escalated to a supervisor")
        case .unsuitableAgent: t("the agent is not in the case's team")
        case .tooMany: t("there would be too many")
        case .outdated: t("the case has changed since")
        case .noAddress: t("there is no address, or email is not set up")
        case .emailLimit: t("the hourly limit of automatic emails is reached")
        case .sender: t("the sender is unverified, automated or in a live chat")
        case .alreadySent: t("the customer has just had a reminder or the same email")
        case .restored: t("it may have been sent before the restore")
        case .thirdParty: t("the case waits for a third party")
        }
    }
}
