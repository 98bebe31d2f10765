import CaseAPI
import FoundationEssentials
import Translations

extension Metrics {
    /// Returns one of the counts, which is also the length of its list.
    package subscript(count: ReportCount) -> UInt64 {
        switch count {
        case .created: created
        case .resolved: resolved
        case .closed: closed
        case .reopened: reopened
        case .resolvedByAI: resolvedByAI
        case .firstContact: firstContactResolutions
        case .firstResponses: firstResponseTime.count
        case .noReplyNeeded: noReplyNeeded
        case .slaTargets: slaTargets
        case .slaMet: self.slaMet
        case .slaMissed: slaTargets - min(slaTargets, self.slaMet)
        case .ratings: ratingCount
        case .satisfied: satisfied
        case .dissatisfied: ratingCount - min(ratingCount, satisfied)
        case .replies: replies
        case .missedCalls: missedCalls
        case .reviews: reviews
        case .unassigned: unassigned
        case .open: open
        case .pending: pending
        case .backlog: unassigned + open + pending
        }
    }
}

extension ReportCount {
    package func title(_ t: Language) -> String {
        switch self {
        case .created: t("Created", context: "cases")
        case .resolved: t("Resolved", context: "cases")
        case .closed: t("Closed", context: "cases")
        case .reopened: t("Reopened", context: "cases")
        case .resolvedByAI: t("Resolved by the AI agent")
        case .firstContact: t("First-contact resolution")
        case .firstResponses: t("First responses")
        case .noReplyNeeded: t("No reply needed")
        case .slaTargets: t("SLA targets")
        case .slaMet: t("SLA met")
        case .slaMissed: t("SLA missed")
        case .ratings: t("Satisfaction ratings")
        case .satisfied: t("Good ratings")
        case .dissatisfied: t("Other ratings")
        case .replies: t("Replies", context: "sent")
        case .missedCalls: t("Missed calls")
        case .reviews: t("Reviews")
        case .unassigned: t("Unassigned")
        case .open: t("Open", context: "cases")
        case .pending: t("Pending", context: "cases")
        case .backlog: t("Backlog")
        }
    }
}

extension CountedCase {
    /// The line of a case from a list that is not the statistics'. `zone` is the name of the
    /// cluster's time zone, as a report gives it.
    package init(_ record: Case, at milliseconds: Int64, zone: String) {
        self.init()
        (id, number) = (record.id, record.number)
        (title, status) = (record.title, record.status)
        let names = [record.requester.name, record.requester.email, record.requester.phone]
        customer = names.first { !$0.isEmpty } ?? ""
        countedAtMs = milliseconds
        let date = Date(timeIntervalSince1970: Double(milliseconds / 1_000))
        let clock: TimeZone = TimeZone(identifier: zone) ?? .gmt
        let text = Date.ISO8601FormatStyle(timeZone: clock).format(date)
        localTime = "\(text.prefix(10)) \(text.dropFirst(11).prefix(5))"
        (queue, team) = (record.queue, record.team)
        (agent, channel) = (record.assignee, record.channel)
    }
}
