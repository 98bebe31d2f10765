import Synchronization

/// Lets one task at a time in under each key; the others wait in order.
final class KeyedLock: Sendable {
    private let waiting = Mutex<[String: [CheckedContinuation<Bool, Never>]]>([:])

    /// Waits until nobody else is in under the key.
    func enter(_ key: String) async { _ = await enter(key, waitingMax: .max) }

    /// The same, but false at once where so many wait already.
    func enter(_ key: String, waitingMax: Int) async -> Bool {
        await withCheckedContinuation { continuation in
            let answer: Bool? = waiting.withLock { waiting in
                guard let queue = waiting[key] else {
                    waiting[key] = []
                    return true
                }
                guard queue.count < waitingMax else { return false }
                waiting[key]?.append(continuation)
                return nil
            }
            if let answer { continuation.resume(returning: answer) }
        }
    }

    /// Lets the next one in.
    func leave(_ key: String) {
        let next = waiting.withLock { waiting -> CheckedContinuation<Bool, Never>? in
            guard var queue = waiting[key], !queue.isEmpty else {
                waiting[key] = nil
                return nil
            }
            let next = queue.removeFirst()
            waiting[key] = queue
            return next
        }
        next?.resume(returning: true)
    }
}
