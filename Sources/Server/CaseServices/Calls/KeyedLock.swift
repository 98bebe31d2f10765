import Synchronization

/// An async lock per key. Waiting tasks acquire it in FIFO order.
final class KeyedLock: Sendable {
    private let waiting = Mutex<[String: [CheckedContinuation<Bool, Never>]]>([:])

    /// Acquires the lock for `key`, waiting if necessary.
    func enter(_ key: String) async { _ = await enter(key, waitingMax: .max) }

    /// Acquires the lock for `key`, or returns false immediately if `waitingMax` tasks are already
    /// waiting.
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

    /// Releases the lock for `key` and resumes the next waiting task.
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
