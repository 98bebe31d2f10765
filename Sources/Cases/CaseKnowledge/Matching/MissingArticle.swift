/// A rival that stands for the article that is not written yet: one about the question's content
/// words that the best article lacks. Without it, the only article about orders would lead for "Can I
/// cancel my order?", and "I want a refund" would hide the four sentences before it.
struct MissingArticle {
    /// An article has a word if it has this share of its pieces, so endings may differ.
    private static let wordShareMin: Float = 0.5
    /// A sentence is about the article if it has this share of the best sentence's score.
    private static let sentenceShareMin: Float = 0.75
    /// The score if the article lacks all words of those sentences, among many and among few articles.
    private static let (scoreAmongMany, scoreAmongFew): (Float, Float) = (0.4, 0.6)
    /// Among many articles the second scores about this much by chance. Among few it is assumed.
    private static let chanceScore: Float = 0.1
    private static let fewArticlesMax: Float = 8
    /// With this share of a message's words in other matters, the article has no lead left.
    private static let otherMattersMax: Float = 0.5

    let score: Float

    /// - Parameters:
    ///   - best: the best article's score.
    ///   - articleCount: the number of articles that the reader may see.
    ///   - words: those of the question.
    ///   - shares: for each of `words.all`, the share of its pieces that the best article has.
    ///   - pieces: the best article's score by pieces, for each passage.
    ///   - cosines: its cosines with the first passages, if `best` is mixed.
    init(
        beside best: Float,
        among articleCount: Int,
        words: ContentWords,
        shares: [Float],
        pieces: [Float],
        cosines: [Float]?
    ) {
        let scores = words.sentences.map { sentence in
            sentence.passage.map { pieces[$0] + (cosines?.dropFirst($0).first ?? 0) } ?? 0
        }
        let scoreMin = Self.sentenceShareMin * (scores.max() ?? 0)
        let asked = Set(zip(words.sentences, scores).filter { $1 >= scoreMin }.flatMap(\.0.words))
        let lacking = Set(zip(words.all, shares).filter { $1 < Self.wordShareMin }.map(\.0))
        let unanswered = Float(lacking.intersection(asked).count) / Float(max(asked.count, 1))
        let otherMatters = Float(lacking.subtracting(asked).count) / Float(max(words.all.count, 1))

        let scarcity = min(1, Self.fewArticlesMax / Float(articleCount))
        let chance = Self.chanceScore * scarcity
        let byWords =
            unanswered
            * (Self.scoreAmongMany + (Self.scoreAmongFew - Self.scoreAmongMany) * scarcity)
        // A paraphrase lacks words too, so they cancel only the pieces' half of a mixed score.
        let nearby =
            cosines == nil ? max(byWords, chance) : min(byWords, (pieces.max() ?? 0) / 2) + chance
        score = max(nearby, best * otherMatters / Self.otherMattersMax)
    }
}
