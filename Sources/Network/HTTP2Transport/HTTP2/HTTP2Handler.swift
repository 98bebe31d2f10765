import CNghttp2
import NIOCore

/// Receives a connection's events, always on the connection's event loop.
package protocol HTTP2ConnectionDelegate: AnyObject {
    /// Called when the handler is added to the pipeline, before the connection and TLS are
    /// established.
    func connectionMade(_ connection: HTTP2Handler)
    /// Called once the connection and TLS are established. `peer` is the identity verified by TLS,
    /// if any. A client may now open streams.
    func connectionStarted(_ connection: HTTP2Handler, peer: PeerIdentity?)
    /// Called on a server when the peer opens a stream. Returns the stream's delegate, which
    /// receives the headers next.
    func streamOpened(_ stream: HTTP2Stream, on connection: HTTP2Handler) -> any HTTP2StreamDelegate
    /// Called when `streamLimit` or `canOpenStreams` may have changed.
    func capacityChanged(_ connection: HTTP2Handler)
    /// Called when the connection has closed, after all its streams. `error` is nil for a normal
    /// close.
    func connectionClosed(_ connection: HTTP2Handler, error: TransportError?)
}

/// The client or server side of one HTTP/2 connection. Uses nghttp2 to translate between bytes and
/// streams.
///
/// Confined to its event loop. Outgoing frames are batched and written once per read burst, and
/// only while the socket is writable. The session is deleted only in `handlerRemoved`, never inside
/// one of its callbacks.
package final class HTTP2Handler: ChannelInboundHandler {
    /// Plain bytes from the socket or from TLS.
    package typealias InboundIn = ByteBuffer
    /// Unencrypted bytes, written to the socket or to the TLS handler.
    package typealias OutboundOut = ByteBuffer

    /// Which end of the connection this is.
    package enum Role: Sendable {
        /// Opens streams.
        case client
        /// Answers streams.
        case server
    }

    package let limits: HTTP2Limits
    package let role: Role
    /// The event loop to which the handler is confined.
    package let eventLoop: any EventLoop
    /// The peer's address, if known.
    package private(set) var remoteAddress: SocketAddress?

    /// The socket's channel, or nil while the handler is not in a pipeline.
    package var channel: (any Channel)? { context?.channel }

    let delegate: any HTTP2ConnectionDelegate
    let link = ConnectionLink()
    var state: HTTP2StateMachine
    var session: OpaquePointer?
    var streams: [Int32: HTTP2Stream] = [:]
    var encoder = HeaderEncoder()
    var outboundBytes = 0 {
        didSet { limits.memory?.change(by: outboundBytes - oldValue) }
    }
    var heldBytes = 0 {
        didSet { limits.memory?.change(by: heldBytes - oldValue) }
    }
    /// True if some streams are waiting for flow-control credit because too much received data is
    /// buffered.
    var hasWithheldCredit = false
    /// While too much received data is buffered, only one stream at a time gets flow-control
    /// credit. This is that stream's ID.
    var creditHolder: Int32?
    /// The stream that was `creditHolder` last. Streams take turns receiving flow-control credit,
    /// so the search for the next one starts after it.
    var lastCreditHolder: Int32 = 0
    /// A fatal error detected inside an nghttp2 callback. The connection is closed after the
    /// callback returns.
    var failure: TransportError?
    var hasReceivedGoAway = false
    /// True while the connection is unauthenticated. Such connections may use only half of the
    /// shared memory budget.
    package var isAnonymous = false

    private var context: ChannelHandlerContext?
    private var peer: PeerIdentity?
    private var outgoing = ByteBuffer()
    private var isReading = false
    private var isFlushing = false
    private var isFlushScheduled = false
    private var isClosing = false
    private var closeError: TransportError?
    private var nextDeadline: NIODeadline?
    private var deadlineTimer: Scheduled<Void>?
    private var tickTimer: Scheduled<Void>?
    private var closeTimer: Scheduled<Void>?

    /// Creates the handler for one channel. Must be called on `eventLoop`.
    package init(
        role: Role,
        limits: HTTP2Limits,
        eventLoop: any EventLoop,
        delegate: any HTTP2ConnectionDelegate
    ) {
        self.role = role
        self.limits = limits
        self.eventLoop = eventLoop
        self.delegate = delegate
        state = HTTP2StateMachine(
            limits: limits,
            isServer: role == .server,
            now: eventLoop.now
        )
    }

    deinit {
        // The session is already freed: `handlerRemoved` frees it, and runs for every handler that
        // was added to a pipeline.
        assert(session == nil)
    }

    // MARK: - Channel events

    /// Starts the handshake timer. The session starts later, in `channelActive`.
    package func handlerAdded(context: ChannelHandlerContext) {
        assert(!context.channel.isActive, "added too late: `channelActive` would be missed")
        self.context = context
        link.handler = self
        armTick()
        delegate.connectionMade(self)
    }

    /// Ends the connection and frees the nghttp2 session.
    package func handlerRemoved(context: ChannelHandlerContext) {
        finish(error: closeError)
        if let session { nghttp2_session_del(session) }
        session = nil
        self.context = nil
        link.handler = nil
    }

    /// Starts the session. The TLS handshake, if any, is complete at this point.
    package func channelActive(context: ChannelHandlerContext) {
        remoteAddress = context.remoteAddress
        start()
        context.fireChannelActive()
    }

    /// Records the peer's identity, which the TLS handler sends as an event before `channelActive`.
    package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if let ready = event as? TLSReady { peer = ready.peer }
        context.fireUserInboundEventTriggered(event)
    }

    /// Passes received bytes to nghttp2.
    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let buffer = unwrapInboundIn(data)
        guard let session, !isClosing else { return }
        isReading = true
        state.received(now: eventLoop.now)
        let result = buffer.withUnsafeReadableBytes { bytes in
            nghttp2_session_mem_recv(
                session,
                bytes.baseAddress?.assumingMemoryBound(to: UInt8.self),
                bytes.count
            )
        }
        if result < 0, failure == nil {
            failure = .protocolViolation(String(cString: nghttp2_strerror(Int32(result))))
        }
    }

    /// Writes the frames produced during the read burst.
    package func channelReadComplete(context: ChannelHandlerContext) {
        isReading = false
        flush()
        context.fireChannelReadComplete()
    }

    /// Resumes writing when the socket becomes writable.
    package func channelWritabilityChanged(context: ChannelHandlerContext) {
        flush()
        context.fireChannelWritabilityChanged()
    }

    /// Ends all streams after the socket has closed.
    package func channelInactive(context: ChannelHandlerContext) {
        finish(error: closeError ?? failure)
        context.fireChannelInactive()
    }

    /// Closes the connection after a socket or TLS error.
    package func errorCaught(context: ChannelHandlerContext, error: any Error) {
        close(error: (error as? TransportError) ?? .closed)
    }

    // MARK: - Start and end

    private func start() {
        guard session == nil, !state.isClosed else { return }
        session = makeSession()
        guard session != nil else { return close(error: .closed) }
        submitPreface()
        // A client may open streams before the server's SETTINGS arrive.
        delegate.connectionStarted(self, peer: peer)
        scheduleFlush()
    }

    /// Closes the socket. If the socket is writable, flushes the queued bytes first.
    func close(error: TransportError?) {
        guard !isClosing else { return }
        isClosing = true
        closeError = error
        guard let context else { return finish(error: error) }
        let channel = context.channel
        // Write an empty buffer and close when that write completes. By then, all earlier bytes
        // have reached the socket.
        if channel.isActive, channel.isWritable, error != .keepaliveTimeout {
            let written = context.eventLoop.makePromise(of: Void.self)
            context.writeAndFlush(wrapOutboundOut(ByteBuffer()), promise: written)
            written.futureResult.whenComplete { _ in channel.close(promise: nil) }
            // Time out the flush, so that a peer that never reads can't keep the connection open.
            closeTimer = eventLoop.assumeIsolated().scheduleTask(in: limits.closeTime) {
                channel.close(promise: nil)
            }
        } else {
            context.close(promise: nil)
        }
    }

    /// Ends all streams and notifies the delegate. Later calls do nothing.
    private func finish(error: TransportError?) {
        guard state.close() else { return }
        tickTimer?.cancel()
        deadlineTimer?.cancel()
        closeTimer?.cancel()
        let open = streams.values.sorted { $0.id < $1.id }
        streams.removeAll()
        for stream in open { endStream(stream, code: .internalError, isConnectionLost: true) }
        delegate.connectionClosed(self, error: error)
    }

    /// Shuts down gracefully: tells the peer with GOAWAY to open no more streams, waits for open
    /// streams to end, then closes the connection. A server sends an advance GOAWAY before the
    /// final one. Idempotent.
    package func drain() {
        eventLoop.assertInEventLoop()
        guard state.drain(now: eventLoop.now) else { return }
        guard let session else { return close(error: nil) }
        if role == .server {
            nghttp2_submit_shutdown_notice(session)
            nghttp2_submit_ping(session, UInt8(NGHTTP2_FLAG_NONE.rawValue), nil)
        } else if state.pingAcknowledged() {
            sendFinalGoAway()
        }
        delegate.capacityChanged(self)
        scheduleFlush()
    }

    func sendFinalGoAway() {
        guard let session else { return }
        nghttp2_submit_goaway(
            session,
            UInt8(NGHTTP2_FLAG_NONE.rawValue),
            nghttp2_session_get_last_proc_stream_id(session),
            HTTP2ErrorCode.noError.rawValue,
            nil,
            0
        )
        scheduleFlush()
    }

    /// Closes the connection immediately. Open streams end with `isConnectionLost`.
    package func abort() {
        eventLoop.assertInEventLoop()
        isClosing = true
        context?.close(promise: nil)
    }

    // MARK: - Writing

    /// Runs `body` and writes all frames that it produces in one flush.
    package func batch(_ body: () -> Void) {
        eventLoop.assertInEventLoop()
        guard !isReading, !isFlushing else { return body() }
        isReading = true
        body()
        isReading = false
        flush()
    }

    /// Schedules a flush for the end of the current read burst, or for the next event loop
    /// iteration.
    func scheduleFlush() {
        guard !isReading, !isFlushing, !isFlushScheduled else { return }
        isFlushScheduled = true
        eventLoop.assumeIsolated().execute {
            self.isFlushScheduled = false
            self.flush()
        }
    }

    private func flush() {
        guard !isFlushing, !isReading else { return }
        isFlushing = true
        defer { isFlushing = false }
        // Never write after closing, because the session still has pointers to deallocated streams.
        while let session, let context, !isClosing, !state.isClosed, context.channel.isWritable,
            nghttp2_session_want_write(session) != 0
        {
            guard fillBatch(session) else { break }
            let bytes = outgoing
            outgoing = ByteBuffer()
            // This may call `channelInactive` synchronously, so the loop condition checks all state
            // again.
            context.writeAndFlush(wrapOutboundOut(bytes), promise: nil)
        }
        noteWritability()
        closeIfOver()
    }

    /// Serializes pending frames into `outgoing`. Returns false if there were none.
    private func fillBatch(_ session: OpaquePointer) -> Bool {
        guard let context else { return false }
        outgoing = context.channel.allocator.buffer(capacity: 4_096)
        while outgoing.readableBytes < limits.writeBatchBytes {
            var data: UnsafePointer<UInt8>?
            let count = nghttp2_session_mem_send(session, &data)
            if count < 0 {
                failure =
                    failure ?? .protocolViolation(String(cString: nghttp2_strerror(Int32(count))))
                break
            }
            guard count > 0, let data else { break }
            outgoing.writeBytes(UnsafeBufferPointer(start: data, count: count))
        }
        return outgoing.readableBytes > 0
    }

    private func noteWritability() {
        guard let context, let session else { return }
        let isStalled = !context.channel.isWritable && nghttp2_session_want_write(session) != 0
        state.writability(isStalled: isStalled, now: eventLoop.now)
    }

    private func closeIfOver() {
        guard let session, !isClosing, !state.isClosed else { return }
        if let failure {
            close(error: failure)
        } else if nghttp2_session_want_read(session) == 0,
            nghttp2_session_want_write(session) == 0
        {
            close(error: nil)
        } else if state.isDrained, nghttp2_session_want_write(session) == 0 {
            close(error: nil)
        }
    }

    // MARK: - Time

    private func armTick() {
        var deadline = eventLoop.now + limits.tickInterval
        if let shift = limits.tickShift {
            let shifted = Int64((deadline + shift).uptimeNanoseconds)
            deadline = deadline - .nanoseconds(shifted % limits.tickInterval.nanoseconds)
        }
        tickTimer = eventLoop.assumeIsolated().scheduleTask(deadline: deadline) {
            self.tick()
        }
    }

    private func tick() {
        guard !state.isClosed else { return }
        let now = eventLoop.now
        for action in state.tick(now: now) {
            switch action {
            case .sendPing:
                if let session {
                    nghttp2_submit_ping(session, UInt8(NGHTTP2_FLAG_NONE.rawValue), nil)
                }
            case .sendFinalGoAway: sendFinalGoAway()
            case .beginDrain: drain()
            case .close(let error): close(error: error)
            }
        }
        resetStalledStreams(now: now)
        flush()
        if !state.isClosed { armTick() }
    }

    /// Makes sure that a timer runs no later than `deadline`.
    func armDeadline(_ deadline: NIODeadline) {
        if let nextDeadline, nextDeadline <= deadline { return }
        deadlineTimer?.cancel()
        nextDeadline = deadline
        deadlineTimer = eventLoop.assumeIsolated().scheduleTask(deadline: deadline) {
            self.checkDeadlines()
        }
    }

    /// Notifies the streams whose deadline has passed. One timer per connection plus a scan is
    /// cheaper than one timer per call, because most calls finish in time.
    private func checkDeadlines() {
        nextDeadline = nil
        let now = eventLoop.now
        var earliest: NIODeadline?
        var due: [HTTP2Stream] = []
        for stream in streams.values {
            guard let deadline = stream.deadline else { continue }
            if deadline <= now {
                due.append(stream)
            } else {
                earliest = min(earliest ?? deadline, deadline)
            }
        }
        due.sort { $0.id < $1.id }
        for stream in due {
            stream.deadline = nil
            stream.delegate?.deadlineReached(on: stream)
        }
        if let earliest { armDeadline(earliest) }
        flush()
    }
}
