import Primitives

/// A time at which the coordinator must act on a case.
package struct CaseTimer: Hashable, Sendable {
    /// The action to take. The raw values are stored, so never renumber them.
    package enum Kind: UInt8, CaseIterable, Sendable {
        /// Closes a resolved case that got no reply.
        case close = 1
        /// Resumes a parked case.
        case resume = 2
        /// Withdraws the case from an agent who was offered it and did not accept in time.
        case decline = 3
        /// Marks the reply deadline as near or missed.
        case answer = 4
        /// Marks the solution deadline as near or missed.
        case solution = 5
        /// Alerts supervisors to an urgent case.
        case urgent = 6
        /// Erases a case whose time in the trash has expired.
        case erase = 7
        /// Removes the customer's names from the change feed after the case has been erased.
        case forget = 8
        /// Reminds a customer who has not replied.
        case remind = 9
        /// Stops waiting for a customer who has not replied.
        case noReply = 10
        /// Ends the period in which a move to another queue can be undone.
        case settle = 11
        /// Emails the replies that a chat's visitor has not seen.
        case emailReplies = 12
        /// Ends the phone calls whose hangup was never reported.
        case call = 13
        /// Gives an AI agent's case to people.
        case assistant = 14
        /// Sends a scheduled reply.
        case sendReply = 15

        /// True if the due time depends on the queue's settings, which may change before the timer
        /// fires.
        package var isByQueue: Bool {
            switch self {
            case .answer, .solution, .remind, .noReply: true
            case .close, .resume, .decline, .urgent, .erase, .forget, .settle, .emailReplies, .call,
                .assistant, .sendReply:
                false
            }
        }
    }

    /// The due time.
    package var at: Timestamp
    package var kind: Kind

    package init(at: Timestamp, kind: Kind) {
        self.at = at
        self.kind = kind
    }

    /// Returns the action to perform on the case when this timer fires. Nil for timers that only do
    /// internal cleanup.
    package func action(on record: CaseRecord, asOf sweep: Timestamp) -> CaseAction? {
        switch kind {
        case .close: .closeByTimer(asOf: sweep)
        case .resume: .resume
        case .decline: .decline(reason: "")
        case .answer: .sla(.answer)
        case .solution: .sla(.solution)
        case .urgent: .supervisorAlert(.urgent)
        case .erase: .erase(reason: "It has been in the trash for 30 days.")
        case .forget, .settle: nil
        case .remind: .remind
        case .call: .reportCall(CallReport(event: .timeout, at: sweep))
        case .noReply, .assistant: .noReply
        case .emailReplies: .emailReplies
        case .sendReply: .sendNow(entry: 0)
        }
    }
}

extension CaseRecord {
    /// Returns the settings for an email that a timer's action sends. Nil if the message that it
    /// follows was written while the cluster sent no email, or was not itself an email.
    package func mailContext(for kind: CaseTimer.Kind, incarnation: UInt64) -> MailContext? {
        let domain = (kind == .emailReplies ? chat?.mailDomain : noReply?.mailDomain) ?? ""
        return domain.isEmpty ? nil : MailContext(domain: domain, incarnation: incarnation)
    }

    /// All timers of the case, computed from its fields. No other code decides when a timer is due.
    package var timers: [CaseTimer] {
        if status == .deleted {
            guard !isSuspended else { return [] }
            // An erased case never changes again, so `updatedAt` is the time of the erasure.
            return [
                eraseAt.map { CaseTimer(at: $0, kind: .erase) }
                    ?? CaseTimer(at: updatedAt + CaseLimits.erasureNoticeTime, kind: .forget)
            ]
        }
        let kind: CaseTimer.Kind =
            switch status {
            case .open, .parked, .pending: noReply == nil ? .resume : .noReply
            case .assigned: .decline
            default: .close
            }
        let isUrgent =
            status.isLive && priority == .urgent
            && !alerts.contains { $0.reason == .urgent }
        let times = [
            (nextTimerAt, kind), (answerClock?.nextAt, .answer), (solutionClock?.nextAt, .solution),
            (isUrgent ? queuedAt : nil, .urgent), (noReply?.remindAt, .remind),
            (moved?.standsAt, .settle), (chat?.emailAt, .emailReplies), (calls?.timeoutAt, .call),
            (assistant?.dueAt, .assistant), (replyDueAt, .sendReply),
        ]
        return times.compactMap { at, kind in at.map { CaseTimer(at: $0, kind: kind) } }
    }
}
