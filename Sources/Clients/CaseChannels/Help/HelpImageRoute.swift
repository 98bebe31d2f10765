import CaseClient
import HTTP1Transport
import HTTPTypes
import Hummingbird

extension ChannelRoutes {
    /// Serves the images of articles. `staffToken` returns a request's token, or an empty string.
    ///
    /// A browser asks again each time, and a proxy keeps nothing, so that an image is gone as soon as
    /// its article is internal.
    func addHelpImages(
        _ router: ChannelRouter,
        staffToken: @escaping @Sendable (Request) -> String
    ) {
        router.get("help/images/:digest") { request, _ -> Response in
            do {
                let token = staffToken(request)
                if !token.isEmpty, let response = try await staffImage(request, token: token) {
                    return response
                }
                let (path, options) = (request.uri.path, Self.reading)
                return try await image(request) {
                    try await client.helpCenter.imageChunk(path, chunk: $0, options: options)
                }
            } catch let error as CaseClientError {
                if error.code == .notFound || error.code == .invalidArgument {
                    return Response(status: .notFound)
                }
                var response = Response(
                    status: error.kind == .rateLimited ? .tooManyRequests : .serviceUnavailable
                )
                response.headers[.retryAfter] = error.retryAfter.map {
                    "\($0.components.seconds + 1)"
                }
                return response
            }
        }
    }

    /// Returns nil if the token is a customer's, or is no longer valid.
    private func staffImage(_ request: Request, token: String) async throws -> Response? {
        var reading = Self.reading
        reading.token = token
        let (path, options) = (request.uri.path, reading)
        do {
            return try await image(request) {
                try await client.articles.imageChunk(path, chunk: $0, options: options)
            }
        } catch let error as CaseClientError
            where error.code == .unauthenticated || error.code == .permissionDenied
        {
            return nil
        }
    }

    private func image(
        _ request: Request,
        read: @escaping @Sendable (UInt32) async throws -> ImageChunk
    ) async throws -> Response {
        let tag = "\"\(request.uri.path.dropFirst(ArticleImage.folder.count))\""
        var headers: HTTPFields = [.eTag: tag, .cacheControl: "private, no-cache"]
        // A proxy that compresses makes the tag a weak one.
        if request.headers[.ifNoneMatch]?.hasSuffix(tag) == true {
            // The empty chunk past the end shows that the reader may still have the image.
            _ = try await read(.max)
            return Response(status: .notModified, headers: headers)
        }
        let first = try await read(0)
        guard let type = ArticleImage.fileType(of: first.content),
            let connection = HTTP1Connection.current
        else { return Response(status: .notFound) }
        headers[.contentType] = "image/\(type)"
        // A browser's built-in image viewer needs inline styles.
        headers[.contentSecurityPolicy] =
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"
        let body = try connection.responseBody(length: Int(first.size), first: first.content) {
            try await read($0).content
        }
        return Response(status: .ok, headers: headers, body: body)
    }
}
