import Primitives
import ServiceLifecycle

/// The cluster has removed this node.
package struct NodeRemoved: Error, Equatable, Sendable, CustomStringConvertible {
    package let node: NodeID

    /// Tells the operator what happened and what to do.
    package var description: String {
        """
        node \(node) was removed from its cluster and stops: other nodes hold its replicas. Its \
        data directory is of no use any more; a node with an empty one can join under a new id, \
        under a decommissioned name after casectl node readmit
        """
    }
}

/// A signal that stops the node when it is removed from the cluster.
final class Removal: Sendable {
    private let node: NodeID
    private let (stream, continuation) = AsyncStream.makeStream(of: Void.self)

    init(node: NodeID) { self.node = node }

    /// Signals the removal. Safe to call repeatedly and from any thread.
    func happened() { continuation.finish() }

    /// Waits until a graceful shutdown is requested.
    /// - Throws: `NodeRemoved` if the cluster removes this node first.
    func orGracefulShutdown() async throws {
        for await _ in stream.cancelOnGracefulShutdown() {}
        guard !Task.isShuttingDownGracefully else { return }
        try Task.checkCancellation()
        throw NodeRemoved(node: node)
    }
}
