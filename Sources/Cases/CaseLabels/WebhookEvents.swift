import CaseAPI
import Translations

extension WebhookEventType {
    package func title(_ t: Language) -> String {
        switch self {
        case .created: t("Case created")
        case .customerReplied: t("Customer replied")
        case .agentReplied: t("Agent replied")
        case .noteAdded: t("Internal note added")
        case .rated: t("Case rated")
        case .resolved: t("Case resolved")
        case .statusChanged: t("Status changed")
        case .assigned: t("Assignee or queue changed")
        case .updated: t("Other change")
        case .removed: t("Case deleted or moved away")
        case .erased: t("Case erased")
        }
    }
}
