import CNghttp2
import NIOCore

/// Stream operations. They must be called on the connection's event loop.
extension HTTP2Handler {
    /// The number of streams that may be open at a time. More may be, if the peer has just lowered it.
    package var streamLimit: Int {
        guard let session, !state.isClosed, canOpenStreams else { return 0 }
        let limit = nghttp2_session_get_remote_settings(
            session,
            NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS
        )
        return min(Int(limit), limits.concurrentStreamsMax)
    }

    /// False once either side has sent GOAWAY, or when the stream IDs are exhausted.
    package var canOpenStreams: Bool {
        guard let session else { return false }
        return !hasReceivedGoAway && !state.isDraining && !state.isClosed && failure == nil
            && nghttp2_session_get_next_stream_id(session) < UInt32(Int32.max) - 2
    }

    /// Opens a client stream and sends its request headers. Set `endStream` if the request has no
    /// body.
    package func openStream(
        _ fixed: StaticHeaders,
        _ headers: HTTP2Headers,
        endStream: Bool,
        delegate: any HTTP2StreamDelegate
    ) throws(TransportError) -> HTTP2Stream {
        eventLoop.assertInEventLoop()
        precondition(role == .client, "only a client opens streams")
        guard let session, !state.isClosed else { throw .closed }
        guard canOpenStreams else { throw .draining }
        guard streams.count < streamLimit else { throw .streamLimit(streams.count) }
        let stream = HTTP2Stream(id: 0, connection: self)
        var provider = Self.provider(for: stream)
        let id = encoder.encode(fixed, headers) { vectors, count in
            endStream
                ? nghttp2_submit_request(session, nil, vectors, count, nil, nil)
                : nghttp2_submit_request(session, nil, vectors, count, &provider, nil)
        }
        guard id > 0 else {
            throw id == NGHTTP2_ERR_STREAM_ID_NOT_AVAILABLE.rawValue ? .draining : .closed
        }
        stream.id = id
        stream.delegate = delegate
        stream.hasResponded = true
        if endStream { stream.finish = .done }
        streams[id] = stream
        scheduleFlush()
        return stream
    }

    /// Creates an nghttp2 data provider that reads the stream's outbound queue. The `streams`
    /// dictionary keeps the stream alive.
    static func provider(for stream: HTTP2Stream) -> nghttp2_data_provider {
        var provider = nghttp2_data_provider()
        provider.source.ptr = Unmanaged.passUnretained(stream).toOpaque()
        provider.read_callback = { _, _, buffer, length, flags, source, user in
            guard let pointer = source?.pointee.ptr, let user, let flags else {
                return Int(NGHTTP2_ERR_CALLBACK_FAILURE.rawValue)
            }
            let stream = Unmanaged<HTTP2Stream>.fromOpaque(pointer).takeUnretainedValue()
            let handler = Unmanaged<HTTP2Handler>.fromOpaque(user).takeUnretainedValue()
            return handler.readOutbound(
                stream,
                into: UnsafeMutableRawBufferPointer(start: buffer, count: length),
                flags: flags
            )
        }
        return provider
    }

    private func readOutbound(
        _ stream: HTTP2Stream,
        into target: UnsafeMutableRawBufferPointer,
        flags: UnsafeMutablePointer<UInt32>
    ) -> Int {
        let copied = stream.dequeue(into: target)
        outboundBytes -= copied
        assert(outboundBytes >= 0)
        stream.lastProgress = stream.outbound.isEmpty ? nil : eventLoop.now
        if stream.outbound.isEmpty {
            switch stream.finish {
            case .open, .done:
                if copied == 0 {
                    stream.isDeferred = true
                    return Int(NGHTTP2_ERR_DEFERRED.rawValue)
                }
            case .endStream:
                flags.pointee |= NGHTTP2_DATA_FLAG_EOF.rawValue
                stream.finish = .done
            case .trailers(let fixed, let trailers):
                flags.pointee |= NGHTTP2_DATA_FLAG_EOF.rawValue
                flags.pointee |= NGHTTP2_DATA_FLAG_NO_END_STREAM.rawValue
                submitTrailers(stream, fixed, trailers)
            }
        }
        if copied > 0 { stream.delegate?.sent(copied, on: stream) }
        return copied
    }

    func submitTrailers(_ stream: HTTP2Stream, _ fixed: StaticHeaders, _ trailers: HTTP2Headers) {
        stream.finish = .done
        guard let session else { return }
        _ = encoder.encode(fixed, trailers) { vectors, count in
            nghttp2_submit_trailer(session, stream.id, vectors, count)
        }
    }

