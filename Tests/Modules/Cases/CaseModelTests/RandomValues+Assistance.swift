import CaseModel

extension RandomValues {
    mutating func handOver() -> HandOverReason { pick(HandOverReason.allCases) }

    mutating func articleUse() -> ArticleUse {
        ArticleUse(
            article: maybe { $0.articleReference() },
            offered: list { $0.articleReference() },
            suggested: list { $0.text() },
            scoring: maybe { $0.pick(Scoring.allCases) }
        )
    }

    mutating func assistance() -> Assistance {
        Assistance(
            outcome: maybe { $0.pick(Assistance.Outcome.allCases) },
            handOver: maybe { $0.handOver() },
            offered: list { $0.text() },
            inserted: list { $0.text() },
            lacksArticle: flag()
        )
    }

    private mutating func articleReference() -> ArticleReference {
        ArticleReference(slug: text(), title: text(), version: number())
    }
}
