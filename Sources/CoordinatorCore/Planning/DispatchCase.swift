import CaseModel
import ClusterPrimitives

extension DispatchCase {
    /// Counts towards its owner's maximum.
    var isInHand: Bool { status == .assigned || status == .open }

    /// Is offered to somebody when its turn comes.
    var waits: Bool { status == .new || status == .escalated }
}
