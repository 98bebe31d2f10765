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
    /// Beside a clear match, the others need this score.
    private static let (clearScore, scoreBesideClearMin): (Float, Float) = (0.5, 0.2)
    /// An article is related if it has this share of a content word's pieces, as with a typing error.
    private static let wordShareMin: Float = 0.2
    private static let guessScoreMin: Float = 0.06

    /// The best article first. Of two with the same score, the earlier one comes first.
    package let matches: [Match]
    /// The best score minus that of its strongest rival, in thousandths, at most 1,000. The rivals
    /// are the second article and the `MissingArticle`. It is 0 if the question was not read to its
    /// end.
    package let lead: Int

    /// - Parameters:
    ///   - question: any text.
    ///   - matcher: scores the articles that the reader may see.
    ///   - vectors: those of `Embedding.texts(of: question)`, and one for each article.
    ///   - limit: the most matches to keep.
    ///   - guesses: true also keeps articles that share only fillers with the question, such as
    ///     "how can I". Now and then one is right. It does not change the lead.
    package init(
        _ question: Question,
        by matcher: Matcher,
        vectors: (question: [[Float]], articles: [[Float]])? = nil,
        limit: Int,
        guesses: Bool = true
    ) {
        let rows = matcher.scoresOfPassages(of: question)
        let pieces = matcher.highest(of: rows)
        let scores =
            vectors.map { Embedding.mix(pieces, question: $0.question, articles: $0.articles) }
            ?? pieces
        let order = scores.indices.filter { scores[$0] > 0 }.sorted { scores[$0] > scores[$1] }
        guard let first = order.first else {
            (matches, lead) = ([], 0)
            return
        }
        let (best, words) = (scores[first], ContentWords(question))
        let cut = words.all.map { Pieces([$0[...]]) }
        func cosines(_ article: Int) -> [Float]? {
            vectors.map { all in all.question.map { Embedding.product($0, all.articles[article]) } }
        }
        func isRelated(_ article: Int) -> Bool {
            cut.isEmpty || cosines(article)?.contains { $0 >= Embedding.cosineMin } == true
                || matcher.shares(of: cut, in: article).contains { $0 >= Self.wordShareMin }
        }
        let scoreMin = best >= Self.clearScore ? Self.scoreBesideClearMin : best * Self.shareMin
        matches = order.prefix(limit).filter { scores[$0] >= scoreMin }
            .filter { guesses && scores[$0] >= Self.guessScoreMin || isRelated($0) }
            .map { Match(article: $0, score: Int(min(scores[$0], 1) * 1_000)) }
        let missing = MissingArticle(
            beside: best,
            among: scores.count,
            words: words,
            shares: matcher.shares(of: cut, in: first),
            pieces: rows.map { $0[first] },
            cosines: cosines(first)
        )
        let rival = max(order.dropFirst().first.map { scores[$0] } ?? 0, missing.score)
        lead = question.isWhole && isRelated(first) ? Int(min(max(0, best - rival), 1) * 1_000) : 0
    }
}
