extension Markdown {
    /// The largest article that an AI agent sends whole, in bytes.
    private static let wholeBytesMax = 16 << 10

    /// Returns the first paragraph, as Markdown, of an article that does not fit into a chat or an
    /// automatic email: a long one, or one with images or tables. Nil for any other article.
    package static func summary(of article: String) -> String? {
        Markdown(article).summary(sourceBytes: article.utf8.count)
    }

    /// The same for an article that is parsed already.
    package func summary(sourceBytes: Int) -> String? {
        guard sourceBytes > Self.wholeBytesMax || hasImages || hasTables else { return nil }
        return Self.escaped(text: firstParagraph)
    }
}
