import Primitives
import RaftCore
import ReplicaDriver

/// Observes the actions of a node's replicas in order. The simulator uses it to check their
/// guarantees.
package protocol ReplicaObserver: Sendable {
    /// Called when a replica submits a write to the log.
    func wrote(_ write: ReplicaWrite)
    /// Called with the receipts of each log sync.
    func synced(_ receipts: [StorageReceipt])
    /// Called when a group that the node has left is durably removed from the log.
    func forgot(_ group: GroupID)
    /// Called when a replica passes committed entries to its store.
    func delivered(_ entries: [LogEntry], of group: GroupID)
    /// Called after a replica has processed a batch of inputs.
    func stepped(_ status: RaftStatus)
}
