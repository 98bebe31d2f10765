import CaseDirectory
import CaseModel
import Primitives

extension NewCase {
    /// Makes this case a follow-up of `ended`, in its queue and for its agent.
    ///
    /// If the queue has been removed, the case keeps its own. An agent who has left the team does not
    /// get it, and a live chat goes only to one who is available.
    mutating func follow(_ ended: CaseRecord, _ state: SystemState) {
        links = [CaseLinkRecord(kind: .followUpOf, other: ended.id)]
        if let former = state.queueRef(ended.queue) { (queue, alsoFor) = (former, []) }
        guard let assignee = ended.assignee, let agent = state.agentInfo(assignee),
            agent.role.isPerson,
            agent.isAvailable || chatWidget.isEmpty
        else { return }
        let isOfTeam = agent.teams.contains(ended.team) || agent.teams.contains(queue.team)
        if isOfTeam || agent.role == .supervisor { formerAssignee = agent }
    }
}
