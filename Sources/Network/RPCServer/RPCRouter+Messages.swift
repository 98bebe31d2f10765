import NIOCore
import NIOPosix
import Primitives
import RPC

/// Answers a unary call with a protobuf message. Use it once, from any thread.
package struct MessageReply<Response: CallMessage>: Sendable {
    package let call: UnaryCall
    /// Takes the outcome in place of the client, if this call is a part of another.
    fileprivate var receiver: (@Sendable (Result<Response, RPCStatus>) -> Void)?
    fileprivate var explanation: RPCRouter.Explanation?

    package var context: RPCContext { call.context }

    package func complete(_ response: Response, metadata: RPCMetadata = [:]) {
        if let receiver { return receiver(.success(response)) }
        call.complete(response.encodedBytes, metadata: metadata)
    }

    package func fail(_ status: RPCStatus) {
        if let receiver { return receiver(.failure(status)) }
        call.fail(explanation?(status, call) ?? status)
    }

    /// Runs another method's handler as a part of this call, with the same caller and deadline.
    package func part<Request, Part>(
        _ handler: (Request, MessageReply<Part>) -> Void,
        _ request: Request
    ) async throws -> Part {
        try await withCheckedThrowingContinuation { waiter in
            handler(request, MessageReply<Part>(call: call, receiver: { waiter.resume(with: $0) }))
        }
    }
}

/// Replaces the aliases in a request, so that no handler has to know them.
package protocol RequestResolver: Sendable {
    /// Runs for every request, so it must be cheap. `request` is `inout` only to avoid a copy.
    func hasAliases(in request: inout some CallMessage) -> Bool

    /// Returns the request without aliases.
    /// - Throws: the `RPCStatus` with which the call fails.
    func resolving<Request: CallMessage>(
        _ request: Request,
        for call: RPCContext
    ) async throws -> Request
}

extension CallMessage {
    /// Decodes a request and checks its limits. Every request passes here before its handler, over
    /// gRPC, as JSON and in process. An unknown field is refused, because a newer client would
    /// assume that it had taken effect.
    package init(checking bytes: [UInt8]) throws(RequestFault) {
        do {
            try self.init(decoding: bytes, from: .request)
        } catch {
            let advice = error.isUnknown ? ": correct it, or upgrade the cluster" : ""
            guard error.path.isEmpty else {
                throw RequestFault(error.path, error.problem + advice)
            }
            throw RequestFault("request", "is not a \(Self.self): \(error.problem)\(advice)")
        }
        try checkLimits()
    }

    /// Like `init(checking:)`, but throws the status that `refusal` makes of the fault.
    package init(
        request bytes: [UInt8],
        refusal: RPCRouter.Refusal = RPCRouter.plainRefusal
    ) throws(RPCStatus) {
        do { try self.init(checking: bytes) } catch { throw refusal(error) }
    }
}

extension RPCRouter {
    /// Makes the status for a request that can't be decoded, or that exceeds a limit.
    package typealias Refusal = @Sendable (RequestFault) -> RPCStatus

    /// Rewrites the failure of a unary protobuf method's handler, in the light of its request.
    package typealias Explanation = @Sendable (RPCStatus, UnaryCall) -> RPCStatus

    /// INVALID_ARGUMENT, without details in a trailer.
    package static let plainRefusal: Refusal = {
        RPCStatus(.invalidArgument, "\($0.field): \($0.problem)")
    }

    /// The largest request that is decoded on the event loop, which takes up to 4 ms. Larger
    /// requests are decoded on a thread pool, so that they do not delay the loop's other calls.
    private static let loopDecodingBytesMax = 16_384

    /// Registers a callback handler for a unary `ProtocolMethod`.
    package mutating func unary<Request: CallMessage, Response: CallMessage>(
        _ method: ProtocolMethod<Request, Response>,
        calling handler: @escaping @Sendable (Request, MessageReply<Response>) -> Void
    ) {
        unary(method.path, Request.self, Response.self, calling: handler)
    }

    /// Registers an async handler for a unary `ProtocolMethod`.
    package mutating func unary<Request: CallMessage, Response: CallMessage>(
        _ method: ProtocolMethod<Request, Response>,
        waiting handler: @escaping @Sendable (Request, RPCContext) async throws -> Response
    ) {
        unary(method.path, Request.self, Response.self, handler)
    }

    /// Registers a unary protobuf method that runs without a Task. `handler` runs on the event
    /// loop, or on another thread for a large request or one with aliases. It must never block.
    package mutating func unary<Request: CallMessage, Response: CallMessage>(
        _ path: String,
        _ request: Request.Type,
        _ response: Response.Type,
        calling handler: @escaping @Sendable (Request, MessageReply<Response>) -> Void
    ) {
        let answer: @Sendable (UnaryCall) -> Void = { [refusal, explanation, resolver] call in
            var request: Request
            do throws(RPCStatus) {
                request = try Request(request: call.message, refusal: refusal)
            } catch {
                return call.fail(error)
            }
            guard let resolver, resolver.hasAliases(in: &request) else {
                return handler(request, MessageReply(call: call, explanation: explanation))
            }
            let given = request
            Task {
                do {
                    let resolved = try await resolver.resolving(given, for: call.context)
                    handler(resolved, MessageReply(call: call, explanation: explanation))
                } catch {
                    call.fail(RPCStatus(outcomeOf: error))
                }
            }
        }
        unary(path) { call in
            guard call.message.count > Self.loopDecodingBytesMax else { return answer(call) }
            NIOThreadPool.singleton.submit { _ in answer(call) }
        }
    }

    /// Registers a unary protobuf method that runs in one Task per call. Cancelling the call
    /// cancels the Task.
    package mutating func unary<Request: CallMessage, Response: CallMessage>(
        _ path: String,
        _ request: Request.Type,
        _ response: Response.Type,
        _ handler: @escaping @Sendable (Request, RPCContext) async throws -> Response
    ) {
        unary(path, request, response) { (request: Request, reply: MessageReply<Response>) in
            let task = Task {
                do {
                    reply.complete(try await handler(request, reply.context))
                } catch {
                    reply.fail(RPCStatus(outcomeOf: error))
                }
            }
            reply.context.onCancel { task.cancel() }
        }
    }
}

/// An error that a handler may throw, because it is meant for the caller.
package protocol CallerError: Error {
    var status: RPCStatus { get }
}

extension RPCStatus {
    /// Converts a handler's error to the status for the caller. Unexpected errors become INTERNAL
    /// without details, because they may contain data that the caller must not see.
    package init(outcomeOf error: any Error) {
        if let status = error as? RPCStatus {
            self = status
        } else if let error = error as? any CallerError {
            self = error.status
        } else if error is CancellationError {
            self.init(.cancelled, "cancelled")
        } else {
            self.init(.internalError, "the handler failed")
        }
    }
}
