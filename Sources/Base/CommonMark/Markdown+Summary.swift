extension Markdown {
    /// The largest article that an AI agent sends whole, in bytes.
    private static let wholeBytesMax = 16 << 10

    /// Returns the first paragraph, as Markdown, of an article that does not fit into a chat or an
    /// automatic email: a long one, or one with images or tables. Nil for any other article.
    package static func summary(of article: String) -> String? {
        let text = Markdown(article)
        guard article.utf8.count > wholeBytesMax || text.hasImages || text.hasTables else {
            return nil
        }
        return escaped(text: text.firstParagraph)
    }
}
