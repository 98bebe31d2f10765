import Primitives
import Synchronization

/// Maps groups to this node's replicas, for delivering peer messages. Thread-safe.
package final class ReceiverTable: Sendable {
    private let receivers = Mutex<[GroupID: any ReplicaReceiver]>([:])

    package init() {}

    /// Registers the replica of a group.
    package func add(_ receiver: any ReplicaReceiver, group: GroupID) {
        receivers.withLock { receivers in
            precondition(receivers[group] == nil, "two replicas of \(group)")
            receivers[group] = receiver
        }
    }

    /// Unregisters the replica of a group.
    package func remove(_ group: GroupID) { receivers.withLock { $0[group] = nil } }

    /// Returns the group's replica, or nil if this node has none. The caller then drops the
    /// message.
    package func receiver(of group: GroupID) -> (any ReplicaReceiver)? {
        receivers.withLock { $0[group] }
    }
}
