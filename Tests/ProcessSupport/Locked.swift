import Synchronization

/// Wraps a `Mutex` in a class, because nested tasks cannot capture a `Mutex` directly.
package final class Locked<Value: Sendable>: Sendable {
    private let cell: Mutex<Value>

    package init(_ value: Value) { cell = Mutex(value) }

    package func withLock<Answer>(_ body: (inout Value) -> Answer) -> Answer {
        cell.withLock { body(&$0) }
    }
}
