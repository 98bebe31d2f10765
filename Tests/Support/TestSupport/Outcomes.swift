/// The error of a call, or nil if it succeeds. Any other type of error is a bug in the test.
package func thrown<Failure: Error, Value>(
    _ type: Failure.Type,
    by call: () async throws -> Value
) async -> Failure? {
    do {
        _ = try await call()
        return nil
    } catch {
        precondition(error is Failure, "\(error) is no \(type)")
        return error as? Failure
    }
}

/// Calls `start` and returns the value that it passes to its callback. `start` must call the
/// callback exactly once.
package func awaitCallback<Value: Sendable>(
    _ start: (@escaping @Sendable (Value) -> Void) -> Void
) async -> Value {
    await withCheckedContinuation { continuation in start { continuation.resume(returning: $0) } }
}

/// Polls until the condition holds. Use this when there is no event to wait for. The only timeout
/// is the test suite's time limit.
package func eventually(_ holds: () async throws -> Bool) async throws {
    while try await !holds() { try await Task.sleep(for: .milliseconds(50)) }
}
