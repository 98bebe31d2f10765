import CaseClient
import CaseModel
import Translations

extension Language {
    /// A short label for an action, shown before "by Eva Lind". Nil if another line of the history
    /// describes the action better.
    func step(_ action: ActionName) -> String? {
        switch action {
        case .accept: self("Accepted")
        case .acceptSolution: self("Solution accepted")
        case .archive: self("Archived")
        case .assignToMe: self("Taken")
        case .close: self("Closed")
        case .closeByTimer: self("Closed")
        case .decline: self("Declined")
        case .delete: self("Deleted")
        case .noAnswer:
            self("Taken up again, since no answer came")
        case .proposeSolution: self("Resolved")
        case .rejectSolution: self("Solution rejected")
        case .release: self("Put back into the queue")
        case .reopen: self("Reopened")
        case .restore: self("Restored")
        case .resume: self("Taken up again")
        case .thanks: self("Resolved without a reply")
        case .withdraw: self("Withdrawn")
        // The remaining actions need no label. Either they do not change the status, or another
        // line of the history shows their effect.
        default: nil
        }
    }

    /// Describes a sender's role in a case.
    func words(for kind: SenderKind?, sender: String, customer: String) -> String {
        switch kind {
        case .customer: self("This is {name} too").replacing("{name}", with: customer)
        case .participant: self("{name} belongs to this").replacing("{name}", with: sender)
        case .machine: self("A machine")
        default: self("No longer marked")
        }
    }

    /// The label of a case field in the history. A custom field is shown by its own name.
    func title(ofField name: String) -> String {
        switch name {
        case "title": self("Subject")
        case "priority": self("Priority")
        case "requester", "requester.name": self("Customer")
        case "requester.address": self("Mail address")
        case "requester.phone": self("Phone")
        case "tag": self("Tags")
        default: name.hasPrefix("fields.") ? String(name.dropFirst(7)) : name
        }
    }

    /// The label of a directory field. Rare fields keep the name that `casectl` uses.
    func title(ofSetting name: String) -> String {
        switch name {
        case "name", "display_name": self("Name")
        case "role": self("Role")
        case "teams", "team": self("Team")
        case "queues": self("Queues")
        case "addresses": self("Mail address")
        case "phones": self("Phone")
        case "maximum": self("Maximum")
        case "presence": self("Presence")
        default: name.replacing("_", with: "-")
        }
    }

    /// Translates the protocol's name for a kind of directory entry.
    func subject(_ name: String) -> String {
        switch name {
        case "settings": self("Settings")
        case "team": self("Team")
        case "queue": self("Queue")
        case "principal": self("Person")
        case "token": self("Access")
        case "reply": self("Reply")
        case "node": self("Node")
        case "mailbox": self("Mailbox")
        case "provider": self("Provider")
        case "backup": self("Backup")
        case "restoration": self("Opened after a restore")
        default: name
        }
    }
}
