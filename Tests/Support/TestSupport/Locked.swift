import Synchronization

/// Wraps a `Mutex` in a class, because nested tasks cannot capture a `Mutex` directly.
package final class Locked<Value: Sendable>: Sendable {
    /// Checks a waiting task's condition against the value. If the condition holds, resumes the
    /// task and returns true.
    private typealias Waiter = @Sendable (Value) -> Bool

    private let cell: Mutex<(value: Value, waiters: [Waiter])>

    package init(_ value: Value) { cell = Mutex((value, [])) }

    package var value: Value { cell.withLock { $0.value } }

    package func withLock<Answer>(_ body: (inout Value) -> Answer) -> Answer {
        cell.withLock { cell in
            let answer = body(&cell.value)
            cell.waiters.removeAll { [value = cell.value] in $0(value) }
            return answer
        }
    }

    /// Returns when the condition holds. It is checked under the lock, now and after each change.
    package func wait(until holds: @escaping @Sendable (Value) -> Bool) async {
        _ = await first { holds($0) ? true : nil }
    }

    /// Waits until `find` returns a non-nil result, and returns that result. `find` runs under the
    /// lock, now and after each change.
    package func first<Found: Sendable>(
        _ find: @escaping @Sendable (Value) -> Found?
    ) async -> Found {
        await awaitCallback { resume in
            let waiter: Waiter = { find($0).map(resume) != nil }
            cell.withLock { if !waiter($0.value) { $0.waiters.append(waiter) } }
        }
    }
}
