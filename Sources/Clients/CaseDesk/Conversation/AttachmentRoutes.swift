import CaseClient
import CaseHTTP
import CaseModel
import Foundation
import HTTP1Transport
import Hummingbird

extension DeskRoutes {
    /// The paths of messages' files begin with `root`.
    func addFiles(to router: DeskRouter, uploads: RouterPath = "files", root: String = "cases") {
        let entry = "\(root)/:case/entries/:entry"
        router.post(uploads) { request, _ in
            try await signedIn(request) { session in
                let query = request.uri.queryParameters
                let options = CaseCallOptions(
                    idempotencyKey: query.get("key"),
                    token: session.token
                )
                let token = try await HTTP1Connection.withBody(
                    of: request,
                    upTo: Attachment.bytesMax
                ) { body in
                    try await client.cases.upload(
                        body.readableBytesView,
                        named: query.get("name") ?? "",
                        for: query.get("case").flatMap {
                            $0.isEmpty ? nil : try CaseID(checking: $0)
                        },
                        options: options
                    )
                }
                return Self.plain(token)
            }
        }
        router.get(RouterPath("\(entry)/attachments/:attachment")) { request, context in
            guard root == "cases", isFromProgram(request) else {
                return try await signedIn(request) {
                    try await download(request, context.parameters, token: $0.token)
                }
            }
            do {
                let token = try await identifyProgram(request)
                return try await download(request, context.parameters, token: token)
            } catch let error as CaseClientError {
                return HTTPAPI.response(
                    failing: error.code.rawValue,
                    error.message,
                    .with { ($0.kind, $0.field) = (error.kindName, error.field) },
                    retryAfter: error.retryAfter
                )
            }
        }
        page(router, RouterPath("\(entry)/text")) { session, _, context in
            Self.plain(try await message(session, context.parameters).entry.text)
        }
        page(router, RouterPath("\(entry)/pictures")) { session, _, context in
            var shown = try await message(session, context.parameters)
            shown.root = root
            let body = shown.formatted(loadsPictures: true)
            var response = html(
                #"<!doctype html><meta charset="utf-8">\#(Area.conversation.assets.styleLink)<main class="page"><section class="rich">\#(body)</section></main>"#
            )
            response.headers[.contentSecurityPolicy] =
                "\(Self.inert); img-src *; style-src 'self'; sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox"
            return response
        }
    }

    /// True if a request for `Attachment.url` is the API's: it has a token, or is no browser's. A
    /// session comes first, because a proxy in front of the desk may add a token of its own.
    private func isFromProgram(_ request: Request) -> Bool {
        let wantsPage = request.headers[.accept]?.contains("text/html") == true
        return sessionToken(of: request).isEmpty && (bearerToken(of: request) != nil || !wantsPage)
    }

    func bearerToken(of request: Request) -> String? {
        let parts = request.headers[.authorization]?.split(separator: " ", maxSplits: 1) ?? []
        return parts.count == 2 && parts[0].lowercased() == "bearer" ? String(parts[1]) : nil
    }

    /// Returns the request's token, and charges the connection to its holder as a call would.
    private func identifyProgram(_ request: Request) async throws -> String {
        guard let token = bearerToken(of: request) else {
            throw CaseClientError(
                code: .unauthenticated,
                kind: ErrorKind.unauthenticated.rawValue,
                message: "send the header Authorization: Bearer TOKEN"
            )
        }
        let me = try await client.directory.me(options: CaseCallOptions(token: token))
        if me.name.hasPrefix("visitor:") {
            try await HTTP1Connection.identifyVisitor {}
        } else {
            let name = ContactURI.quotaName(me.name)
            try await HTTP1Connection.identify(
                as: { .init(me.role == .requester ? .customer : .staff, name: name) },
                {}
            )
        }
        return token
    }

    /// The Content Security Policy for content from customers. Such content may not load other
    /// resources, and only this site may embed it in a frame.
    private static let inert = "default-src 'none'; frame-ancestors 'self'"

    static func plain(_ text: String) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: "text/plain; charset=utf-8"],
            body: .init(byteBuffer: ByteBuffer(string: text))
        )
    }

    private func message(_ session: Session, _ path: Parameters) async throws -> MessageBody {
        let (id, number) = try (path.require("case"), path.require("entry", as: UInt32.self))
        let page = try await client.cases.listEntries(
            CaseID(checking: id),
            after: UInt64(max(number, 1) - 1),
            pageSize: 1,
            includeQuoted: true,
            options: CaseCallOptions(token: session.token)
        )
        guard let entry = page.entries.first, entry.number == number else {
            throw HTTPError(.notFound)
        }
        return MessageBody(t: session.t, caseID: try CaseID(checking: id), entry: entry)
    }

    /// Streams a file. The browser displays it only if its content shows that it is an image. Any
    /// other file is sent as a download. That includes PDFs: their scripts can prompt in the desk's
    /// name, and browsers' PDF viewers do not run in a sandbox.
    private func download(
        _ request: Request,
        _ path: Parameters,
        token: String
    ) async throws -> Response {
        guard let id = path.get("case"), let entry = path.get("entry", as: UInt64.self),
            let attachment = path.get("attachment", as: UInt32.self), attachment > 0
        else {
            let kind = ErrorKind.notFound.rawValue
            throw CaseClientError(code: .notFound, kind: kind, message: "no such attachment")
        }
        let (options, range) = (CaseCallOptions(token: token), request.headers[.range])
        let first = try await client.cases.attachment(
            CaseID(checking: id),
            entry: entry,
            attachment: attachment,
            options: options
        )
        guard let file = first.attachment else { throw HTTPError(.notFound) }
        let sound = AudioAttachment.mediaType(of: first.content)
        let type = sound ?? first.viewableType
        let count = Int(file.size)
        let part = sound == nil ? nil : AudioAttachment.range(range, of: count)
        let wanted = part ?? 0..<count
        let isShown = type.hasPrefix("image/") && request.uri.queryParameters.get("download") == nil
        let name =
            file.fileName.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
            ?? "file"
        var response = Response(
            status: part == nil ? .ok : .partialContent,
            headers: [
                .contentType: type.isEmpty ? "application/octet-stream" : type,
                .contentDisposition:
                    "\(isShown ? "inline" : "attachment"); filename*=UTF-8''\(name)",
                // A browser's built-in image viewer needs inline styles.
                .contentSecurityPolicy: Self.inert
                    + (isShown ? "; style-src 'unsafe-inline'" : "; sandbox allow-downloads"),
            ],
            body: ResponseBody(contentLength: wanted.count) { [client] writer in
                var (chunk, offset) = (first, 0)
                for next in UInt32(1)... {
                    let bytes = chunk.content.prefix(wanted.upperBound - offset)
                        .dropFirst(max(0, wanted.lowerBound - offset))
                    try await writer.write(ByteBuffer(bytes: bytes))
                    offset += chunk.content.count
                    guard chunk.more, offset < wanted.upperBound else { break }
                    chunk = try await client.cases.attachment(
                        CaseID(checking: id),
                        entry: entry,
                        attachment: attachment,
                        chunk: next,
                        options: options
                    )
                }
                try await writer.finish(nil)
            }
        )
        if sound != nil { response.headers[.acceptRanges] = "bytes" }
        response.headers[.contentRange] = part.map {
            "bytes \($0.lowerBound)-\($0.upperBound - 1)/\(count)"
        }
        return response
    }
}
