import CaseClient
import HTTPTypes
import Hummingbird
import Translations
import WebPages

// The loader, the frame, and the page for trying a widget out.
extension ChannelRoutes {
    /// A new color reaches a site's visitors within these five minutes.
    private static let loaderCaching = "public, max-age=300"

    func addChatPages(_ router: ChannelRouter) {
        router.get("widget.js") { request, _ in try await loader(request) }
        router.get("chat-assets/:hash/:name") { request, _ in
            try Assets.response(to: request, from: [ChatFrame.assets, ChatTrialPage.assets])
        }
        page(router, "chat/:widget/frame") { t, facts in
            let ancestors = (["'self'"] + facts.sites).joined(separator: " ")
            return (
                ChatFrame(t: t, widgetInfo: facts).html,
                "connect-src 'self'; img-src 'self' blob:; frame-ancestors \(ancestors)"
            )
        }
        page(router, "chat/:widget") { t, facts in
            (
                ChatTrialPage(t: t, widgetInfo: facts).html,
                "frame-src 'self'; frame-ancestors 'self'"
            )
        }
    }

    private func loader(_ request: Request) async throws -> Response {
        let buttons: WidgetButtons
        do {
            buttons = try await client.visitors.buttons()
        } catch {
            return Response(status: ChatRefusal.status(of: error, hasToken: false))
        }
        let text = try WidgetScript(t: language(of: request), buttons: buttons).text()
        var response = Assets.File("widget.js", in: "", type: "text/javascript", text)
            .response(to: request, cacheControl: Self.loaderCaching)
        response.headers[.vary] = "Accept-Encoding, Accept-Language"
        // A site may add `crossorigin` to the line.
        response.headers[.accessControlAllowOrigin] = "*"
        return response
    }

    /// `render` returns the page, and its own part of the Content Security Policy.
    private func page(
        _ router: ChannelRouter,
        _ path: RouterPath,
        _ render: @escaping @Sendable (Language, WidgetInfo) -> (HTML, String)
    ) {
        router.get(path) { request, context in
            let widget = try context.parameters.require("widget")
            // The loader passes the language of the site's page on.
            let t = Language.named(try FormValues(query: request)["lang"]) ?? language(of: request)
            var (page, policy): (HTML, String)
            var status = HTTPResponse.Status.ok
            do throws(CaseClientError) {
                (page, policy) = render(t, try await client.visitors.describe(widget: widget))
            } catch {
                status = ChatRefusal.status(of: error, hasToken: false)
                page = ChatTrialPage.failure(t, isMissing: status != .serviceUnavailable)
                policy = "frame-ancestors 'self'"
            }
            var response = Response(page, status: status)
            response.headers[.contentSecurityPolicy] =
                "default-src 'none'; script-src 'self'; style-src 'self'; base-uri 'none'; "
                + "form-action 'none'; \(policy)"
            return response
        }
    }
}
