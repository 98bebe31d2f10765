import CaseModel
import CaseStore
import Primitives
import Synchronization

/// Receives the hints of live chats on one node, and remembers which visitors have left.
///
/// The memory is lost at a restart. The timer of the next reply then finds out that the visitor
/// has gone.
final class ChatHintHub: Sendable {
    /// The number of visitors who have left that are remembered at least. Twice as many are the
    /// most.
    static let leftMax = 10_000

    /// The chats whose visitors have left, in two generations: the older one is dropped as a whole.
    private let left = Mutex<(newer: Set<CaseID>, older: Set<CaseID>)>(([], []))
    private let listeners = Mutex<[@Sendable (PassHint) -> Void]>([])

    /// Adds a function that gets every hint, on any thread.
    func listen(_ body: @escaping @Sendable (PassHint) -> Void) {
        listeners.withLock { $0.append(body) }
    }

    func hasLeft(_ id: CaseID) -> Bool {
        left.withLock { $0.newer.contains(id) || $0.older.contains(id) }
    }

    func receive(_ hint: PassHint) {
        left.withLock { left in
            if hint.hint == .left {
                if left.newer.count >= Self.leftMax { left = ([], left.newer) }
                left.newer.insert(hint.id)
            } else if hint.by == nil {
                left.newer.remove(hint.id)
                left.older.remove(hint.id)
            }
        }
        for listener in listeners.withLock({ $0 }) { listener(hint) }
    }
}

extension PassHint: ShardQuery {
    /// Never runs: `ServiceContext.answer` gives the hint to the `ChatHintHub`.
    func read(_ shard: ShardReader) throws -> [UInt64] { [] }

    /// Whether a watch of `actor` gets this hint. Each side of a chat hears of the other. A desk also
    /// hears that a colleague has opened a case, or types a reply.
    func isFor(_ actor: Actor, atDesk: Bool) -> Bool {
        let isAddressed =
            by == nil
            ? actor.role != .requester
            : actor.isVisitor ? hint == .typing : atDesk && actor.id != by
        return isAddressed && outline.isVisible(to: actor, as: id)
    }
}
