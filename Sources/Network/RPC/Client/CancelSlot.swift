import Synchronization

/// Lets a task cancel a call that may not have been created yet. If `cancel` runs first, `set`
/// cancels the call immediately.
final class CancelSlot: Sendable {
    private struct State {
        var call: RPCCancel?
        var isCancelled = false
    }

    private let state = Mutex(State())

    func set(_ call: RPCCancel) {
        let cancelsNow = state.withLock { state in
            state.call = call
            return state.isCancelled
        }
        if cancelsNow { call.cancel() }
    }

    func cancel() {
        let call = state.withLock { state in
            state.isCancelled = true
            return state.call
        }
        call?.cancel()
    }
}
