import CaseClient
import Foundation
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import Translations
import WebPages

/// The holder of a token that opens one case.
struct ChatVisitor: Sendable {
    let token: String
    let caseID: CaseID
    /// Kept here, because a response's body is written after the request's handler has returned.
    let network = HTTP1Connection.current?.senderAddress

    func options(key: String? = nil) -> CaseCallOptions {
        var options = CaseCallOptions(idempotencyKey: key, token: token)
        options.sender = network
        return options
    }
}

// The requests of the frame's script. Their bodies are forms, and their responses JSON.
extension ChannelRoutes {
    /// Fits the longest line that the settings allow, if percent-encoding triples each byte, and a
    /// JWT.
    private static let chatFormBytesMax = 224 << 10

    private typealias ChatRoute = @Sendable (Request, Parameters) async throws -> Response

    func addChat(_ router: ChannelRouter) {
        addChatPages(router)
        addLines(router)
        addAnswers(router)
        addArticles(router)
        addChatFiles(router)
    }

    private func addLines(_ router: ChannelRouter) {
        route(router, .post, "identity") { request, path in
            let form = try await chatForm(request)
            let person = ResumeChatRequest.with {
                ($0.widget, $0.identity) = (path.get("widget") ?? "", form["identity"])
                ($0.guestCase, $0.guestKey) = (form["case"], form["key"])
            }
            let receipt = try await client.visitors.resume(person, options: .forVisitor())
            return try Response(json: ChatReceipt(receipt))
        }
        post(router, "end") { visitor, _ in
            _ = try await client.visitors.end(options: visitor.options())
            return [String: String]()
        }
        route(router, .post, "begin") { request, path in
            let form = try await chatForm(request)
            let first = StartRequest.with {
                ($0.widget, $0.idempotencyKey, $0.text) = (
                    path.get("widget") ?? "", form["key"], form["text"]
                )
                ($0.name, $0.email, $0.page) = (form["name"], form["address"], form["page"])
                ($0.identity, $0.language) = (form["identity"], language(of: request).code)
            }
            let receipt = try await client.visitors.start(first, options: .forVisitor())
            return try Response(json: ChatReceipt(receipt))
        }
        post(router, "lines") { visitor, form in
            let options = visitor.options(key: form["key"])
            return ChatReceipt(
                try await client.visitors.send(
                    form["text"],
                    attachments: form.files,
                    options: options
                )
            )
        }
        route(router, .get, "events") { request, path in
            try await events(request, widget: path.require("widget"))
        }
        post(router, "typing") { visitor, _ in
            try await client.cases.typing(in: visitor.caseID, options: visitor.options())
            return [String: String]()
        }
        post(router, "seen") { visitor, form in
            let (caseID, number) = (visitor.caseID, UInt64(form["number"]) ?? 0)
            try await client.cases.markSeen(caseID, through: number, options: visitor.options())
            return [String: String]()
        }
    }

    private func addAnswers(_ router: ChannelRouter) {
        let actions: [String: @Sendable (FormValues) -> CaseOperation] = [
            "address": { form in .update(.with { $0.requesterEmail = form["address"] }) },
            "answer": { $0["solved"] == "yes" ? .acceptSolution : .rejectSolution(reason: "") },
            "rating": { .rate(rating: UInt8($0["rating"]) ?? 0, text: $0["text"]) },
        ]
        for (path, action) in actions {
            post(router, path) { visitor, form in
                let options = visitor.options(key: form["key"])
                try await client.cases.execute(action(form), on: visitor.caseID, options: options)
                return [String: String]()
            }
        }
    }

    /// These need no token. A question is posted, so that no proxy's log has it.
    private func addArticles(_ router: ChannelRouter) {
        route(router, .post, "suggestions") { request, _ in
            let found = try await self.articles(matching: chatForm(request)["text"])
            let t = language(of: request)
            let articles = found.articles.map { ChatArticle(id: $0.slug, title: $0.title(t)) }
            return try Response(json: ["articles": articles])
        }
        route(router, .post, "article") { request, _ in
            let found = try await client.helpCenter.read(
                chatForm(request)["id"],
                options: .forVisitor()
            )
            let article = found.articles.first.map {
                ChatArticle(id: $0.slug, title: $0.title(language(of: request)), html: $0.chatHtml)
            }
            return try Response(json: ["article": article])
        }
    }

