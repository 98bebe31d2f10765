import Primitives
import RaftCore

/// Computes the leader's next step from the group's current membership towards the desired
/// membership.
///
/// New nodes join as learners. Once all future voters have caught up, one joint change promotes and
/// retires voters together. Unwanted nodes are removed last. Each step depends only on the current
/// configuration, so any leader can continue the move, and replicas are added before any are
/// removed.
package enum MembershipMove {
    /// Returns the next membership change to propose.
    /// - Parameters:
    ///   - status: The leader's status.
    ///   - voters: The desired voters. An empty list means that they are unknown, so nothing
    ///     changes.
    ///   - learners: The desired learners.
    /// - Returns: Nil if the membership is as desired, a new member is still catching up, or a
    ///   joint change is in progress.
    package static func next(
        _ status: RaftStatus,
        voters: [NodeID],
        learners: [NodeID]
    ) -> ConfigurationChange? {
        let now = status.configuration
        guard status.role == .leader, !now.isJoint, !voters.isEmpty else { return nil }
        let wanted = (voters + learners).sorted()
        if let newcomer = wanted.first(where: { !now.contains($0) }) {
            return single(.addLearner, newcomer)
        }
        let voting = now.voters.incoming.voters
        let promoted = voters.filter { !voting.contains($0) }.sorted()
        let retired = voting.filter { !voters.contains($0) }
        guard promoted.isEmpty && retired.isEmpty else {
            guard promoted.allSatisfy({ mayVote($0, status) }) else { return nil }
            return ConfigurationChange(
                transition: .jointAutoLeave,
                steps: promoted.map { .init(.addVoter, $0) }
                    + retired.map { .init(learners.contains($0) ? .addLearner : .remove, $0) }
            )
        }
        return now.learners.first { !wanted.contains($0) }.map { single(.remove, $0) }
    }

    /// Whether the node is active and caught up, so that making it a voter would not delay commits.
    package static func mayVote(_ node: NodeID, _ status: RaftStatus) -> Bool {
        status.isCaughtUp(node) == true
            && status.progress.contains { $0.id == node && $0.progress.recentActive }
    }

    private static func single(
        _ action: ConfigurationChange.Action,
        _ node: NodeID
    ) -> ConfigurationChange {
        ConfigurationChange(transition: .single, steps: [.init(action, node)])
    }
}
