import Primitives

extension NewCase {
    /// True if the case continues one that has ended.
    package var isFollowUp: Bool { links.contains { $0.kind == .followUpOf } }

    /// The events that assign a follow-up to the agent who had the former case. Like any case that
    /// comes back to its assignee, it may exceed their case limit.
    func formerAssigneeEvents(at: Timestamp) -> [CaseEvent] {
        guard let agent = formerAssignee, spam == nil, assistantLimit == nil else { return [] }
        // A chat rings, so that it goes on to a colleague if the agent does not answer.
        let deadline = chatWidget.isEmpty ? nil : at + CaseLimits.chatTransferTime
        return [
            .assigneeChanged(from: nil, to: agent.id, role: agent.role),
            .statusChanged(from: .new, to: .assigned, action: .assign, reason: ""),
            .assignedFrom(.new, until: deadline),
        ]
    }
}
