import CaseClient
import CommonMark
import HTTPTypes
import Hummingbird
import Translations
import WebPages

/// The pages of the help center. They have no script.
struct HelpPage {
    static let assets = Assets(
        "help",
        in: "/help-assets",
        prefixes: ["Form/form.css", "Help/"],
        of: ChannelRoutes.sources
    )
    /// The longest search, in characters.
    static let queryLengthMax = 300
    /// The own names of common languages that the pages are not translated into.
    private static let languageNames = [
        "da": "Dansk", "de": "Deutsch", "es": "Español", "fi": "Suomi", "fr": "Français",
        "it": "Italiano", "nl": "Nederlands", "no": "Norsk", "pl": "Polski", "pt": "Português",
    ]

    let t: Language
    /// Empty if the cluster did not respond.
    let found: PublicArticles

    private var card: CustomerCard { CustomerCard(t, company: found.company, brand: found.brand) }

    /// Lists every article, those in the reader's language first.
    func list() -> Response {
        guard !found.articles.isEmpty else {
            return response(t("Help center"), "<p>\(t("There are no articles yet."))</p>")
        }
        let groups = Dictionary(grouping: found.articles) {
            $0.language.isEmpty ? found.language : $0.language
        }
        func rank(_ code: String) -> Int { [t.code, found.language].firstIndex(of: code) ?? 2 }
        let codes = groups.keys.sorted { (rank($0), $0) < (rank($1), $1) }
        let jumps = codes.map { code -> HTML in
            ##"<a href="#in-\##(code)">\##(Self.name(of: code))</a>"##
        }
        let sections = codes.map { code -> HTML in
            let heading: HTML = codes.count > 1 ? Self.name(of: code) : "\(t("All articles"))"
            return """
                <section id="in-\(code)"><h2>\(heading)</h2>\
                <ul class="articles">\(Self.items(groups[code] ?? [], t))</ul></section>
                """
        }
        let languages: HTML? =
            codes.count > 1 ? #"<nav aria-label="\#(t("Language"))">\#(jumps)</nav>"# : nil
        return response(t("How can we help?"), search: "", "\(languages)\(sections)")
    }

    func results(for query: String) -> Response {
        let content: HTML =
            found.articles.isEmpty
            ? "<p>\(t("No article matches your search. Try other words."))</p>"
            : #"<ul class="articles">\#(Self.items(found.articles, t))</ul>"#
        return response(
            t("Search results"),
            search: query,
            head: #"<meta name="robots" content="noindex">"#,
            "\(content)\(back)"
        )
    }

    /// An internal article's page is that of an unknown one.
    func article() -> Response {
        guard let article = found.articles.first else {
            let text = t("There is no article at this address. It may have been removed.")
            return response(
                t("Article not found"),
                search: "",
                "<p>\(text)</p>\(back)",
                status: .notFound
            )
        }
        let (text, language) = (Markdown(article.text), Self.attributes(of: article))
        return response(
            article.title(t),
            titleAttributes: language,
            head: #"<meta name="description" content="\#(text.excerpt())">"#,
            "<article\(language)>\(HTML(stringLiteral: text.html()))</article>\(back)"
        )
    }

    func failure(_ text: String, status: HTTPResponse.Status) -> Response {
        response(t("Help center"), #"<p class="refusal" role="alert">\#(text)</p>"#, status: status)
    }

    /// The items of a `ul.articles`. With `opensNewTab`, a form that is filled in stays.
    static func items(
        _ articles: [PublicArticle],
        _ t: Language,
        opensNewTab: Bool = false
    ) -> [HTML] {
        let target: HTML? = opensNewTab ? #" target="_blank""# : nil
        return articles.map { article in
            let excerpt: HTML? = article.excerpt.isEmpty ? nil : "<small>\(article.excerpt)</small>"
            return """
                <li\(attributes(of: article))>\
                <a href="\(HelpLink.path(of: article.slug))"\(target)>\(article.title(t))</a>\(excerpt)</li>
                """
        }
    }

    private static func attributes(of article: PublicArticle) -> HTML {
        article.language.isEmpty ? #" dir="auto""# : #" dir="auto" lang="\#(article.language)""#
    }

    private static func name(of code: String) -> HTML {
        let name = Language.named(code)?.name ?? languageNames[code] ?? code.uppercased()
        return #"<span lang="\#(code)" translate="no">\#(name)</span>"#
    }

    private var back: HTML { #"<p><a href="\#(HelpLink.home)">\#(t("All articles"))</a></p>"# }

    private var contact: HTML? {
        let ways: HTML
        if !found.widget.isEmpty {
            ways = """
                <a href="/form/\(found.widget)">\(t("Contact us"))</a>\
                <a href="/chat/\(found.widget)">\(t("Chat with us"))</a>
                """
        } else if !found.email.isEmpty {
            ways = #"<a href="mailto:\#(found.email)">\#(t("Contact us"))</a>"#
        } else {
            return nil
        }
        return #"<section class="contact"><h2>\#(t("Still need help?"))</h2>\#(ways)</section>"#
    }

    /// The page has a search field unless `search`, the field's text, is nil.
    private func response(
        _ title: String,
        titleAttributes: HTML = .nothing,
        search: String? = nil,
        head: HTML = .nothing,
        _ content: HTML,
        status: HTTPResponse.Status = .ok
    ) -> Response {
        let field = search.map { query -> HTML in
            """
            <form role="search" action="\(HelpLink.home)"><input type="search" name="q" value="\(query)" \
            maxlength="\(Self.queryLengthMax)" dir="auto" aria-label="\(t("Search for articles"))" \
            placeholder="\(t("Search for articles"))"><button>\(t("Search"))</button></form>
            """
        }
        return card.response(
            title: title,
            head: "\(Self.assets.styleLink)\(head)",
            """
            <header><p>\(card.mark) <a href="\(HelpLink.home)">\(t("Help center"))</a></p>\
            <h1\(titleAttributes)>\(title)</h1></header>\(field)\(content)\(contact)
            """,
            status: status,
            policy: "form-action 'self'; frame-ancestors 'self'"
        )
    }
}

extension PublicArticle {
    /// The title to show. It names a sample as one, since its promises are made up.
    func title(_ t: Language) -> String { isSample ? t("\(title) (sample)") : title }
}