    private func addChatFiles(_ router: ChannelRouter) {
        route(router, .post, "files") { request, _ in
            let (visitor, name) = (
                try await visitor(request), try FormValues(query: request)["name"]
            )
            let token = try await HTTP1Connection.withBody(of: request, upTo: Attachment.bytesMax) {
                try await client.cases.upload(
                    $0.readableBytesView,
                    named: name,
                    for: visitor.caseID,
                    options: visitor.options()
                )
            }
            return try Response(json: ["token": token])
        }
        route(router, .get, "attachments/:entry/:attachment") { request, path in
            try await download(
                visitor(request),
                entry: path.require("entry", as: UInt64.self),
                attachment: path.require("attachment", as: UInt32.self)
            )
        }
    }

    /// Streams a file without a media type, so that no browser runs it as a page of this host.
    private func download(
        _ visitor: ChatVisitor,
        entry: UInt64,
        attachment: UInt32
    ) async throws -> Response {
        let (caseID, options) = (visitor.caseID, visitor.options())
        let read = { @Sendable [client] (chunk: UInt32) in
            try await client.cases.attachment(
                caseID,
                entry: entry,
                attachment: attachment,
                chunk: chunk,
                options: options
            )
        }
        let first = try await read(0)
        let body = ResponseBody(contentLength: first.attachment.map { Int($0.size) }) { writer in
            var chunk = first
            for next in UInt32(1)... {
                try await writer.write(ByteBuffer(bytes: chunk.content))
                guard chunk.more else { break }
                chunk = try await read(next)
            }
            try await writer.finish(nil)
        }
        return Response(
            status: .ok,
            headers: [.contentType: "application/octet-stream"],
            body: body
        )
    }

    private func events(_ request: Request, widget: String) async throws -> Response {
        let visitor = try await visitor(request)
        // Only the case shows that the token has ended, and the status must say so.
        _ = try await client.cases.get(visitor.caseID, options: visitor.options())
        let after = UInt32(try FormValues(query: request)["after"]) ?? 0
        var headers: HTTPFields = [.contentType: "text/event-stream"]
        // Without this, nginx holds the lines back until its buffer is full.
        if let name = HTTPField.Name("X-Accel-Buffering") { headers[name] = "no" }
        let body = ResponseBody { [client = streams] writer in
            var stream = ChatStream(
                client: client,
                visitor: visitor,
                widget: widget,
                after: UInt64(after)
            )
            try await request.body.consumeWithCancellationOnInboundClose { _ in
                try await stream.follow(&writer)
            }
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: headers, body: body)
    }

    // MARK: Common steps

    private func chatForm(_ request: Request) async throws -> FormValues {
        let body = try await HTTP1Connection.body(of: request, upTo: Self.chatFormBytesMax)
        return try FormValues(decoding: Array(body.readableBytesView))
    }

    /// Asks the cluster which case the request's token opens.
    private func visitor(_ request: Request) async throws -> ChatVisitor {
        let words = (request.headers[.authorization] ?? "").utf8.split(separator: 32)
        let token = words.count == 2 ? String(decoding: words[1], as: UTF8.self) : ""
        let refusal = CaseClientError(code: .unauthenticated, kind: "", message: "no chat's token")
        guard !token.isEmpty else { throw refusal }
        return try await HTTP1Connection.identifyVisitor {
            let me = try await client.directory.me(options: .forVisitor(token: token))
            guard !me.onlyCase.isEmpty else { throw refusal }
            return ChatVisitor(token: token, caseID: try CaseID(checking: me.onlyCase))
        }
    }

    private func post(
        _ router: ChannelRouter,
        _ path: String,
        _ body: @escaping @Sendable (ChatVisitor, FormValues) async throws -> any Encodable
    ) {
        route(router, .post, path) { request, _ in
            try Response(json: await body(visitor(request), chatForm(request)))
        }
    }

    private func route(
        _ router: ChannelRouter,
        _ method: HTTPRequest.Method,
        _ path: String,
        _ body: @escaping ChatRoute
    ) {
        router.on(RouterPath("chat/:widget/\(path)"), method: method) { request, context in
            do {
                return try await body(request, context.parameters)
            } catch let error as CaseClientError {
                return try await refuse(request, context.parameters.require("widget"), error)
            }
        }
    }

    private func refuse(
        _ request: Request,
        _ widget: String,
        _ error: CaseClientError
    ) async throws -> Response {
        let status = ChatRefusal.status(of: error, hasToken: request.headers[.authorization] != nil)
        var refusal = ChatRefusal(error, language(of: request))
        if [.tooManyRequests, .conflict].contains(status) {
            // The refusal is of use without the address too.
            refusal.email = (try? await client.visitors.describe(widget: widget).email) ?? ""
        }
        var response = try Response(json: refusal, status: status)
        response.headers[.retryAfter] = error.retryAfter.map { "\($0.components.seconds + 1)" }
        return response
    }
}