    /// Resets streams whose queued data has waited too long for flow-control credit from the peer.
    func resetStalledStreams(now: NIODeadline) {
        let stalled = streams.values.filter { stream in
            guard let last = stream.lastProgress else { return false }
            return now >= last + limits.writeStallTime
        }
        for stream in stalled.sorted(by: { $0.id < $1.id }) { stream.reset(.cancel) }
    }

    /// Cleans up a stream that has closed on the wire for any reason, and notifies its delegate.
    func endStream(_ stream: HTTP2Stream, code: HTTP2ErrorCode, isConnectionLost: Bool) {
        guard !stream.isWireClosed else { return }
        stream.releaseHeld(stream.heldBytes)
        stream.isWireClosed = true
        if role == .server, !stream.isWorkFinished {
            stream.isAbandoned = true
            state.streamAbandoned(now: eventLoop.now)
        }
        stream.isDeferred = false
        outboundBytes -= stream.outboundBytes
        stream.outboundBytes = 0
        stream.outbound.removeAll()
        stream.lastProgress = nil
        stream.withheldCredit = 0
        yieldCredit(stream.id)
        let delegate = stream.delegate
        stream.delegate = nil
        if role == .client { stream.isWorkFinished = true }
        releaseIfOver(stream)
        delegate?.closed(
            HTTP2StreamEnd(
                code: stream.resetCode ?? code,
                isConnectionLost: isConnectionLost,
                wasSent: stream.wasSent
            ),
            on: stream
        )
        assert(outboundBytes >= 0 && heldBytes >= 0)
    }

    /// Stops counting a stream toward the limits once it is closed on the wire and its handler has
    /// ended.
    func releaseIfOver(_ stream: HTTP2Stream) {
        guard stream.isWireClosed, stream.isWorkFinished, let connection = stream.connection else {
            return
        }
        stream.leaveConnection()
        if stream.isAbandoned {
            connection.state.abandonedEnded()
        } else if role == .server {
            connection.state.streamEnded(now: eventLoop.now)
        }
        if connection.state.isDrained { scheduleFlush() }
    }
}

extension HTTP2Stream {
    /// Sends the server's response headers. Set `endStream` if the headers are the whole response.
    package func respond(_ fixed: StaticHeaders, _ headers: HTTP2Headers, endStream: Bool) {
        guard let connection, let session = connection.session, !isWireClosed, resetCode == nil
        else {
            return
        }
        precondition(!hasResponded, "a stream has one response")
        hasResponded = true
        _ = connection.encoder.encode(fixed, headers) { vectors, count in
            if endStream { return nghttp2_submit_response(session, id, vectors, count, nil) }
            var provider = HTTP2Handler.provider(for: self)
            return nghttp2_submit_response(session, id, vectors, count, &provider)
        }
        if endStream { finish = .done }
        connection.scheduleFlush()
    }

    /// Queues body bytes for sending.
    ///
    /// - Parameters:
    ///   - bytes: the data. Together with the data already queued, it must not exceed
    ///     `HTTP2Limits.streamOutboundBytesMax`.
    ///   - startsMessage: true if the bytes begin a message, so the queue can safely be truncated
    ///     before them.
    /// - Throws: `.outboundQueueFull` if a limit is exceeded (nothing is queued), or `.closed` if
    ///   the stream has ended.
    package func write(_ bytes: [UInt8], startsMessage: Bool) throws(TransportError) {
        guard let connection, !isWireClosed, resetCode == nil, case .open = finish else {
            throw .closed
        }
        let limits = connection.limits
        guard outboundBytes + bytes.count <= limits.streamOutboundBytesMax else {
            throw .outboundQueueFull(limitBytes: limits.streamOutboundBytesMax)
        }
        let queued = connection.outboundBytes + bytes.count
        guard queued <= limits.connectionOutboundBytesMax else {
            throw .outboundQueueFull(limitBytes: limits.connectionOutboundBytesMax)
        }
        if queued > limits.smallMessageBytes, let memory = limits.memory {
            // An unauthenticated connection must leave half of the memory budget free for
            // authenticated ones.
            let reserve = connection.isAnonymous ? memory.bytesMax / 2 : 0
            guard memory.hasCapacity(for: bytes.count + reserve) else {
                throw .outboundQueueFull(limitBytes: memory.bytesMax)
            }
        }
        guard !bytes.isEmpty else { return }
        if outbound.isEmpty { lastProgress = connection.eventLoop.now }
        outbound.append(Chunk(bytes: bytes, startsMessage: startsMessage))
        outboundBytes += bytes.count
        connection.outboundBytes += bytes.count
        resume(connection)
    }

