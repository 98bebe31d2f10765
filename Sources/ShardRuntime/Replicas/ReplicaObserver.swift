import ClusterPrimitives
import RaftCore
import ReplicaDriver

/// Hears what a node's replicas do, in its order: for a simulator, which holds it against their promises.
package protocol ReplicaObserver: Sendable {
    /// A replica gives something to its log.
    func wrote(_ write: ReplicaWrite)
    /// The log is durable that far.
    func synced(_ receipts: [StorageReceipt])
    /// The log has durably forgotten a group: the node has given it away.
    func forgot(_ group: GroupID)
    /// A replica gives committed entries to its store.
    func delivered(_ entries: [Entry], of group: GroupID)
    /// A replica has taken all that had gathered for it.
    func stepped(_ status: RaftStatus)
}
