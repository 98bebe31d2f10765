import Primitives
import Synchronization

/// The nodes that are fit to receive leadership. Any other node would give it up again immediately
/// or would harm the cluster.
///
/// A node qualifies if its clock is correct, it is not shutting down, it has disk space, and it
/// reaches every node that this node reaches. `ClockExchange` determines this by polling.
package final class TransferTargets: Sendable {
    private let nodes = Mutex<Set<NodeID>>([])

    package init() {}

    /// Sets the nodes that may receive leadership, as found by the latest poll in `ClockExchange`.
    package func set(_ nodes: Set<NodeID>) { self.nodes.withLock { $0 = nodes } }

    /// Whether `node` is healthy enough to receive leadership. Thread-safe.
    package func contains(_ node: NodeID) -> Bool { nodes.withLock { $0.contains(node) } }
}
