import CaseClient
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import Translations
import WebPages

/// The frame of the web form and the help center: a page with the company's brand. It names the
/// company, never this product.
struct CustomerCard {
    let t: Language
    /// The company's name, or a general one.
    private let company: String
    private let brand: Brand

    /// `company` may be empty.
    init(_ t: Language, company: String, brand: Brand) {
        (self.t, self.brand) = (t, brand)
        self.company = company.isEmpty ? t("Customer support") : company
    }

    /// The logo or the name, for the card's header.
    var mark: HTML { brand.mark(of: company) }

    /// `head` has the page's assets. `policy` is its own part of the Content Security Policy.
    func response(
        title: String,
        head: HTML,
        body: HTML,
        status: HTTPResponse.Status,
        policy: String
    ) -> Response {
        let page: HTML = """
            <!doctype html><html lang="\(t.code)"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1"><title>\(title) – \(company)</title>
            <link rel="icon" href="data:,">\(head)\(brand.styleLink)</head>
            <body>\(body)</body></html>
            """
        var response = Response(forStranger: page.text, type: "text/html", status: status)
        response.headers[.contentSecurityPolicy] =
            "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; " + policy
        return response
    }
}

extension Response {
    /// A large text counts against the memory that slow readers may hold, and gets 503 without room.
    init(forStranger text: String, type: String, status: HTTPResponse.Status = .ok) {
        var body = ResponseBody(byteBuffer: ByteBuffer(string: text))
        if text.utf8.count > 64 << 10, let connection = HTTP1Connection.current {
            let bytes = Array(text.utf8)
            do {
                body = try connection.responseBody(length: bytes.count, first: bytes) { _ in [] }
            } catch {
                self.init(status: .serviceUnavailable)
                return
            }
        }
        self.init(status: status, headers: [.contentType: "\(type); charset=utf-8"], body: body)
    }
}
