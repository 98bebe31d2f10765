extension CaseRecord {
    /// Tells whose turn it is. Work lists group their cases by it.
    package var stage: WorkStage {
        switch status {
        case .new, .escalated: .unassigned
        case .assigned: isRinging ? .offered : .toAnswer
        case .open where isCustomersTurnWithAIAgent: .pending
        case .open: waitsSince != nil || !isAnswered ? .toAnswer : .toFollowUp
        case .pending: .pending
        case .parked: .parked
        case .resolved, .closed, .archived, .deleted: .done
        }
    }

    /// An AI agent's case stays open after its reply, while its timer waits for the customer.
    private var isCustomersTurnWithAIAgent: Bool {
        assigneeRole == .aiAgent && assistant?.awaitsCustomer == true
    }
}

extension WorkStage {
    /// The statuses that a case at this stage can have.
    package var statuses: [CaseStatus] {
        switch self {
        case .unassigned: [.new, .escalated]
        case .toAnswer: [.assigned, .open]
        case .offered: [.assigned]
        case .toFollowUp: [.open]
        case .pending: [.open, .pending]
        case .parked: [.parked]
        case .done: [.resolved, .closed, .archived, .deleted]
        }
    }
}
