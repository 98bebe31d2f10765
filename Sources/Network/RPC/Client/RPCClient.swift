import HTTP2Transport
import NIOCore

/// A gRPC client that connects on demand and distributes calls over its targets round-robin.
///
/// The client retries a call only if it was definitely not processed: the server refused its
/// stream, sent GOAWAY before accepting it, or the call was never sent. Other retries are left to
/// the caller, which knows whether the call is safe to repeat.
package final class RPCClient: Sendable {
    package struct Configuration: Sendable {
        /// The servers to call. Must not be empty.
        package var targets: [RPCTarget]
        /// The TLS context, or nil for unencrypted connections.
        package var tls: TLSContext?
        /// The limits for each connection.
        package var http2 = HTTP2Limits()
        /// The limits for calls.
        package var rpc = RPCLimits()
        package var connectionsPerTarget = 1
        /// The TCP connect timeout.
        package var connectTime: TimeAmount = .seconds(5)
        /// The delay after the first failed connection attempt. It doubles with each further
        /// failure.
        package var backoffMin: TimeAmount = .milliseconds(50)
        /// The maximum delay between connection attempts.
        package var backoffMax: TimeAmount = .seconds(2)

        package init(targets: [RPCTarget], tls: TLSContext? = nil) {
            self.targets = targets
            self.tls = tls
        }
    }

    private let pool: ClientPool
    private let limits: RPCLimits

    /// Creates a client. It does not connect until the first call.
    package init(_ configuration: Configuration, group: any EventLoopGroup) {
        pool = ClientPool(configuration: configuration, group: group)
        limits = configuration.rpc
    }

    /// Calls a unary method. `onReply` runs once and must not block. It runs on an event loop, or
    /// on the caller's thread if the call fails immediately.
    @discardableResult
    package func unary(
        _ path: String,
        _ message: [UInt8],
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil,
        onReply: @escaping @Sendable (Result<RPCReply, RPCStatus>) -> Void
    ) -> RPCCancel {
        let call = ClientCall(
            path: path,
            message: message,
            metadata: metadata,
            deadline: deadline,
            sink: .unary(onReply)
        )
        pool.submit(call)
        return RPCCancel(call: call)
    }

    /// Calls a method with one request and one response. Cancelling the Task cancels the call.
    package func unary(
        _ path: String,
        _ message: [UInt8],
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) async throws(RPCStatus) -> RPCReply {
        let slot = CancelSlot()
        let result = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                slot.set(
                    unary(path, message, metadata: metadata, deadline: deadline) { result in
                        continuation.resume(returning: result)
                    }
                )
            }
        } onCancel: {
            slot.cancel()
        }
        return try result.get()
    }

    /// Calls a method with one request and many responses.
    package func serverStream(
        _ path: String,
        _ message: [UInt8],
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) -> RPCClientStream {
        open(path, message, metadata, deadline)
    }

    /// Calls a client-streaming or bidirectional method.
    package func stream(
        _ path: String,
        metadata: RPCMetadata = [:],
        deadline: NIODeadline? = nil
    ) -> RPCClientStream {
        open(path, nil, metadata, deadline)
    }

    private func open(
        _ path: String,
        _ message: [UInt8]?,
        _ metadata: RPCMetadata,
        _ deadline: NIODeadline?
    ) -> RPCClientStream {
        let inbox = RPCInbox()
        let core = WriterCore(limits: limits)
        let call = ClientCall(
            path: path,
            message: message,
            metadata: metadata,
            deadline: deadline,
            sink: .stream(inbox, core)
        )
        pool.submit(call)
        if message != nil { core.finish(.ok, [:]) }
        return RPCClientStream(call: call, inbox: inbox, writer: RPCWriter(core: core))
    }

    /// Refuses new calls, waits up to `time` for open calls to finish, and aborts the rest.
    package func shutdown(within time: TimeAmount = .seconds(5)) async {
        await pool.shutDown(within: time)
    }
}

/// A client's streaming call. The call is cancelled once this object and all readers of `messages`
/// are released.
package final class RPCClientStream: Sendable {
    /// The responses in arrival order. If the server returns an error, it is thrown after the last
    /// response.
    package let messages: RPCMessages
    /// Sends the requests. For a server-streaming method, the writer is already finished.
    package let writer: RPCWriter
    private let owner: CallOwner

    init(call: ClientCall, inbox: RPCInbox, writer: RPCWriter) {
        owner = CallOwner(call: call)
        self.writer = writer
        messages = RPCMessages(inbox: inbox, owner: owner)
    }

    /// Ends the call with CANCELLED if it is still running, and notifies the server.
    package func cancel() { owner.call.cancel() }
}

/// Cancels its call when the last reference to this object is released.
private final class CallOwner: Sendable {
    let call: ClientCall

    init(call: ClientCall) { self.call = call }

    deinit { call.cancel() }
}
