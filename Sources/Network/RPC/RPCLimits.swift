import NIOCore

/// The limits for calls. See `HTTP2Limits` for the limits for connections.
package struct RPCLimits: Sendable {
    /// The maximum size of a received message. A larger message is refused with RESOURCE_EXHAUSTED
    /// before it is read.
    package var messageBytesMax = 4 * 1024 * 1024

    /// A writer stops being writable when it has queued more than this many bytes. That is enough
    /// data for a few network round trips.
    package var writerHighWaterBytes = 256 * 1024

    /// A writer becomes writable again when its queue drops to this size.
    package var writerLowWaterBytes = 64 * 1024

    /// The hard limit on a writer's queue. Exceeding it means that the consumer is too slow, and
    /// ends the call with RESOURCE_EXHAUSTED.
    package var writerQueueBytesMax = 8 * 1024 * 1024

    /// The timeout for receiving a call's single request message. It keeps a slow sender from
    /// occupying a stream indefinitely.
    package var requestTime: TimeAmount = .seconds(30)

    /// The maximum number of a client's calls that may wait for a connection or a free stream.
    package var pendingCallsMax = 16_384

    /// The maximum number of attempts per call, including attempts that the server did not process.
    package var attemptsMax = 3

    package init() {}
}
