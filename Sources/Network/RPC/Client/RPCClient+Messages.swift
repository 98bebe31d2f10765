import NIOCore
import Primitives

extension CallMessage {
    /// Decodes a response, and skips unknown fields.
    /// - Throws: INTERNAL if the bytes are malformed.
    package init(response bytes: [UInt8]) throws(RPCStatus) {
        do {
            try self.init(decoding: bytes, from: .response)
        } catch {
            throw RPCStatus(.internalError, "the response is malformed at \(error)")
        }
    }
}

extension RPCClient {
    /// Calls a unary method with protobuf messages. Cancelling the Task cancels the call.
    package func unary<Request: CallMessage, Response: CallMessage>(
        _ path: String,
        _ request: Request,
        _ response: Response.Type,
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) async throws(RPCStatus) -> Response {
        let reply = try await unary(
            path,
            request.encodedBytes,
            metadata: metadata,
            deadline: deadline
        )
        return try Response(response: reply.message)
    }
}
