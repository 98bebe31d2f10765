import NIOCore
import Primitives

/// Carries calls to a server: over the network (``RPCClient``), or within the server's process.
package protocol RPCChannel: Sendable {
    /// Calls a method with one response. Cancelling the Task cancels the call.
    func unary(_ request: RPCRequest) async throws(RPCStatus) -> RPCReply
    /// Calls a method with many responses. Releasing the result and its iterators cancels the call.
    func serverStream(_ request: RPCRequest) -> RPCMessages
    /// Refuses new calls, and waits up to `time` for open ones.
    func shutdown(within time: TimeAmount) async
}

/// A call with one request message.
package struct RPCRequest: Sendable {
    package let path: String
    package let message: [UInt8]
    package let metadata: RPCMetadata
    package let deadline: NIODeadline
    /// The browser for which a web server calls its own process. It never crosses the network, so
    /// no remote caller can choose the address by which it is limited.
    package let sender: HostAddress?

    package init(
        _ path: String,
        _ message: [UInt8],
        metadata: RPCMetadata = [:],
        deadline: NIODeadline,
        sender: HostAddress? = nil
    ) {
        (self.path, self.message, self.metadata) = (path, message, metadata)
        (self.deadline, self.sender) = (deadline, sender)
    }
}

extension RPCClient: RPCChannel {
    package func unary(_ call: RPCRequest) async throws(RPCStatus) -> RPCReply {
        try await unary(call.path, call.message, metadata: call.metadata, deadline: call.deadline)
    }

    package func serverStream(_ call: RPCRequest) -> RPCMessages {
        serverStream(call.path, call.message, metadata: call.metadata, deadline: call.deadline)
            .messages
    }
}
