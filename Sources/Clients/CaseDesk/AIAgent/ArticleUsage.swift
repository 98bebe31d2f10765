import CaseClient
import Translations
import WebPages

/// The use of one article in the last days, for the column beside it.
struct ArticleUsage: Component {
    let frame: AIAgentFrame
    let counts: ArticleCounts

    var html: HTML {
        let t = frame.t
        let rows = zip(ArticleCounts.titles(t), counts.numbers(in: frame)).map { title, number in
            #"<div class="row"><dt>\#(title)</dt><dd class="push">\#(number)</dd></div>"# as HTML
        }
        return """
            <section><h2>\(t("Last \(frame.days) days"))</h2><dl>\(rows)</dl></section>
            """
    }
}

extension DeskRoutes {
    /// Counts an article's use. Returns nil while a shard is down, which must not hide the article.
    func usage(ofArticle name: String, _ session: Session) async throws -> ArticleUsage? {
        let frame = AIAgentFrame(session)
        let options = CaseCallOptions(deadline: .seconds(5), token: session.token)
        do throws(CaseClientError) {
            let used = try await client.assistantReports.articleCounts(
                days: frame.days,
                options: options
            )
            return ArticleUsage(
                frame: frame,
                counts: used.articles.first { $0.slug == name } ?? ArticleCounts()
            )
        } catch {
            guard error.code == .unavailable || error.code == .deadlineExceeded else { throw error }
            return nil
        }
    }
}
