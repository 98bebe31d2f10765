import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC
import Synchronization

/// Gives a handler the metadata, peer, deadline and cancellation state of its call.
package final class RPCContext: Sendable {
    private struct State {
        var isCancelled = false
        var isOver = false
        var share: (budget: ArrivalBudget, holder: String)?
        var actions: [@Sendable () -> Void] = []
    }

    /// The method path, in the form `/package.Service/Method`.
    package let path: String
    /// The metadata sent by the caller.
    package let metadata: RPCMetadata
    /// The caller.
    package let peer: RPCPeer
    /// When the caller stops waiting.
    package let deadline: NIODeadline?
    /// The connection's event loop. Handlers that do not use a Task run directly on it.
    package let eventLoop: any EventLoop
    private let state = Mutex(State())

    init(
        path: String,
        metadata: RPCMetadata,
        peer: RPCPeer,
        deadline: NIODeadline?,
        eventLoop: any EventLoop
    ) {
        self.path = path
        self.metadata = metadata
        self.peer = peer
        self.deadline = deadline
        self.eventLoop = eventLoop
    }

    /// Counts the request toward `holder`'s share of `budget` while it arrives. Only an access
    /// check can call this in time.
    package func countRequest(in budget: ArrivalBudget, for holder: String) {
        state.withLock { $0.share = (budget, holder) }
    }

    var share: (budget: ArrivalBudget, holder: String)? { state.withLock { $0.share } }

    /// Whether the call was cancelled, so that its result is no longer needed.
    package var isCancelled: Bool { state.withLock { $0.isCancelled } }

    /// Runs `action` on any thread when the call is cancelled by a stream reset, its deadline or a
    /// lost connection. Runs it immediately if the call is already cancelled, and never if the call
    /// has completed.
    package func onCancel(_ action: @escaping @Sendable () -> Void) {
        let runsNow = state.withLock { state in
            if state.isCancelled { return true }
            if !state.isOver { state.actions.append(action) }
            return false
        }
        if runsNow { action() }
    }

    func cancel() {
        let actions = state.withLock { state -> [@Sendable () -> Void] in
            guard !state.isOver, !state.isCancelled else { return [] }
            state.isCancelled = true
            defer { state.actions = [] }
            return state.actions
        }
        for action in actions { action() }
    }

    /// Marks the call as completed and releases the cancellation actions and their captured values.
    func end() {
        let dropped = state.withLock { state in
            state.isOver = true
            defer { state.actions = [] }
            return state.actions
        }
        withExtendedLifetime(dropped) {}
    }
}
