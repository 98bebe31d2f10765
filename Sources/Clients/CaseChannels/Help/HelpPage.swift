import CaseClient
import HTTPTypes
import Hummingbird
import Translations
import WebPages

/// The pages of the help center. They have no script, and no `id` that a heading's anchor could have.
struct HelpPage {
    static let assets = Assets(
        "help",
        in: "/help-assets",
        prefixes: ["Brand/", "Help/"],
        of: ChannelRoutes.sources
    )
    /// The longest search, in characters.
    static let queryLengthMax = 300
    /// An article with fewer headings needs no table of contents.
    private static let headingsMin = 3
    /// The own names of common languages that the pages are not translated into.
    private static let languageNames = [
        "da": "Dansk", "de": "Deutsch", "es": "Español", "fi": "Suomi", "fr": "Français",
        "it": "Italiano", "nl": "Nederlands", "no": "Norsk", "pl": "Polski", "pt": "Português",
    ]

    let t: Language
    let found: PublicArticles
    /// The start of the pages' full addresses.
    let site: String

    private var card: CustomerCard { CustomerCard(t, company: found.company, brand: found.brand) }

    // MARK: Lists

    /// The home, or a category's page. `token` is that of the page, and empty for the first.
    func category(_ slug: String, token: String) -> Response {
        let path = slug.isEmpty ? HelpLink.home : HelpLink.path(ofCategory: slug)
        let isEmpty = found.articles.isEmpty && found.categories.isEmpty
        guard !isEmpty || slug.isEmpty && token.isEmpty else { return notFound() }
        let none: HTML? = isEmpty ? "<p>\(t("There are no articles yet."))</p>" : nil
        let next: HTML =
            #"<p><a class="button" rel="next" href="\#(path)?page=\#(found.nextPageToken)">\#(t("Next page"))</a></p>"#
        let content: HTML = "\(none)\(cards)\(lists)\(found.nextPageToken.isEmpty ? nil : next)"
        let names = found.categories.map(\.name) + found.articles.map(\.title)
        let head = head(
            path + (token.isEmpty ? "" : "?page=\(token)"),
            description: names.prefix(5).joined(separator: ", ")
        )
        guard let category = found.breadcrumb.last else {
            return response(t("Help center"), isHome: true, head: head, content)
        }
        let count = Int(category.articleCount)
        let facts = t("\(count) article", "\(count) articles", count: count)
        return response(
            category.name,
            head: head,
            """
            \(breadcrumb(found.breadcrumb.dropLast()))<hgroup><h1 dir="auto">\(category.name)</h1><p>\(facts)</p></hgroup>\(content)
            """
        )
    }

    /// The subcategories, those in the reader's language first.
    private var cards: HTML? {
        guard !found.categories.isEmpty else { return nil }
        let sorted = found.categories.sorted {
            rank($0.articles.first?.language ?? "") < rank($1.articles.first?.language ?? "")
        }
        let cards = sorted.map { category -> HTML in
            let (path, count) = (HelpLink.path(ofCategory: category.slug), category.articleCount)
            let all: HTML =
                #"<a class="all" href="\#(path)">\#(t("See all \(Int(count)) articles"))</a>"#
            return """
                <section><h2 dir="auto"><a href="\(path)">\(category.name)</a></h2>\
                <ul class="articles">\(Self.items(category.articles, t))</ul>\
                \(Int(count) > category.articles.count ? all : nil)</section>
                """
        }
        return #"<div class="cards">\#(cards)</div>"# as HTML
    }

    /// The page's own articles by language, the reader's first.
    private var lists: [HTML] {
        let groups = Dictionary(grouping: found.articles) {
            $0.language.isEmpty ? found.language : $0.language
        }
        return groups.keys.sorted { (rank($0), $0) < (rank($1), $1) }.map { code -> HTML in
            var heading: HTML?
            if groups.count > 1 {
                heading = "<h2>\(Self.name(of: code))</h2>"
            } else if !found.categories.isEmpty {
                heading = "<h2>\(t("More articles"))</h2>"
            }
            let items = Self.items(groups[code] ?? [], t)
            return
                #"<section class="list">\#(heading)<ul class="articles">\#(items)</ul></section>"#
        }
    }

    private func rank(_ language: String) -> Int {
        let code = String((language.isEmpty ? found.language : language).prefix { $0 != "-" })
        return [t.code, found.language].firstIndex(of: code) ?? 2
    }

