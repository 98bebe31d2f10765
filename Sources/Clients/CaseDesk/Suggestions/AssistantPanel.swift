import CaseClient
import CaseLabels
import CommonMark
import Translations
import WebPages

/// The contents of the panel in `SuggestionBar`. None of them reaches the composer until a person
/// presses its button.
///
/// A button's `data-tab` is the only tab that may get its text.
struct AssistantPanel {
    let t: Language

    var internalTag: HTML { #"<span class="tag internal">\#(t("Internal"))</span>"# }

    /// An article to read. `quote` is the text for the composer.
    func article(_ article: Article, quote: String, in caseID: CaseID) -> HTML {
        // An article has markup that a message lacks. The editor writes it in a message's way.
        let insertion: HTML = #"data-insert data-html="\#(Markdown(quote).html())""#
        let button: HTML =
            article.public
            ? """
            <button \(insertion) data-use="\(ArticleFields.words(for: article))" data-key="I">\(t("Insert"))\
            <kbd aria-hidden="true">I</kbd></button>
            """ : noteButton(inserts: insertion)
        let warning: HTML? =
            article.public
            ? nil
            : "<small>\(t("Customers must not see this article. Answer in your own words."))</small>"
        let text = Markdown(article.text).html(topHeading: 3, opensNewTab: true)
        return """
            <div data-aid data-article="\(article.slug)" class="\(article.public ? "" : "internal")"><header>\
            <a class="cut" href="/articles/\(article.slug)" target="_blank" translate="no"><b>\(article.title)</b></a>\
            \(article.public ? nil : internalTag)\(button)\(closeButton)</header>\(warning)\
            <div class="words" tabindex="0" translate="no">\(HTML(stringLiteral: text))</div>\
            <template><div class="row"><small>\(t("This was not the first suggestion."))</small>\
            <a class="link" href="\(ArticleLinks.questionPath(of: article.slug, in: caseID))" target="_blank" data-command>\
            \(t("Add this question to the article"))</a>\(closeButton)</div></template></div>
            """
    }

    func error(_ words: String, details: String = "") -> HTML {
        """
        <div class="row" data-aid><div><p class="late" role="alert">\(words)</p>\
        \(Frame.technicalDetails(details, t, id: "aid-error"))</div>\(closeButton)</div>
        """
    }

    /// The attributes of a button that adds `markdown` to the composer.
    func inserting(_ markdown: String) -> HTML {
        "data-insert \(RichText.attribute(for: markdown))"
    }

    func noteButton(_ text: String) -> HTML { noteButton(inserts: inserting(text)) }

    private func noteButton(inserts: HTML) -> HTML {
        #"<button \#(inserts) data-tab="note" data-command>\#(t("Insert as internal note"))</button>"#
    }

    var closeButton: HTML {
        #"<button class="icon bare" aria-label="\#(t("Close"))" title="\#(t("Close")) (Esc)">\#(Icon.close.html())</button>"#
    }
}
