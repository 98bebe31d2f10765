import Primitives

// A case keeps a summary of what AI agents and articles did for it. The summary holds no word of
// the customer's, and the reports count its marks without reading any history.

extension CaseRecord {
    /// Updates `assistance` after a command's events have been applied.
    mutating func trackAssistance(_ events: [CaseEvent], by actor: Actor, action: ActionName) {
        var escalation: Escalation?
        var wasLive = false
        for event in events {
            switch event {
            case .created(let new) where new.offer?.offered.isEmpty == true:
                changeAssistance { $0.lacksArticle = true }
            case .commentAdded(let message, _):
                guard let use = message.articles else { continue }
                changeAssistance { $0.record(use, by: actor.role) }
            case .escalated(let made): escalation = made
            case .statusChanged(let from, _, _, _): wasLive = from.isLive
            default: break
            }
        }
        guard status != .deleted else { return }
        if assigneeRole == .aiAgent, status.isLive {
            guard assistance?.outcome != .working else { return }
            return changeAssistance { ($0.outcome, $0.handOver) = (.working, nil) }
        }
        if action == .acceptSolution, wasLive, answers == 0 {
            return changeAssistance { ($0.outcome, $0.handOver) = (.resolved, nil) }
        }
        // An AI agent may escalate a new case without ever owning it.
        let isDeclined = escalation != nil && actor.role == .aiAgent || escalation?.cause != nil
        guard assistance?.outcome == .working || isDeclined else { return }
        guard status.isLive || actor.role != .requester else {
            return changeAssistance { $0.outcome = .ended }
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
        case .noReply: self = .timeout
        case .rejectSolution: self = .rejected
        case .release, .decline: self = .unavailable
        default: self = role.isPerson ? .takenOver : .other
        }
    }
}

extension Assistance {
    fileprivate mutating func record(_ use: ArticleUse, by role: Role) {
        func add(_ articles: [ArticleReference], to ids: inout [String]) {
            for article in articles {
                ids.removeAll { $0.hasSameBytes(as: article.slug) }
                ids = (ids + [article.slug]).suffix(CaseLimits.articlesMax)
            }
        }
        let quoted = use.article.map { [$0] } ?? []
        if role.isPerson {
            add(quoted, to: &inserted)
            lacksArticle = lacksArticle || quoted.isEmpty && use.scoring != nil
        } else {
            add(use.offered + quoted, to: &offered)
            if role == .intake { outcome = .acknowledged }
        }
    }
}
