import CaseModel
import CaseStore
import Primitives

/// Makes the commands of live chats, and works out from the committed ones which emails are owed.
///
/// Every reply that the visitor has not seen in time must go into exactly one email, and no other
/// reply into any. `RelayBook` checks that those emails leave. The chats stay open and are in no
/// other book, so they have no other timer.
final class ChatBook {
    private static let chatsMax = 4
    private static let delay = TimeSpan(milliseconds: 400)
    private static let agent = Actor(id: UserID("boss"), role: .supervisor)
    private static let widget = Actor(id: UserID("channel:chat"), role: .intake)
    private static let visitor = UserID("visitor:kim")
    /// The chats stand under the address that the visitor gives.
    private static let customer = UserID("mailto:visitor@example.org")

    private struct Chat {
        var entries: UInt64 = 0
        var lastReply: UInt64 = 0
        var seen: UInt64 = 0
        var emailed: UInt64 = 0
        var emailAt: Timestamp?
        /// For the entry of each email, the entry after which its replies begin.
        var emails: [UInt64: UInt64] = [:]
    }

    private unowned let world: World
    private var chats: [CaseID: Chat] = [:]
    private(set) var caseIDs: [CaseID] = []

    init(_ world: World) { self.world = world }

    /// Returns the beginning of a chat, a line of either side, or the visitor's "seen".
    func next(words: String) -> (shard: ShardID, command: ShardCommand) {
        guard !caseIDs.isEmpty, caseIDs.count >= Self.chatsMax || world.chance(80) else {
            var new = NewCase(
                requester: Requester(identity: Self.visitor, email: "visitor@example.org"),
                channel: .chat,
                firstMessage: CaseMessage(text: words),
                queue: Conversation.queue
            )
            new.chatWidget = "shop"
            if caseIDs.isEmpty {
                new.triggerRun = TriggerRun(names: ["A"], addressedTo: new.queue.id)
            }
            let shard = ShardID(UInt16(world.draw(0...Int64(world.options.shards) - 1)))
            return (shard, keyed(.create(new), by: Self.widget, nil))
        }
        let (id, line) = (world.pick(caseIDs), CaseAction.reply(CaseMessage(text: words)))
        var visitor = Actor(id: Self.visitor, role: .requester)
        (visitor.onlyCase, visitor.isVisitor) = (id, true)
        switch world.draw(0...9) {
        case 0..<5: return (id.shard, keyed(line, by: Self.agent, id))
        case 5: return (id.shard, keyed(line, by: visitor, id))
        default:
            let entries = chats[id]?.entries ?? 1
            return (id.shard, .markSeen(id, through: entries - UInt64(world.draw(0...1))))
        }
    }

    private func keyed(_ action: CaseAction, by actor: Actor, _ id: CaseID?) -> ShardCommand {
        var command = Conversation.make(actor, id, action, world)
        command.chat = ChatContext(emailDelay: Self.delay)
        let key = "chat-\(world.drawSeed())"
        let scope = IdempotencyScope(
            user: actor.id,
            method: "chat",
            key: key,
            requestHash: .zero
        )
        return .onCase(command, scope)
    }

    /// Follows a committed command, and returns its changes to cases that are no chats.
    func applied(_ command: ShardCommand, _ changes: [FeedItem]) -> [FeedItem] {
        if case .markSeen(let id, let number) = command, var chat = chats[id],
            min(number, chat.lastReply) > chat.seen
        {
            chat.seen = number
            if number >= chat.lastReply, chat.emailAt != nil {
                world.coverage[.chatReplySeen] += 1
                chat.emailAt = nil
            }
            chats[id] = chat
        }
        return changes.filter { item in
            guard item.after.requester == Self.customer else { return true }
            follow(item)
            return false
        }
    }

    private func follow(_ item: FeedItem) {
        if chats[item.caseID] == nil { caseIDs.append(item.caseID) }
        var chat = chats[item.caseID] ?? Chat()
        chat.entries = item.firstEntry + UInt64(item.entryCount) - 1
        if item.action == .reply, item.role.isStaff {
            (chat.lastReply, chat.emailAt) = (item.firstEntry, item.at + Self.delay)
        } else if item.action == .emailReplies {
            world.coverage[.chatRepliesEmailed] += 1
            if item.at < chat.emailAt ?? .distantFuture {
                world.fail("chat \(item.caseID) is emailed early, twice, or although it was seen")
            }
            chat.emails[item.firstEntry] = max(chat.seen, chat.emailed)
            (chat.emailed, chat.emailAt) = (chat.lastReply, nil)
        }
        chats[item.caseID] = chat
    }

    /// Describes a reply that still waits for its timer, or nil if there is none.
    var unfinished: String? {
        caseIDs.first { chats[$0]?.emailAt != nil }.map { "unseen replies wait in chat \($0)" }
    }

    /// Checks that a chat's stored emails carry the replies that were owed.
    func check(_ id: CaseID, _ entries: [HistoryEntry]) {
        guard let chat = chats[id] else { return }
        var emails: [UInt64: UInt64] = [:]
        for entry in entries {
            if case .repliesUnseen(let after, _?) = entry.event { emails[entry.number] = after }
        }
        if emails != chat.emails { world.fail("chat \(id) has emailed other replies than it owed") }
    }
}
