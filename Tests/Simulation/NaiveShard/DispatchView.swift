import CaseCoordinator
import CaseDirectory
import CaseModel
import Primitives

/// The part of a `NaiveShard` that the dispatcher reads: live cases and a feed of changes.
struct DispatchView {
    /// The cases that are waiting, offered or open.
    private(set) var cases: [CaseID: DispatchCase] = [:]
    /// One item for each change. It is nil if the change does not affect the case's assignment.
    private var feed: [DispatchCase?] = []
    /// The number of items trimmed from the feed.
    var floor = 0

    mutating func note(_ step: CaseStep) {
        let (record, audit) = (step.record, step.audit)
        var item = DispatchCase(
            id: record.id,
            status: record.isInCall && record.assignee == nil ? .parked : record.status,
            assignee: record.assignee,
            queue: record.queue,
            team: record.team,
            priority: record.priority,
            queuedAt: record.queuedAt,
            returnedFrom: record.returnedFrom,
            hasAlert: record.alertedSince != nil,
            isRinging: record.isRinging,
            escalationTarget: record.escalation?.target,
            declinedBy: record.declinedBy,
            ringsUntil: record.ringsUntil,
            isChat: record.isLiveChat || record.isExternalChat
        )
        cases[item.id] = [.new, .escalated, .assigned, .open].contains(item.status) ? item : nil
        item.declinedBy = audit.action == .decline ? audit.before?.assignee : nil
        feed.append(audit.before != nil || audit.version == 1 ? item : nil)
    }

    /// Discards the feed's items, as the store eventually does.
    mutating func trim() { floor = feed.count }

    func page(from cursor: DispatchCursor, limit: Int) -> DispatchPage {
        switch cursor {
        case .start: return rows(after: nil, feed: UInt64(feed.count), limit)
        case .cases(let id, let position): return rows(after: id, feed: position, limit)
        case .feed(let position):
            guard position >= floor else { return DispatchPage(next: .start) }
            let items = feed[Int(position)...].prefix(limit)
            let next = DispatchCursor.feed(through: UInt64(items.endIndex))
            return DispatchPage(
                cases: items.compactMap { $0 },
                next: next,
                isLast: items.count < limit
            )
        }
    }

    private func rows(after id: CaseID?, feed position: UInt64, _ limit: Int) -> DispatchPage {
        let rest = cases.keys.sorted().filter { known in id.map { known > $0 } ?? true }
        let items = rest.prefix(limit).compactMap { cases[$0] }
        guard items.count == limit, let last = items.last else {
            let isLast = position == feed.count
            return DispatchPage(cases: items, next: .feed(through: position), isLast: isLast)
        }
        return DispatchPage(cases: items, next: .cases(through: last.id, feed: position))
    }
}
