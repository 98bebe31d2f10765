import CaseModel

extension RandomValues {
    mutating func handOver() -> HandOverReason { pick(HandOverReason.allCases) }

    mutating func articleUse() -> ArticleUse {
        ArticleUse(
            article: maybe { $0.articleReference() },
            offered: list { $0.articleReference() },
            suggested: list { $0.text() },
            leadThousandths: UInt32(below(1_001)),
            scoring: maybe { $0.pick(Scoring.allCases) }
        )
    }

    mutating func assistance() -> Assistance {
        let choice = ArticleChoice(
            pick: pick(ArticleChoice.Pick.allCases),
            scoring: pick(Scoring.allCases),
            leadThousandths: maybe { UInt32($0.below(1_001)) }
        )
        return Assistance(
            outcome: maybe { $0.pick(Assistance.Outcome.allCases) },
            handOver: maybe { $0.handOver() },
            quoted: list { $0.text() },
            inserted: list { $0.text() },
            choice: flag() ? choice : nil
        )
    }

    private mutating func articleReference() -> ArticleReference {
        ArticleReference(id: text(), title: text(), version: number())
    }
}
