import ClusterPrimitives

extension HelpReason {
    /// Of a promise that is broken.
    package init(late goal: ServiceGoal) {
        switch goal {
        case .answer: self = .answerLate
        case .solution: self = .solutionLate
        }
    }

    private static let labels = Labels<HelpReason>()

    /// `answer-late`, `solution-late`, `urgent`.
    package var label: String { Self.labels[self] }
}

extension CaseRecord {
    /// The calls that nobody has heeded yet, in the order in which they came.
    package var openHelpCalls: [HelpCall] { status.isLive ? helpCalls.filter { !$0.isOver } : [] }

    /// Since when it calls for help; nil while it doesn't.
    package var needsHelpSince: Timestamp? { openHelpCalls.map(\.since).min() }

    /// Ends calls: all of them, or those of a reason.
    mutating func endHelpCalls(_ reason: HelpReason? = nil) {
        for place in helpCalls.indices where reason == nil || helpCalls[place].reason == reason {
            helpCalls[place].isOver = true
        }
    }

    /// Drops calls whose reason is gone: what was promised is done, or the case is urgent no more.
    mutating func dropHelpCalls(under rules: ClusterVersion) {
        guard !helpCalls.isEmpty, status != .deleted else { return }
        // A solved case remembers that it has called, or a thank-you would alarm the supervisors again. "It does not work" does.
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
