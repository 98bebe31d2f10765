import CaseClient
import CaseLabels
import CaseModel
import Foundation
import Translations
import WebPages

/// Words one event of a case's history as a sentence.
struct EventLine {
    let log: ConversationLog
    let entry: Entry
    /// The status change of the same command, which has its action and its reason.
    let transition: Entry?

    private var t: Language { log.t }
    private var actor: String { log.author(entry) }
    private var isAutomatic: Bool { entry.role == .system }

    /// Nil for messages, and for events that another line covers.
    var html: HTML? {
        if let names = entry.triggerNames {
            let list = names.map { "“\($0)”" }.joined(separator: ", ")
            let applied: HTML =
                names.count == 1
                ? t.markup("Trigger \(list) applied") : t.markup("Triggers \(list) applied")
            let refused = entry.refusedActions.map { $0.sentence(t) }.joined(separator: " ")
            return refused.isEmpty
                ? applied : #"\#(applied). <span class="late">\#(refused)</span>"#
        }
        guard let sentence else { return nil }
        let reason = entry.kind == .assignment ? transition?.text ?? "" : entry.text
        // The cluster stores its own reasons in English. The sentence says the same.
        let isMessage = entry.kind == .reply || entry.kind == .scheduledReply
        let hasReason = !isAutomatic && !reason.isEmpty && !isMessage
        return hasReason ? "\(sentence) <q>\(reason)</q>" : sentence
    }

    private var sentence: HTML? {
        switch (entry.kind, entry.field) {
        // The log's first line stands for all that an import has set.
        case _ where entry.isImported: nil
        case (.created, _) where entry.isByStaff && entry.text.isEmpty:
            t.markup("Created by \(actor)")
        case (.reply, _) where entry.role == .intake && entry.author.type == .system:
            acknowledgement
        case (.reply, _) where isAutomatic && entry.text.isEmpty:
            t.markup("Reminder sent to the customer")
        case (.status, "status"): statusChange
        case (.alert, "raised"): "\(t.alert(AlertReason(label: entry.newValue)))"
        case (.alert, "dismissed"): t.markup("Supervisor alert dismissed by \(actor)")
        case (.status, "escalation"): escalation
        case (.status, "parked"): parking
        case (.status, "waiting") where entry.newValue != "requester":
            t.markup("\(actor) is waiting on \(entry.newValue)")
        case (.assignment, _)
        where transition?.actionName == .undoTransfer || transition?.actionName == .escalate: nil
        case (.assignment, "assignee") where !entry.newValue.isEmpty: assignment
        case (.assignment, "queue"):
            isAutomatic || entry.role == .intake
                ? t.markup("Transferred to \(log.queues.title(of: entry.newValue))")
                : t.markup("Transferred to \(log.queues.title(of: entry.newValue)) by \(actor)")
        case (.delivery, "emailed"): t.markup("Unseen replies emailed to \(entry.to.joined())")
        case (.scheduledReply, "scheduled"):
            namedTime.map { t.markup("Reply scheduled for \($0) by \(actor)") }
        case (.scheduledReply, "held"):
            HoldReason(label: entry.newValue) == .cancelled
                ? t.markup("Scheduled reply cancelled by \(actor)")
                : t.markup("Scheduled reply not sent")
        case (.scheduledReply, "discarded"): t.markup("Scheduled reply removed by \(actor)")
        case (.field, "triggers_stopped"):
            t.markup("Triggers stopped: they have run 20 times in a day on this case")
        case (.field, _): fieldChange
        case (.rating, _):
            t.markup("\(actor) gave a satisfaction rating of \(entry.newValue) out of 5")
        case (.redaction, "words"): t.markup("Words were redacted by \(actor)")
        case (.redaction, _):
            entry.attachment == 0
                ? t.markup("A message was redacted by \(actor)")
                : t.markup("An attachment was redacted by \(actor)")
        case (.erased, _):
            isAutomatic ? t.markup("Erased automatically") : t.markup("Erased by \(actor)")
        default: nil
        }
    }

    /// The time in `entry.newValue`, which is empty for a parking without an end.
    private var namedTime: HTML? {
        let format = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        return (try? format.parse(entry.newValue)).map {
            Frame.time(Int64($0.timeIntervalSince1970) * 1_000)
        }
    }

    private var parking: HTML {
        guard let time = namedTime else { return t.markup("Parked by \(actor)") }
        return t.markup("Parked until \(time) by \(actor)")
    }

    private var assignment: HTML {
        let assignee = log.name(entry.newValue)
        if isAutomatic { return t.markup("Auto-assigned to \(assignee)") }
        // The phone system assigns a case to the agent who answers. The built-in AI agent takes one
        // in its customer's command.
        return entry.newValue == entry.author.id || entry.role == .intake
            || entry.role == .requester
            ? t.markup("Assigned to \(assignee)") : t.markup("Assigned to \(assignee) by \(actor)")
    }

