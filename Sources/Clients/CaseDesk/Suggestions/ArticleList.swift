import CaseClient
import CommonMark
import Translations
import WebPages

/// The articles in `SuggestionBar`: those for the customer's last message, or a search's results.
struct ArticleList: Component {
    /// The number of articles that have a key.
    private static let keyedMax = 3

    let t: Language
    let found: Suggestions
    var isSearch = false

    var html: HTML {
        let rows = found.articles.enumerated().map { row($1, place: $0 + 1) }
        let none: HTML? =
            isSearch ? #"<p class="soft" role="status">\#(t("No articles found."))</p>"# : nil
        let best = found.articles.first.map { article -> HTML in
            """
            <div class="stock"><button data-take="\(article.slug)" data-key="I">\(t("Insert the first article"))</button></div>
            """
        }
        return """
            <div data-aid data-suggested="\(ArticleFields.words(for: found))" data-first="\(found.articles.first?.slug ?? "")">\
            \(rows.isEmpty ? none : "<ul>\(rows)</ul>")\(best)</div>
            """
    }

    private func row(_ article: Suggestion, place: Int) -> HTML {
        let key = place <= Self.keyedMax ? "Alt \(place)" : ""
        let shortcut: HTML? = key.isEmpty ? nil : #" data-key="\#(key)""#
        let hint: HTML? = key.isEmpty ? nil : #"<kbd aria-hidden="true">\#(key)</kbd>"#
        let label = t("Insert “\(article.title)”")
        // An internal article has no button that inserts, so its key opens it.
        let end: HTML =
            article.public
            ? """
            <button class="bare" id="take-\(article.slug)" data-take="\(article.slug)" aria-label="\(label)" data-command\(shortcut)>\
            \(t("Insert"))\(hint)</button>
            """ : AssistantPanel(t: t).internalTag
        let sample: HTML? = article.isSample ? #"<span class="tag">\#(t("Sample"))</span>"# : nil
        return """
            <li><button id="read-\(article.slug)" data-read="\(article.slug)" aria-expanded="false" \
            data-command="\(t("Read “\(article.title)”"))"\(article.public ? nil : shortcut)>\((article.public ? Icon.book : .lock).html())\
            <span class="cut" translate="no">\(article.title)</span>\
            <small class="cut" aria-hidden="true" translate="no">\(Markdown(String(article.text.prefix(1_024))).excerpt(count: 100))</small></button>\(sample)\(end)</li>
            """
    }
}
