import Primitives

extension AlertReason {
    /// Creates the reason for alerting supervisors when the deadline for `goal` is missed.
    package init(late goal: ServiceGoal) {
        switch goal {
        case .answer: self = .responseOverdue
        case .solution: self = .resolutionOverdue
        }
    }
}

extension CaseRecord {
    /// The case's alerts to supervisors that have not been handled yet, oldest first.
    package var openAlerts: [SupervisorAlertRecord] {
        guard status != .deleted else { return [] }
        // A trigger also alerts after the end, as for a bad rating.
        return alerts.filter { !$0.isOver && (status.isLive || $0.reason == .trigger) }
    }

    /// The time of the oldest unhandled alert to supervisors, or nil if there is none.
    package var alertedSince: Timestamp? { openAlerts.map(\.since).min() }

    /// Ends the supervisor alerts that have the given reason, or all of them if `reason` is nil.
    mutating func endAlerts(_ reason: AlertReason? = nil) {
        for index in alerts.indices where reason == nil || alerts[index].reason == reason {
            alerts[index].isOver = true
        }
    }

    /// Removes supervisor alerts that no longer apply, because the overdue work is done or the case
    /// is no longer urgent.
    mutating func dropAlerts() {
        guard !alerts.isEmpty, status != .deleted else { return }
        // When an urgent case is resolved, mark its supervisor alert as ended instead of removing
        // it. The ended alert prevents a second alert if the customer reopens the case just to say
        // thanks. Rejecting the solution still causes a new alert.
        let remembers = status == .resolved && priority == .urgent
        if remembers { endAlerts(.urgent) }
        alerts.removeAll { [status, priority, answerClock, solutionClock] call in
            switch call.reason {
            case .urgent where remembers: false
            case .trigger: call.isOver
            case _ where !status.isLive: true
            case .responseOverdue: answerClock?.stage != .late
            case .resolutionOverdue: solutionClock?.stage != .late
            case .urgent: priority != .urgent
            }
        }
    }
}
