import Dispatch
import Synchronization

/// Counts the active users of a resource, so that closing it can wait for them.
///
/// GRDB connections must not be requested after the pool is closed. A read that is waiting while
/// the pool closes gets a connection without a database, and using it crashes the process.
final class UseGate: Sendable {
    private struct State {
        var users = 0
        var isClosed = false
        /// The callers of `close` that wait for the last user to finish.
        var waiting: [DispatchSemaphore] = []
    }

    private let state = Mutex(State())

    /// Runs `body` and keeps the resource open meanwhile. `body` must not block indefinitely.
    /// - Throws: `.stopped` if the gate is closed, or any error from `body`.
    func use<Value>(_ body: () throws(StoreError) -> Value) throws(StoreError) -> Value {
        let isOpen = state.withLock { state in
            if !state.isClosed { state.users += 1 }
            return !state.isClosed
        }
        guard isOpen else { throw .stopped }
        defer { leave() }
        return try body()
    }

    private func leave() {
        let waiting = state.withLock { state -> [DispatchSemaphore] in
            state.users -= 1
            guard state.users == 0 else { return [] }
            defer { state.waiting = [] }
            return state.waiting
        }
        for semaphore in waiting { semaphore.signal() }
    }

    /// Rejects new users and waits for the active ones to finish. Must not be called from within
    /// `use`.
    func close() {
        let last = state.withLock { state -> DispatchSemaphore? in
            state.isClosed = true
            guard state.users > 0 else { return nil }
            let semaphore = DispatchSemaphore(value: 0)
            state.waiting.append(semaphore)
            return semaphore
        }
        last?.wait()
    }
}
