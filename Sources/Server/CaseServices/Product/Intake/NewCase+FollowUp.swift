import CaseDirectory
import CaseModel
import Primitives

extension NewCase {
    /// Makes this case a follow-up of `ended`, in its queue and for its agent. If the customer is the
    /// same, it has its tags and fields too.
    ///
    /// If the queue has been removed, the case keeps its own. An agent who has left the team does not
    /// get it, and a live chat goes only to one who is available.
    mutating func follow(_ ended: CaseRecord, _ state: SystemState) {
        links = [CaseLinkRecord(kind: .followUpOf, other: ended.id)]
        let names = [requester.identity] + state.requesters(named: requester.identity.rawValue)
        if names.contains(ended.requester.identity) || requester == ended.requesterOfNewCase {
            // The tag `automatic` describes the first message, and would silence the triggers.
            let kept = ended.tags.filter { $0 != "automatic" }
            (tags, fields) = (Array((tags + kept).prefix(CaseLimits.tagsMax)), ended.fields)
        }
        if let former = state.queueRef(ended.queue) { (queue, alsoFor) = (former, []) }
        guard let assignee = ended.assignee, let agent = state.agentInfo(assignee),
            agent.role.isPerson,
            agent.isAvailable || chatWidget.isEmpty
        else { return }
        let isOfTeam = agent.teams.contains(ended.team) || agent.teams.contains(queue.team)
        if isOfTeam || agent.role == .supervisor { formerAssignee = agent }
    }
}
