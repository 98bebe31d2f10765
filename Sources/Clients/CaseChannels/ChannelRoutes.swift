import CaseClient
import Foundation
import Hummingbird
import Logging
import Translations
import WebPages

typealias ChannelRouter = RouterGroup<BasicRequestContext>

/// The routes that are open to anybody: live chat, the web form, the help center and the call webhook.
package struct ChannelRoutes: Sendable {
    /// The module's `.css` and `.js` files by their paths.
    static let sources = Assets.sources(embeddedFiles, of: "CaseChannels")

    let client: CaseClient
    /// The client for open chats' streams, which a flood of requests must not hold up.
    let streams: CaseClient
    let calls: CallRelay
    let now: @Sendable () -> Date
    let logger: Logger
    let helpCompany = HelpCompany()

    /// Makes clients of its own, so that strangers can't use up the staff's share of calls. `now` is
    /// the node's clock.
    package init(
        makeClient: () -> CaseClient,
        now: @escaping @Sendable () -> Date,
        logger: Logger
    ) {
        (client, streams) = (makeClient(), makeClient())
        calls = CallRelay(client: makeClient(), logger: logger)
        self.now = now
        self.logger = logger
    }

    /// `staffToken` returns the token of a request, if any, with which staff read internal images.
    package func add(
        to router: Router<BasicRequestContext>,
        staffToken: @escaping @Sendable (Request) -> String
    ) {
        let open = router.group().add(middleware: ChannelPolicy(logger: logger))
        addChat(open)
        addForm(open)
        addHelp(open)
        addHelpImages(open, staffToken: staffToken)
        addBrand(open)
        addCalls(open)
    }

    package func shutdown() async {
        await calls.shutdown()
        await streams.shutdown()
        await client.shutdown()
    }

    func language(of request: Request) -> Language {
        .accepted(request.headers[.acceptLanguage]) ?? .english
    }
}

/// Adds the security headers that a route has not set itself. No cookie lets these routes change
/// anything, so they need no check against cross-site posts.
private struct ChannelPolicy<Context: RequestContext>: RouterMiddleware {
    let logger: Logger

    func handle(
        _ request: Request,
        context: Context,
        next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        var response: Response
        do {
            response = try await next(request, context)
        } catch let error as any HTTPResponseError {
            throw error  // A client error, which carries its own HTTP response.
        } catch {
            // The path is left out, because it may hold a token.
            logger.error("failed to serve a channel", metadata: ["reason": "\(type(of: error))"])
            throw error
        }
        response.headers[.contentSecurityPolicy] =
            response.headers[.contentSecurityPolicy] ?? "default-src 'none'; frame-ancestors 'none'"
        response.headers[.xContentTypeOptions] = "nosniff"
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
        return response
    }
}
