/// Puts similar questions together, so that one article can be written for each group.
package enum QuestionGroups {
    /// The score from which two questions count as similar. Among real customers' questions, about
    /// three in four such pairs have the same topic.
    private static let similarity: Float = 0.4

    /// Returns each question's position once. The largest group comes first, and a group keeps the
    /// questions' order. The cost is quadratic in their number.
    package static func of(_ questions: [String]) -> [[Int]] {
        let matcher = Matcher(questions.map { ArticleText(title: "", body: $0) })
        let similar = questions.indices.map { index in
            let scores = matcher.scores(for: Question(questions[index]))
            return scores.indices.filter { $0 == index || scores[$0] >= similarity }
        }
        var isTaken = [Bool](repeating: false, count: questions.count)
        var groups: [[Int]] = []
        // Every member resembles the group's centre. Joining neighbours of neighbours would chain
        // unrelated topics.
        let centres = questions.indices.sorted { (similar[$1].count, $0) < (similar[$0].count, $1) }
        for centre in centres where !isTaken[centre] {
            let group = similar[centre].filter { !isTaken[$0] }
            for index in group { isTaken[index] = true }
            groups.append(group)
        }
        return groups.sorted { ($1.count, $0[0]) < ($0.count, $1[0]) }
    }
}