    func results(for query: String) -> Response {
        let content: HTML =
            found.articles.isEmpty
            ? "<p>\(t("No article matches your search. Try other words."))</p>"
            : #"<section class="list"><ul class="articles">\#(Self.items(found.articles, t))</ul></section>"#
        let title = t("Search results")
        return response(
            title,
            search: query,
            head: #"<meta name="robots" content="noindex">"#,
            "\(breadcrumb([]))<h1>\(title)</h1>\(content)"
        )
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

    // MARK: An article

    func article() -> Response {
        guard let article = found.articles.first else { return notFound() }
        let (title, language) = (article.title(t), Self.attributes(of: article))
        var (folded, contents): (HTML, HTML) = (.nothing, .nothing)
        if article.headings.count >= Self.headingsMin {
            let links = article.headings.map { heading -> HTML in
                ##"<li><a href="#\##(heading.anchor)">\##(heading.text)</a></li>"##
            }
            let (label, list): (String, HTML) = (t("On this page"), "<ul\(language)>\(links)</ul>")
            // A style sheet can't open a `details`, so a phone and a wide screen each have their own.
            folded = "<details><summary>\(label)</summary>\(list)</details>"
            contents =
                #"<nav class="contents" aria-label="\#(label)"><h2>\#(label)</h2>\#(list)</nav>"#
        }
        return response(
            title,
            head: head(HelpLink.path(of: article.slug), description: article.excerpt),
            """
            \(breadcrumb(found.breadcrumb[...]))<div class="reading"><div><h1\(language)>\(title)</h1>\(folded)\
            <article\(language)>\(HTML(stringLiteral: article.html))</article></div>\
            <div class="beside">\(contents)\(related(to: article))</div></div>
            """
        )
    }

    private func related(to article: PublicArticle) -> HTML {
        let others = (found.breadcrumb.last?.articles ?? []).filter { $0.slug != article.slug }
        guard !others.isEmpty else { return .nothing }
        let label = t("Related articles")
        return
            #"<nav aria-label="\#(label)"><h2>\#(label)</h2><ul>\#(Self.items(others, t))</ul></nav>"#
    }

    // MARK: Errors

    /// An internal article's page is that of an unknown one.
    func notFound() -> Response {
        failure(
            t("Article not found"),
            t("There is no article at this address. It may have been removed."),
            status: .notFound
        )
    }

    func failure(_ title: String, _ text: String, status: HTTPResponse.Status) -> Response {
        response(title, "\(breadcrumb([]))<h1>\(title)</h1><p>\(text)</p>", status: status)
    }

    // MARK: Parts

    private static func attributes(of article: PublicArticle) -> HTML {
        article.language.isEmpty ? #" dir="auto""# : #" dir="auto" lang="\#(article.language)""#
    }

    private static func name(of code: String) -> HTML {
        let name = Language.named(code)?.name ?? languageNames[code] ?? code.uppercased()
        return #"<span lang="\#(code)" translate="no">\#(name)</span>"#
    }

    private func head(_ path: String, description: String) -> HTML {
        #"<link rel="canonical" href="\#(site)\#(path)"><meta name="description" content="\#(description)">"#
    }

    private func breadcrumb(_ categories: ArraySlice<PublicCategory>) -> HTML {
        let links = categories.map { category -> HTML in
            #"<a href="\#(HelpLink.path(ofCategory: category.slug))" dir="auto">\#(category.name)</a>"#
        }
        return """
            <nav class="breadcrumb" aria-label="\(t("Breadcrumb"))"><a href="\(HelpLink.home)">\(t("All articles"))</a>\(links)</nav>
            """
    }

    private var contact: HTML? {
        let ways: HTML
        if !found.widget.isEmpty {
            ways = """
                <a class="button" href="/form/\(found.widget)">\(t("Contact us"))</a>\
                <a class="button" href="/chat/\(found.widget)">\(t("Chat with us"))</a>
                """
        } else if !found.email.isEmpty {
            ways = #"<a class="button" href="mailto:\#(found.email)">\#(t("Contact us"))</a>"#
        } else {
            return nil
        }
        return "<footer><div><h2>\(t("Still need help?"))</h2>\(ways)</div></footer>" as HTML
    }

    /// `search` is the text of the search field.
    private func response(
        _ title: String,
        isHome: Bool = false,
        search: String = "",
        head: HTML = .nothing,
        _ content: HTML,
        status: HTTPResponse.Status = .ok
    ) -> Response {
        let greeting: HTML? = isHome ? "<h1>\(t("How can we help?"))</h1>" : nil
        let look: HTML? = isHome ? #" class="home""# : nil
        return card.response(
            title: title,
            head: "\(Self.assets.styleLink)\(head)",
            body: """
                <header\(look)><div><p>\(card.mark) <a href="\(HelpLink.home)">\(t("Help center"))</a></p>\(greeting)\
                <form role="search" action="\(HelpLink.home)"><input type="search" name="q" value="\(search)" \
                maxlength="\(Self.queryLengthMax)" dir="auto" aria-label="\(t("Search for articles"))" \
                placeholder="\(t("Search for articles"))"><button>\(t("Search"))</button></form></div></header>\
                <main>\(content)</main>\(contact)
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
