import CNghttp2
import NIOCore

/// Receives a stream's events, always on the connection's event loop.
package protocol HTTP2StreamDelegate: AnyObject {
    /// Called when the initial headers or the trailers arrive.
    func received(_ headers: HTTP2Headers, on stream: HTTP2Stream)
    /// Called with a chunk of the body. The memory is valid only during the call. The delegate must
    /// eventually call `stream.grantCredit` and `stream.releaseHeld` for these bytes.
    func received(_ bytes: UnsafeRawBufferPointer, on stream: HTTP2Stream)
    /// The peer's side of the stream has ended.
    func receivedEnd(on stream: HTTP2Stream)
    /// Called when `bytes` bytes of the outbound queue have been written into frames.
    func sent(_ bytes: Int, on stream: HTTP2Stream)
    /// Called when `stream.deadline` has passed. The deadline has been reset to nil.
    func deadlineReached(on stream: HTTP2Stream)
    /// Called when the stream has closed. This is the last callback.
    func closed(_ end: HTTP2StreamEnd, on stream: HTTP2Stream)
}

/// The reference from streams to their connection. It is cleared when the connection leaves its
/// pipeline. Confined to the connection's event loop.
///
/// This class replaces a weak reference, which would be slower. Swift moves the reference counts of
/// a weakly referenced object to a side table, and the connection's counts change about fifty times
/// per call.
final class ConnectionLink {
    /// Set in `handlerAdded` and cleared in `handlerRemoved`.
    var handler: HTTP2Handler?
}

/// One stream of a connection. Confined to the connection's event loop.
///
/// Invariants:
/// - `outboundBytes` is the total size of the data in `outbound`.
/// - No data is queued after `finish` is set.
/// - The nghttp2 session points to the stream only while `HTTP2Handler.streams` retains it.
package final class HTTP2Stream {
    /// The stream identifier on the wire.
    package internal(set) var id: Int32
    /// The connection; nil when the stream is closed.
    package var connection: HTTP2Handler? { link?.handler }
    private var link: ConnectionLink?
    /// The receiver of the stream's events. It is released when the stream closes.
    package internal(set) var delegate: (any HTTP2StreamDelegate)?
    /// The time at which `deadlineReached` is called, accurate to a few milliseconds.
    package internal(set) var deadline: NIODeadline?
    /// The number of bytes queued for sending.
    package internal(set) var outboundBytes = 0

    enum Finish {
        case open
        case endStream
        case trailers(StaticHeaders, HTTP2Headers)
        case done
    }

    struct Chunk {
        let bytes: [UInt8]
        let startsMessage: Bool
    }

    var outbound = CircularBuffer<Chunk>(initialCapacity: 2)
    var frontOffset = 0
    var finish = Finish.open
    /// True if nghttp2's read callback found no data. `resume_data` must be called once data is
    /// queued.
    var isDeferred = false
    var hasResponded = false
    var isWireClosed = false
    var isWorkFinished = false
    /// True if the stream closed on the wire before its handler finished.
    var isAbandoned = false
    var wasSent = false
    var resetCode: HTTP2ErrorCode?
    /// The fields of the header list that is currently being received.
    var pendingHeaders = HTTP2Headers()
    var pendingHeaderBytes = 0
    /// The bytes received that the delegate has not released yet.
    package internal(set) var heldBytes = 0
    /// Flow-control credit that the delegate granted, but that is withheld from the peer because
    /// too much data is buffered.
    var withheldCredit = 0
    /// When the outbound queue last shrank; nil while it is empty.
    var lastProgress: NIODeadline?

    init(id: Int32, connection: HTTP2Handler) {
        self.id = id
        link = connection.link
    }

    /// Detaches the stream from its connection.
    func leaveConnection() { link = nil }

    /// Whether the queue can be discarded without leaving a partial message on the wire.
    var isAtMessageBoundary: Bool {
        guard let front = outbound.first else { return true }
        return frontOffset == 0 && front.startsMessage
    }

    /// Moves queued bytes into `target` and returns their count.
    func dequeue(into target: UnsafeMutableRawBufferPointer) -> Int {
        var copied = 0
        while copied < target.count, let front = outbound.first {
            let count = min(target.count - copied, front.bytes.count - frontOffset)
            front.bytes.withUnsafeBytes { source in
                UnsafeMutableRawBufferPointer(rebasing: target[copied..<copied + count])
                    .copyMemory(
                        from: UnsafeRawBufferPointer(
                            rebasing: source[frontOffset..<frontOffset + count]
                        )
                    )
            }
            copied += count
            frontOffset += count
            if frontOffset == front.bytes.count {
                outbound.removeFirst()
                frontOffset = 0
            }
        }
        outboundBytes -= copied
        assert(outboundBytes >= 0)
        assert(outboundBytes > 0 || outbound.isEmpty)
        return copied
    }
}
