import CaseModel
import ClusterPrimitives

extension CaseOutline {

    /// Whether an actor sees the case where it stands so.
    package func isVisible(to actor: Actor, as id: CaseID) -> Bool {
        CaseMachine.maySee(
            actor,
            id,
            status: status,
            isWithdrawn: isWithdrawn,
            requester: requester,
            owner: owner,
            queue: queue,
            team: team,
            handedUpTo: escalationTarget,
            alsoFor: alsoFor,
            movedBy: movedBy
        )
    }
}

extension FeedItem {
    /// Reads the item from a row's head and names.
    init(_ head: AuditEntry, _ names: CustomerNames, position: UInt64) {
        self.init(
            position: position,
            at: head.at,
            caseID: head.caseID,
            version: head.version,
            action: head.action,
            by: head.role == .requester ? names.actor ?? PrincipalID("") : head.actor,
            role: head.role,
            firstEntry: head.firstEntry,
            entryCount: head.entryCount,
            publicEntryCount: head.publicEntryCount,
            before: head.before,
            after: head.after,
            dueAt: head.dueAt
        )
        before?.requester = names.former ?? names.requester
        after.requester = names.requester
    }

    /// What an actor learns of it.
    package func view(for actor: Actor) -> FeedView {
        if after.isVisible(to: actor, as: caseID) {
            return actor.role == .requester && publicEntryCount == 0 ? .hidden : .changed
        }
        if let before, before.isVisible(to: actor, as: caseID) { return .gone }
        return .hidden
    }
}

/// What an actor learns of a feed item.
package enum FeedView: Hashable, Sendable {
    /// The case changed, and the actor sees it.
    case changed
    /// The case left what the actor sees: forget it.
    case gone
    /// Nothing.
    case hidden
}