    private var statusChange: HTML? {
        switch entry.actionName {
        case .accept: t.markup("Accepted by \(actor)")
        case .decline:
            isAutomatic
                ? t.markup("Returned to the queue because it was not accepted in time")
                : t.markup("Declined by \(actor)")
        case .release: t.markup("Returned to the queue because its assignee is unavailable")
        case .undoTransfer: t.markup("Taken back by \(actor)")
        case .resume:
            isAutomatic ? t.markup("Resumed automatically") : t.markup("Resumed by \(actor)")
        case .noReply where entry.newValue == CaseStatus.new.label:
            t.markup("Returned to the queue because its assignee is unavailable")
        case .noReply where entry.newValue != CaseStatus.escalated.label:
            t.markup("Resumed because no reply came")
        case .resolve: t.markup("Resolved by \(actor)")
        case .acceptSolution: t.markup("Solution accepted by \(actor)")
        case .rejectSolution: t.markup("Solution rejected by \(actor)")
        case .reopen: t.markup("Reopened by \(actor)")
        case .close: t.markup("Closed by \(actor)")
        case .closeByTimer: t.markup("Closed automatically")
        case .archive: t.markup("Archived automatically")
        case .withdraw: t.markup("Withdrawn by \(actor)")
        case .merge: t.markup("Merged by \(actor)")
        case .delete: t.markup("Moved to Trash by \(actor)")
        case .markSpam:
            entry.isByStaff
                ? t.markup("Marked as spam by \(actor)")
                : log.record.spam.map { "\(t.words(for: $0))" }
                    ?? t.markup("Moved to Trash automatically")
        case .restore: t.markup("Restored by \(actor)")
        default: nil
        }
    }

    private var acknowledgement: HTML {
        let titles = (entry.articles?.offered ?? []).map { "“\($0.title)”" }.joined(separator: ", ")
        return titles.isEmpty
            ? t.markup("Acknowledgement sent to the customer")
            : t.markup("Acknowledgement sent to the customer, offering \(titles)")
    }

    private var escalation: HTML {
        if isAutomatic, entry.handOver == .timeout {
            return t.markup("Escalated because the AI agent did not answer in time")
        }
        if isAutomatic, entry.handOver == .noReply {
            return t.markup("Escalated because no reply came")
        }
        if isAutomatic || entry.role == .requester { return t.markup("Escalated automatically") }
        let parts = entry.newValue.split(separator: ":", maxSplits: 1).map(String.init)
        guard parts.count == 2 else { return t.markup("Escalated to a supervisor by \(actor)") }
        let target =
            parts[0] == "team" ? log.queues.title(ofTeam: parts[1]) : log.queues.title(of: parts[1])
        return t.markup("Escalated to \(target) by \(actor)")
    }

    private var fieldChange: HTML? {
        let (old, new) = (entry.oldValue, entry.newValue)
        switch entry.field {
        // The changes of name and address that come with a new customer have their own lines.
        case "requester": return nil
        case "requester.verified": return t.markup("The customer verified \(new)")
        case "requester.signed_in": return t.markup("The visitor signed in on your site as \(new)")
        case "chat.ended" where entry.role != .requester:
            return t.markup("Chat ended automatically")
        case "chat.ended": return t.markup("The visitor ended the chat")
        case "has_unread_feedback": return t.markup("Marked as read by \(actor)")
        case "title": return t.markup("Subject changed to “\(new)” by \(actor)")
        case "priority":
            return t.markup("Priority set to \(t.word(for: Priority(label: new))) by \(actor)")
        case "tag":
            return new.isEmpty
                ? t.markup("Tag “\(old)” removed by \(actor)")
                : t.markup("Tag “\(new)” added by \(actor)")
        case "sender":
            return switch SenderKind(label: new) {
            case .customer: t.markup("\(old) added as the customer's address by \(actor)")
            case .participant: t.markup("\(old) added as Cc by \(actor)")
            case .automated: t.markup("\(old) marked as an automated sender by \(actor)")
            default: t.markup("\(old) unmarked by \(actor)")
            }
        case _ where entry.linkKind == .mergedInto && new.isEmpty:
            return t.markup("Merge undone by \(actor)")
        case _ where entry.linkKind == .mergedFrom && new.isEmpty:
            return t.markup("Case \(entry.otherNumber.label) is no longer merged into this one")
        // Links stand before and after the conversation.
        case _ where entry.linkKind != nil: return nil
        default:
            return new.isEmpty
                ? t.markup("\(fieldTitle) removed by \(actor)")
                : t.markup("\(fieldTitle) changed to \(new) by \(actor)")
        }
    }

    /// A custom field without a definition is shown by its name.
    private var fieldTitle: String {
        switch entry.field {
        case "requester.name": t("Customer's name")
        case "requester.email": t("Email address")
        case "requester.phone": t("Phone number")
        case "external_id": t("External ID")
        default:
            log.fields.first { "fields.\($0.name)" == entry.field }?.title
                ?? String(entry.field.trimmingPrefix("fields."))
        }
    }
}

extension Language {
    /// Says that supervisors are alerted, and why.
    func alert(_ reason: AlertReason?) -> String {
        switch reason {
        case .responseOverdue: self("Supervisor alert: reply overdue")
        case .resolutionOverdue: self("Supervisor alert: resolution overdue")
        case .urgent: self("Supervisor alert: urgent")
        case .trigger: self("Supervisor alert from a trigger")
        case nil: self("Supervisor alert")
        }
    }
}

extension Entry {
    /// The kind of link that the entry adds or removes.
    var linkKind: LinkKind? { kind == .field ? LinkKind(label: field) : nil }
}
