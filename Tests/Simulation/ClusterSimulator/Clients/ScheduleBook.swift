import CaseModel
import CaseStore
import Primitives

/// Schedules replies, and works out from the committed commands which of them must be sent.
///
/// A reply must be sent exactly once and never early, unless it is cancelled or the customer writes
/// first. `RelayBook` checks that its email leaves. The cases stay open and are in no other book.
final class ScheduleBook {
    private static let casesMax = 3
    private static let agent = Actor(id: UserID("boss"), role: .supervisor)
    private static let customer = Actor(id: UserID("mailto:lee@example.org"), role: .requester)

    private unowned let world: World
    private var waiting: [CaseID: (text: String, at: Timestamp)] = [:]
    private var sent: [CaseID: [String]] = [:]
    private(set) var caseIDs: [CaseID] = []

    init(_ world: World) { self.world = world }

    /// Returns a new case, a reply for later, or something that ends its wait.
    func next(words: String) -> (shard: ShardID, command: ShardCommand) {
        guard !caseIDs.isEmpty, caseIDs.count >= Self.casesMax || world.chance(80) else {
            let new = NewCase(
                requester: Requester(identity: Self.customer.id, email: "lee@example.org"),
                channel: .email,
                firstMessage: CaseMessage(text: words),
                queue: Conversation.queue
            )
            let shard = ShardID(UInt16(world.draw(0...Int64(world.options.shards) - 1)))
            return (shard, keyed(.create(new), by: Self.customer, nil))
        }
        let id = world.pick(caseIDs)
        let sendAt = world.latestTime + TimeSpan(milliseconds: world.draw(100...1_200))
        let (action, actor): (CaseAction, Actor) =
            switch world.draw(0...9) {
            case 0..<2: (.reply(CaseMessage(text: words)), Self.customer)
            case 2: (.cancelSend(entry: 0, discard: world.chance(50)), Self.agent)
            case 3: (.sendNow(entry: 0), Self.agent)
            default: (.sendLater(text: words, sendAt: sendAt, resolves: false), Self.agent)
            }
        return (id.shard, keyed(action, by: actor, id))
    }

    private func keyed(_ action: CaseAction, by actor: Actor, _ id: CaseID?) -> ShardCommand {
        let key = "later-\(world.drawSeed())"
        let scope = IdempotencyScope(
            user: actor.id,
            method: "later",
            key: key,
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
        let id = item.caseID
        var asked: CaseAction?
        if case .onCase(let inner, _) = command { asked = inner.action }
        switch (item.action, asked) {
        case (.create, _): caseIDs.append(id)
        case (_, .sendLater(let text, let at, _)): waiting[id] = (text, at)
        case (.cancelSend, _): waiting[id] = nil
        case (.reply, _) where item.role == .requester:
            if waiting.removeValue(forKey: id) != nil { world.coverage[.scheduledReplyHeld] += 1 }
        case (.reply, _):
            guard let reply = waiting.removeValue(forKey: id), asked != nil || reply.at <= item.at
            else {
                return world.fail("case \(id): a reply is sent early, twice, or although stopped")
            }
            if asked == nil { world.coverage[.scheduledReplySent] += 1 }
            sent[id, default: []].append(reply.text)
        default: break
        }
    }

    /// Describes a reply that still waits for its timer, or nil if there is none.
    var unfinished: String? {
        caseIDs.first { waiting[$0] != nil }.map { "a scheduled reply waits in case \($0)" }
    }

    /// Checks that a case's stored replies are those that had to be sent.
    func check(_ id: CaseID, _ entries: [HistoryEntry]) {
        guard caseIDs.contains(id) else { return }
        let replies = entries.compactMap { entry -> String? in
            guard case .commentAdded(let message, _) = entry.event, entry.by == Self.agent.id
            else { return nil }
            return message.text
        }
        if replies != sent[id, default: []] {
            world.fail("case \(id) has other replies than were scheduled")
        }
    }
}
