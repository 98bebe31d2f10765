import HTTP2Server
import HTTP2Transport
import RPC

/// Maps method paths to their handlers and access checks. Register all methods before the server
/// starts.
package struct RPCRouter: Sendable {
    /// The result of the access check that runs before a request body is read.
    package enum Admission: Sendable {
        /// The call is allowed, so its request is read and passed to the handler. The associated
        /// value tells the connection limits which kind of caller it is, such as customer or staff.
        case granted(ConnectionTable.Caller)
        /// The call fails with this status, and the request body is not read.
        case refused(RPCStatus)
        /// The check is asynchronous. The closure performs it and calls `decide` once, from any
        /// thread. Passing nil admits the call.
        case asked(@Sendable (_ decide: @escaping @Sendable (RPCStatus?) -> Void) -> Void)
    }

    /// An access check that admits or refuses a call based on its headers. It runs on the
    /// connection's event loop.
    package typealias Gate = @Sendable (RPCContext) -> Admission

    struct Method: Sendable {
        let route: Route
        let gate: Gate?
        let messageBytesMax: Int?
    }

    enum Route: Sendable {
        case unary(@Sendable (UnaryCall) -> Void)
        case serverStream(@Sendable (ServerStreamCall) -> Void)
        case stream(@Sendable (StreamCall) -> Void)
    }

    private var methods: [String: Method] = [:]

    /// The access check to attach to methods that are registered from now on. Nil allows all
    /// callers.
    package var gate: Gate?
    /// The request size limit for methods that are registered from now on. Nil means
    /// `RPCLimits.messageBytesMax`.
    package var messageBytesMax: Int?
    /// Rewrites the requests of the unary protobuf methods that are registered from now on.
    package var resolver: (any RequestResolver)?

    let refusal: Refusal
    let explanation: Explanation?

    /// Creates an empty router, which returns UNIMPLEMENTED for every path.
    package init(refusal: @escaping Refusal = plainRefusal, explanation: Explanation? = nil) {
        (self.refusal, self.explanation) = (refusal, explanation)
    }

    /// Registers a unary method. `handler` runs on the connection's event loop and must not block.
    /// It may complete the call later, from any thread.
    package mutating func unary(
        _ path: String,
        _ handler: @escaping @Sendable (UnaryCall) -> Void
    ) {
        add(path, .unary(handler))
    }

    /// Registers a server-streaming method. `handler` runs on the event loop.
    package mutating func serverStream(
        _ path: String,
        _ handler: @escaping @Sendable (ServerStreamCall) -> Void
    ) {
        add(path, .serverStream(handler))
    }

    /// Registers a client-streaming or bidirectional method. `handler` runs on the event loop when
    /// the request headers arrive.
    package mutating func stream(
        _ path: String,
        _ handler: @escaping @Sendable (StreamCall) -> Void
    ) {
        add(path, .stream(handler))
    }

    private mutating func add(_ path: String, _ route: Route) {
        precondition(path.hasPrefix("/"), "a path is /package.Service/Method")
        precondition(methods[path] == nil, "two handlers for \(path)")
        methods[path] = Method(route: route, gate: gate, messageBytesMax: messageBytesMax)
    }

    func method(_ path: String) -> Method? { methods[path] }

    /// Whether any method has an access check.
    var hasGate: Bool { methods.values.contains { $0.gate != nil } }
}
