import Primitives

extension CaseLimits {
    /// The maximum number of articles that one reply records as suggested, and as offered.
    package static let suggestionsMax = RequestLimits.suggestionsMax
    /// The maximum number of articles that a case counts as offered, and as inserted.
    package static let articlesMax = 8
}

extension ArticleUse {
    /// The part that the customer may read, if there is one. An article without a title was not
    /// public, so that even its ID stays with staff.
    var forRequester: ArticleUse? {
        func shown(_ article: ArticleReference) -> ArticleReference? {
            article.title.isEmpty ? nil : ArticleReference(slug: article.slug, title: article.title)
        }
        let use = ArticleUse(article: article.flatMap(shown), offered: offered.compactMap(shown))
        return use == ArticleUse() ? nil : use
    }
}

extension ContentCheck {
    static func articles(_ use: ArticleUse) throws(CaseRefusal) {
        try count(use.offered.count, "articles.offered", CaseLimits.suggestionsMax)
        try count(use.suggested.count, "articles.suggested", CaseLimits.suggestionsMax)
        for id in use.suggested { try name(id, "articles.suggested") }
        for article in use.offered + (use.article.map { [$0] } ?? []) {
            try name(article.slug, "articles.slug")
            try size(article.title, "articles.title", CaseLimits.titleBytesMax)
        }
    }
}

extension CaseCommand {
    /// Puts the command's articles into staff's public message, and an AI agent's reason into its
    /// escalation.
    func recordingAssistance(in events: [CaseEvent]) -> [CaseEvent] {
        guard articles != nil || handOver != nil else { return events }
        return events.map { event in
            switch event {
            case .commentAdded(var message, false) where actor.role.isStaff:
                message.articles = articles
                return .commentAdded(message, byThirdParty: false)
            case .escalated(var escalation) where actor.role == .aiAgent || actor.role == .system:
                escalation.cause = handOver ?? escalation.cause
                return .escalated(escalation)
            default: return event
            }
        }
    }
}
