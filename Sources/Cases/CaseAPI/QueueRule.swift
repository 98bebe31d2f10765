/// A rule that the company sets and a queue may override. The raw value is the setting's name.
public enum QueueRule: String, CaseIterable, Sendable {
    /// The SLA targets.
    case slaTargets = "sla-targets"
    /// Whether supervisors are alerted when a case is overdue.
    case alertWhenOverdue = "alert-when-overdue"
    /// The weekly business hours.
    case businessHours = "business-hours"
    /// The days without business hours.
    case holidays
    /// The time zone of hours and holidays.
    case timeZone = "time-zone"
    /// Whether an email that opens a case is acknowledged.
    case sendAcknowledgement = "send-acknowledgement"
    /// The acknowledgement's text.
    case acknowledgementText = "acknowledgement-text"
    /// The wait before a silent customer is reminded.
    case remindAfter = "remind-after"
    /// The reminder's text.
    case reminderText = "reminder-text"
    /// The wait before an unanswered case returns to its assignee.
    case noReplyTimeout = "no-reply-timeout"

    /// The name of the field of ``Queue`` that overrides the rule, as the protocol spells it.
    public var field: String {
        switch self {
        case .slaTargets: "sla_targets"
        case .alertWhenOverdue: "alert_when_overdue"
        case .businessHours: "business_hours"
        case .holidays: "holidays"
        case .timeZone: "time_zone"
        case .sendAcknowledgement: "send_acknowledgement"
        case .acknowledgementText: "acknowledgement"
        case .remindAfter: "remind_after"
        case .reminderText: "reminder"
        case .noReplyTimeout: "no_reply_timeout"
        }
    }
}

extension Queue {
    /// The queue's own value for a rule, spelled as the setting is. Empty means as the company.
    public subscript(rule: QueueRule) -> String {
        get {
            func text(_ flag: Bool?) -> String { flag.map { $0 ? "on" : "off" } ?? "" }
            switch rule {
            case .slaTargets: return noSla ? "none" : slaTargets.map(\.text).joined(separator: ", ")
            case .alertWhenOverdue: return text(alertWhenOverdue)
            case .businessHours: return businessHours
            case .holidays: return holidays.joined(separator: ", ")
            case .timeZone: return timeZone
            case .sendAcknowledgement: return text(sendAcknowledgement)
            case .acknowledgementText: return acknowledgement
            case .remindAfter: return remindAfter
            case .reminderText: return reminder
            case .noReplyTimeout: return noReplyTimeout
            }
        }
        set {
            let flag: Bool? = newValue.isEmpty ? nil : newValue == "on"
            switch rule {
            case .slaTargets:
                noSla = newValue == "none"
                slaTargets = newValue.split(separator: ",").compactMap {
                    SLATarget(text: String($0))
                }
            case .alertWhenOverdue: alertWhenOverdue = flag
            case .businessHours: businessHours = newValue
            case .holidays: holidays = newValue.split(separator: ", ").map { String($0) }
            case .timeZone: timeZone = newValue
            case .sendAcknowledgement: sendAcknowledgement = flag
            case .acknowledgementText: acknowledgement = newValue
            case .remindAfter: remindAfter = newValue
            case .reminderText: reminder = newValue
            case .noReplyTimeout: noReplyTimeout = newValue
            }
        }
    }
}
