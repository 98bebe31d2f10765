import CaseModel
import ClusterPrimitives

@testable import CoordinatorCore

/// A model of a shard for the dispatcher: case ownership and a feed of changes.
struct DispatchShard {
    private static let pageMax = 20

    private(set) var cases: [CaseID: DispatchCase] = [:]
    private var feed: [DispatchCase] = []
    private var reservationsEnded: UInt64 = 0
    /// The number of items trimmed from the feed.
    private var floor = 0
    /// The offered cases, in the order in which the offers were applied.
    private(set) var offered: [DispatchCase] = []

    func inHand(of agent: PrincipalID) -> Int {
        cases.values.count { $0.isInHand && $0.owner == agent }
    }

    mutating func put(_ item: DispatchCase) {
        cases[item.id] = item.isInHand || item.waits ? item : nil
        feed.append(item)
    }

    mutating func beginEpoch() { reservationsEnded = 0 }

    mutating func end(through number: UInt64) { reservationsEnded = max(reservationsEnded, number) }

    /// Assigns a waiting case to an agent.
    mutating func give(
        _ id: CaseID,
        to agent: PrincipalID,
        as status: CaseStatus,
        reservation: UInt64
    ) -> Bool {
        guard reservation > reservationsEnded, var item = cases[id], item.waits else {
            return false
        }
        if status == .assigned { offered.append(item) }
        item.status = status
        item.owner = agent
        put(item)
        return true
    }

    /// Discards the feed's items, as a real store eventually does.
    mutating func trim() { floor = feed.count }

    func page(from place: DispatchPlace) -> DispatchPage {
        switch place {
        case .start: return rows(after: nil, feed: UInt64(feed.count))
        case .cases(let id, let position): return rows(after: id, feed: position)
        case .feed(let position):
            guard position >= floor else {
                return DispatchPage(cases: [], next: .start, isLast: false)
            }
            let items = feed[Int(position)...].prefix(Self.pageMax)
            let end = position + UInt64(items.count)
            return DispatchPage(
                cases: Array(items),
                next: .feed(through: end),
                isLast: end == UInt64(feed.count)
            )
        }
    }

    private func rows(after id: CaseID?, feed position: UInt64) -> DispatchPage {
        let rest = cases.keys.sorted().filter { known in id.map { known > $0 } ?? true }
        let items = rest.prefix(Self.pageMax).compactMap { cases[$0] }
        guard items.count == Self.pageMax, let last = items.last else {
            let isLast = position == UInt64(feed.count)
            return DispatchPage(cases: items, next: .feed(through: position), isLast: isLast)
        }
        let next = DispatchPlace.cases(through: last.id, feed: position)
        return DispatchPage(cases: items, next: next, isLast: false)
    }
}
