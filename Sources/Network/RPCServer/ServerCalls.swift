import RPC
import Synchronization

/// A unary call on the server. Complete it once, from any thread.
///
/// A call that is released without being completed ends with INTERNAL.
package final class UnaryCall: Sendable {
    /// The receiver of the outcome.
    enum Target: Sendable {
        case stream(ServerStreamTarget)
        case local(@Sendable (Result<RPCReply, RPCStatus>) -> Void)

        func complete(_ result: Result<[UInt8], RPCStatus>, _ metadata: RPCMetadata) {
            switch self {
            case .stream(let stream): stream.complete(result, metadata)
            case .local(let reply):
                reply(result.map { RPCReply(message: $0, metadata: [:], trailers: metadata) })
            }
        }
    }

    package let context: RPCContext
    /// The request's bytes.
    package let message: [UInt8]

    private let target: Target
    private let isCompleted = Atomic(false)

    init(context: RPCContext, message: [UInt8], target: Target) {
        self.context = context
        self.message = message
        self.target = target
    }

    deinit {
        if !isCompleted.load(ordering: .relaxed) {
            target.complete(
                .failure(RPCStatus(.internalError, "the handler dropped its call")),
                [:]
            )
        }
    }

    /// Sends the response, with `metadata` in the trailers. Does nothing if the call is already
    /// completed.
    package func complete(_ message: [UInt8], metadata: RPCMetadata = [:]) {
        guard !isCompleted.exchange(true, ordering: .relaxed) else { return }
        target.complete(.success(message), metadata)
    }

    /// Ends the call with an error. Does nothing if the call is already completed.
    package func fail(_ status: RPCStatus) {
        guard !isCompleted.exchange(true, ordering: .relaxed) else { return }
        assert(status.code != .ok, "a unary call that works has a message")
        target.complete(.failure(status), [:])
    }
}

/// One call of a method with one request and many responses.
package final class ServerStreamCall: Sendable {
    package let context: RPCContext
    /// The request's bytes.
    package let message: [UInt8]
    /// Sends the responses. Call its `finish` method to end the call.
    package let writer: RPCWriter

    init(context: RPCContext, message: [UInt8], writer: RPCWriter) {
        self.context = context
        self.message = message
        self.writer = writer
    }
}

/// One call of a client-streaming or bidirectional method.
package final class StreamCall: Sendable {
    package let context: RPCContext
    /// The requests in arrival order.
    package let messages: RPCMessages
    /// Sends the responses. Call its `finish` method to end the call.
    package let writer: RPCWriter

    init(context: RPCContext, messages: RPCMessages, writer: RPCWriter) {
        self.context = context
        self.messages = messages
        self.writer = writer
    }
}
