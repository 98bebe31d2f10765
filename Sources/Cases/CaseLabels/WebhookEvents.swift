import CaseAPI
import Translations

extension WebhookEventType {
    package func title(_ t: Language) -> String {
        switch self {
        case .created: t("Case created")
        case .triggered: t("Notified by a trigger")
        case .customerReplied: t("Customer replied")
        case .thirdPartyReplied: t("Third party replied")
        case .agentReplied: t("Agent replied")
        case .noteAdded: t("Internal note added")
        case .rated: t("Case rated")
        case .slaBreached: t("SLA target missed")
        case .merged: t("Case merged")
        case .resolved: t("Case resolved")
        case .closed: t("Case closed")
        case .statusChanged: t("Status changed")
        case .assigned: t("Assignee or queue changed")
        case .updated: t("Other change")
        case .removed: t("Case deleted or moved away")
        case .erased: t("Case erased")
        case .customerMerged: t("Customers merged")
        case .customerUpdated: t("Customer updated")
        case .customerErased: t("Customer erased")
        }
    }
}
