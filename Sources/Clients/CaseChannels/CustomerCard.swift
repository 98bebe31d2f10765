import Foundation
import HTTPTypes
import Hummingbird
import Primitives
import Translations
import WebPages

/// The frame of the web form and the help center: one card in the company's colour. It names the
/// company, never this product.
struct CustomerCard {
    let t: Language
    /// The company's name, or a general one.
    let company: String
    private let colour: String

    /// `company` and `colour` may be empty.
    init(_ t: Language, company: String, colour: String) {
        (self.t, self.colour) = (t, colour)
        self.company = company.isEmpty ? t("Customer support") : company
    }

    /// `head` has the page's assets. `policy` is its own part of the Content Security Policy.
    func response(
        title: String,
        head: HTML,
        _ content: HTML,
        status: HTTPResponse.Status,
        policy: String
    ) -> Response {
        let brand = colour.isEmpty ? "" : ":root{--brand:\(colour)}"
        let page: HTML = """
            <!doctype html><html lang="\(t.code)"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1"><title>\(title) – \(company)</title>
            <link rel="icon" href="data:,">\(head)<style>\(brand)</style></head>
            <body><main>\(content)</main></body></html>
            """
        let digest = Data(SHA256Digest(hashing: Array(brand.utf8)).bytes).base64EncodedString()
        var response = Response(page, status: status)
        response.headers[.contentSecurityPolicy] =
            "default-src 'none'; style-src 'self' 'sha256-\(digest)'; img-src data:; base-uri 'none'; "
            + policy
        return response
    }
}
