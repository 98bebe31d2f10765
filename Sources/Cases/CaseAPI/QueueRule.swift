/// A rule that the company sets and a queue may override. The raw value is the setting's name.
public enum QueueRule: String, CaseIterable, Sendable {
    /// The SLA targets.
    case sla
    /// Whether supervisors are alerted when a case is overdue.
    case slaAlert = "sla-alert"
    /// The weekly business hours.
    case hours
    /// The days without business hours.
    case holidays
    /// The time zone of hours and holidays.
    case zone
    /// Whether an email that opens a case is acknowledged.
    case acknowledge
    /// The acknowledgement's text.
    case acknowledgementText = "acknowledgement-text"
    /// The wait before a silent customer is reminded.
    case remindAfter = "remind-after"
    /// The reminder's text.
    case reminderText = "reminder-text"
    /// The wait before an unanswered case returns to its owner.
    case silenceAfter = "silence-after"

    /// The name of the field of ``Queue`` that overrides the rule, as the protocol spells it.
    public var field: String {
        switch self {
        case .sla: "sla_targets"
        case .slaAlert: "calls_for_help"
        case .hours, .holidays, .zone: rawValue
        case .acknowledge: "acknowledges"
        case .acknowledgementText: "acknowledgement"
        case .remindAfter: "remind_after"
        case .reminderText: "reminder"
        case .silenceAfter: "silence_after"
        }
    }
}

extension Queue {
    /// The queue's own value for a rule, spelled as the setting is. Empty means as the company.
    public subscript(rule: QueueRule) -> String {
        get {
            func text(_ flag: Bool?) -> String { flag.map { $0 ? "on" : "off" } ?? "" }
            switch rule {
            case .sla: return noSla ? "none" : slaTargets.map(\.text).joined(separator: ", ")
            case .slaAlert: return text(callsForHelp)
            case .hours: return hours
            case .holidays: return holidays.joined(separator: ", ")
            case .zone: return zone
            case .acknowledge: return text(acknowledges)
            case .acknowledgementText: return acknowledgement
            case .remindAfter: return remindAfter
            case .reminderText: return reminder
            case .silenceAfter: return silenceAfter
            }
        }
        set {
            let flag: Bool? = newValue.isEmpty ? nil : newValue == "on"
            switch rule {
            case .sla:
                noSla = newValue == "none"
                slaTargets = newValue.split(separator: ",").compactMap {
                    SLATarget(text: String($0))
                }
            case .slaAlert: callsForHelp = flag
            case .hours: hours = newValue
            case .holidays: holidays = newValue.split(separator: ", ").map { String($0) }
            case .zone: zone = newValue
            case .acknowledge: acknowledges = flag
            case .acknowledgementText: acknowledgement = newValue
            case .remindAfter: remindAfter = newValue
            case .reminderText: reminder = newValue
            case .silenceAfter: silenceAfter = newValue
            }
        }
    }
}
