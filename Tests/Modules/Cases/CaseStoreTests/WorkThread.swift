import Foundation
import Synchronization

/// Runs a closure on its own thread. `join` waits for the result.
final class WorkThread<Value: Sendable>: Sendable {
    private let done = DispatchSemaphore(value: 0)
    private let result = Mutex<Result<Value, any Error>?>(nil)

    init(_ body: @escaping @Sendable () throws -> Value) {
        Thread.detachNewThread { [self] in
            let outcome = Result { try body() }
            result.withLock { $0 = outcome }
            done.signal()
        }
    }

    func join() throws -> Value {
        done.wait()
        guard let outcome = result.withLock({ $0 }) else { throw FixtureError.noAnswer }
        return try outcome.get()
    }
}
