import CaseClient
import CaseLabels
import HTTPTypes
import Hummingbird
import NIOCore
import WebPages

// The brand's style sheet and logo. Each has its content's name in its path, so browsers keep it.
extension ChannelRoutes {
    private static let forEver = "public, max-age=31536000, immutable"

    func addBrand(_ router: ChannelRouter) {
        // A style sheet needs no exception in any page's Content Security Policy.
        router.get("brand/:sheet") { request, context in
            let name = try context.parameters.require("sheet")
            let palette = BrandPalette(String(name.prefix(6)))
            guard request.uri.path == palette.stylePath else { throw HTTPError(.notFound) }
            return Response(
                status: .ok,
                headers: [.contentType: "text/css; charset=utf-8", .cacheControl: Self.forEver],
                body: ResponseBody(byteBuffer: ByteBuffer(string: palette.styles))
            )
        }
        router.get("brand/logo/:digest") { request, _ in await logo(at: request.uri.path) }
    }

    /// An earlier logo's path shows the present one, so that old emails have no broken picture.
    private func logo(at path: String) async -> Response {
        let logo: Logo
        do {
            logo = try await client.helpCenter.logo(options: Self.reading)
        } catch {
            return Response(status: .serviceUnavailable)
        }
        guard !logo.content.isEmpty else { return Response(status: .notFound) }
        return Response(
            status: .ok,
            headers: [
                .contentType: logo.contentType,
                .cacheControl: path == logo.path ? Self.forEver : "no-cache",
            ],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: logo.content))
        )
    }
}

extension BrandPalette {
    fileprivate var stylePath: String { "/brand/\(color.dropFirst()).css" }
}

extension Brand {
    /// Links the style sheet with the custom properties of `BrandPalette.styles`.
    package var styleLink: HTML { #"<link rel="stylesheet" href="\#(palette.stylePath)">"# }

    /// The logo, or nil if there is none. The page needs `img-src 'self'`.
    package func logoImage(alt: String) -> HTML? {
        guard !logo.isEmpty else { return nil }
        return #"<img class="logo" src="\#(logo)" alt="\#(alt)">"# as HTML
    }

    /// The logo, or else the company's name, with a link to the website if there is one.
    package func mark(of company: String) -> HTML {
        let content: HTML = logoImage(alt: company) ?? "\(company)"
        guard !website.isEmpty else {
            return #"<span class="brand" translate="no">\#(content)</span>"#
        }
        // A web form may stand in a frame on that site.
        return
            #"<a class="brand" translate="no" href="\#(website)" target="_top" rel="noreferrer">\#(content)</a>"#
    }
}
