import RPC

/// Observes a server's calls to collect metrics. Its methods run on event loops, so they must be
/// fast and must not block.
package protocol RPCCallObserver: Sendable {
    /// Called when a call to a registered method begins.
    func callBegan(_ path: String)

    /// Called once for each `callBegan` when the call ends, with or without a response.
    /// - Parameters:
    ///   - path: The path of a registered method.
    ///   - code: The status that was sent, or would have been sent, to the caller.
    ///   - nanoseconds: The time since the request headers arrived.
    func callEnded(_ path: String, _ code: RPCStatusCode, nanoseconds: UInt64)

    /// Called when a connection is closed because the peer misbehaved or to make room for a new
    /// connection.
    /// - Parameters:
    ///   - reason: A short, fixed label for the cause.
    ///   - address: The peer's address, or an empty string if it is unknown.
    func connectionCut(_ reason: String, address: String)
}
