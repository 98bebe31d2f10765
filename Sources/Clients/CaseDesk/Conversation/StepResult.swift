import CaseClient
import CaseModel
import Translations
import WebPages

/// Says in a strip what a step did, and offers the opposite step if the user may take it.
///
/// A step redirects to a page with `?done=ACTION`, so the strip needs no script.
struct StepResult: Component {
    let t: Language
    let content: Desk.Content
    let client: CaseClient
    /// The name of the step's action. Any other text shows nothing.
    let done: String

    /// Nil if the step took the case out of the user's sight.
    private var record: Case? { content.opened?.record }

    /// The query that makes a page show the result of this action, or "" if it has none.
    static func query(after action: String) -> String {
        let isStep = ActionButton.named(action) != nil || action == "transfer-to-agent"
        return isStep ? "?done=\(action)" : ""
    }

    var html: HTML {
        if let step = SpamStep(done: done) { return step.strip(t, content.view, client).html }
        guard let (text, opposite) = outcome else { return .nothing }
        if done == "merge" { return Strip(text: "\(text)", button: undoOfMerge).html }
        var words: HTML = "\(text)"
        if done == "park", let end = record?.nextTimerAtMs, end > 0 {
            words = t.markup("Parked until \(Frame.time(end))")
        }
        return Strip(text: words, button: opposite.flatMap { button($0, on: record) }).html
    }

    private var outcome: (text: String, opposite: String?)? {
        let assignee = record.flatMap { $0.assignee.isEmpty ? nil : content.name(of: $0.assignee) }
        let queue = record.map { content.allQueues.title(of: $0.queue) }
        return switch ActionName(label: done) {
        case .resolve
        where record?.lastMessage?.fromCustomer == true && record?.channel != .phone:
            (t("Case resolved without a reply"), "reopen")
        case .resolve: (t("Case resolved"), "reopen")
        case .park: (t("Case parked"), "resume")
        case .waitOnThirdParty: (t("Waiting on a third party"), "resume")
        case .transferToQueue:
            (
                queue.map { t("Transferred to \($0)") } ?? t("Case transferred"),
                ActionName.undoTransfer.slug
            )
        case .transferToAgent:
            (assignee.map { t("Transferred to \($0)") } ?? t("Case transferred"), nil)
        case .delete where record == nil:
            (t("Moved to Trash. A supervisor can restore it."), nil)
        case .delete: (t("Moved to Trash"), "restore")
        case .accept where record?.isActiveChat == true: nil
        case .assignToMe, .accept, .reassign: assignee.map { (t("Assigned to \($0)"), nil) }
        case .decline: (t("Returned to the queue"), nil)
        case .escalate: (t("Case escalated"), record?.assignee == "" ? "assign-to-me" : nil)
        case .undoTransfer: (t("Case taken back"), nil)
        case .resume: (t("Case resumed"), nil)
        case .reopen: (t("Case reopened"), nil)
        case .restore: (t("Case restored"), nil)
        case .close: (t("Case closed"), nil)
        case .merge: (t("Cases merged"), nil)
        case .undoMerge: (t("Merge undone"), nil)
        case .erase: (t("Case erased"), nil)
        case .redact: (t("Removed permanently"), nil)
        case .dismissAlert: (t("Alert dismissed"), nil)
        case .markRead: (t("Marked as read"), nil)
        case .forward: (t("Message forwarded"), nil)
        case .review: (t("Review saved"), nil)
        default: nil
        }
    }

    /// The page shows the case that goes on, and the undo is an action on the one merged last.
    private var undoOfMerge: Strip.Button? {
        let latest = content.opened?.merged.shown.map(\.record).max {
            $0.closedAtMs < $1.closedAtMs
        }
        return button("undo-merge", on: latest)
    }

    private func button(_ action: String, on record: Case?) -> Strip.Button? {
        guard let record, record.allows(slug: action), let button = ActionButton.named(action)
        else { return nil }
        // The form has no version, because it stays on screen while other cases open.
        return Strip.Button(
            label: t(button.label),
            action: "/cases/\(record.id)/\(action)",
            fields: """
                \(ActionForms.frame(record, content.view, client, hasVersion: false))\
                \(Frame.hidden("part", "do-\(action)"))
                """
        )
    }
}
