import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC
import Synchronization

/// Runs a router's unary methods for another server of this process, without a connection. Access
/// checks, size limits and metrics are those of ``RPCServer``.
package struct LocalCalls: Sendable {
    private let router: RPCRouter
    private let observer: (any RPCCallObserver)?

    package init(router: RPCRouter, observer: (any RPCCallObserver)?) {
        (self.router, self.observer) = (router, observer)
    }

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
        guard let method = router.method(path), case .unary(let handler) = method.route else {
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
                handler: handler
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
            _ = try await LocalCall.Outcome.wait(context) { outcome in
                ask { outcome.set($0.map { .failure($0) } ?? .success([])) }
            }
            // Such a check does not tell the kind of caller, so assume the lesser.
            return .customer
        }
    }
}

/// A call of ``LocalCalls`` that has passed its access check.
package struct LocalCall: Sendable {
    /// Takes the first of a result and the deadline.
    final class Outcome: Sendable {
        private let waiter: Mutex<CheckedContinuation<[UInt8], any Error>?> = Mutex(nil)

        func set(_ result: Result<[UInt8], RPCStatus>) {
            waiter.withLock { $0.take() }?.resume(with: result)
        }

        static func wait(_ context: RPCContext, _ start: (Outcome) -> Void) async throws -> [UInt8]
        {
            let (outcome, deadline) = (Outcome(), context.deadline ?? .distantFuture)
            let late = RPCStatus(.deadlineExceeded, "the deadline has passed")
            guard deadline > .now() else { throw late }
            var timer: Scheduled<Void>?
            defer { timer?.cancel() }
            return try await withCheckedThrowingContinuation { waiter in
                outcome.waiter.withLock { $0 = waiter }
                timer = context.eventLoop.scheduleTask(deadline: deadline) {
                    let waiter = outcome.waiter.withLock { $0.take() }
                    context.cancel()
                    waiter?.resume(throwing: late)
                }
                start(outcome)
            }
        }
    }

    package let caller: ConnectionTable.Caller
    /// The largest request that may be passed to `perform`.
    package let messageBytesMax: Int
    let context: RPCContext
    let handler: @Sendable (UnaryCall) -> Void

    /// Returns the response's bytes.
    /// - Throws: an `RPCStatus`.
    package func perform(_ request: [UInt8]) async throws -> [UInt8] {
        try await Outcome.wait(context) {
            handler(UnaryCall(context: context, message: request, target: .local($0)))
        }
    }
}
