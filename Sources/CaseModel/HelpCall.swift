import ClusterPrimitives

extension HelpReason {
    /// The reason for a missed service-level deadline.
    package init(late goal: ServiceGoal) {
        switch goal {
        case .answer: self = .answerLate
        case .solution: self = .solutionLate
        }
    }

    private static let labels = Labels<HelpReason>()

    /// The reason's label: `answer-late`, `solution-late` or `urgent`.
    package var label: String { Self.labels[self] }
}

extension CaseRecord {
    /// The help calls that have not been handled yet, oldest first.
    package var openHelpCalls: [HelpCall] { status.isLive ? helpCalls.filter { !$0.isOver } : [] }

    /// The time of the oldest open help call, or nil if there is none.
    package var needsHelpSince: Timestamp? { openHelpCalls.map(\.since).min() }

    /// Ends the help calls with the given reason, or all of them if `reason` is nil.
    mutating func endHelpCalls(_ reason: HelpReason? = nil) {
        for place in helpCalls.indices where reason == nil || helpCalls[place].reason == reason {
            helpCalls[place].isOver = true
        }
    }

    /// Removes help calls that no longer apply, because the overdue work is done or the case is no
    /// longer urgent.
    mutating func dropHelpCalls(under rules: ClusterVersion) {
        guard !helpCalls.isEmpty, status != .deleted else { return }
        // A resolved case keeps its ended urgent call, so that a thank-you does not alert
        // supervisors again. Rejecting the solution does alert them.
        let remembers = rules >= 2 && status == .resolved && priority == .urgent
        if remembers { endHelpCalls(.urgent) }
        helpCalls.removeAll { call in
            switch call.reason {
            case .urgent where remembers: false
            case _ where !status.isLive: true
            case .answerLate: answerClock?.stage != .late
            case .solutionLate: solutionClock?.stage != .late
            case .urgent: priority != .urgent
            }
        }
    }
}
