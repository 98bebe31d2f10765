import CaseModel
import CaseStore
import Primitives
import ReplicaStore
import ShardRuntime

/// Records the outgoing emails that the simulated email relay accepted, and checks them when the
/// simulation ends. Every agent reply must have been sent, or have a delivery failure recorded on
/// its case. Every sent email must match an entry in a case's history.
final class RelayBook {
    private unowned let world: World
    private var taken: [CaseID: [UInt64: String]] = [:]

    init(_ world: World) { self.world = world }

    /// Records that the relay accepted an email.
    func take(_ id: CaseID, _ entry: UInt64, _ text: String) {
        if let known = taken[id]?[entry], known != text {
            world.fail("case \(id): the mail of entry \(entry) left with two texts")
        }
        taken[id, default: [:]][entry] = text
    }

    /// Describes an email that still has to be sent, or nil if there is none.
    var unfinished: String? {
        for group in world.groups {
            guard let leader = world.leader(of: group) as? ReplicaHost<CheckedShard>,
                let next = leader.machine.machine.store.state.nextDeliveryAt
            else { continue }
            return "\(group) has a mail to send at \(next)"
        }
        return nil
    }

    func check() {
        let others = world.chats.caseIDs + world.schedules.caseIDs + world.triggers.caseIDs
        for id in world.book.caseIDs + others {
            guard
                let replica = world.leader(of: GroupID(shard: id.shard))
                    as? ReplicaHost<CheckedShard>
            else { continue }
            do throws(StoreError) {
                try replica.machine.machine.store.read { reader throws(StoreError) in
                    // An erased case has no text left to compare.
                    if try reader.record(id)?.isErased == true { return }
                    let entries = try reader.entries(of: id, limit: 1_000, includeStaff: true)
                    check(id, entries.map(\.event))
                    world.chats.check(id, entries)
                    world.schedules.check(id, entries)
                    world.triggers.check(id, entries)
                }
            } catch {
                world.fail("the mails of case \(id) can't be looked at: \(error)")
            }
        }
    }

    private func check(_ id: CaseID, _ events: [CaseEvent]) {
        var left = taken[id] ?? [:]
        let failed = events.compactMap { event -> UInt64? in
            guard case .deliveryEnded(let report) = event, !report.failure.isEmpty else {
                return nil
            }
            return report.entry
        }
        for (position, event) in events.enumerated() {
            guard let (text, _) = event.outgoingMail else { continue }
            let entry = UInt64(position) + 1
            switch left.removeValue(forKey: entry) {
            case nil where !failed.contains(entry):
                world.fail("case \(id): the answer in entry \(entry) never left")
            case let known? where known != text:
                world.fail("case \(id): entry \(entry) left with another text")
            default: break
            }
        }
        if let entry = left.keys.min() {
            world.fail("case \(id): a mail left for entry \(entry), which sends none")
        }
    }
}
