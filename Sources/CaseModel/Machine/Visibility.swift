import ClusterPrimitives

extension CaseMachine {
    /// Whether `actor` may read the case at all; what of it, `redactedForRequester` says.
    ///
    /// A requester sees its own; an agent those of its teams, those it owns, those that it can take back, those handed up to one of its
    /// teams and new ones that were sent to it as well; an AI agent those of its queues; a reviewer those of its teams; a supervisor all. Who manages
    /// the cluster sees none. The system and the channels see all: they decide, and show nobody. What is in the bin, or was
    /// erased, is for supervisors; what a requester withdrew is not on their page any more.
    package static func maySee(_ actor: Actor, _ record: CaseRecord) -> Bool {
        maySee(
            actor,
            record.id,
            status: record.status,
            isWithdrawn: record.isWithdrawn,
            requester: record.requester.principal,
            owner: record.owner,
            queue: record.queue,
            team: record.team,
            handedUpTo: record.escalation?.target,
            alsoFor: record.alsoFor,
            movedBy: record.moved?.by
        )
    }

    /// The same by what decides it, for those who have no record.
    package static func maySee(
        _ actor: Actor,
        _ id: CaseID,
        status: CaseStatus,
        isWithdrawn: Bool,
        requester: PrincipalID,
        owner: PrincipalID?,
        queue: QueueID,
        team: TeamID,
        handedUpTo target: EscalationTarget?,
        alsoFor: [QueueFacts],
        movedBy mover: PrincipalID?
    ) -> Bool {
        guard actor.onlyCase == nil || actor.onlyCase == id else { return false }
        let seesTheBin = [.supervisor, .system, .intake].contains(actor.role)
        guard status != .deleted || seesTheBin else { return false }
        switch actor.role {
        case .requester: return !isWithdrawn && actor.answers(to: requester)
        case .agent:
            if actor.teams.contains(team) || owner == actor.id || mover == actor.id {
                return true
            }
            if alsoFor.contains(where: { actor.teams.contains($0.team) }) { return true }
            guard case .team(let team) = target else { return false }
            return actor.teams.contains(team)
        case .reviewer: return actor.teams.contains(team)
        case .aiAgent: return actor.queues.contains(queue)
        case .supervisor, .system, .intake: return true
        case .admin: return false
        }
    }

    /// Why somebody who may not see a case gets nothing. A requester doesn't even learn that it exists;
    /// staff learn whose it is, so that they can ask there.
    static func blindness(
        of actor: Actor,
        to record: CaseRecord,
        _ action: ActionName
    ) -> CaseRefusal {
        switch actor.role {
        case .agent where record.status == .deleted, .aiAgent where record.status == .deleted,
            .reviewer where record.status == .deleted:
            .notFound
        case .agent, .aiAgent, .reviewer: .wrongTeam(team: record.team)
        case .requester, .supervisor, .system, .intake: .notFound
        case .admin: .wrongRole(action: action, role: .admin)
        }
    }
}
