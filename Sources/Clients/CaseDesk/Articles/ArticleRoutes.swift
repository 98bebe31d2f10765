import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// The knowledge base, as staff read and write it.
    static let articles = Area(loads: ["Editor", "Articles"], routes: DeskRoutes.addArticles)
}

extension DeskRoutes {
    fileprivate func addArticles(to router: DeskRouter) {
        articlePage(router, "articles") { frame, _, query in
            let deleted = Strip(text: "\(frame.session.t("The article is deleted."))")
            return frame.start(strip: query["done"] == "deleted" ? deleted : nil)
        }
        articlePage(router, "articles/:name") { frame, context, query in
            var page = try await read(context.article(), in: frame)
            page.step = ArticlePage.Step(rawValue: query["done"])
            return page.html
        }
        articlePage(router, "articles/:name/versions/:version") { frame, context, _ in
            var page = try await read(context.article(), in: frame)
            let wanted = try context.parameters.require("version", as: UInt64.self)
            if wanted != page.article.version {
                page.earlier = try await version(wanted, of: page.article.slug, frame.session)
                if page.earlier == nil { page.missingVersion = wanted }
            }
            return page.html
        }
        change(router, "versions/:version", done: .restored) { article, session, context, _ in
            let wanted = try context.parameters.require("version", as: UInt64.self)
            article.restore(
                try await client.articles.get(article.slug, version: wanted, options: session.call)
            )
        }
        change(router, "switches") { article, _, _, form in
            article.public = form.given("public").map { $0 == "on" } ?? article.public
            article.aiApproved =
                form.given("automatic").map { $0 == "on" }
                ?? (article.aiApproved && article.public)
        }
        form(router, "articles/:name/delete") { session, _, context, form in
            let options = CaseCallOptions(idempotencyKey: form.given("key"), token: session.token)
            try await client.articles.remove(context.article(), options: options)
            return .redirect(to: "\(ArticleFrame.home)?done=deleted")
        }
        addArticleEditor(to: router)
    }

    /// Adds a page beside the list of articles. `body` also gets the query.
    func articlePage(
        _ router: DeskRouter,
        _ path: RouterPath,
        _ body:
            @escaping @Sendable (ArticleFrame, BasicRequestContext, FormValues) async throws -> HTML
    ) {
        page(router, path) { session, request, context in
            guard session.me.role != .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            let query = try FormValues(query: request)
            var frame = try await articleFrame(session, words: query["q"])
            frame.openCategory = query.given("category")
            do {
                return html(try await body(frame, context, query))
            } catch let error as CaseClientError
                where error.code == .notFound && error.field == "slug"
            {
                let title = session.t("There is no such article.")
                let pane: HTML =
                    #"<main class="article-start">\#(frame.back)<h1>\#(title)</h1></main>"#
                return html(frame.page(title: title, pane), status: .notFound)
            }
        }
    }

    func articleFrame(_ session: Session, words: String = "") async throws -> ArticleFrame {
        async let articles = client.articles.list(query: words, options: session.call)
        return try await ArticleFrame(
            session: withSidebar(session),
            articles: articles,
            words: words
        )
    }

    /// Reads a version of an article. Returns nil if it is not kept.
    func version(_ number: UInt64, of name: String, _ session: Session) async throws -> Article? {
        guard number > 0 else { return nil }
        do throws(CaseClientError) {
            return try await client.articles.get(name, version: number, options: session.call)
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    private func read(_ name: String, in frame: ArticleFrame) async throws -> ArticlePage {
        let options = frame.session.call
        async let article = client.articles.get(name, options: options)
        async let versions = client.articles.versions(of: name, options: options).versions
        async let usage = usage(ofArticle: name, frame.session)
        return try await ArticlePage(
            frame: frame,
            article: article,
            versions: versions,
            key: client.makeKey(),
            usage: usage
        )
    }

    /// Adds a button that changes an article, if it still has the version that the page showed. A
    /// supervisor so never publishes a text that an agent wrote a second ago.
    private func change(
        _ router: DeskRouter,
        _ path: String,
        done: ArticlePage.Step? = nil,
        _ edit:
            @escaping @Sendable (inout Article, Session, BasicRequestContext, FormValues)
            async throws
            -> Void
    ) {
        form(router, RouterPath("articles/:name/\(path)")) { session, _, context, form in
            var article = try await client.articles.get(context.article(), options: session.call)
            var step: ArticlePage.Step? = .stale
            if UInt64(form["version"]) == article.version {
                try await edit(&article, session, context, form)
                do throws(CaseClientError) {
                    try await client.articles.put(article, options: session.call)
                    step = done
                } catch {
                    guard error.kind == .directoryChanged else { throw error }
                }
            }
            return .redirect(
                to: ArticleFrame.path(article.slug) + (step.map { "?done=\($0.rawValue)" } ?? "")
            )
        }
    }
}

extension BasicRequestContext {
    /// The name of the article in the path.
    func article() throws -> String { try parameters.require("name") }
}

extension Session {
    /// The options for a call in the user's name, without a form's idempotency key.
    var call: CaseCallOptions { CaseCallOptions(token: token) }
}
