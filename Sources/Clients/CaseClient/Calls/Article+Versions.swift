import CaseAPI

extension Article {
    /// Takes the words of an earlier version. The switches stay, so restoring never publishes.
    public mutating func restore(_ earlier: Article) {
        (title, text, language) = (earlier.title, earlier.text, earlier.language)
        questions = earlier.questions
        aiApproved = aiApproved && !text.isEmpty
    }
}
