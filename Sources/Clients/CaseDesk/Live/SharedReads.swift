import Synchronization

/// Combines nearly simultaneous reads of the same key into one read.
///
/// Invariant: a caller never joins a read that has already started. The result is therefore at
/// least as fresh as that of a separate read.
final class SharedReads<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let pause: Duration
    private let waiting = Mutex<[Key: Task<Value, any Error>]>([:])

    /// `pause` is how long the first caller waits for others to join.
    init(pause: Duration) { self.pause = pause }

    /// Schedules `read` to run after a short pause. If a read of `key` is already scheduled,
    /// returns that task instead.
    func begin(
        _ key: Key,
        _ read: @escaping @Sendable () async throws -> Value
    ) -> Task<Value, any Error> {
        waiting.withLock { waiting in
            if let known = waiting[key] { return known }
            let task = Task { [self, pause] in
                try await Task.sleep(for: pause)
                self.waiting.withLock { $0[key] = nil }
                return try await read()
            }
            waiting[key] = task
            return task
        }
    }
}
