import HTTPTypes
import Hummingbird
import Logging

/// Adds security headers to every page and rejects cross-site form submissions.
///
/// A cross-site form would be sent with this site's cookie. The check uses the `Sec-Fetch-Site`
/// header, or `Origin` for older browsers.
struct PagePolicy<Context: RequestContext>: RouterMiddleware {
    let logger: Logger

    func handle(
        _ request: Request,
        context: Context,
        next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        let isSafe = request.method == .get || request.method == .head
        guard isSafe || Self.isFromHere(request) else { return Response(status: .forbidden) }
        var response: Response
        do {
            response = try await next(request, context)
        } catch let error as any HTTPResponseError {
            throw error  // A client error, which carries its own HTTP response.
        } catch {
            logger.error("failed to render a page", metadata: ["reason": "\(type(of: error))"])
            throw error
        }
        response.headers[.contentSecurityPolicy] =
            response.headers[.contentSecurityPolicy]
            ?? "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
            + "media-src 'self'; connect-src 'self'; frame-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
        response.headers[.xContentTypeOptions] = "nosniff"
        if let policy = HTTPField.Name("Referrer-Policy") {
            response.headers[policy] = "same-origin"
        }
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
        return response
    }

    private static func isFromHere(_ request: Request) -> Bool {
        if let name = HTTPField.Name("Sec-Fetch-Site"), let site = request.headers[name] {
            return site == "same-origin"
        }
        guard let origin = request.headers[.origin], let host = request.head.authority else {
            return false
        }
        return origin == "http://\(host)" || origin == "https://\(host)"
    }
}
