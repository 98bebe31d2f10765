import Primitives

// A case keeps a summary of what AI agents and articles did for it. The summary holds no word of
// the customer's, and the reports count its marks without reading any history.

extension CaseRecord {
    /// Updates `assistance` after a command's events have been applied.
    mutating func trackAssistance(_ events: [CaseEvent], by actor: Actor, action: ActionName) {
        var escalation: Escalation?
        for event in events {
            switch event {
            case .commentAdded(let message, _):
                guard let use = message.articles else { continue }
                changeAssistance { $0.record(use, by: actor.role) }
            case .escalated(let made): escalation = made
            default: break
            }
        }
        guard status != .deleted else { return }
        if ownerRole == .aiAgent, status.isLive {
            guard assistance?.outcome != .working else { return }
            return changeAssistance { ($0.outcome, $0.handOver) = (.working, nil) }
        }
        // An AI agent may escalate a new case without ever owning it.
        let isDeclined = escalation != nil && actor.role == .aiAgent || escalation?.cause != nil
        guard assistance?.outcome == .working || isDeclined else { return }
        guard status.isLive || actor.role != .requester else {
            return changeAssistance { $0.outcome = action == .acceptSolution ? .resolved : .ended }
        }
        let reason = escalation?.cause ?? HandOverReason(action, by: actor.role)
        changeAssistance { ($0.outcome, $0.handOver) = (.handedOver, reason) }
    }

    private mutating func changeAssistance(_ change: (inout Assistance) -> Void) {
        var changed = assistance ?? Assistance()
        change(&changed)
        assistance = changed
    }
}

extension HandOverReason {
    /// The reason for a hand-over that gave none.
    fileprivate init(_ action: ActionName, by role: Role) {
        switch action {
        case .noAnswer: self = .silence
        case .rejectSolution: self = .rejected
        case .release, .decline: self = .unavailable
        case .deliveryFailed: self = .undelivered
        default: self = role.isPerson ? .takenOver : .other
        }
    }
}

extension Assistance {
    fileprivate mutating func record(_ use: ArticleUse, by role: Role) {
        func add(to ids: inout [String]) {
            guard let id = use.article?.id else { return }
            ids.removeAll { $0.hasSameBytes(as: id) }
            ids = (ids + [id]).suffix(CaseLimits.articlesMax)
        }
        guard role.isPerson else { return add(to: &quoted) }
        // A greeting may come before the reply that has the article, so that one replaces it.
        let isFirst = inserted.isEmpty && (choice == nil || use.article != nil)
        add(to: &inserted)
        guard isFirst else { return }
        let isBest = use.suggested.first.hasSameBytes(as: use.article?.id)
        choice = use.scoring.map {
            ArticleChoice(
                pick: use.article == nil ? .nothing : isBest ? .best : .another,
                scoring: $0,
                leadThousandths: use.suggested.isEmpty ? nil : use.leadThousandths
            )
        }
    }
}
