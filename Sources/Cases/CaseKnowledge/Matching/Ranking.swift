/// The articles that match a question best, and the confidence in the first.
package struct Ranking: Equatable, Sendable {
    package struct Match: Equatable, Sendable {
        /// The article's position among the scores.
        package let article: Int
        /// From 0 to 1,000.
        package let score: Int
    }

    /// The best article first. Of two with the same score, the earlier one comes first.
    package let matches: [Match]
    /// The best score minus the second best, in thousandths.
    package let lead: Int

    /// - Parameters:
    ///   - scores: one cosine for each article.
    ///   - limit: the most matches to keep.
    package init(scores: [Float], limit: Int) {
        let order = scores.indices.filter { scores[$0] > 0 }.sorted { scores[$0] > scores[$1] }
        let best = order.map { Match(article: $0, score: Int(min(scores[$0], 1) * 1_000)) }
        matches = Array(best.prefix(limit))
        lead = (best.first?.score ?? 0) - (best.dropFirst().first?.score ?? 0)
    }
}
