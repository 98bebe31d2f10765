import Primitives

// The built-in AI agent owns a case from its creation, so the dispatcher never competes with it.
// Whenever the case needs it, a timer runs. The timers are its list of work, and one that fires
// gives the case to people.

extension CaseLimits {
    /// The longest time that the built-in AI agent gets for a message. Emails get all of it, which
    /// outlasts a failover.
    package static let assistantTimeMax = TimeSpan.seconds(60)
}

extension CaseRecord {
    /// True if the built-in AI agent must answer the case or escalate it.
    package var awaitsAssistant: Bool {
        status == .open && assistant?.dueAt != nil && assistant?.awaitsChoice == false
    }

    /// The latest deadline that a case waiting for the built-in AI agent can have. The margin covers
    /// a shard's clock that is ahead of the node's.
    package static func assistantHorizon(at now: Timestamp) -> Timestamp {
        now + CaseLimits.assistantTimeMax + .seconds(10)
    }

    /// Starts or stops the built-in AI agent's timer after a command's events.
    mutating func setAssistantTurn(after events: [CaseEvent], by actor: Actor, at: Timestamp) {
        guard var turn = assistant, status != .deleted else { return }
        defer { assistant = turn }
        guard owner == .assistant, status == .open else {
            (turn.dueAt, turn.awaitsChoice) = (nil, false)
            return
        }
        var isNeeded = priority == .urgent || waitsSince != nil && !turn.awaitsChoice
        for event in events {
            switch event {
            case .commentAdded(let message, _) where actor.id == .assistant:
                // Titles are no answer, so a visitor who chooses none must not wait for days.
                turn.awaitsChoice = message.offersTitles
                turn.dueAt = turn.awaitsChoice ? at + CaseLimits.chatIdleTime : nil
                return
            case .noteAdded where actor.id == .assistant:
                // The AI agent notes that the last message needs no reply.
                (turn.dueAt, waitsSince) = (nil, nil)
                return
            case .commentAdded: isNeeded = isNeeded || actor.role != .system
            case .repliesUnseen: isNeeded = true
            default: break
            }
        }
        guard isNeeded, turn.dueAt == nil || turn.awaitsChoice else { return }
        (turn.dueAt, turn.awaitsChoice) = (at + turn.limit, false)
    }
}

extension CaseMessage {
    /// True for an AI agent's message that lists articles to choose from.
    package var offersTitles: Bool { articles?.offered.isEmpty == false }
}

extension NewCase {
    /// The events with which the built-in AI agent takes the new case, if it does.
    var assistantEvents: [CaseEvent] {
        guard assistantLimit != nil else { return [] }
        return [
            .ownerChanged(from: nil, to: .assistant, role: .aiAgent),
            .statusChanged(from: .new, to: .open, action: .assignToMe, reason: ""),
        ]
    }
}
