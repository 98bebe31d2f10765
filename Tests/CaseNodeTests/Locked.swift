import Synchronization

/// A reference-type wrapper around `Mutex`, which nested tasks can't capture directly.
final class Locked<Value: Sendable>: Sendable {
    private let cell: Mutex<Value>

    init(_ value: Value) { cell = Mutex(value) }

    func withLock<Answer>(_ body: (inout Value) -> Answer) -> Answer { cell.withLock { body(&$0) } }
}
