import Synchronization

/// Measures each shard's longest gap between two acknowledgements since `mark` was called.
///
/// The first gap would be misleading, because a node's last responses can arrive after it was
/// killed.
final class ShardSilence: Sendable {
    private struct State {
        var lastAt: [ContinuousClock.Instant]
        var longest: [Duration]
        /// The workers that have received no acknowledgement since `mark`.
        var missing: Set<Int> = []
        var waiter: CheckedContinuation<Void, Never>?
    }

    private let shardOfWorker: [Int]
    private let state: Mutex<State>

    init(shardOfWorker: [Int]) {
        self.shardOfWorker = shardOfWorker
        let count = (shardOfWorker.max() ?? 0) + 1
        state = Mutex(
            State(
                lastAt: Array(repeating: .now, count: count),
                longest: Array(repeating: .zero, count: count)
            )
        )
    }

    /// Starts a new measurement. A gap in progress counts from the shard's last acknowledgement.
    func mark() {
        state.withLock { state in
            state.longest = Array(repeating: .zero, count: state.longest.count)
            state.missing = Set(shardOfWorker.indices)
        }
    }

    /// The longest gap of each shard since `mark`.
    var longest: [Duration] { state.withLock { $0.longest } }

    /// Waits until every worker has received an acknowledgement since `mark`.
    func everybodyWasHeard() async {
        await withCheckedContinuation { continuation in
            let isDone = state.withLock { state in
                if state.missing.isEmpty { return true }
                state.waiter = continuation
                return false
            }
            if isDone { continuation.resume() }
        }
    }

    func acknowledged(_ worker: Int) {
        let waiter: CheckedContinuation<Void, Never>? = state.withLock { state in
            let now = ContinuousClock.now
            let shard = shardOfWorker[worker]
            state.longest[shard] = max(state.longest[shard], now - state.lastAt[shard])
            state.lastAt[shard] = now
            state.missing.remove(worker)
            guard state.missing.isEmpty else { return nil }
            defer { state.waiter = nil }
            return state.waiter
        }
        waiter?.resume()
    }
}

extension Duration {
    /// The duration formatted as whole milliseconds.
    var inMilliseconds: String {
        "\(self / .milliseconds(1) as Double)".prefix { $0 != "." } + " ms"
    }
}
