import CaseModel
import CaseStore
import Primitives

/// Proposes runs of triggers as coordinators would that overlap and repeat each other: any run, at any
/// time, each with a new idempotency key.
///
/// A change must be answered at most once, a time trigger run at most once in a stay, and a case have
/// at most 20 runs. `RelayBook` checks that the runs' emails leave. The cases are in no other book.
final class TriggerBook {
    private static let casesMax = 2
    private static let agent = Actor(id: UserID("boss"), role: .supervisor)
    private static let customer = Actor(id: UserID("mailto:tia@example.org"), role: .requester)

    private struct Runs {
        var version: UInt64 = 0
        var answered: Set<UInt64> = []
        var waits: Set<UInt64> = []
        /// The notes that the runs must have written.
        var notes: [String] = []
    }

    private unowned let world: World
    private var cases: [CaseID: Runs] = [:]
    private(set) var caseIDs: [CaseID] = []

    init(_ world: World) { self.world = world }

    /// Returns a new case, a change of one, or a run.
    func next(words: String) -> (shard: ShardID, command: ShardCommand) {
        var order = TriggerOrder(run: TriggerRun(names: ["A"], addressedTo: Conversation.queue.id))
        order.notes = [TriggerOrder.Note(text: words)]
        guard !caseIDs.isEmpty, caseIDs.count >= Self.casesMax || world.chance(90) else {
            var new = NewCase(
                requester: Requester(identity: Self.customer.id, email: "tia@example.org"),
                channel: .email,
                firstMessage: CaseMessage(text: words),
                queue: Conversation.queue
            )
            (new.triggerRun, new.triggerOrder) = (order.run, order)
            let shard = ShardID(UInt16(world.draw(0...Int64(world.options.shards) - 1)))
            return (shard, keyed(.create(new), by: Self.customer, nil))
        }
        let id = world.pick(caseIDs)
        switch world.draw(0...9) {
        case 0: return (id.shard, keyed(.reply(CaseMessage(text: words)), by: Self.customer, id))
        case 1: return (id.shard, keyed(.accept, by: Self.agent, id))
        case 2..<6: order.run.waits = [UInt64(world.draw(1...2))]
        default:
            let latest = Int64(cases[id]?.version ?? 1)
            order.run.answersVersion = UInt64(max(1, latest - world.draw(0...3)))
        }
        if world.chance(30) { order.email = words }
        if world.chance(30) { order.assignee = AgentInfo(id: Self.agent.id, role: .supervisor) }
        return (id.shard, keyed(.runTriggers(order), by: .triggers, id))
    }

    private func keyed(_ action: CaseAction, by actor: Actor, _ id: CaseID?) -> ShardCommand {
        let scope = IdempotencyScope(
            user: actor.id,
            method: "triggers",
            key: "run-\(world.drawSeed())",
            requestHash: .zero
        )
        return .onCase(Conversation.make(actor, id, action, world), scope)
    }

    /// Follows a committed command, and returns its changes to the cases of other books.
    func applied(_ command: ShardCommand, _ changes: [FeedItem]) -> [FeedItem] {
        changes.filter { item in
            guard item.after.requester == Self.customer.id else { return true }
            follow(item, command)
            return false
        }
    }

    private func follow(_ item: FeedItem, _ command: ShardCommand) {
        if item.version == 1 { caseIDs.append(item.caseID) }
        var runs = cases[item.caseID] ?? Runs()
        runs.version = item.version
        if item.action == .runTriggers, case .onCase(let inner, _) = command {
            if case .create(let new) = inner.action {
                runs.notes += new.triggerOrder?.notes.map(\.text) ?? []
            }
            // The creation's run does not count, and the one after the last only says that it is over.
            if case .runTriggers(let order) = inner.action,
                runs.notes.count <= Int(CaseLimits.triggerRunsPerDayMax)
            {
                world.coverage[.triggersRan] += 1
                let version = order.run.answersVersion
                let isRepeat = version > 0 && !runs.answered.insert(version).inserted
                if isRepeat || !runs.waits.isDisjoint(with: order.run.waits) {
                    world.fail("case \(item.caseID): a trigger runs twice")
                }
                runs.waits.formUnion(order.run.waits)
                runs.notes += order.notes.map(\.text)
            }
        }
        if let before = item.before, before.status != item.after.status { runs.waits = [] }
        cases[item.caseID] = runs
    }

    /// Checks that a case's stored notes are those of its runs.
    func check(_ id: CaseID, _ entries: [HistoryEntry]) {
        guard let runs = cases[id] else { return }
        var notes: [String] = []
        for case .noteAdded(let text, _) in entries.map(\.event) { notes.append(text) }
        if notes != runs.notes { world.fail("case \(id) has other notes than its triggers wrote") }
    }
}