    /// Half-closes the stream after the queued data is sent. A server passes trailers; a client
    /// does not.
    package func end(_ fixed: StaticHeaders = .none, trailers: HTTP2Headers? = nil) {
        guard let connection, !isWireClosed, resetCode == nil, case .open = finish else { return }
        finish = trailers.map { .trailers(fixed, $0) } ?? .endStream
        resume(connection)
    }

    /// Discards the queued data and ends the stream with trailers immediately. If a message is
    /// partially sent, resets the stream with `code` instead.
    package func cutShort(
        _ fixed: StaticHeaders,
        trailers: HTTP2Headers,
        orReset code: HTTP2ErrorCode
    ) {
        guard let connection, let session = connection.session, !isWireClosed, resetCode == nil,
            case .open = finish
        else { return }
        guard isAtMessageBoundary, hasResponded else { return reset(code) }
        connection.outboundBytes -= outboundBytes
        outboundBytes = 0
        outbound.removeAll()
        lastProgress = nil
        if nghttp2_session_get_stream_remote_window_size(session, id) <= 0
            || nghttp2_session_get_remote_window_size(session) <= 0
        {
            // Submit the trailers directly. Ending the body first would have to wait for
            // flow-control credit, whereas a HEADERS frame can always be sent.
            connection.submitTrailers(self, fixed, trailers)
            connection.scheduleFlush()
        } else {
            finish = .trailers(fixed, trailers)
            resume(connection)
        }
    }

    private func resume(_ connection: HTTP2Handler) {
        if isDeferred, let session = connection.session {
            isDeferred = false
            nghttp2_session_resume_data(session, id)
        }
        connection.scheduleFlush()
    }

    /// Resets the stream. The delegate's `closed` is called once the RST_STREAM frame is
    /// serialized.
    package func reset(_ code: HTTP2ErrorCode) {
        guard let connection, let session = connection.session, !isWireClosed, resetCode == nil
        else {
            return
        }
        resetCode = code
        nghttp2_submit_rst_stream(session, 0, id, code.rawValue)
        connection.scheduleFlush()
    }

    /// Resets the stream unless this side has already ended it. Call this when the peer has
    /// finished and nothing more will be sent.
    package func abandon() {
        guard let session = connection?.session, !isWireClosed else { return }
        if nghttp2_session_get_stream_local_close(session, id) == 0 { reset(.cancel) }
    }

    /// True if the server's memory budget is exhausted and this stream buffers more than
    /// `smallMessageBytes`.
    package var isShortOfMemory: Bool {
        guard let limits = connection?.limits, heldBytes > limits.smallMessageBytes else {
            return false
        }
        return limits.memory?.hasCapacity(for: 0) == false
    }

    /// Like `isShortOfMemory`, for a call without a token. Such calls leave half of the memory to
    /// the others, and many small ones on a connection count together.
    package var isShortOfAnonymousMemory: Bool {
        guard let connection, let memory = connection.limits.memory else { return false }
        return connection.heldBytes > connection.limits.smallAnonymousBytes
            && !memory.hasCapacity(for: memory.bytesMax / 2)
    }

    /// Returns flow-control credit to the peer for bytes received on this stream.
    package func grantCredit(_ bytes: Int) {
        guard let connection, !isWireClosed, bytes > 0 else { return }
        withheldCredit += bytes
        connection.passCredit(to: self)
    }

    /// Reports that a complete message has arrived. If streams are taking turns to get flow-control
    /// credit, the turn passes to the next stream.
    package func messageCompleted() {
        connection?.yieldCredit(id)
    }

    /// Reports that received bytes of this stream are no longer buffered.
    package func releaseHeld(_ bytes: Int) {
        guard let connection, !isWireClosed, bytes > 0 else { return }
        precondition(bytes <= heldBytes, "more released than received")
        heldBytes -= bytes
        connection.heldBytes -= bytes
        if connection.hasWithheldCredit { connection.passWithheldCredit() }
    }

    /// Sets when `deadlineReached` is called; nil for never.
    package func setDeadline(_ deadline: NIODeadline?) {
        self.deadline = deadline
        if let deadline { connection?.armDeadline(deadline) }
    }

    /// Reports that the server's handler for this stream has ended. Until then, the stream counts
    /// toward the connection's limits.
    package func workFinished() {
        guard !isWorkFinished else { return }
        isWorkFinished = true
        connection?.releaseIfOver(self)
    }
}
