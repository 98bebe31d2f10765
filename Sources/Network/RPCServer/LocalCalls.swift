import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC
import Synchronization

/// Runs a router's methods for another server of this process, without a connection. Access
/// checks, size limits and metrics are those of ``RPCServer``.
package struct LocalCalls: Sendable {
    private let router: RPCRouter
    private let observer: (any RPCCallObserver)?

    package init(router: RPCRouter, observer: (any RPCCallObserver)?) {
        (self.router, self.observer) = (router, observer)
    }

    /// Returns a channel with a share of its own, which other channels can't use up.
    package func channel() -> any RPCChannel { LocalChannel(self) }

    /// Runs the method's access check, and then `body`, which reads the request and performs the call.
    /// - Throws: the check's refusal, UNIMPLEMENTED, or the error of `body`.
    package func withCall<Value>(
        to path: String,
        metadata: RPCMetadata,
        from peer: RPCPeer,
        deadline: NIODeadline,
        on eventLoop: any EventLoop,
        _ body: (LocalCall) async throws -> Value
    ) async throws -> Value {
        guard let method = router.method(path) else {
            throw RPCStatus(.unimplemented, "no method \(path)")
        }
        let context = RPCContext(
            path: path,
            metadata: metadata,
            peer: peer,
            deadline: deadline,
            eventLoop: eventLoop
        )
        let began = NIODeadline.now()
        var code = RPCStatusCode.ok
        observer?.callBegan(path)
        defer {
            context.end()
            observer?.callEnded(path, code, nanoseconds: UInt64((.now() - began).nanoseconds))
        }
        do {
            let call = LocalCall(
                caller: try await admit(method, context),
                messageBytesMax: method.messageBytesMax ?? RPCLimits().messageBytesMax,
                context: context,
                route: method.route
            )
            return try await body(call)
        } catch {
            code = (error as? RPCStatus)?.code ?? .cancelled
            throw error
        }
    }

    private func admit(
        _ method: RPCRouter.Method,
        _ context: RPCContext
    ) async throws -> ConnectionTable.Caller {
        switch method.gate?(context) {
        case nil: return .anonymous
        case .granted(let caller): return caller
        case .refused(let status): throw status
        case .asked(let ask):
            try await LocalOutcome<Void>.wait(context) { outcome in
                ask { outcome.set($0.map { .failure($0) } ?? .success(())) }
            }
            // Such a check does not tell the kind of caller, so assume the lesser.
            return .customer
        }
    }
}

/// A call of ``LocalCalls`` that has passed its access check.
package struct LocalCall: Sendable {
    package let caller: ConnectionTable.Caller
    /// The largest request that may be passed to `perform`.
    package let messageBytesMax: Int
    let context: RPCContext
    let route: RPCRouter.Route

    /// Performs a unary call, and returns the response's bytes.
    /// - Throws: an `RPCStatus`.
    package func perform(_ request: [UInt8]) async throws -> [UInt8] {
        try await perform(request, in: nil).message
    }

    /// The handler keeps `slot` until it has finished, also if its caller has left.
    func perform(_ request: [UInt8], in slot: LocalChannel.Slot?) async throws -> RPCReply {
        guard case .unary(let handler) = route else { throw otherKind }
        try checkSize(of: request)
        return try await LocalOutcome<RPCReply>.wait(context) { outcome in
            let target = UnaryCall.Target.local {
                slot?.release()
                outcome.set($0)
            }
            handler(UnaryCall(context: context, message: request, target: target))
        }
    }

    /// Performs a server-streaming call. Unread messages in `inbox` count as the writer's queue.
    func stream(_ request: [UInt8], into inbox: RPCInbox) async throws {
        guard case .serverStream(let handler) = route else { throw otherKind }
        try checkSize(of: request)
        let core = WriterCore(limits: RPCLimits())
        inbox.attach { core.sent($0 + MessageFrame.prefixBytes) }
        defer {
            core.close(RPCStatus(.cancelled, "the call is over"))
            core.detach()
        }
        try await LocalOutcome<Void>.wait(context) { outcome in
            core.attach(LocalStream(context: context, inbox: inbox, outcome: outcome))
            let writer = RPCWriter(core: core)
            handler(ServerStreamCall(context: context, message: request, writer: writer))
        }
    }

    private var otherKind: RPCStatus {
        RPCStatus(.unimplemented, "\(context.path) is another kind of method")
    }

    private func checkSize(of request: [UInt8]) throws(RPCStatus) {
        guard request.count > messageBytesMax else { return }
        throw RPCStatus(
            .resourceExhausted,
            "a message of \(request.count) bytes; the limit is \(messageBytesMax)"
        )
    }
}

/// Passes a writer's messages on through the event loop, because the writer holds its lock.
private struct LocalStream: WriterTarget {
    let context: RPCContext
    let inbox: RPCInbox
    let outcome: LocalOutcome<Void>

    func write(_ message: [UInt8]) { context.eventLoop.execute { inbox.push(message) } }

    func finish(_ status: RPCStatus, _ metadata: RPCMetadata) {
        let trailers = status.metadata.merging(metadata)
        let failure = RPCStatus(status.code, status.message, metadata: trailers)
        context.eventLoop.execute {
            outcome.set(status.code == .ok ? .success(()) : .failure(failure))
        }
    }

    func overflow(_ status: RPCStatus) { context.eventLoop.execute { outcome.abort(status) } }
}

/// Takes the first of a result, the call's deadline and the cancellation of the waiting Task.
final class LocalOutcome<Value: Sendable>: Sendable {
    private let context: RPCContext
    private let waiter: Mutex<CheckedContinuation<Value, any Error>?> = Mutex(nil)

    private init(_ context: RPCContext) { self.context = context }

    /// Returns false if the wait had already ended.
    @discardableResult
    func set(_ result: Result<Value, RPCStatus>) -> Bool {
        guard let waiter = waiter.withLock({ $0.take() }) else { return false }
        waiter.resume(with: result)
        return true
    }

    /// Ends the wait, and cancels the handler.
    func abort(_ status: RPCStatus) {
        guard let waiter = waiter.withLock({ $0.take() }) else { return }
        context.cancel()
        waiter.resume(throwing: status)
    }

    static func wait(_ context: RPCContext, _ start: (LocalOutcome) -> Void) async throws -> Value {
        let (outcome, deadline) = (LocalOutcome(context), context.deadline ?? .distantFuture)
        let late = RPCStatus(.deadlineExceeded, "the deadline has passed")
        let cancelled = RPCStatus(.cancelled, "cancelled by the caller")
        guard deadline > .now() else { throw late }
        var timer: Scheduled<Void>?
        defer { timer?.cancel() }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { waiter in
                outcome.waiter.withLock { $0 = waiter }
                guard !Task.isCancelled else { return outcome.abort(cancelled) }
                timer = context.eventLoop.scheduleTask(deadline: deadline) { outcome.abort(late) }
                start(outcome)
            }
        } onCancel: {
            // The handler's reaction must not run under the cancelled Task's lock.
            context.eventLoop.execute { outcome.abort(cancelled) }
        }
    }
}
