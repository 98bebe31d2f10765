import CaseClient
import Foundation
import HTTP1Transport
import HTTPTypes
import Hummingbird
import Synchronization
import Translations
import WebPages

/// The company's details from the last response, for a page that says why there is none now.
final class HelpCompany: Sendable {
    private let last = Mutex(PublicArticles())

    var details: PublicArticles { last.withLock { $0 } }

    func remember(_ found: PublicArticles) {
        var details = found
        (details.articles, details.categories, details.breadcrumb) = ([], [], [])
        last.withLock { [details] in $0 = details }
    }
}

// The help center. No page is cached, so an article is gone as soon as it is made internal.
extension ChannelRoutes {
    private static let resultsMax: UInt32 = 10
    /// The start of a question that is matched. The cluster would read no more.
    private static let questionBytesMax = 2_048

    /// The client waits out a rate limit, so a short deadline bounds the requests that a flood keeps
    /// open.
    static var reading: CaseCallOptions {
        var options = CaseCallOptions.forVisitor()
        options.deadline = .seconds(5)
        return options
    }

    func addHelp(_ router: ChannelRouter) {
        router.get("help-assets/:hash/:name") { request, _ in
            try Assets.response(to: request, from: [HelpPage.assets])
        }
        router.get("help") { request, _ in
            let typed = try FormValues(query: request)["q"].drop(while: \.isWhitespace)
            let query = String(typed.prefix(HelpPage.queryLengthMax))
            guard !query.isEmpty else { return try await categoryPage(request) }
            return try await helpPage(request, { $0.results(for: query) }) {
                try await articles(matching: query, limit: Self.resultsMax)
            }
        }
        router.get("help/categories/**") { request, _ in try await categoryPage(request) }
        // The router does not fall back from a folder's name to `:id`, and an article may have it.
        for path in ["help/:id", "help/:id/**", "help/categories", "help/images"] {
            router.get(RouterPath(path)) { request, _ in
                let slug = request.segments.dropFirst().joined(separator: "/")
                return try await helpPage(request, { $0.article() }) {
                    try await client.helpCenter.read(slug, options: Self.reading)
                }
            }
        }
        for path in ["hc", "hc/**"] {
            router.get(RouterPath(path)) { request, _ in try await redirectImported(request) }
        }
        for path in ["sitemap.xml", "help/sitemap.xml"] {
            router.get(RouterPath(path)) { request, _ in try await sitemap(request) }
        }
        router.get("robots.txt") { request, _ in
            try await helpPage(request, { Self.robots(of: $0.site) }) {
                try await client.helpCenter.list(pageSize: 1, options: Self.reading)
            }
        }
    }

    /// Returns the public articles for a question of any length.
    func articles(
        matching question: String,
        limit: UInt32 = 3
    ) async throws(CaseClientError) -> PublicArticles {
        let start = String(decoding: question.utf8.prefix(Self.questionBytesMax), as: UTF8.self)
        return try await client.helpCenter.search(start, pageSize: limit, options: Self.reading)
    }

    private func categoryPage(_ request: Request) async throws -> Response {
        let slug = request.segments.dropFirst(2).joined(separator: "/")
        let token = try FormValues(query: request)["page"]
        return try await helpPage(request, { $0.category(slug, token: token) }) {
            try await client.helpCenter.browse(
                category: slug,
                pageToken: token,
                options: Self.reading
            )
        }
    }

    /// Sends Zendesk's `/hc/LOCALE/articles/ID-title` to the article, and its other pages to the home.
    private func redirectImported(_ request: Request) async throws -> Response {
        let segments = request.segments
        guard let place = segments.firstIndex(of: "articles"), place + 1 < segments.count else {
            return Response(status: .found, headers: [.location: HelpLink.home])
        }
        let id = String(segments[place + 1].prefix { $0 != "-" })
        let locale = segments[place - 1].lowercased()
        let redirect = { (page: HelpPage) -> Response in
            let all = id.isEmpty ? [] : page.found.articles
            let exact = all.first { $0.language.lowercased() == locale }
            let near = all.first { $0.language.prefix(2) == locale.prefix(2) }
            guard let article = exact ?? near ?? all.first else { return page.notFound() }
            let path = HelpLink.path(of: article.slug)
            return Response(status: .movedPermanently, headers: [.location: path])
        }
        return try await helpPage(request, redirect) {
            try await client.helpCenter.list(externalID: id, pageSize: 50, options: Self.reading)
        }
    }

    /// Each page of the list is charged to the reader, so a long sitemap can be asked for less often.
    private func sitemap(_ request: Request) async throws -> Response {
        let render = { (page: HelpPage) -> Response in
            let entries = page.found.articles.map { article -> HTML in
                let address = page.site + HelpLink.path(of: article.slug)
                let time = article.updatedAt.ISO8601Format()
                return "<url><loc>\(address)</loc><lastmod>\(time)</lastmod></url>\n"
            }
            let xml: HTML = """
                <?xml version="1.0" encoding="UTF-8"?>
                <urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
                <url><loc>\(page.site)\(HelpLink.home)</loc></url>
                \(entries)</urlset>

                """
            return Response(forStranger: xml.text, type: "application/xml")
        }
        return try await helpPage(request, render) {
            var found = try await client.helpCenter.list(options: Self.reading)
            while !found.nextPageToken.isEmpty {
                let token = found.nextPageToken
                let next = try await client.helpCenter.list(pageToken: token, options: Self.reading)
                found.articles += next.articles
                found.nextPageToken = next.nextPageToken
            }
            return found
        }
    }

    /// Only the help center is for search engines. `/help` also covers its styles and images.
    private static func robots(of site: String) -> Response {
        let allowed = ["/help", "/hc/", "/brand/", "/sitemap.xml"].map { "Allow: \($0)\n" }.joined()
        let text = "User-agent: *\n\(allowed)Disallow: /\n\nSitemap: \(site)/sitemap.xml\n"
        return Response(forStranger: text, type: "text/plain")
    }

    private func helpPage(
        _ request: Request,
        _ render: (HelpPage) -> Response,
        read: () async throws -> PublicArticles
    ) async throws -> Response {
        func page(_ found: PublicArticles) -> HelpPage {
            let accepted = Language.accepted(request.headers[.acceptLanguage])
            let origin = "\(HTTP1Connection.scheme)://\(request.head.authority ?? "")"
            return HelpPage(
                t: accepted ?? Language.named(found.language) ?? Language.english,
                found: found,
                site: found.publicURL.isEmpty ? origin : found.publicURL
            )
        }
        do {
            let found = try await read()
            helpCompany.remember(found)
            return render(page(found))
        } catch let error as CaseClientError {
            let failed = page(helpCompany.details)
            // The address has a slug that is too long, or a page token that is none.
            guard error.code != .invalidArgument else { return failed.notFound() }
            let (t, isLimited) = (failed.t, error.kind == .rateLimited)
            let text =
                isLimited
                ? t("Too many requests. Wait a minute and try again.")
                : t("The help center is not available right now. Please try again later.")
            var response = failed.failure(
                t("Help center"),
                text,
                status: isLimited ? .tooManyRequests : .serviceUnavailable
            )
            response.headers[.retryAfter] = error.retryAfter.map { "\($0.components.seconds + 1)" }
            return response
        }
    }
}

extension Request {
    /// The parts of the path.
    fileprivate var segments: [String] {
        uri.path.utf8.split(separator: 0x2F).map { String(decoding: $0, as: UTF8.self) }
    }
}
