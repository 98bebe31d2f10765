import Synchronization

/// An optional closure that several threads may set and call.
///
/// Use it instead of a `Mutex` whose value is a closure. Swift wraps such a closure in two more
/// functions at each `withLock`, so calls get slower until they overflow the stack.
package final class Callback<Closure: Sendable>: Sendable {
    private let closure: Mutex<Closure?>

    package init(_ closure: Closure? = nil) { self.closure = Mutex(closure) }

    package var value: Closure? { closure.withLock { $0 } }

    package func set(_ new: Closure) { closure.withLock { $0 = new } }

    /// Removes the closure, and returns it.
    package func take() -> Closure? { closure.withLock { $0.take() } }
}
