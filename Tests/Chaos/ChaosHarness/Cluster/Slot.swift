import ProcessSupport

/// One node's position in the test cluster. A replacement node takes over the position.
///
/// Code that stops or starts the node's process must hold the lock `turn`, so that two faults
/// cannot do so at the same time.
final class Slot: Sendable {
    struct State: Sendable {
        var nodeID: UInt64
        var process: NodeProcess?
        /// Whether the node loses its unsynced writes when it is killed.
        var forgets = false
        /// True if the test is stopping the process on purpose. If false, an exit is reported as a
        /// violation, unless a disk fault caused it.
        var mayEnd = false
        /// The number of restarts after unexpected exits.
        var restarts = 0
        /// Whether the run is over, so that the node must not be restarted.
        var isOver = false
        /// Whether a disk fault is active now.
        var hasDiskFault = false
        /// Whether a disk fault has been active at any time since the process started.
        var hadDiskFault = false
    }

    let index: Int
    let state: Locked<State>
    let turn = Turn()

    init(index: Int) {
        self.index = index
        state = Locked(State(nodeID: UInt64(index + 1)))
    }

    /// The number of the position's host.
    var host: UInt64 { UInt64(index + 1) }
    var nodeID: UInt64 { state.withLock { $0.nodeID } }
    var process: NodeProcess? { state.withLock { $0.process } }
    var isOver: Bool { state.withLock { $0.isOver } }
}

/// An asynchronous first-in, first-out lock. Waiting does not block a thread.
actor Turn {
    private var isTaken = false
    private var waiters: [CheckedContinuation<Void, Never>] = []

    func take() async {
        guard isTaken else {
            isTaken = true
            return
        }
        await withCheckedContinuation { waiters.append($0) }
    }

    func give() {
        if waiters.isEmpty { isTaken = false } else { waiters.removeFirst().resume() }
    }

    /// Runs `body` while holding the lock.
    nonisolated func alone<Value: Sendable>(
        _ body: @Sendable () async throws -> Value
    ) async rethrows -> Value {
        await take()
        do {
            let value = try await body()
            await give()
            return value
        } catch {
            await give()
            throw error
        }
    }
}
