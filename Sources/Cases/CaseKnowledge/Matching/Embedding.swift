/// Scores by the vectors of an embedding model, which the caller fetches. All have length 1.
package enum Embedding {
    /// Small models read about this many bytes of a text.
    private static let passageBytesMax = 500
    /// With the title, these make 32 texts: one request for each article.
    private static let (questionsMax, bodyPassagesMax) = (23, 8)
    private static let questionPassagesMax = 12
    /// An article that the question's words match only weakly needs this cosine.
    private static let cosineMin: Float = 0.3

    /// The texts whose mean vector stands for an article: its title, questions from all over the
    /// list, and the beginning of its body.
    package static func texts(of article: ArticleText) -> [String] {
        let count = min(article.questions.count, questionsMax)
        let questions = (0..<count).map { article.questions[$0 * article.questions.count / count] }
        var (passages, rest) = ([String](), article.body[...])
        while !rest.isEmpty, passages.count < bodyPassagesMax {
            let passage = rest.prefix(bytes: passageBytesMax)
            passages.append(String(passage))
            rest = Substring(rest.utf8.dropFirst(passage.utf8.count))
        }
        return [article.title] + questions + passages
    }

    /// The texts whose vectors stand for a question: the whole, and its first sentences.
    package static func texts(of question: Question) -> [String] {
        question.passages.prefix(questionPassagesMax).map {
            String($0.prefix(bytes: passageBytesMax))
        }
    }

    /// The mean direction of some vectors of one size.
    package static func mean(of vectors: [[Float]]) -> [Float] {
        let sum = vectors.dropFirst().reduce(vectors.first ?? []) { zip($0, $1).map(+) }
        let length = product(sum, sum).squareRoot()
        return length > 0 ? sum.map { $0 / length } : sum
    }

    /// Returns for each article the mean of its score by pieces and its highest cosine, or 0 if
    /// both are weak.
    ///
    /// The scores are always mixed, because a model may not know the question's language.
    package static func mix(_ scores: [Float], question: [[Float]], articles: [[Float]]) -> [Float]
    {
        zip(scores, articles).map { score, article in
            let cosine = question.reduce(0) { max($0, product($1, article)) }
            return score > 0 || cosine >= cosineMin ? (score + cosine) / 2 : 0
        }
    }

    private static func product(_ left: [Float], _ right: [Float]) -> Float {
        let count = min(left.count, right.count)
        var (sum, index): (Float, Int) = (0, 0)
        while index < count {
            sum += left[index] * right[index]
            index += 1
        }
        return sum
    }
}
