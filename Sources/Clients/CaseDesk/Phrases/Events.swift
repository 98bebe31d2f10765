import CaseClient
import CaseModel

extension Phrases {
    /// A short label for an action, shown before "by Eva Lind". Nil if another line of the history
    /// describes the action better.
    func step(_ action: ActionName) -> String? {
        let words: (String, String)? =
            switch action {
            case .accept: ("Accepted", "Accepterat")
            case .acceptSolution: ("Solution accepted", "Lösningen godkänd")
            case .archive: ("Archived", "Arkiverat")
            case .assignToMe: ("Taken", "Taget")
            case .close: ("Closed", "Stängt")
            case .closeByTimer: ("Closed", "Stängt")
            case .decline: ("Declined", "Avböjt")
            case .delete: ("Deleted", "Raderat")
            case .noAnswer:
                ("Taken up again, since no answer came", "Återupptaget, eftersom inget svar kom")
            case .proposeSolution: ("Resolved", "Löst")
            case .rejectSolution: ("Solution rejected", "Lösningen avvisad")
            case .release: ("Put back into the queue", "Lagt tillbaka i kön")
            case .reopen: ("Reopened", "Återöppnat")
            case .restore: ("Restored", "Återställt")
            case .resume: ("Taken up again", "Återupptaget")
            case .thanks: ("Resolved without a reply", "Löst utan svar")
            case .withdraw: ("Withdrawn", "Återtaget")
            // The remaining actions need no label. Either they do not change the status, or another
            // line of the history shows their effect.
            default: nil
            }
        return words.map { isSwedish ? $0.1 : $0.0 }
    }

    /// Describes a sender's role in a case.
    func words(for kind: SenderKind?, sender: String, customer: String) -> String {
        switch kind {
        case .customer: self.isCustomerToo.replacing("{name}", with: customer)
        case .participant: self.belongsToThis.replacing("{name}", with: sender)
        case .machine: self.aMachine
        default: self.unmarked
        }
    }

    /// The label of a case field in the history. A custom field is shown by its own name.
    func title(ofField name: String) -> String {
        switch name {
        case "title": self.subjectLabel
        case "priority": self.priority
        case "requester", "requester.name": self.customerLabel
        case "requester.address": self.address
        case "requester.phone": self.phone
        case "tag": self.tags
        default: name.hasPrefix("fields.") ? String(name.dropFirst(7)) : name
        }
    }

    /// The label of a directory field. Rare fields keep the name that `casectl` uses.
    func title(ofSetting name: String) -> String {
        switch name {
        case "name", "display_name": self.name
        case "role": self.role
        case "teams", "team": self.team
        case "queues": self.queues
        case "addresses": self.address
        case "phones": self.phone
        case "maximum": self.maximum
        case "presence": self.presence
        default: name.replacing("_", with: "-")
        }
    }
}
