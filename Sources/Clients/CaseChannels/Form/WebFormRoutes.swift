import CaseClient
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import Translations
import WebPages

extension ChannelRoutes {
    /// The files, and room for the longest text.
    private static let formBytesMax = WebFormMessage.fileBytesMax + fieldBytesMax
    /// A larger form than `formBytesMax` is still received up to this size, only to give its text
    /// back. That fits a video from a phone.
    private static let refusedBytesMax = 256 << 20
    /// The size limit of a form's fields without its files. It fits the longest message if
    /// percent-encoding triples each byte.
    private static let fieldBytesMax = 4 * WebFormMessage.messageBytesMax
    /// The size limit of a request for suggestions. It fits 2,000 percent-encoded characters.
    private static let suggestionBytesMax = 20 << 10

    func addForm(_ router: ChannelRouter) {
        router.get("form-assets/:hash/:name") { request, _ in
            try Assets.response(to: request, from: [WebFormPage.assets])
        }
        router.get("form/:name") { request, context in
            let (page, error) = try await formPage(request, context)
            return error.map { failure($0, on: page) } ?? page.form(WebFormMessage())
        }
        router.get("form/:name/sent") { request, context in
            // The message is stored, whether or not the cluster responds now.
            let (page, error) = try await formPage(request, context)
            if let error, error.code == .notFound { return failure(error, on: page) }
            let query = try FormValues(query: request)
            let thanks = page.thanks(
                number: CaseNumber(query["number"]),
                isSuspended: !query["suspended"].isEmpty
            )
            return thanks.shared(with: request, by: page.widget)
        }
        router.post("form/:name") { request, context in
            let (found, error) = try await formPage(request, context)
            var page = found
            page.isForScript = request.isFromScript
            return try await submit(request, on: page, after: error)
                .shared(with: request, by: page.widget)
        }
        router.on("form/:name", method: .options) { request, context in
            let widget = try await formPage(request, context).0.widget
            let headers: HTTPFields = [
                .accessControlAllowMethods: "POST",
                .accessControlAllowHeaders: request.headers[.accessControlRequestHeaders] ?? "",
            ]
            return Response(status: .noContent, headers: headers).shared(with: request, by: widget)
        }
        router.post("form/:name/suggestions") { request, _ in
            try await HTTP1Connection.withBody(of: request, upTo: Self.suggestionBytesMax) { body in
                let text = try FormValues(decoding: Array(body.readableBytesView))["text"]
                do throws(CaseClientError) {
                    let found = try await articles(matching: text).articles
                    let t = language(of: request)
                    return Response("\(HelpPage.items(found, t, opensNewTab: true))")
                } catch {
                    return Response(status: ChatRefusal.status(of: error, hasToken: false))
                }
            }
        }
    }

    /// Returns the page in the widget's look. After an error it has a plain one.
    private func formPage(
        _ request: Request,
        _ context: BasicRequestContext
    ) async throws -> (WebFormPage, CaseClientError?) {
        let name = try context.parameters.require("name")
        let accepted = Language.accepted(request.headers[.acceptLanguage])
        do throws(CaseClientError) {
            let widget = try await client.visitors.describe(widget: name, options: .forVisitor())
            return (
                WebFormPage(t: accepted ?? .named(widget.language) ?? .english, widget: widget), nil
            )
        } catch {
            return (WebFormPage(t: accepted ?? .english, widget: .with { $0.name = name }), error)
        }
    }

    private func failure(_ error: CaseClientError, on page: WebFormPage) -> Response {
        error.code == .notFound || error.code == .invalidArgument
            ? page.failure(page.t("This form is no longer available."), status: .notFound)
            : page.failure(WebFormMessage.unavailable(page.t), status: .serviceUnavailable)
    }

    /// `error` says why the page has no widget.
    private func submit(
        _ request: Request,
        on page: WebFormPage,
        after error: CaseClientError?
    ) async throws -> Response {
        let type = request.headers[.contentType] ?? ""
        let mayHaveFiles = FormPart.isMultipart(type)
        let bytesMax = mayHaveFiles ? Self.formBytesMax : Self.fieldBytesMax
        let length = request.headers[.contentLength].flatMap { Int($0) } ?? 0
        let isCut = mayHaveFiles && length > bytesMax
        func respond(to body: ByteBuffer) async throws -> Response {
            let parts =
                try !mayHaveFiles && FormPart.isJSON(body)
                ? FormPart.all(inJSON: body)
                : FormPart.all(in: body, contentType: type, isCut: isCut)
            let fieldBytes = parts.reduce(0) {
                $0 + ($1.fileName == nil ? $1.content.readableBytes : 0)
            }
            guard fieldBytes <= Self.fieldBytesMax else { throw HTTPError(.contentTooLarge) }
            var message = WebFormMessage(parts, Language.named(page.widget.language) ?? page.t)
            if let error { return try refuse(message, for: error, on: page) }
            if message.isLookUp { return try await lookUp(message, on: page) }
            message.check(page.t)
            if isCut {
                message.rejectFiles(page.t)
                return try page.refuse(message, status: .contentTooLarge)
            }
            guard request.isAllowed(by: page.widget) else {
                message.refusal = page.t(
                    "It came from a site that we don't know. Check it, and send it from here."
                )
                return try page.refuse(message, status: .forbidden)
            }
            guard message.isValid else { return try page.refuse(message, status: .badRequest) }
            return try await begin(message, on: page)
        }
        do {
            return try await HTTP1Connection.withBody(
                of: request,
                upTo: isCut ? Self.refusedBytesMax : bytesMax,
                keeping: isCut ? Self.fieldBytesMax : .max,
                respond
            )
        } catch let error as HTTPError {
            let text =
                [.serviceUnavailable, .tooManyRequests].contains(error.status)
                ? page.t(
                    "We are busy right now. Reload this page in a moment to send your message again."
                )
                : page.t(
                    "Your message is too large or incomplete. Go back to change it, and send it again."
                )
            let refusal = WebFormRefusal(error: text, email: page.widget.email)
            var response =
                try page.isForScript
                ? Response(json: refusal, status: error.status)
                : page.failure(text, status: error.status)
            response.headers[.retryAfter] = error.headers[.retryAfter]
            return response
        }
    }

