import Synchronization

/// Tracks the bytes buffered by all connections of a server: received but unread, or queued but
/// unsent.
///
/// The per-connection limits are not enough, because a few connections together could use all
/// memory.
package final class MemoryBudget: Sendable {
    /// Large messages are refused once the connections buffer this many bytes in total.
    package let bytesMax: Int
    private let heldBytes = Atomic(0)

    package init(bytesMax: Int) { self.bytesMax = bytesMax }

    /// Whether `count` more bytes are within the budget.
    package func hasCapacity(for count: Int) -> Bool {
        heldBytes.load(ordering: .relaxed) + count <= bytesMax
    }

    /// Adds `count`, which may be negative, to the total of buffered bytes.
    package func change(by count: Int) { heldBytes.add(count, ordering: .relaxed) }
}
