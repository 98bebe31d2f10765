import CaseProtocol
import NIOCore
import NIOPosix
import SwiftProtobuf

/// Answers a unary call with a protobuf message. Use it once, from any thread.
package struct MessageReply<Response: Message>: Sendable {
    private enum Receiver {
        case client
        case handler(CheckedContinuation<Response, any Error>)
    }

    package let call: UnaryCall
    private let receiver: Receiver

    package var context: RPCContext { call.context }

    package func complete(_ response: Response, metadata: RPCMetadata = [:]) {
        if case .handler(let waiter) = receiver { return waiter.resume(returning: response) }
        do {
            call.complete(try MessageCoding.encode(response), metadata: metadata)
        } catch {
            call.fail(error)
        }
    }

    package func fail(_ status: RPCStatus) {
        if case .handler(let waiter) = receiver { return waiter.resume(throwing: status) }
        call.fail(status)
    }

    /// Runs another method's handler as a part of this call, with the same caller and deadline.
    package func part<Request, Part>(
        _ handler: (Request, MessageReply<Part>) -> Void,
        _ request: Request
    ) async throws -> Part {
        try await withCheckedThrowingContinuation {
            handler(request, MessageReply<Part>(call: call, receiver: .handler($0)))
        }
    }
}

extension MessageReply {
    init(call: UnaryCall) { self.init(call: call, receiver: .client) }
}

/// Encodes and decodes protobuf messages, and reports failures as `RPCStatus`.
package enum MessageCoding {
    /// - Throws: INTERNAL if the message cannot be encoded, which indicates a bug.
    package static func encode(_ message: some Message) throws(RPCStatus) -> [UInt8] {
        do {
            return try message.serializedBytes()
        } catch {
            throw RPCStatus(.internalError, "a message can't be encoded: \(error)")
        }
    }

    /// - Throws: INVALID_ARGUMENT if the bytes are not a valid message of this type.
    package static func decode<Decoded: Message>(
        _ type: Decoded.Type,
        _ bytes: [UInt8]
    ) throws(RPCStatus) -> Decoded {
        do {
            return try Decoded(serializedBytes: bytes)
        } catch {
            throw RPCStatus(.invalidArgument, "not a \(Decoded.protoMessageName)")
        }
    }
}

extension RPCRouter {
    /// The largest request that is decoded on the event loop, which takes up to 4 ms. Larger
    /// requests are decoded on a thread pool, so that they do not delay the loop's other calls.
    private static let loopDecodingBytesMax = 16_384

    /// Registers a callback handler for a unary `ProtocolMethod`.
    package mutating func unary<Request: Message, Response: Message>(
        _ method: ProtocolMethod<Request, Response>,
        calling handler: @escaping @Sendable (Request, MessageReply<Response>) -> Void
    ) {
        unary(method.path, Request.self, Response.self, calling: handler)
    }

    /// Registers an async handler for a unary `ProtocolMethod`.
    package mutating func unary<Request: Message, Response: Message>(
        _ method: ProtocolMethod<Request, Response>,
        waiting handler: @escaping @Sendable (Request, RPCContext) async throws -> Response
    ) {
        unary(method.path, Request.self, Response.self, handler)
    }

    /// Registers a unary protobuf method that runs without a Task. `handler` runs on the event
    /// loop, or on a pool thread for a large request. It must never block.
    package mutating func unary<Request: Message, Response: Message>(
        _ path: String,
        _ request: Request.Type,
        _ response: Response.Type,
        calling handler: @escaping @Sendable (Request, MessageReply<Response>) -> Void
    ) {
        let answer: @Sendable (UnaryCall) -> Void = { call in
            do throws(RPCStatus) {
                let request = try MessageCoding.request(Request.self, call.message)
                handler(request, MessageReply(call: call))
            } catch {
                call.fail(error)
            }
        }
        unary(path) { call in
            guard call.message.count > Self.loopDecodingBytesMax else { return answer(call) }
            NIOThreadPool.singleton.submit { _ in answer(call) }
        }
    }

    /// Registers a unary protobuf method that runs in one Task per call. Cancelling the call
    /// cancels the Task.
    package mutating func unary<Request: Message, Response: Message>(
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

extension RPCStatus {
    /// Converts a handler's error to the status for the caller. Unexpected errors become INTERNAL
    /// without details, because they may contain data that the caller must not see.
    package init(outcomeOf error: any Error) {
        if let status = error as? RPCStatus {
            self = status
        } else if error is CancellationError {
            self.init(.cancelled, "cancelled")
        } else {
            self.init(.internalError, "the handler failed")
        }
    }
}

extension RPCClient {
    /// Calls a unary method with protobuf messages. Cancelling the Task cancels the call.
    package func unary<Request: Message, Response: Message>(
        _ path: String,
        _ request: Request,
        _ response: Response.Type,
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) async throws(RPCStatus) -> Response {
        let reply = try await unary(
            path,
            try MessageCoding.encode(request),
            metadata: metadata,
            deadline: deadline
        )
        do {
            return try Response(serializedBytes: reply.message)
        } catch {
            throw RPCStatus(.internalError, "the response is not a \(Response.protoMessageName)")
        }
    }
}
