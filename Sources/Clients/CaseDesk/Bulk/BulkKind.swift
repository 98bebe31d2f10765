import CaseClient
import Translations

/// A bulk action as the desk offers it. The raw value names it in URLs.
enum BulkKind: String, CaseIterable {
    case reply, resolve, take, macro, note, assign, transfer, priority, tags, close, spam, delete
    case restore

    /// True if the action may write to customers, so that it asks first.
    var asksFirst: Bool { self == .reply || self == .macro }

    /// The keys are those of the same actions on one case.
    var key: String {
        switch self {
        case .reply: "R"
        case .resolve: "S"
        case .take: "A"
        case .note: "N"
        case .transfer: "T"
        case .tags: "L"
        case .spam: "!"
        default: ""
        }
    }

    func label(_ t: Language) -> String {
        switch self {
        case .reply: t("Reply", context: "verb")
        case .resolve: t("Resolve")
        case .take: t("Assign to me")
        case .macro: t("Apply macro")
        case .note: t("Internal note")
        case .assign: t("Assign")
        case .transfer: t("Transfer")
        case .priority: t("Priority")
        case .tags: t("Tags")
        case .close: t("Close case")
        case .spam: t("Spam")
        case .delete: t("Move to Trash")
        case .restore: t("Restore")
        }
    }

    func title(_ t: Language, count n: Int) -> String {
        switch self {
        case .reply: t("Reply to \(n) case", "Reply to \(n) cases", count: n)
        case .resolve: t("Resolve \(n) case", "Resolve \(n) cases", count: n)
        case .take: t("Assign \(n) case to me", "Assign \(n) cases to me", count: n)
        case .macro: t("Apply a macro to \(n) case", "Apply a macro to \(n) cases", count: n)
        case .note: t("Add a note to \(n) case", "Add a note to \(n) cases", count: n)
        case .assign: t("Assign \(n) case", "Assign \(n) cases", count: n)
        case .transfer: t("Transfer \(n) case", "Transfer \(n) cases", count: n)
        case .priority:
            t("Set the priority of \(n) case", "Set the priority of \(n) cases", count: n)
        case .tags: t("Change the tags of \(n) case", "Change the tags of \(n) cases", count: n)
        case .close: t("Close \(n) case", "Close \(n) cases", count: n)
        case .spam: t("Mark \(n) case as spam", "Mark \(n) cases as spam", count: n)
        case .delete: t("Move \(n) case to Trash", "Move \(n) cases to Trash", count: n)
        case .restore: t("Restore \(n) case", "Restore \(n) cases", count: n)
        }
    }
}
