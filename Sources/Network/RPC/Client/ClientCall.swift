import HTTP2Transport
import NIOCore
import Synchronization

/// The response to a unary call.
package struct RPCReply: Sendable {
    /// The response's bytes.
    package let message: [UInt8]
    /// The metadata in the response headers.
    package let metadata: RPCMetadata
    /// The metadata in the response trailers.
    package let trailers: RPCMetadata

    package init(message: [UInt8], metadata: RPCMetadata, trailers: RPCMetadata) {
        (self.message, self.metadata, self.trailers) = (message, metadata, trailers)
    }
}

/// A handle for cancelling a call.
package struct RPCCancel: Sendable {
    let call: ClientCall

    /// Ends the call with CANCELLED if it is still running, and notifies the server.
    package func cancel() { call.cancel() }
}

/// One client call, from creation to completion. It may be attempted on several connections.
///
/// Invariant: its sink receives exactly one result.
final class ClientCall: Sendable, PoolCall {
    /// The receiver of the call's result.
    enum Sink: Sendable {
        case unary(@Sendable (Result<RPCReply, RPCStatus>) -> Void)
        case stream(RPCInbox, WriterCore)
    }

    private enum Phase {
        case queued
        case attached(LoopBatcher, NIOLoopBound<ClientStream>)
        case over
    }

    private struct State {
        var phase = Phase.queued
        var attempts = 0
    }

    let path: String
    /// The request message, or nil if the client streams its requests.
    let message: [UInt8]?
    let metadata: RPCMetadata
    let deadline: NIODeadline?
    let sink: Sink
    private let state = Mutex(State())

    init(
        path: String,
        message: [UInt8]?,
        metadata: RPCMetadata,
        deadline: NIODeadline?,
        sink: Sink
    ) {
        self.path = path
        self.message = message
        self.metadata = metadata
        self.deadline = deadline
        self.sink = sink
    }

    var isOver: Bool {
        state.withLock { state in
            if case .over = state.phase { return true }
            return false
        }
    }

    /// Assigns the call to a connection. Returns false if the call has already ended.
    func attach(_ batcher: LoopBatcher, _ stream: NIOLoopBound<ClientStream>) -> Bool {
        state.withLock { state in
            guard case .queued = state.phase else { return false }
            state.phase = .attached(batcher, stream)
            state.attempts += 1
            return true
        }
    }

    /// Detaches a call that the server definitely did not process, so that it can be retried.
    /// Returns false if the call must fail instead.
    func detach(attemptsMax: Int) -> Bool {
        state.withLock { state in
            guard case .attached = state.phase, state.attempts < attemptsMax else { return false }
            state.phase = .queued
            return true
        }
    }

    func cancel() { end(.failure(RPCStatus(.cancelled, "cancelled by the caller"))) }

    /// Fails the call because its deadline passed while it waited for a connection.
    func expire() { end(.failure(RPCStatus(.deadlineExceeded, "no connection in time"))) }

    func fail(_ status: RPCStatus) { end(.failure(status)) }

    /// Completes the call. Only the first result takes effect.
    func end(_ result: Result<RPCReply, RPCStatus>) {
        let before = state.withLock { state in
            defer { state.phase = .over }
            return state.phase
        }
        if case .over = before { return }
        if case .attached(let batcher, let stream) = before {
            batcher.submit { stream.value.callEnded() }
        }
        switch sink {
        case .unary(let onReply):
            onReply(result)
        case .stream(let inbox, let writer):
            switch result {
            case .success:
                inbox.finish(.end)
                writer.close(RPCStatus(.cancelled, "the call is over"))
            case .failure(let status):
                inbox.finish(.failed(status))
                writer.close(status)
            }
            writer.detach()
        }
    }
}
