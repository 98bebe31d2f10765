/// Measures suggestions on questions whose right article is known.
package struct Evaluation: Equatable, Sendable {
    /// The result for one question.
    package struct Outcome: Equatable, Sendable {
        package let hasArticle: Bool
        /// The right article's place among the suggestions, from 1. 0 if it is not among them.
        package let place: Int
        /// True if the question got any suggestion.
        package let isOffered: Bool

        package init(hasArticle: Bool, place: Int, isOffered: Bool) {
            (self.hasArticle, self.place, self.isOffered) = (hasArticle, place, isOffered)
        }
    }

    private let outcomes: [Outcome]

    package init(_ outcomes: [Outcome]) { self.outcomes = outcomes }

    package var questionCount: Int { outcomes.count }
    package var answerableCount: Int { outcomes.count(where: \.hasArticle) }

    /// Of the questions that have an article, the percentage with it among the first `places`.
    package func percent(among places: Int) -> Double {
        Self.percent(outcomes.count { (1...places).contains($0.place) }, of: answerableCount)
    }

    /// Of the questions that have no article, the percentage that got a suggestion anyway.
    package var percentOfferedInVain: Double {
        let offered = outcomes.count { !$0.hasArticle && $0.isOffered }
        return Self.percent(offered, of: questionCount - answerableCount)
    }

    /// A percentage with one decimal. 0 if `whole` is 0.
    package static func percent(_ part: Int, of whole: Int) -> Double {
        whole == 0 ? 0 : (Double(part) * 1_000 / Double(whole)).rounded() / 10
    }
}
