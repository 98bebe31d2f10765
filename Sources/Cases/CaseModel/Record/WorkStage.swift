extension CaseRecord {
    /// Tells whose turn it is. Work lists group their cases by it.
    package var stage: WorkStage {
        switch status {
        case .new, .escalated: .unassigned
        case .assigned: isRinging ? .offered : .toAnswer
        case .open: waitsSince != nil || !isAnswered ? .toAnswer : .toFollowUp
        case .pending: .pending
        case .parked: .parked
        case .resolved, .closed, .archived, .deleted: .done
        }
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
        case .pending: [.pending]
        case .parked: [.parked]
        case .done: [.resolved, .closed, .archived, .deleted]
        }
    }
}
