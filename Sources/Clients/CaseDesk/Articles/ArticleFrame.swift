import CaseClient
import Foundation
import Translations
import WebPages

/// The list of articles, which stands beside every page of the area.
struct ArticleFrame {
    static let home = "/articles"
    /// Not below `home`, because an article may be named "new".
    static let new = "/new-article"

    /// With more articles than this, the list has only those of one category.
    private static let rowsMax = 200

    let session: Session
    /// The articles that match `words`, without their texts.
    let articles: [Article]
    /// The filter, which links to other articles keep.
    let words: String
    /// The category whose articles are listed, if there are too many to list them all.
    var openCategory: String?

    private var t: Language { session.t }

    static func path(_ name: String) -> String { "\(home)/\(name)" }

    /// The articles by category, in the help center's order. Those without one come last.
    var groups: [(category: String, articles: [Article])] {
        let sorted =
            articles
            .map { (key: Article.orderKey(position: $0.position, title: $0.title), article: $0) }
            .sorted { $0.key < $1.key }.map(\.article)
        var groups = Dictionary(grouping: sorted, by: \.category)
        let names: [String] = sorted.map(\.category).filter { !$0.isEmpty } + [""]
        return names.compactMap { name in
            groups.removeValue(forKey: name).map { (category: name, articles: $0) }
        }
    }

    /// Renders the whole page. `current` is the open article's name.
    func page(title: String, current: String = "", _ panes: HTML) -> HTML {
        page(title: title, current: current, isReading: true, panes)
    }

    /// The page without an open article.
    func start(strip: Strip? = nil) -> HTML {
        let isEmpty = articles.isEmpty && words.isEmpty
        let write: HTML? =
            session.writesArticles
            ? #"<a class="button primary" href="\#(Self.new)">\#(t("Write an article"))</a>"# : nil
        let command: HTML = #"<code translate="no">casectl article import</code>"#
        let content: HTML =
            isEmpty
            ? """
            <h1>\(t("Answer a question once"))</h1><ol>\
            <li>\(t("Write down an answer that you often give. The desk suggests it when a customer asks something similar."))</li>\
            <li>\(t("Make it public, and customers find it in the help center, the web form and the chat."))</li>\
            <li>\(t("Allow the AI agent to offer it, in chats and in acknowledgements."))</li></ol>\(write)\
            <p class="soft">\(t.markup("To bring in Markdown files, use \(command)."))</p>
            """
            : """
            <h1>\(t("Choose an article"))</h1><p class="soft">\(t("Example questions make an article easier to find."))</p>\
            <a class="link" href="\(HelpLink.home)" target="_blank">\(t("Open the help center"))</a>
            """
        return page(
            title: t("Articles"),
            current: "",
            isReading: isEmpty,
            #"<main class="article-start">\#(Icon.book.html())\#(content)\#(strip?.html)</main>"#
        )
    }

    private func page(
        title: String,
        current: String,
        isReading: Bool,
        _ panes: HTML
    ) -> HTML {
        let content: HTML =
            #"<div class="knowledge\#(isReading ? " open" : "")">\#(list(current))\#(panes)</div>"#
        return Frame.page(
            t,
            in: .articles,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .articles).body(t("Articles"), content)
        )
    }

    private func list(_ current: String) -> HTML {
        let new: HTML = """
            <a class="button icon" href="\(Self.new)" data-key="N" aria-label="\(t("New article"))" title="\(t("New article")) (N)">\
            \(Icon.plus.html())</a>
            """
        let all = groups
        let open = openCategory ?? articles.first { $0.slug == current }?.category
        let sections = all.map { group -> HTML in
            let name: HTML =
                group.category.isEmpty
                ? "\(t("No category"))" : #"<span translate="no">\#(group.category)</span>"#
            let title: HTML = #"\#(name)<span class="count">\#(group.articles.count)</span>"#
            guard articles.count <= Self.rowsMax || all.count == 1 || group.category == open else {
                let address = "\(Self.home)?category=\(Self.escaped(group.category))"
                return
                    #"<h3><a href="\#(address)&amp;q=\#(Self.escaped(words))">\#(title)</a></h3>"#
            }
            let mark: HTML? = group.category == openCategory ? " data-open" : nil
            let rows = group.articles.map { row($0, current) }
            return "<h3\(mark)>\(title)</h3><ul>\(rows)</ul>"
        }
        let none: HTML =
            #"<p class="soft">\#(words.isEmpty ? t("No articles yet.") : t("No article has these words."))</p>"#
        return """
            <nav class="article-list" aria-label="\(t("Articles"))"><header><h2>\(t("Articles"))</h2>\(session.writesArticles ? new : nil)</header>\
            <form action="\(Self.home)"><input type="search" name="q" maxlength="\(SearchPage.wordsMax)" value="\(words)" data-key="F" \
            aria-label="\(t("Filter articles"))" placeholder="\(t("Filter articles"))"></form>\(articles.isEmpty ? [none] : sections)</nav>
            """
    }

    private static func escaped(_ text: String) -> String {
        text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
    }

    private func row(_ article: Article, _ current: String) -> HTML {
        let filter = Self.escaped(words)
        let address = Self.path(article.slug) + (filter.isEmpty ? "" : "?q=\(filter)")
        let mark: HTML? = article.slug == current ? #" aria-current="true""# : nil
        let count = Int(article.questionCount)
        let facts = [
            article.public ? t("Public") : t("Internal"),
            article.updatedBy.isEmpty ? t("Sample") : "",
            article.language.isEmpty ? "" : t.name(ofLanguage: article.language),
            article.textBytes == 0 ? t("No text yet") : "",
            t("\(count) question", "\(count) questions", count: count),
        ].filter { !$0.isEmpty }.map { "<span>\($0)</span>" as HTML }
        let icon: HTML? =
            article.aiApproved
            ? Icon.program.html(t("The AI agent may offer it"))
            : article.public ? nil : Icon.lock.html()
        return """
            <li><a href="\(address)"\(mark)>\(icon)<b class="cut" translate="no">\(article.title)</b><small class="cut">\(facts)</small></a></li>
            """
    }

    /// The link from a page to the list, which a phone shows in its place.
    var back: HTML {
        #"<a class="button icon bare back" href="\#(Self.home)" aria-label="\#(t("All articles"))">\#(Icon.back.html())</a>"#
    }
}

/// The cluster decides who may do what. These only choose the buttons to show.
extension Session {
    var publishesArticles: Bool { me.isAdmin || me.role == .supervisor }
    var writesArticles: Bool { publishesArticles || me.role == .agent }

    func mayEdit(_ article: Article) -> Bool {
        article.public ? publishesArticles : writesArticles
    }
}
