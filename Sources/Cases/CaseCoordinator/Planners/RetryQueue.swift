import CaseDirectory

/// A work queue with limited concurrency, timeouts and retry backoff.
///
/// Invariants: each key is either ready, in flight or backing off. At most `limit` attempts are in
/// flight. Failed keys are retried automatically. Ready keys start in FIFO order.
struct RetryQueue<Key: Hashable & Comparable & Sendable>: Sendable {
    private enum Phase: Sendable {
        case ready
        case out(attempt: UInt64, sinceTick: UInt64)
        case resting(untilTick: UInt64)
    }

    private struct Entry: Sendable {
        var phase: Phase
        var failures: UInt64
    }

    private let limit: Int
    private var entries = Table<Key, Entry>()
    /// The ready keys in FIFO order.
    private var queue: [Key] = []
    private var keyByAttempt = Table<UInt64, Key>()
    private var now: UInt64 = 0

    init(limit: Int) {
        precondition(limit > 0)
        self.limit = limit
    }

    var isEmpty: Bool { entries.count == 0 }

    /// The number of keys that would be in flight if none were backing off.
    var concurrency: Int { min(entries.count, limit) }

    /// Advances time by one tick. Fails attempts that have timed out, and requeues keys whose
    /// backoff has ended.
    mutating func tick() {
        now += 1
        for key in entries.sortedKeys {
            guard let entry = entries[key] else { continue }
            switch entry.phase {
            case .out(let attempt, let sinceTick)
            where sinceTick + PlannerLimits.timeoutTicks <= now:
                _ = fail(attempt)
            case .resting(let untilTick) where untilTick <= now:
                entries[key]?.phase = .ready
                queue.append(key)
            case .ready, .out, .resting: break
            }
        }
    }

    /// Enqueues a key unless it is already tracked.
    mutating func want(_ key: Key) {
        guard entries[key] == nil else { return }
        entries[key] = Entry(phase: .ready, failures: 0)
        queue.append(key)
    }

    /// Removes the keys for which `isWanted` returns false, unless they are in flight.
    mutating func retain(_ isWanted: (Key) -> Bool) {
        for key in entries.sortedKeys where !isWanted(key) {
            if case .out = entries[key]?.phase { continue }
            entries[key] = nil
        }
        queue.removeAll { entries[$0] == nil }
    }

    /// Removes all keys. Responses to attempts in flight will be ignored.
    mutating func clear() {
        entries = Table()
        queue = []
        keyByAttempt = Table()
    }

    /// Starts an attempt for each queued key, until `limit` attempts are in flight. Numbers each
    /// attempt by incrementing `attempts`.
    mutating func start(_ attempts: inout UInt64) -> [(key: Key, attempt: UInt64)] {
        let free = min(limit - keyByAttempt.count, queue.count)
        guard free > 0 else { return [] }
        var started: [(key: Key, attempt: UInt64)] = []
        for key in queue.prefix(free) {
            attempts += 1
            entries[key]?.phase = .out(attempt: attempts, sinceTick: now)
            keyByAttempt[attempts] = key
            started.append((key, attempts))
        }
        queue.removeFirst(free)
        assert(keyByAttempt.count <= limit)
        return started
    }

    /// Returns the key of the work item that `attempt` belongs to, or nil if the attempt is no
    /// longer in flight.
    func key(of attempt: UInt64) -> Key? { keyByAttempt[attempt] }

    /// Returns true if an attempt for the key is in flight.
    func isOut(_ key: Key) -> Bool {
        if case .out = entries[key]?.phase { return true }
        return false
    }

    /// Returns true if any attempt in flight has a key that satisfies `condition`.
    func anyOut(_ condition: (Key) -> Bool) -> Bool {
        keyByAttempt.sorted.contains(where: condition)
    }

    /// Restarts an attempt's timeout, so that it can continue with its next batch of work. The
    /// attempt still counts toward the concurrency limit.
    /// - Returns: the key under which the work was queued, or nil if the attempt is not in flight.
    mutating func renew(_ attempt: UInt64) -> Key? {
        guard let key = keyByAttempt[attempt] else { return nil }
        entries[key] = Entry(phase: .out(attempt: attempt, sinceTick: now), failures: 0)
        return key
    }

    /// Ends an attempt that did only part of its work. The next attempt for that key is delayed by
    /// as long as this one took, and by at least one tick. Background work thus uses at most half
    /// of the time, however large its backlog is.
    mutating func pause(_ attempt: UInt64) {
        guard let key = keyByAttempt[attempt], case .out(_, let since) = entries[key]?.phase
        else { return }
        keyByAttempt[attempt] = nil
        entries[key] = Entry(phase: .resting(untilTick: now + max(1, now - since)), failures: 0)
    }

    /// Records a successful attempt and removes its key.
    /// - Returns: the key, or nil if the attempt is not in flight.
    mutating func finish(_ attempt: UInt64) -> Key? {
        guard let key = keyByAttempt[attempt] else { return nil }
        keyByAttempt[attempt] = nil
        entries[key] = nil
        return key
    }

    /// Records a failed attempt and schedules a retry with exponential backoff.
    /// - Returns: the key of the work item that was attempted, or nil if the attempt is not in
    ///   flight.
    mutating func fail(_ attempt: UInt64) -> Key? {
        guard let key = keyByAttempt[attempt] else { return nil }
        keyByAttempt[attempt] = nil
        let failures = (entries[key]?.failures ?? 0) + 1
        let rest = min(1 << min(failures - 1, 16), PlannerLimits.restTicksMax)
        entries[key] = Entry(phase: .resting(untilTick: now + rest), failures: failures)
        return key
    }
}
