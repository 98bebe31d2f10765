import CaseAPI
import CaseDirectory
import CommonMark
import NIOPosix
import Synchronization

/// This node's catalog of the public articles, and those that have been read, as HTML. Strangers
/// can't make it parse a version of an article twice.
final class HelpCache: Sendable {
    /// The most HTML that is kept. All articles together have about half as much at their limit.
    private static let bytesMax = 4 * SystemLimits.allArticlesBytesMax
    private static let headingsMax = 50

    private struct Rendered: Sendable {
        let key: ArticleKey
        let article: PublicArticle

        var bytes: Int { article.html.utf8.count + article.chatHtml.utf8.count }
    }

    private let catalogs = Mutex<HelpCatalog?>(nil)
    private let rendered = Mutex<[String: Rendered]>([:])
    private let summaries = Mutex<[ArticleKey: String?]>([:])
    private let rendering = KeyedLock()

    /// Returns a catalog that is at least as new as `state`.
    func catalog(of state: SystemState) -> HelpCatalog {
        catalogs.withLock { catalog in
            if let catalog, catalog.version >= state.articlesVersion { return catalog }
            let new = HelpCatalog(state)
            catalog = new
            let keys = Set(new.articles.map(ArticleKey.init))
            rendered.withLock { $0 = $0.filter { keys.contains($0.value.key) } }
            return new
        }
    }

    /// Returns the article with its text, its HTML and its excerpt.
    func whole(_ record: ArticleRecord) async throws -> PublicArticle {
        if let known = known(record) { return known }
        await rendering.enter(record.name)
        defer { rendering.leave(record.name) }
        if let known = known(record) { return known }
        let article = try await NIOThreadPool.singleton.runIfActive { Self.render(record) }
        rendered.withLock { all in
            if all.values.reduce(0, { $0 + $1.bytes }) > Self.bytesMax { all = [:] }
            all[record.name] = Rendered(key: ArticleKey(record), article: article)
        }
        return article
    }

    /// Returns `Markdown.summary` of the article's text.
    func summary(of record: ArticleRecord) -> String? {
        if let known = summaries.withLock({ $0[ArticleKey(record)] }) { return known }
        let summary = Markdown.summary(of: record.text)
        summaries.withLock { all in
            if all.count >= SystemLimits.articlesMax { all = [:] }
            all.updateValue(summary, forKey: ArticleKey(record))
        }
        return summary
    }

    private func known(_ record: ArticleRecord) -> PublicArticle? {
        let found = rendered.withLock { $0[record.name] }
        return found?.key == ArticleKey(record) ? found?.article : nil
    }

    private static func render(_ record: ArticleRecord) -> PublicArticle {
        let text = Markdown(record.text)
        var article = PublicArticle(record)
        (article.text, article.html) = (record.text, text.html(hasAnchors: true))
        let start = Markdown.escaped(text: text.firstParagraph)
        article.excerpt = (start.isEmpty ? text : Markdown(start)).excerpt()
        let forChat = text.summary(sourceBytes: record.text.utf8.count).map { Markdown($0) } ?? text
        article.chatHtml = forChat.html(topHeading: 3, page: HelpLink.path(of: record.name))
        // The highest level that has several headings gives the best overview.
        let all = text.headings.filter { !$0.text.isEmpty && !$0.anchor.isEmpty }
        let level = (1...6).first { level in all.count(where: { $0.level == level }) > 1 } ?? 6
        article.headings = all.filter { $0.level <= level }.prefix(headingsMax).map { heading in
            ArticleHeading.with { ($0.text, $0.anchor) = (heading.text, heading.anchor) }
        }
        return article
    }
}
