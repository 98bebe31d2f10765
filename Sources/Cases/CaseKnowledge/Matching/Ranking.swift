/// The articles that are worth offering for a question. A greeting or a weak match has none.
package struct Ranking: Equatable, Sendable {
    package struct Match: Equatable, Sendable {
        /// The article's position among the scores.
        package let article: Int
        /// From 0 to 1,000.
        package let score: Int
    }

    /// An article with less than this share of the best score is not worth showing.
    private static let shareMin: Float = 0.3

    /// The best article first. Of two with the same score, the earlier one comes first.
    package let matches: [Match]

    /// - Parameters:
    ///   - question: any text.
    ///   - matcher: scores the articles that the reader may see.
    ///   - vectors: those of `Embedding.texts(of: question)`, and one for each article.
    ///   - limit: the most matches to keep.
    ///   - languages: keeps the articles that are in the reader's language.
    package init(
        _ question: Question,
        by matcher: Matcher,
        vectors: (question: [[Float]], articles: [[Float]])? = nil,
        limit: Int,
        languages: Languages? = nil
    ) {
        var scores = matcher.scores(for: question)
        if let vectors, question.namesTopic {
            scores = Embedding.mix(scores, question: vectors.question, articles: vectors.articles)
        }
        let found = scores.indices.filter { scores[$0] > 0 }
        let order = (languages?.choose(from: found) ?? found).sorted { scores[$0] > scores[$1] }
        matches = order.prefix(limit).filter { scores[$0] >= scores[order[0]] * Self.shareMin }
            .map { Match(article: $0, score: Int(min(scores[$0], 1) * 1_000)) }
    }
}

extension Ranking {
    /// The languages of a question and of the articles, as two-letter codes. Nil is unknown.
    package struct Languages: Sendable {
        private let written: String?
        private let preferred: String?
        private let articles: [String?]

        /// - Parameters:
        ///   - written: the language that the question's words show. Articles in others are left out.
        ///   - preferred: the reader's language, for a question that is too short to tell. Articles
        ///     in others are left out only if one in this language matches.
        ///   - articles: one for each article.
        package init(written: String?, preferred: String?, articles: [String?]) {
            (self.written, self.preferred, self.articles) = (written, preferred, articles)
        }

        fileprivate func choose(from found: [Int]) -> [Int] {
            guard let language = written ?? preferred else { return found }
            let own = found.filter { articles[$0] ?? language == language }
            return written == nil && own.isEmpty ? found : own
        }
    }
}