    /// Gives the form back with its text, and with the articles that match it.
    private func lookUp(_ message: WebFormMessage, on page: WebFormPage) async throws -> Response {
        do throws(CaseClientError) {
            let found = try await articles(matching: message[.subject] + "\n" + message[.message])
            return page.form(message, suggested: found.articles)
        } catch {
            return try refuse(message, for: error, on: page)
        }
    }

    private func begin(_ message: WebFormMessage, on page: WebFormPage) async throws -> Response {
        var receipt: VisitorReceipt?
        do throws(CaseClientError) {
            receipt = try await client.visitors.start(
                message.request(to: page.widget.name, language: page.t.code, now: now()),
                attaching: message.files.map { ($0.fileName ?? "", Array(buffer: $0.content)) },
                options: .forVisitor()
            )
        } catch {
            // The key stands for the content, so a key that is in use has stored this message.
            guard error.kind == .keyReused else { return try refuse(message, for: error, on: page) }
        }
        let (id, isSuspended) = (receipt.map { "\($0.id)" }, receipt?.suspended == true)
        guard !page.isForScript else {
            let words = page.confirmation(isSuspended: isSuspended)
            let number = receipt?.number.rawValue
            return try Response(json: WebFormReceipt(case: id, number: number, message: words))
        }
        if page.widget.lists(message.next) { return .redirect(to: message.next) }
        let flag = isSuspended ? "&suspended=yes" : ""
        let query = receipt.map { "?case=\($0.id)&number=\($0.number.digits)\(flag)" } ?? ""
        return .redirect(to: "\(page.path)/sent\(query)")
    }

    private func refuse(
        _ message: WebFormMessage,
        for error: CaseClientError,
        on page: WebFormPage
    ) throws -> Response {
        var message = message
        message.reject(error, page.t)
        let status: HTTPResponse.Status =
            switch error.code {
            case .invalidArgument: .badRequest
            case .notFound: .notFound
            case _ where error.kind == .visitorLimit: .tooManyRequests
            case .resourceExhausted: .tooManyRequests
            default: .serviceUnavailable
            }
        var response = try page.refuse(message, status: status)
        response.headers[.retryAfter] = error.retryAfter.map { "\($0.components.seconds + 1)" }
        return response
    }
}

extension Request {
    private func header(_ name: String) -> String? { HTTPField.Name(name).flatMap { headers[$0] } }

    /// False if a browser posts for a site that is not listed, such as one that has copied the form.
    ///
    /// A program sends no `Origin`. A page with a strict referrer policy sends `null` and nothing
    /// else that names it, so only the limits hold those two back.
    fileprivate func isAllowed(by widget: WidgetInfo) -> Bool {
        guard let origin = headers[.origin], origin != "null" else { return true }
        let host = head.authority ?? ""
        return header("Sec-Fetch-Site") == "same-origin"
            || ["http://\(host)", "https://\(host)"].contains(origin) || widget.lists(origin)
    }

    /// True for a post that asks for JSON, and for `fetch`, which would fail at a redirect to `next`.
    fileprivate var isFromScript: Bool {
        let accepted = headers[.accept] ?? ""
        if (accepted + (headers[.contentType] ?? "")).contains("application/json") { return true }
        if let mode = header("Sec-Fetch-Mode") { return mode != "navigate" }
        // A browser names the mode only to a host with TLS.
        return accepted == "*/*" && (headers[.origin] ?? "null") != "null"
    }
}

extension Response {
    /// Lets the script of a page whose posts are taken read the response (CORS). The form reads no
    /// cookie, so a script that sends its credentials learns no more.
    fileprivate func shared(with request: Request, by widget: WidgetInfo) -> Response {
        guard let origin = request.headers[.origin], request.isAllowed(by: widget) else {
            return self
        }
        var response = self
        response.headers[.accessControlAllowOrigin] = origin
        if origin != "null" { response.headers[.accessControlAllowCredentials] = "true" }
        response.headers[.accessControlExposeHeaders] = "Retry-After"
        return response
    }
}

extension WidgetInfo {
    /// True if `url` is one of the widget's sites, or a page of one.
    fileprivate func lists(_ url: String) -> Bool {
        guard url.utf8.allSatisfy({ (0x21...0x7E).contains($0) }),
            let start = url.firstRange(of: "://")
        else { return false }
        let (scheme, host) = (
            url[..<start.upperBound], url[start.upperBound...].prefix { $0 != "/" }
        )
        // Other characters could hide the real host, as in `evil.example?.shop.example`.
        guard host.allSatisfy({ $0.isLetter || $0.isNumber || "-.:".contains($0) }) else {
            return false
        }
        return sites.contains { site in
            site == scheme + host
                || site.hasPrefix("\(scheme)*.") && host.hasSuffix(site.dropFirst(scheme.count + 1))
        }
    }
}
