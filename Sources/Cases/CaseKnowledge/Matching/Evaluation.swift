/// Measures suggestions on questions whose right article is known.
package struct Evaluation: Equatable, Sendable {
    /// The result for one question.
    package struct Outcome: Equatable, Sendable {
        package let hasArticle: Bool
        /// The right article's place among the suggestions, from 1. 0 if it is not among them.
        package let place: Int
        /// In thousandths.
        package let lead: Int

        package init(hasArticle: Bool, place: Int, lead: Int) {
            (self.hasArticle, self.place, self.lead) = (hasArticle, place, lead)
        }
    }

    /// The answers that one threshold would give.
    package struct Row: Equatable, Sendable {
        /// In thousandths.
        package let threshold: Int
        /// The number of questions whose lead reaches the threshold.
        package let answered: Int
        /// The number of those that got their own article.
        package let right: Int
    }

    private let outcomes: [Outcome]

    package init(_ outcomes: [Outcome]) { self.outcomes = outcomes }

    package var questionCount: Int { outcomes.count }
    package var answerableCount: Int { outcomes.count(where: \.hasArticle) }

    /// Of the questions that have an article, the percentage with it among the first `places`.
    package func percent(among places: Int) -> Double {
        Self.percent(outcomes.count { (1...places).contains($0.place) }, of: answerableCount)
    }

    package func row(at threshold: Int) -> Row {
        let answered = outcomes.filter { $0.lead >= threshold }
        let right = answered.count { $0.place == 1 }
        return Row(threshold: threshold, answered: answered.count, right: right)
    }

    /// The rows from 0.05 to 0.50, and that of the threshold in use.
    package func table(with current: Int) -> [Row] {
        Set([50, 100, 150, 200, 250, 300, 400, 500, current]).sorted().map(row)
    }

    /// A percentage with one decimal. 0 if `whole` is 0.
    package static func percent(_ part: Int, of whole: Int) -> Double {
        whole == 0 ? 0 : (Double(part) * 1_000 / Double(whole)).rounded() / 10
    }
}
