import Primitives

// An offer of a chat rings: the agent must accept it before a deadline, or the next one gets it.

extension CaseLimits {
    /// How long a live chat rings after its first line or a hand-over. Few visitors wait longer, so
    /// it is then assigned as an email is.
    package static let chatRingTime = TimeSpan.seconds(120)
    /// How long a live chat rings at an agent whom a colleague has chosen. Half of `chatRingTime`
    /// is then left for the others.
    package static let chatTransferTime = TimeSpan.seconds(60)
    /// A live chat without a line for this long has no visitor who waits.
    package static let chatIdleTime = TimeSpan.seconds(600)
}

extension CaseRecord {
    /// True while the case is offered to an agent who must accept it before a deadline.
    package var isRinging: Bool { status == .assigned && nextTimerAt != nil }

    /// True for a chat that another system has handed in, until that reports its end.
    package var isExternalChat: Bool {
        channel == .chat && chat == nil && !hasChatEnded && !channelInfo.saysEnded
    }

    /// Returns `ringsUntil` for a live chat that waits for an agent after `action`.
    func ringsUntil(after action: ActionName, at: Timestamp) -> Timestamp? {
        guard isLiveChat else { return nil }
        let isLively = (lastMessage?.createdAt ?? createdAt) + CaseLimits.chatIdleTime > at
        switch action {
        case .create, .transferToQueue, .transferToAgent, .reassign, .escalate, .release:
            return isLively ? at + CaseLimits.chatRingTime : ringsUntil
        case .noReply where assistant != nil, .rejectSolution where assistant != nil:
            return isLively ? at + CaseLimits.chatRingTime : ringsUntil
        default: return ringsUntil
        }
    }

    mutating func setRingTime(after action: ActionName, at: Timestamp) {
        let waits = status == .new || status == .escalated || status == .assigned
        ringsUntil = waits ? ringsUntil(after: action, at: at) : nil
    }
}

extension CommandContext {
    /// The time by which the agent must accept the case that this command assigns. Nil if the case
    /// is simply assigned.
    var offerDeadline: Timestamp? {
        let acceptTimeout = command.assignment?.acceptTimeout
        guard record.chat == nil else {
            guard let end = record.ringsUntil(after: command.action.name, at: at), end > at,
                let agent = command.action.agent, agent.role.isPerson, agent.id != actor.id
            else { return nil }
            // The last agent gets the whole time too, so that no chat rings for only a moment.
            return at + (acceptTimeout ?? CaseLimits.chatTransferTime)
        }
        return isVisitorWaitingElsewhere ? acceptTimeout.map { at + $0 } : nil
    }

    /// True for an untouched chat that another system has handed in, until that reports its end or
    /// the time to ring is over.
    private var isVisitorWaitingElsewhere: Bool {
        guard record.firstWorker == nil, record.queuedAt + CaseLimits.chatRingTime > at
        else { return false }
        return record.isExternalChat
    }
}
