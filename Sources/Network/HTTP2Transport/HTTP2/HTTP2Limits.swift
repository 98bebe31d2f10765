import NIOCore

/// The limits of one HTTP/2 connection.
///
/// The defaults suit a node with a few hundred clients and a handful of peers.
package struct HTTP2Limits: Sendable {
    /// The maximum number of streams that a peer may have open. The protocol's default is
    /// unlimited.
    package var concurrentStreamsMax = 256

    /// The maximum number of handlers still running after their streams closed. At this limit, new
    /// streams are refused. It exceeds `concurrentStreamsMax`, so that a caller can retry
    /// immediately after all its calls timed out together.
    package var abandonedHandlersMax = 1_024

    /// The maximum size of a header list in bytes, counted as in HTTP/2: name + value + 32 per
    /// field.
    package var headerListBytesMax = 16 * 1024

    /// The flow-control window of a stream: the bytes that a peer may send before the reader
    /// consumes any.
    package var streamWindowBytes = 256 * 1024

    /// The flow-control window of the connection: the bytes that a peer may have in flight.
    package var connectionWindowBytes = 4 * 1024 * 1024

    /// The limit on received but unread bytes across all streams of a connection. Above it, only
    /// one stream at a time gets flow-control credit. A connection therefore buffers at most this
    /// amount plus one window per stream.
    package var inboundHeldBytesMax = 64 * 1024 * 1024

    /// The memory budget shared by all connections of the server, or nil for no shared limit.
    package var memory: MemoryBudget?

    /// Messages and outbound queues up to this size are allowed even if the `memory` budget is
    /// exhausted. Small calls therefore keep working while large calls are refused.
    package var smallMessageBytes = 64 * 1024

    /// Calls without a token are allowed while their connection buffers no more than this, even if
    /// their half of the `memory` budget is exhausted.
    package var smallAnonymousBytes = 16 * 1024

    /// The maximum bytes queued for sending on one stream. It must exceed the largest message.
    package var streamOutboundBytesMax = 16 * 1024 * 1024

    /// The maximum bytes queued for sending across all streams of a connection.
    package var connectionOutboundBytesMax = 64 * 1024 * 1024

    /// The bytes batched into one socket write, enough to amortize the system call.
    package var writeBatchBytes = 64 * 1024

    /// The burst limit for stream resets that this side sends because of peer errors. A reset
    /// stream no longer counts as open, so a peer could otherwise bypass the stream limit by
    /// provoking resets.
    package var sentResetsBurst = 200
    /// The refill rate of `sentResetsBurst`.
    package var sentResetsPerSecond = 20

    /// The burst limit for stream resets sent by the peer. nghttp2 enforces it.
    package var receivedResetsBurst = 1_000
    /// The refill rate of `receivedResetsBurst`. It is twice `concurrentStreamsMax`, so that a
    /// client is not disconnected even if all its calls time out and are reset every second.
    package var receivedResetsPerSecond = 512

    /// The burst limit for frames without application data (PING, SETTINGS, PRIORITY,
    /// WINDOW_UPDATE, empty DATA, unknown types). Each stream opened and each DATA frame sent
    /// allows `idleFramesPerUse` more frames.
    ///
    /// Keep this below nghttp2's own limit of 1,000 queued acknowledgements. If nghttp2 ends the
    /// connection first, we cannot tell the peer why.
    package var idleFramesBurst = 500
    /// The number of frames without application data that a peer may send per second once
    /// `idleFramesBurst` is used up.
    package var idleFramesPerSecond = 100
    /// The number of extra control frames that the peer may send for each stream that it opens and
    /// each DATA frame that it receives. The value is 2 because clients typically send one
    /// WINDOW_UPDATE for the stream and one for the connection.
    package var idleFramesPerUse = 2

    /// The timeout for the TLS handshake and the HTTP/2 preface. Without it, a peer that sends
    /// nothing would hold memory indefinitely.
    package var handshakeTime: TimeAmount = .seconds(10)

    /// A connection without streams is drained after this time. Nil keeps idle connections open.
    package var idleTime: TimeAmount? = .minutes(10)

    /// A PING is sent after this time without incoming data. Nil disables keepalive.
    package var keepaliveInterval: TimeAmount? = .seconds(20)

    /// The connection is considered dead if a PING is not acknowledged within this time.
    package var keepaliveTimeout: TimeAmount = .seconds(10)

    /// Sending fails if the socket or the stream's window accepts none of the queued bytes for this
    /// long.
    package var writeStallTime: TimeAmount = .seconds(30)

    /// The time allowed for a closing connection to flush its last bytes to the socket.
    package var closeTime: TimeAmount = .seconds(2)

    /// A graceful shutdown sends GOAWAY, PING and a second GOAWAY. This is the longest wait for the
    /// PING's acknowledgement before the second GOAWAY is sent.
    package var drainNoticeTime: TimeAmount = .seconds(1)

    /// How often the timeouts above are checked. This determines their precision.
    package var tickInterval: TimeAmount = .milliseconds(250)

    /// If set, connections check this long before each multiple of `tickInterval`, so that one
    /// wake-up serves them all. Thousands should not, because they would stall their loop together.
    package var tickShift: TimeAmount?

    package init() {}
}
