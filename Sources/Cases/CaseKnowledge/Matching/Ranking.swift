/// The articles that match a question best, and the confidence in the first.
package struct Ranking: Equatable, Sendable {
    package struct Match: Equatable, Sendable {
        /// The article's position among the scores.
        package let article: Int
        /// From 0 to 1,000.
        package let score: Int
    }

    /// An article with less than this share of the best score is not worth showing.
    private static let shareMin: Float = 0.2
    /// Among many articles, the second scores about this much by chance. With fewer than `rivalsMin`
    /// others, a share of it stands in for the missing ones: otherwise "exchange rate" would be a
    /// confident match for the only article, "Change the bulb".
    private static let chanceScore: Float = 0.1
    private static let rivalsMin = 8

    /// The best article first. Of two with the same score, the earlier one comes first.
    package let matches: [Match]
    /// The best score minus the second best, in thousandths, at most 1,000.
    package let lead: Int

    /// - Parameters:
    ///   - scores: a finite score for each article.
    ///   - limit: the most matches to keep.
    package init(scores: [Float], limit: Int) {
        let order = scores.indices.filter { scores[$0] > 0 }.sorted { scores[$0] > scores[$1] }
        let best = order.first.map { scores[$0] } ?? 0
        let second = order.dropFirst().first.map { scores[$0] } ?? 0
        matches = order.prefix(limit).filter { scores[$0] >= best * Self.shareMin }
            .map { Match(article: $0, score: Int(min(scores[$0], 1) * 1_000)) }
        let missing = max(0, Self.rivalsMin + 1 - scores.count)
        let chance = Self.chanceScore * Float(missing) / Float(Self.rivalsMin)
        lead = Int(min(max(0, best - max(second, chance)), 1) * 1_000)
    }
}
