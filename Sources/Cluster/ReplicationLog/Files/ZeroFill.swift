import Synchronization

/// A new spare file that is being filled with zeros, by the log's thread or by another one.
///
/// `@unchecked Sendable`: `file` and `zeros` are used only under `failure`'s lock.
final class ZeroFill: @unchecked Sendable {
    /// The number of zero bytes that are written and synced at a time. One large sync would keep
    /// the disk from the log's own writes.
    static let stepBytes = 1 << 20

    let name: String
    private var file: (any LogFile)?
    private let bytes: UInt64
    private let zeros: RawBuffer
    /// The first error. It is final, because a failed sync must not be retried.
    private let failure = Mutex<LogError?>(nil)
    private let filled = Atomic<UInt64>(0)
    private let isBusy = Atomic(false)

    init(_ file: any LogFile, name: String, bytes: UInt64) {
        (self.file, self.name, self.bytes) = (file, name, bytes)
        zeros = RawBuffer(count: min(Self.stepBytes, Int(bytes)))
    }

    var filledBytes: UInt64 { filled.load(ordering: .acquiring) }

    /// Has `run` fill the file up to `target` bytes, unless an earlier job is still at work.
    /// - Returns: Whether the file is complete.
    /// - Throws: The error of a job that has ended.
    func advance(to target: UInt64, by run: BackgroundWork) throws(LogError) -> Bool {
        if filledBytes < min(target, bytes), !isBusy.exchange(true, ordering: .acquiring) {
            // Look before the next job starts, or a log that always finds it busy would never know.
            try requireSound()
            run { [self] in
                fill(to: target)
                isBusy.store(false, ordering: .releasing)
            }
        }
        guard !isBusy.load(ordering: .acquiring) else { return false }
        try requireSound()
        return filledBytes == bytes
    }

    /// Fills the rest of the file on the caller's thread.
    func finish() throws(LogError) {
        fill(to: bytes)
        try requireSound()
    }

    /// Closes the file after the running step. A job that runs later does nothing.
    func close() {
        failure.withLock { _ in
            file?.close()
            file = nil
        }
    }

    private func requireSound() throws(LogError) {
        if let error = failure.withLock({ $0 }) { throw error }
    }

    private func fill(to target: UInt64) {
        while failure.withLock({ step(toward: min(target, bytes), &$0) }) {}
    }

    /// Returns false if there was nothing left to do.
    private func step(toward target: UInt64, _ failure: inout LogError?) -> Bool {
        let start = filledBytes
        guard let file, failure == nil, start < target else { return false }
        let count = min(UInt64(Self.stepBytes), bytes - start)
        do {
            try file.write(zeros.slice(0, Int(count)), at: start)
            try file.synchronize()
            filled.store(start + count, ordering: .releasing)
        } catch {
            failure = error
        }
        return true
    }
}

/// Runs a job, on any thread and at any later time.
package typealias BackgroundWork = (@escaping @Sendable () -> Void) -> Void
