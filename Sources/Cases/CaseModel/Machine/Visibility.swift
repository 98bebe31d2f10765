import Primitives

extension CaseMachine {
    /// Whether `actor` may read the case. `redactedForRequester` decides which parts a requester
    /// sees.
    ///
    /// Requesters see their own cases, unless withdrawn. An unverified case opens only to its chat
    /// and to our emails about it. Agents see their teams' cases, cases that they own or can take
    /// back, cases escalated to their teams, and new cases also addressed to their teams. AI agents
    /// see their queues' cases, and reviewers and integrations their teams' cases. Admins see none.
    ///
    /// Supervisors see all cases, and are the only users who see deleted or erased ones. The system
    /// and intake also see all cases, but only to make decisions.
    package static func maySee(_ actor: Actor, _ record: CaseRecord) -> Bool {
        guard !actor.isVisitor || record.isLiveChat else { return false }
        return maySee(
            actor,
            record.id,
            status: record.status,
            isWithdrawn: record.isWithdrawn,
            isUnverified: record.isUnverified,
            requester: record.requester.identity,
            assignee: record.assignee,
            queue: record.queue,
            team: record.team,
            handedUpTo: record.escalation?.target,
            alsoFor: record.alsoFor,
            movedBy: record.moved?.by
        )
    }

    /// Checks visibility from individual fields, for callers that have no `CaseRecord`.
    package static func maySee(
        _ actor: Actor,
        _ id: CaseID,
        status: CaseStatus,
        isWithdrawn: Bool,
        isUnverified: Bool,
        requester: UserID,
        assignee: UserID?,
        queue: QueueID,
        team: TeamID,
        handedUpTo target: EscalationTarget?,
        alsoFor: [QueueRef],
        movedBy mover: UserID?
    ) -> Bool {
        guard actor.onlyCase == nil || actor.onlyCase == id else { return false }
        let seesTrash = [.supervisor, .system, .intake].contains(actor.role)
        guard status != .deleted || seesTrash else { return false }
        switch actor.role {
        case .requester where actor.via != nil: return actor.answers(to: requester)
        case .requester where isUnverified:
            // A visitor never answers to the address that they typed, or a merge would take their
            // lines for its assignee's.
            if actor.isVisitor { return !isWithdrawn && actor.onlyCase == id }
            let isThisCase = actor.onlyCase == id || actor.answersOurEmail
            return !isWithdrawn && isThisCase && actor.answers(to: requester)
        case .requester: return !isWithdrawn && actor.answers(to: requester)
        case .agent:
            if actor.teams.contains(team) || assignee == actor.id || mover == actor.id {
                return true
            }
            if alsoFor.contains(where: { actor.teams.contains($0.team) }) { return true }
            guard case .team(let team) = target else { return false }
            return actor.teams.contains(team)
        case .reviewer: return actor.teams.contains(team)
        case .integration: return actor.covers(team)
        case .aiAgent: return actor.queues.contains(queue)
        case .supervisor, .system, .intake: return true
        case .admin: return false
        }
    }

    /// Returns the refusal for an actor who may not see the case. Requesters do not learn that it
    /// exists. Staff learn which team has it, so that they can ask that team.
    static func invisibility(
        of actor: Actor,
        to record: CaseRecord,
        _ action: ActionName
    ) -> CaseRefusal {
        switch actor.role {
        case .agent where record.status == .deleted, .aiAgent where record.status == .deleted,
            .reviewer where record.status == .deleted, .integration where record.status == .deleted:
            .notFound
        case .agent, .aiAgent, .reviewer, .integration: .wrongTeam(team: record.team)
        case .requester, .supervisor, .system, .intake: .notFound
        case .admin: .wrongRole(action: action, role: .admin)
        }
    }
}
