import CaseClient
import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

/// One of a browser's HTTP connections. It carries one request at a time, and is opened again when
/// the server has closed it.
final class WebConnection: Sendable {
    struct Response: Sendable {
        let head: HTTPResponseHead
        var body = ByteBuffer()

        var text: String { String(buffer: body) }
    }

    struct Refusal: Error, CustomStringConvertible {
        let description: String
    }

    private let server: CaseEndpoint
    private let headers: HTTPHeaders
    private let channel = Mutex<(any Channel)?>(nil)

    /// Every request carries `headers`, such as a cookie.
    init(_ server: CaseEndpoint, _ headers: HTTPHeaders = [:]) {
        (self.server, self.headers) = (server, headers)
    }

    /// Returns another connection of the same browser.
    func another() -> WebConnection { WebConnection(server, headers) }

    func get(_ path: String) async throws -> Response { try await send(.GET, path, "", nil) }

    /// Posts a form. Its values must need no escaping, apart from spaces.
    @discardableResult
    func post(_ path: String, _ form: KeyValuePairs<String, String>) async throws -> Response {
        let body = form.map { "\($0)=\($1.replacing(" ", with: "+"))" }.joined(separator: "&")
        return try await send(.POST, path, body, nil)
    }

    /// Opens a stream of server-sent events, and returns once an event that contains `first` has come.
    func listen(
        _ path: String,
        until first: String,
        _ take: @escaping @Sendable (String) -> Void
    ) async throws {
        _ = try await send(.GET, path, "", Exchange.Stream(first: first, take: take))
    }

    func close() { channel.withLock { $0?.close(promise: nil) } }

    private func send(
        _ method: HTTPMethod,
        _ path: String,
        _ body: String,
        _ stream: Exchange.Stream?
    ) async throws -> Response {
        var head = HTTPRequestHead(version: .http1_1, method: method, uri: path, headers: headers)
        head.headers.add(contentsOf: [
            ("Host", "\(server.host):\(server.port)"), ("Sec-Fetch-Site", "same-origin"),
            ("Content-Type", "application/x-www-form-urlencoded"),
            ("Content-Length", "\(body.utf8.count)"),
        ])
        func exchange(on channel: any Channel) async throws -> Response {
            let promise = channel.eventLoop.makePromise(of: Response.self)
            channel.writeAndFlush(
                Exchange.Call(head: head, body: body, stream: stream, promise: promise)
            ).whenFailure(promise.fail)
            let response = try await promise.futureResult.get()
            guard response.head.status.code < 400 else {
                let words = "\(path): \(response.head.status) \(response.text.prefix(200))"
                throw Refusal(description: words)
            }
            return response
        }
        if let known = channel.withLock({ $0 }), known.isActive {
            do { return try await exchange(on: known) } catch is ChannelError {
                // The server has closed the idle connection meanwhile. Each form has a key.
            }
        }
        let fresh = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHTTPClientHandlers()
                    try channel.pipeline.syncOperations.addHandler(Exchange())
                }
            }
            .connect(host: server.host, port: server.port).get()
        channel.withLock { $0 = fresh }
        return try await exchange(on: fresh)
    }
}

/// Pairs a request with its response, or splits the response into its events.
private final class Exchange: ChannelDuplexHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundIn = Call
    typealias OutboundOut = HTTPClientRequestPart

    struct Stream: Sendable {
        let first: String
        let take: @Sendable (String) -> Void
    }

    struct Call: Sendable {
        let head: HTTPRequestHead
        let body: String
        let stream: Stream?
        let promise: EventLoopPromise<WebConnection.Response>
    }

    private var call: Call?
    private var response: WebConnection.Response?
    private var isListening = false

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let call = unwrapOutboundIn(data)
        self.call = call
        context.write(wrapOutboundOut(.head(call.head)), promise: nil)
        context.write(wrapOutboundOut(.body(.byteBuffer(.init(string: call.body)))), promise: nil)
        context.write(wrapOutboundOut(.end(nil)), promise: promise)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): response = WebConnection.Response(head: head)
        case .body(let bytes):
            response?.body.writeImmutableBuffer(bytes)
            if let stream = call?.stream, response?.head.status == .ok { split(for: stream) }
        case .end:
            if let response { call?.promise.succeed(response) }
            (call, response) = (nil, nil)
        }
    }

    private func split(for stream: Stream) {
        while let end = response?.body.eventLength,
            let event = response?.body.readString(length: end)
        {
            stream.take(event)
            if !isListening, event.contains(stream.first), let response {
                isListening = true
                call?.promise.succeed(response)
            }
        }
        response?.body.discardReadBytes()
    }

    func channelInactive(context: ChannelHandlerContext) {
        call?.promise.fail(ChannelError.eof)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}

extension ByteBuffer {
    /// The length of the first complete server-sent event, which ends with a blank line.
    fileprivate var eventLength: Int? {
        withUnsafeReadableBytes { bytes in
            bytes.indices.dropFirst().first { bytes[$0] == 10 && bytes[$0 - 1] == 10 }.map {
                $0 + 1
            }
        }
    }
}
