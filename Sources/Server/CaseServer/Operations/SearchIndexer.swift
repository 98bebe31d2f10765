import CaseAPI
import CaseRuntime
import CaseStore
import Dispatch
import Glibc
import Logging
import NIOCore
import Primitives
import ReplicaStore
import ShardRuntime
import Synchronization

/// The one thread that keeps the search indexes of a node's replicas current.
///
/// It must not slow commands down. So it has a low priority, gathers changes for a moment, and
/// takes only a small share of a busy machine. An idle node's thread sleeps.
final class SearchIndexer: ShardListener {
    /// The time for which changes are gathered after a round, in milliseconds.
    private static let gatherMilliseconds: Int64 = 400
    /// The longest sleep, after which the thread notices a deleted file or a new archive run.
    private static let sleepMillisecondsMax: Int64 = 10_000
    private static let retryMilliseconds: Int64 = 2_000
    /// An index has a problem after this many failures in a row. One is repaired by a rebuild.
    private static let failuresMin = 3
    /// The thread's nice value, which gives it a third of another thread's weight. At a lower
    /// priority it starves among other programs, even while it holds a connection to a store.
    private static let niceness: Int32 = 5

    private struct Failure {
        var error: StoreError
        var count: Int
        var retryAt: Int64
    }

    private struct State {
        var machines: [ShardID: ShardMachine] = [:]
        var failures: [ShardID: Failure] = [:]
        /// The shards with an erasure that their index may not have read yet.
        var erased: Set<ShardID> = []
    }

    private let state = Mutex(State())
    private let thread = SerialThread(name: "search-index")
    private let woken = DispatchSemaphore(value: 0)
    private let isWoken = Atomic(false)
    private let isStopped = Atomic(false)
    private let logger: Logger

    init(logger: Logger) {
        self.logger = logger
        thread.submit { [self] in run() }
    }

    func add(_ machine: ShardMachine) {
        machine.listen(self)
        state.withLock { $0.machines[machine.shard] = machine }
        wake()
    }

    func remove(_ shard: ShardID) {
        state.withLock { ($0.machines[shard], $0.failures[shard]) = (nil, nil) }
    }

    /// The replicas that have an index, by shard.
    var indexes: [(machine: ShardMachine, index: SearchIndex)] {
        state.withLock { $0.machines }.sorted { $0.key < $1.key }.compactMap { _, machine in
            machine.index.map { (machine, $0) }
        }
    }

    /// The first index that can't be written. A full disk is a problem of its own.
    func problem(on node: NodeID) -> Problem? {
        state.withLock { $0.failures }
            .filter { $0.value.count >= Self.failuresMin && $0.value.error != .diskFull }
            .min { $0.key < $1.key }
            .map { Problem(.searchIndex, on: node, "shard \($0.key): \($0.value.error)") }
    }

    func shardChanged(_ shard: ShardID) { wake() }

    func feedRewritten(_ shard: ShardID) { state.withLock { _ = $0.erased.insert(shard) } }

    func wake() {
        if !isWoken.exchange(true, ordering: .acquiringAndReleasing) { woken.signal() }
    }

    /// Waits for the running step, and ends the thread.
    func stop() {
        isStopped.store(true, ordering: .releasing)
        woken.signal()
        thread.close()
        state.withLock { $0 = State() }
    }

    private static var now: Int64 { Int64(DispatchTime.now().uptimeNanoseconds / 1_000_000) }

    private func run() {
        // On Linux this concerns only the calling thread. A refusal leaves it at its priority.
        _ = setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, Self.niceness)
        var pace = IndexThrottle(cores: System.coreCount)
        var (last, checkAt): (ShardID?, Int64) = (nil, 0)
        while !isStopped.load(ordering: .acquiring) {
            if Self.now >= checkAt {
                for (_, index) in indexes { index.checkFile() }
                checkAt = Self.now + Self.sleepMillisecondsMax
            }
            let (dueAt, isBehind) = round(&pace, &last)
            guard !isBehind else { continue }
            gather()
            let sleep = max(min(dueAt, checkAt) - Self.now, 0)
            if woken.wait(timeout: .now() + .milliseconds(Int(sleep))) == .success {
                _ = isWoken.exchange(false, ordering: .acquiringAndReleasing)
            }
        }
    }

    /// Sleeps in slices, so that `stop` is noticed. A semaphore's timeout follows the wall clock:
    /// if that were set back an hour, no change would be indexed for an hour.
    private func gather() {
        let slices: Int64 = 8
        for _ in 0..<slices where !isStopped.load(ordering: .acquiring) {
            usleep(UInt32(Self.gatherMilliseconds * 1_000 / slices))
        }
    }

    /// Gives each index one step, beginning after the shard `last`.
    /// - Returns: the time of the next work, and whether a step left work that should follow at once.
    private func round(
        _ pace: inout IndexThrottle,
        _ last: inout ShardID?
    ) -> (dueAt: Int64, isBehind: Bool) {
        var all = indexes
        let first = all.firstIndex { entry in last.map { entry.machine.shard > $0 } ?? true } ?? 0
        all = Array(all[first...] + all[..<first])
        let changes = all.reduce(0) { $0 &+ $1.machine.store.state.feedPosition }
        var (next, isBehind) = (Int64.max, false)
        for (machine, index) in all where !isStopped.load(ordering: .acquiring) {
            let (shard, store) = (machine.shard, machine.store)
            // The mark is taken before the state is read, so that the state has the erasure.
            let wasErased = state.withLock { $0.erased.remove(shard) != nil }
            let before = store.state
            func dueAt() -> Int64 {
                max(
                    index.dueAt(before) ?? .max,
                    state.withLock { $0.failures[shard]?.retryAt } ?? 0
                )
            }
            if dueAt() <= Self.now,
                pace.allows(.now(changes: changes)) || wasErased || index.isErasing(before)
            {
                step(index, of: store)
                last = shard
                isBehind = isBehind || dueAt() <= Self.now
            }
            if wasErased, index.reach.followed < before.feedPosition { feedRewritten(shard) }
            next = min(next, dueAt())
        }
        return (next, isBehind)
    }

    private func step(_ index: SearchIndex, of store: ShardStore) {
        let shard = store.shard
        do {
            try index.step(store, now: Self.now)
            state.withLock { $0.failures[shard] = nil }
        } catch {
            // A snapshot is replacing the store, which wakes the thread afterwards.
            let isReplaced = error == .stopped
            let count = state.withLock { state in
                let count = (state.failures[shard]?.count ?? 0) + 1
                let retryAt = Self.now + Self.retryMilliseconds
                state.failures[shard] = Failure(error: error, count: count, retryAt: retryAt)
                return count
            }
            guard count == 1, !isReplaced else { return }
            // The error's own words advise a client.
            let reason = error == .readerTooOld ? "reading the shard took too long" : "\(error)"
            logger.warning(
                "search index can't be written: searches are incomplete until it recovers",
                metadata: ["shard": "\(shard)", "error": "\(reason)"]
            )
        }
    }
}
