import ClusterPrimitives
import Synchronization

/// The nodes to which leadership may be returned. A transfer to any other node would be reversed
/// immediately or would harm the cluster.
///
/// A node qualifies if its clock is correct, it is not shutting down, it has disk space, and it
/// reaches every node that this node reaches. `ClockExchange` determines this by polling.
package final class TransferTargets: Sendable {
    private let nodes = Mutex<Set<NodeID>>([])

    package init() {}

    /// Replaces the set with the result of the latest poll.
    package func set(_ nodes: Set<NodeID>) { self.nodes.withLock { $0 = nodes } }

    /// Whether leadership may be returned to `node`. Thread-safe.
    package func contains(_ node: NodeID) -> Bool { nodes.withLock { $0.contains(node) } }
}
