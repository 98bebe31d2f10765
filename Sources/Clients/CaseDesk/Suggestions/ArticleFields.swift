import CaseClient
import WebPages

/// The composer's two fields from which a reply's record of articles is made. Both hold words with
/// spaces between them, which `suggestions.js` copies from the markup.
///
/// - `suggested`: `SCORING ID…`, the suggestions when the reply is sent.
/// - `article`: `ID VERSION`, and then the suggestions when that article was inserted. In a chat,
///   later lines change them.
enum ArticleFields {
    private static let suggestedMax = 3

    static func words(for found: Suggestions) -> String {
        ([found.scoring?.label ?? ""] + found.articles.map(\.slug))
            .joined(separator: " ")
    }

    static func words(for article: Article) -> String { "\(article.slug) \(article.version)" }

    /// Returns nil if the form has neither field. The cluster checks the values.
    static func use(in form: FormValues) -> ArticleUse? {
        var use = ArticleUse()
        var words = split(form["article"])
        if words.count >= 2, let version = UInt64(words[1]) {
            use.article = ArticleReference(slug: words[0], title: "", version: version)
            words.removeFirst(2)
        } else {
            words = split(form["suggested"])
        }
        if let scoring = words.first.flatMap({ Scoring(label: $0) }) {
            use.scoring = scoring
            use.suggested = Array(words.dropFirst().prefix(suggestedMax))
        }
        return use.article == nil && use.scoring == nil ? nil : use
    }

    private static func split(_ text: String) -> [String] {
        text.split(separator: " ", maxSplits: 3 + suggestedMax).map(String.init)
    }
}
