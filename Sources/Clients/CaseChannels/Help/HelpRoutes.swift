import CaseClient
import HTTPTypes
import Hummingbird
import Translations
import WebPages

// The help center. No page is cached, so an article is gone as soon as it is made internal.
extension ChannelRoutes {
    private static let resultsMax: UInt32 = 10
    /// The start of a question that is matched. The cluster would read no more.
    private static let questionBytesMax = 2_048
    /// No article's ID is longer.
    private static let idBytesMax = 256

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
            return try await query.isEmpty
                ? helpPage(request, { $0.list() }) {
                    try await client.helpCenter.list(options: Self.reading)
                }
                : helpPage(request, { $0.results(for: query) }) {
                    try await articles(matching: query, limit: Self.resultsMax)
                }
        }
        router.get("help/:id") { request, context in
            let id = try context.parameters.require("id").utf8.prefix(Self.idBytesMax)
            return try await helpPage(request, { $0.article() }) {
                try await client.helpCenter.read(
                    String(decoding: id, as: UTF8.self),
                    options: Self.reading
                )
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

    private func helpPage(
        _ request: Request,
        _ render: (HelpPage) -> Response,
        read: () async throws -> PublicArticles
    ) async throws -> Response {
        let accepted = Language.accepted(request.headers[.acceptLanguage])
        do {
            let found = try await read()
            return render(HelpPage(t: accepted ?? .named(found.language) ?? .english, found: found))
        } catch let error as CaseClientError {
            let t = accepted ?? .english
            let page = HelpPage(t: t, found: PublicArticles())
            var response =
                error.kind == .rateLimited
                ? page.failure(
                    t("Too many requests. Wait a minute and try again."),
                    status: .tooManyRequests
                )
                : page.failure(
                    t("The help center is not available right now. Please try again later."),
                    status: .serviceUnavailable
                )
            response.headers[.retryAfter] = error.retryAfter.map { "\($0.components.seconds + 1)" }
            return response
        }
    }
}
