import CaseAPI
import CaseDirectory
import HTTP2Transport
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `casecluster.v1.HelpCenter`. Anybody may call it, so it reads only this node's memory.
struct HelpCenterService: Sendable {
    static let name = "casecluster.v1.HelpCenter"
    private static let requestBytesMax = 16 << 10
    private static let resultsMax = 20
    /// The most subcategories and articles on a category's page.
    private static let entriesMax = 100
    /// A call counts as this many ordinary ones, because a search or a list costs more.
    private static let callCost: Int64 = 2

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        let (gate, bytesMax) = (router.gate, router.messageBytesMax)
        defer { (router.gate, router.messageBytesMax) = (gate, bytesMax) }
        (router.gate, router.messageBytesMax) = ({ admit($0) }, Self.requestBytesMax)
        context.serveAnybody(&router, HelpCenterMethods.list) { request, _ in try list(request) }
        context.serveAnybody(&router, HelpCenterMethods.browse) { request, _ in try browse(request)
        }
        context.serveAnybody(&router, HelpCenterMethods.search) { request, _ in
            try await search(request)
        }
        context.serveAnybody(&router, HelpCenterMethods.read) { request, _ in
            try await read(request.slug)
        }
        context.serveAnybody(&router, HelpCenterMethods.getLogo) { _, _ in logo() }
    }

    private func logo() -> Logo {
        guard let logo = context.system.machine.state.logo else { return Logo() }
        return .with {
            ($0.path, $0.contentType, $0.content) = (logo.path, logo.contentType, logo.content)
        }
    }

    private func list(_ request: ListPublicArticlesRequest) throws -> PublicArticles {
        let paging = try Paging(
            "help center",
            size: request.pageSize,
            token: request.pageToken,
            default: 500
        )
        let state = try currentState()
        let catalog = context.helpCache.catalog(of: state)
        let id = request.externalID
        let all = id.isEmpty ? catalog.articles : catalog.articles(importedAs: id)
        let (page, next) = try paging.slice(all)
        return PublicArticles(page.map { PublicArticle($0) }, state, nextToken: next)
    }

    private func browse(_ request: BrowsePublicArticlesRequest) throws -> PublicArticles {
        let paging = try Paging(
            "help category",
            size: request.pageSize,
            token: request.pageToken,
            max: Self.entriesMax
        )
        let state = try currentState()
        let catalog = context.helpCache.catalog(of: state)
        guard let category = catalog.category(request.category) else {
            return PublicArticles([], state)
        }
        let (start, subcategories) = (try paging.offset(), category.subcategories)
        let shown = subcategories.dropFirst(start).prefix(paging.size)
        let own = category.articles.dropFirst(max(start - subcategories.count, 0))
            .prefix(paging.size - shown.count)
        var page = PublicArticles(own.map { PublicArticle(catalog.articles[$0]) }, state)
        page.categories = shown.map { catalog.preview(of: $0) }
        page.breadcrumb = catalog.breadcrumb(to: category)
        if start + paging.size < subcategories.count + category.articles.count {
            page.nextPageToken = paging.token(afterNumbers: UInt64(start + paging.size))
        }
        return page
    }

    private func search(_ request: SearchPublicArticlesRequest) async throws -> PublicArticles {
        let paging = try Paging(
            "help search",
            size: request.pageSize,
            token: request.pageToken,
            default: 3,
            max: Self.resultsMax
        )
        let limit = min(try paging.offset() + paging.size + 1, try currentState().articleCount + 1)
        // Strangers must not run up the bill of an embedding endpoint.
        let matches = try await context.suggest(
            request.query,
            to: .customers,
            limit: limit,
            embeds: false
        )
        let state = try currentState()
        let (page, next) = try paging.slice(
            matches.articles.compactMap { state.publicArticle($0.slug) }
        )
        var found: [PublicArticle] = []
        for record in page {
            var article = PublicArticle(record)
            article.excerpt = try await context.helpCache.whole(record).excerpt
            found.append(article)
        }
        return PublicArticles(found, state, nextToken: next)
    }

    private func read(_ id: String) async throws -> PublicArticles {
        // A link to a new article may arrive before this node has applied it.
        if try currentState().publicArticle(id) == nil, !context.system.isLeader {
            try await context.catchUpDirectory()
        }
        let state = try currentState()
        guard let record = state.publicArticle(id) else { return PublicArticles([], state) }
        let catalog = context.helpCache.catalog(of: state)
        var page = PublicArticles([try await context.helpCache.whole(record)], state)
        page.breadcrumb = catalog.breadcrumb(toArticle: id)
        return page
    }

    /// A node that is cut off does not learn that an article has become internal, so it serves none.
    private func currentState() throws(WireError) -> SystemState {
        guard context.isDirectoryCurrent else { throw .directoryTooOld }
        return context.system.machine.state
    }

    private func admit(_ call: RPCContext) -> RPCRouter.Admission {
        let rate = context.system.machine.state.settings.requesterRate
        let reader = Budget.Payer(name: context.callerNetwork(call), network: nil)
        if let wait = context.budgets.reading.charge(Self.callCost, to: reader, of: rate) {
            return .refused(RPCStatus(WireError.rateLimited(retryAfterMilliseconds: wait)))
        }
        return .granted(.anonymous)
    }
}

extension SystemState {
    fileprivate func publicArticle(_ name: String) -> ArticleRecord? {
        article(name).flatMap { $0.isPublic ? $0 : nil }
    }
}

extension PublicArticles {
    fileprivate init(_ articles: [PublicArticle], _ state: SystemState, nextToken: String = "") {
        self.init()
        nextPageToken = nextToken
        let queue = state.settings.defaultQueue
        let chosen = state.widgets.first { $0.queue == queue } ?? state.widgets.first
        self.articles = articles
        (company, language) = (state.companyName, state.settings.language)
        (widget, brand) = (chosen?.name ?? "", state.brand)
        publicURL = state.settings.publicURL
        email = state.mailSender(for: queue, writtenTo: [])?.address ?? ""
    }
}
