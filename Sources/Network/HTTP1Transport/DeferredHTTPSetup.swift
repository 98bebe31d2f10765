import HTTP2Server
import HTTP2Transport
import HummingbirdCore
import Logging
import NIOCore

/// Installs a connection's HTTP handlers and starts its task only when the first bytes arrive, so
/// that idle connections stay cheap. Requests without a known session are throttled by
/// `AnonymousThrottle`.
///
/// Also closes connections whose client stops reading. Confined to the connection's event loop.
final class DeferredHTTPSetup: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private enum Phase {
        case silent
        /// The connection is throttled. Reading is paused until `AnonymousThrottle` lets it continue.
        case waiting
        case begun
    }

    private let http: HTTP1Channel
    private let turns: AnonymousThrottle
    private let connections: ConnectionTable
    private let logger: Logger
    private let lightPaths: String?
    private var isLight = false
    private var phase = Phase.silent
    private var held: [ByteBuffer] = []
    private var isReadHeld = false
    private var stall: Scheduled<Void>?

    init(
        _ http: HTTP1Channel,
        _ turns: AnonymousThrottle,
        _ configuration: HTTP1Server.Configuration,
        _ logger: Logger
    ) {
        self.http = http
        self.turns = turns
        (connections, lightPaths) = (configuration.connections, configuration.lightPaths)
        self.logger = logger
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var bytes = unwrapInboundIn(data)
        // Copy small reads so that they don't retain a large buffer while they wait.
        if bytes.readableBytes * 2 < bytes.storageCapacity {
            bytes = ByteBuffer(bytes: bytes.readableBytesView)
        }
        if phase == .silent {
            isLight =
                lightPaths.map { bytes.readableBytesView.starts(with: "POST \($0)".utf8) } ?? false
            if showsSession(bytes) {
                // The request has a known session cookie, so protect the connection from eviction
                // until the session is verified. Do this only if the request is complete. Otherwise
                // a slow client could keep a protected connection open.
                let isWhole = bytes.readableBytesView.suffix(4).elementsEqual("\r\n\r\n".utf8)
                if isWhole { connections.setBusy(context.channel, true) }
                begin(context.channel)
            } else {
                phase = .waiting
                let handler = NIOLoopBound((self, context), eventLoop: context.eventLoop)
                turns.wait(context.channel) { handler.value.0.takeTurn(handler.value.1) }
            }
        }
        if phase == .begun { return context.fireChannelRead(wrapInboundOut(bytes)) }
        held.append(bytes)
        // Limit the buffered data. Reading is paused while the connection waits, but a closing
        // socket still delivers its remaining data.
        if held.count > Self.heldMax { context.close(promise: nil) }
    }

    /// The maximum number of buffers kept for a waiting connection.
    private static let heldMax = 8

    private func takeTurn(_ context: ChannelHandlerContext) {
        guard phase == .waiting, context.channel.isActive else { return }
        begin(context.channel)
        let held = held
        self.held = []
        for bytes in held { context.fireChannelRead(wrapInboundOut(bytes)) }
        context.fireChannelReadComplete()
        if isReadHeld { context.read() }
    }

    /// Installs the HTTP handlers. This runs on the event loop, so they are in the pipeline when it
    /// returns.
    private func begin(_ channel: any Channel) {
        phase = .begun
        let prepared = http.setup(channel: channel, logger: logger)
        let executor = isLight ? EventLoopTaskExecutor(channel.eventLoop) : nil
        prepared.whenSuccess { [http, logger] value in
            Task(executorPreference: executor) { await http.handle(value: value, logger: logger) }
        }
        prepared.whenFailure { _ in channel.close(promise: nil) }
    }

    /// Returns true if the request has a recently accepted session cookie. This only bypasses
    /// throttling; the request handler still authenticates the session.
    private func showsSession(_ bytes: ByteBuffer) -> Bool {
        bytes.withUnsafeReadableBytes { raw in
            var rest = raw[...]
            while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
                rest = rest[(end + 1)...]
                // OR with 0x20 lowercases letters and leaves the colon unchanged.
                if rest.prefix(7).lazy.map({ $0 | 0x20 }).elementsEqual("cookie:".utf8) {
                    let line = rest.dropFirst(7).prefix { $0 != 13 && $0 != 10 }
                    return turns.knows(line.drop { $0 == 32 })
                }
            }
            return false
        }
    }

    func read(context: ChannelHandlerContext) {
        if phase == .waiting { isReadHeld = true } else { context.read() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if phase != .begun, case ChannelEvent.inputClosed? = event as? ChannelEvent {
            return context.close(promise: nil)
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        stall?.cancel()
        stall = nil
        if !context.channel.isWritable {
            let channel = context.channel
            stall = context.eventLoop.scheduleTask(in: HTTP1Server.stallTime) {
                channel.close(promise: nil)
            }
        }
        context.fireChannelWritabilityChanged()
    }

    func channelInactive(context: ChannelHandlerContext) {
        stall?.cancel()
        held = []
        context.fireChannelInactive()
    }
}
