import Primitives

// No list of work shows the case of an AI agent, so a timer runs for as long as one owns it: first
// for its message, then for the customer's. A timer that fires gives the case to people. For the
// built-in AI agent, the timers are also its list of work.

extension CaseLimits {
    /// The longest time that the built-in AI agent may be given for a message.
    package static let assistantTimeMax = TimeSpan.seconds(60)
    /// The silence after which an AI agent's case goes to people. An AI agent with an account of its
    /// own has the same time for each message.
    package static let assistantNoReplyTimeout = TimeSpan.seconds(120)
}

extension CaseRecord {
    /// True if the built-in AI agent must answer the case or escalate it.
    package var awaitsAssistant: Bool {
        assignee == .assistant && assistant?.dueAt != nil && assistant?.awaitsCustomer == false
    }

    /// The latest deadline that an AI agent's case can have. The margin covers a shard's clock that
    /// is ahead of the node's.
    package static func assistantHorizon(at now: Timestamp) -> Timestamp {
        now + CaseLimits.assistantNoReplyTimeout + .seconds(10)
    }

    /// The reason for which the timer takes the case from its AI agent.
    var timerHandOver: HandOverReason {
        if isUrgentChat { return .urgent }
        // A caller has hung up, so neither side owes a message.
        if calls != nil, !hasAIAnswer { return .other }
        return assistant?.awaitsCustomer == false ? .timeout : .noReply
    }

    private var isUrgentChat: Bool { priority == .urgent && isLiveChat }

    /// Starts, moves or stops the timer of an AI agent's case after a command's events.
    mutating func setAssistantTurn(after events: [CaseEvent], by actor: Actor, at: Timestamp) {
        guard status != .deleted else { return }
        guard assigneeRole == .aiAgent, status == .open || status == .pending else {
            if assistant?.dueAt != nil { assistant?.dueAt = nil }
            return
        }
        // Only a person's reply ends the customer's wait, so the SLA runs meanwhile.
        if answers == 0 { waitsSince = waitsSince ?? at }
        // An AI agent that takes the case does not inherit the turn of an earlier one.
        let goesOn = assignee == .assistant || assistant?.dueAt != nil || calls != nil
        var turn =
            (goesOn ? assistant : nil) ?? AssistantTurn(limit: CaseLimits.assistantNoReplyTimeout)
        // A second message from the same side does not postpone the deadline.
        for case .commentAdded in events where actor.role != .integration {
            if actor.id == assignee, !turn.awaitsCustomer || turn.dueAt == nil {
                (turn.awaitsCustomer, turn.hasSpoken) = (true, true)
                turn.dueAt = at + CaseLimits.assistantNoReplyTimeout
            } else if actor.id != assignee, actor.role != .system, turn.awaitsCustomer {
                (turn.awaitsCustomer, turn.dueAt) = (false, nil)
            }
        }
        if turn.dueAt == nil { (turn.awaitsCustomer, turn.dueAt) = (false, at + turn.limit) }
        if isUrgentChat { turn.dueAt = min(turn.dueAt ?? at, at) }
        // The caller is being served, and the call has a timer of its own.
        if isInCall, assignee != .assistant { (turn.dueAt, turn.hasSpoken) = (nil, true) }
        assistant = turn
    }
}

extension NewCase {
    /// True if the built-in AI agent has found articles for the acknowledgement.
    package var offersArticles: Bool { offer?.offered.isEmpty == false }

    /// The events with which the built-in AI agent takes the new chat, if it does. The dispatcher
    /// therefore never competes with it.
    var assistantEvents: [CaseEvent] {
        guard assistantLimit != nil else { return [] }
        return [
            .assigneeChanged(from: nil, to: .assistant, role: .aiAgent),
            .statusChanged(from: .new, to: .open, action: .assignToMe, reason: ""),
        ]
    }
}
