import Primitives
import RaftCore

/// Carries Raft messages to other nodes.
///
/// It may lose, delay or duplicate messages. It never blocks and can be called from any thread. If
/// its queue is full, it drops messages, and Raft resends them.
package protocol PeerTransport: Sendable {
    /// Sends one group's messages, each to its recipient. Use `sendSnapshot` for snapshots.
    func send(_ messages: [Message], group: GroupID)

    /// Sends a snapshot message, followed by its file, on a dedicated connection.
    /// - Parameters:
    ///   - message: A `snapshot` message, which identifies the receiver and the snapshot.
    ///   - group: The group that the snapshot belongs to.
    ///   - path: A complete, closed file that must not change until `reply` is called.
    ///   - reply: Called once, on any thread, with true if the receiver accepted the snapshot.
    func sendSnapshot(
        _ message: Message,
        group: GroupID,
        path: String,
        reply: @escaping @Sendable (Bool) -> Void
    )
}

/// Receives peer messages and snapshots for one replica. Its methods can be called from any thread.
package protocol ReplicaReceiver: Sendable {
    /// Receives a message for this group from an authenticated node.
    func receive(_ message: Message)

    /// Starts receiving a snapshot and returns the path to write it to, or nil if another snapshot
    /// is already being received. Finish with exactly one call to `receivedSnapshot` or
    /// `abandonSnapshot`.
    func beginSnapshot() -> String?

    /// Reports that the snapshot file has been fully received.
    func receivedSnapshot(_ message: Message, reply: @escaping @Sendable (Bool) -> Void)

    /// Reports that the snapshot transfer was aborted.
    func abandonSnapshot()
}

/// The transport for a node without peers. It drops all messages.
package struct NoPeers: PeerTransport {
    package init() {}

    package func send(_ messages: [Message], group: GroupID) {}

    package func sendSnapshot(
        _ message: Message,
        group: GroupID,
        path: String,
        reply: @escaping @Sendable (Bool) -> Void
    ) {
        reply(false)
    }
}
