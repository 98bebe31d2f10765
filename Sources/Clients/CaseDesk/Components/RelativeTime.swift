import CaseClient
import Foundation
import Translations
import WebPages

/// A time as its distance from now, with words that say what it is: "waiting 8 min". It needs no time
/// zone, so it reads the same without scripts. `times.js` keeps it current, and rounds in the same way.
struct RelativeTime: Component {
    /// Stands for the distance in a moment's words.
    static let gap = "{}"
    /// A deadline stands out once it is this near.
    static let soonMinutes = 60

    /// Milliseconds since 1970.
    let at: Int64
    /// The words once the time has passed.
    let past: String
    /// The words until then. Nil unless the time is a deadline.
    var ahead: String?
    let t: Language
    let now: Date

    static func waiting(since at: Int64, _ t: Language, _ now: Date) -> RelativeTime {
        RelativeTime(at: at, past: t("waiting \(gap)"), t: t, now: now)
    }

    static func due(_ at: Int64, _ t: Language, _ now: Date) -> RelativeTime {
        RelativeTime(at: at, past: t("overdue \(gap)"), ahead: t("due in \(gap)"), t: t, now: now)
    }

    /// The words for minutes, hours and days.
    static func units(_ t: Language) -> [String] {
        [t("\(gap) min"), t("\(gap) h"), t("\(gap) d")]
    }

    var html: HTML {
        let date = Date(timeIntervalSince1970: Double(at) / 1_000)
        let left = Int((date.timeIntervalSince(now) / 60).rounded(.up))
        let coming = left > 0 ? ahead : nil
        let minutes = max(1, coming == nil ? -left : left)
        let unit = minutes < 120 ? 0 : minutes < 2 * 1_440 ? 1 : 2
        let count = minutes / [1, 60, 1_440][unit]
        let distance = Self.units(t)[unit].replacing(Self.gap, with: "\(count)")
        let words = (coming ?? past).replacing(Self.gap, with: distance)
        let look = coming == nil ? "late" : left <= Self.soonMinutes ? "soon" : "soft"
        let deadline = ahead.map { #" data-ahead="\#($0)" class="\#(look)""# as HTML }
        return """
            <time datetime="\(date.ISO8601Format())" data-past="\(past)"\(deadline)>\(words)</time>
            """
    }
}

extension Case {
    /// The time since which the customer waits for us, or nil if they don't.
    var waitingSinceMs: Int64? {
        guard [.unassigned, .offered, .toAnswer].contains(stage) else { return nil }
        guard let last = lastMessage else { return createdAtMs }
        // A rejection need not have a message.
        if isRejected, !last.fromCustomer { return updatedAtMs }
        return last.fromCustomer ? last.createdAtMs : stage == .unassigned ? queuedAtMs : nil
    }

    /// The one time that matters in a list, with words that say what it is. `isForAssignee` is true if the
    /// reader owns the case.
    func moment(_ t: Language, _ now: Date, isForAssignee: Bool = false) -> HTML {
        let gap = RelativeTime.gap
        let (timer, end) = (Frame.time(nextTimerAtMs, .short), Frame.time(shownAt, .short))
        switch status {
        case .parked where nextTimerAtMs > 0: return t.markup("parked until \(timer)")
        case .resolved where nextTimerAtMs > 0: return t.markup("closes \(timer)")
        case .deleted where nextTimerAtMs > 0: return t.markup("will be erased \(timer)")
        case .closed, .archived: return t.markup("closed \(end)")
        case .assigned where isForAssignee && nextTimerAtMs > 0:
            var offer = RelativeTime.due(nextTimerAtMs, t, now)
            offer.ahead = t("accept within \(gap)")
            return offer.html
        default: break
        }
        if let target = slaTargetMs { return RelativeTime.due(target, t, now).html }
        if let since = waitingSinceMs { return RelativeTime.waiting(since: since, t, now).html }
        if let last = lastMessage, !last.fromCustomer, waitingOnCustomer || stage == .toFollowUp {
            return RelativeTime(at: last.createdAtMs, past: t("replied \(gap) ago"), t: t, now: now)
                .html
        }
        return RelativeTime(at: shownAt, past: t("updated \(gap) ago"), t: t, now: now).html
    }
}
