import Glibc
import HTTP2Server
import HTTP2Transport
import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import Primitives

/// Serves web pages and health probes over HTTP/1.1, using Hummingbird's router with this project's
/// listener and TLS.
///
/// Hummingbird's own server is not used, because idle connections could block it. They cost it as
/// much as active ones, and at its connection limit it stops accepting new ones.
package final class HTTP1Server: Sendable {
    /// The maximum size of a request's headers in bytes, enough for cookies and the usual browser
    /// headers.
    static let headBytesMax = 16 << 10
    /// The size of one socket read in bytes. At most ten such chunks are buffered until the handler
    /// reads the body.
    static let readBytes = 4 << 10
    /// How long a connection may stay unwritable, because the browser is not reading, before it is
    /// closed.
    static let stallTime = TimeAmount.seconds(60)
    /// How long a browser that came by a proxy's HTTPS refuses plain HTTP (HSTS): a year.
    private static let httpsOnlySeconds = 365 * 86_400

    /// A server's address, certificates and connection limits.
    package struct Configuration: Sendable {
        package var host: String
        /// The port to bind to, or 0 for any free port.
        package var port: Int
        /// The TLS context, or nil for unencrypted HTTP.
        package var tls: TLSContext?
        /// The table that tracks and limits connections.
        package var connections: ConnectionTable
        package var group: any EventLoopGroup
        /// Returns the proxies that are believed about a request's sender and scheme.
        package var trustedProxies: @Sendable () -> [AddressRange]
        /// The beginning of the paths whose handlers compute little. A connection that begins with a
        /// POST to one is served on its event loop, which saves several thread switches a request.
        package var lightPaths: String?

        package init(
            host: String,
            port: Int,
            tls: TLSContext? = nil,
            connections: ConnectionTable,
            group: any EventLoopGroup,
            trustedProxies: @escaping @Sendable () -> [AddressRange] = { [] },
            lightPaths: String? = nil
        ) {
            self.lightPaths = lightPaths
            self.host = host
            self.port = port
            self.tls = tls
            self.connections = connections
            self.group = group
            self.trustedProxies = trustedProxies
        }
    }

    /// The port that the server listens on.
    package let port: Int
    private let channel: any Channel
    private let connections: ConnectionTable
    private let handler: Handler

    private typealias Handler = @Sendable (Request, any Channel, SocketAddress?) async -> Response

    private init(
        _ channel: any Channel,
        _ configuration: Configuration,
        _ handler: @escaping Handler
    ) {
        (self.channel, self.handler) = (channel, handler)
        connections = configuration.connections
        port = channel.localAddress?.port ?? configuration.port
    }

    /// Starts listening and serving requests.
    /// - Throws: the system's error if the address can't be bound.
    package static func start(
        _ configuration: Configuration,
        router: Router<BasicRequestContext>,
        logger: Logger
    ) async throws -> HTTP1Server {
        var quiet = logger
        // Silence the HTTP library, which would log every step and every connection error. Those
        // errors do not mean that the node has a problem.
        quiet.logLevel = .critical
        let (tls, turns) = (configuration.tls, AnonymousThrottle())
        let handler = handler(router, configuration, turns, quiet)
        let http = HTTP1Channel(
            responder: responder(handler, configuration.connections),
            configuration: HTTP1Channel.Configuration(
                httpDecoderConfiguration: .init(
                    maxHeaderFieldSize: headBytesMax,
                    maxHeaderListSize: headBytesMax,
                    maxHeaderFieldCount: 100
                )
            )
        )
        let channel = try await Listener.bind(
            host: configuration.host,
            port: configuration.port,
            group: configuration.group,
            connections: configuration.connections
        ) { [quiet] channel in
            let options = channel.syncOptions
            let reads = FixedSizeRecvByteBufferAllocator(capacity: readBytes)
            try options?.setOption(.recvAllocator, value: reads)
            try options?.setOption(.maxMessagesPerRead, value: 1)
            try options?.setOption(.allowRemoteHalfClosure, value: true)
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHandler(ProxyHeader(configuration.connections))
            if let tls { try pipeline.addHandler(TLSHandler(context: tls)) }
            try pipeline.addHandler(DeferredHTTPSetup(http, turns, configuration, quiet))
        }
        return HTTP1Server(channel, configuration, handler)
    }

    /// Handles a request that has no connection, as if `peer` had sent it. A response that lasts
    /// until the browser hangs up can't be written this way.
    package func respond(to request: Request, from peer: SocketAddress) async -> Response {
        await handler(request, channel, peer)
    }

    private static func handler(
        _ router: Router<BasicRequestContext>,
        _ configuration: Configuration,
        _ turns: AnonymousThrottle,
        _ logger: Logger
    ) -> Handler {
        let (pages, memory) = (router.buildResponder(), HTTP1Connection.Budgets())
        return { request, channel, peer in
            let source = ApplicationRequestContextSource(channel: channel, logger: logger)
            let connection = HTTP1Connection(
                channel,
                configuration.connections,
                memory,
                turns,
                peer: peer,
                head: request.head,
                portScheme: configuration.tls == nil ? .http : .https,
                trustedProxies: configuration.trustedProxies
            )
            var response: Response
            do {
                response = try await HTTP1Connection.$current.withValue(connection) {
                    let context = BasicRequestContext(source: source)
                    guard let light = configuration.lightPaths,
                        request.head.path?.utf8.starts(with: light.utf8) != true
                    else { return try await pages.respond(to: request, context: context) }
                    // A proxy sends other requests over the same connection.
                    return try await withTaskExecutorPreference(globalConcurrentExecutor) {
                        try await pages.respond(to: request, context: context)
                    }
                }
            } catch {
                response = Response(status: .internalServerError)
            }
            // The node's own TLS sends none: the header would bind the host's other ports too.
            if connection.forwardedScheme == .https {
                response.headers[.strictTransportSecurity] = "max-age=\(httpsOnlySeconds)"
            }
            return response
        }
    }

    private static func responder(
        _ handler: @escaping Handler,
        _ connections: ConnectionTable
    ) -> HTTP1Channel.Responder {
        { (request: Request, writer: consuming ResponseWriter, channel: any Channel) in
            let peer = channel.remoteAddress
            connections.touch(channel)
            defer { connections.setBusy(channel, false) }
            // curl waits a second for this before it sends a large body.
            if request.headers[.expect]?.lowercased() == "100-continue" {
                try await writer.writeInformationalHead(.init(status: .continue))
            }
            var response = await handler(request, channel, peer)
            response.headers[.date] = date()
            let isLast = Self.isLast(request, of: connections.caller(channel))
            if isLast { response.headers[.connection] = "close" }
            try await writer.write(response: response.head, body: response.body)
            if isLast { channel.close(promise: nil) }
        }
    }

    /// Whether the connection closes after the response. Only new connections are throttled, so
    /// keep-alive would let an anonymous client bypass the limit. And the unread rest of a chunked
    /// body would be parsed without a charge.
    private static func isLast(_ request: Request, of caller: ConnectionTable.Caller?) -> Bool {
        caller == .anonymous || caller == .customer && request.headers[.transferEncoding] != nil
    }

    /// Returns the current time in the HTTP date format.
    private static func date() -> String {
        var (seconds, parts) = (time(nil), tm())
        gmtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = strftime(&text, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        return String(decoding: text.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }

    /// Stops listening and closes all connections.
    package func stop() async {
        channel.close(promise: nil)
        do {
            try await channel.closeFuture.get()
        } catch {
            // Ignore the error: the channel is closed anyway.
        }
        connections.closeAll()
    }
}
