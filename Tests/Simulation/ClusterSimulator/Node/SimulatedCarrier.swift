import CaseModel
import CaseServices
import CaseStore
import NIOCore
import Primitives
import ReplicaStore
import ShardRuntime

/// A simulated email relay that accepts most emails after a delay and refuses some.
///
/// `@unchecked Sendable`: the simulation is single-threaded.
final class SimulatedCarrier: MailTransport, @unchecked Sendable {
    private unowned let process: NodeProcess

    init(_ process: NodeProcess) { self.process = process }

    private var world: World { process.world }

    var interval: TimeAmount { .zero }

    func isAnyDue(_ shard: GroupRoute<CheckedShard>, at now: Timestamp) -> Bool {
        shard.local?.machine.machine.store.state.nextDeliveryAt.map { $0 <= now } ?? false
    }

    func due(
        _ shard: GroupRoute<CheckedShard>,
        at now: Timestamp,
        limit: Int,
        _ reply: @escaping @Sendable ([OutboxRow]) -> Void
    ) {
        shard.read { [self] failure in
            guard failure == nil, let machine = shard.local?.machine.machine else {
                return reply([])
            }
            let due = process.onStore { () throws(StoreError) in
                try machine.read { reader throws(StoreError) in
                    try reader.deliveries(dueAt: now, limit: limit)
                }
            }
            reply(due ?? [])
        }
    }

    func send(
        _ delivery: OutboxRow,
        of shard: GroupRoute<CheckedShard>,
        attempt: UInt32,
        begunAt: NIODeadline,
        _ reply: @escaping @Sendable (DeliveryResult?, _ isClosed: Bool) -> Void
    ) {
        process.plan(after: world.draw(1_000...1_000_000)) { [self] in
            guard let machine = shard.local?.machine.machine else { return reply(nil, false) }
            let (id, entry) = (delivery.caseID, delivery.entry)
            let text = process.onStore { () throws(StoreError) in
                try machine.read { reader throws(StoreError) in
                    try reader.entries(of: id, after: entry - 1, limit: 1, includeStaff: true)
                        .first?.event.outgoingMail?.text
                }
            }
            // The text is nil if the case was erased in the meantime.
            guard let text = text ?? nil else { return reply(nil, false) }
            let outcome = take(text, id, entry)
            var isClosed = false
            if case .postponed = outcome { isClosed = true }
            reply(
                DeliveryResult(
                    caseID: id,
                    entry: entry,
                    copy: delivery.copy,
                    attempt: attempt,
                    recipient: "kim@example.org",
                    outcome: outcome,
                    salt: (0..<CaseLimits.saltBytes).map { _ in UInt8(world.draw(0...255)) }
                ),
                isClosed
            )
        }
    }

    private func take(_ text: String, _ id: CaseID, _ entry: UInt64) -> DeliveryResult.Outcome {
        switch world.isHealing ? 99 : world.draw(0...99) {
        case 0..<15:
            world.coverage[.mailRefused] += 1
            return .refused("550 no such user")
        case 15..<40:
            world.coverage[.mailPostponed] += 1
            return .postponed("451 later", pause: TimeSpan(milliseconds: world.draw(1...2_000)))
        default:
            world.coverage[.mailSent] += 1
            world.relay.take(id, entry, text)
            return .arrived
        }
    }
}
