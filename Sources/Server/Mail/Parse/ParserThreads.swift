import Foundation
import Synchronization

/// Runs parsers on threads that nothing else uses, so that slow input holds up no read.
///
/// The time of a parse grows with the size of its input. Large inputs therefore get only some of
/// the threads, and the smallest waiting input goes first. An ordinary email thus passes any number
/// of large ones.
package final class ParserThreads: Sendable {
    /// Too much input is waiting. The caller should try again later.
    package struct Full: Error, Equatable {
        /// The number of inputs that are waiting.
        package let waiting: Int
    }

    /// The maximum number of concurrent parses.
    package static let threadsMax = 4
    /// The maximum number of concurrent parses of inputs above `smallBytes`.
    package static let largeThreadsMax = 2
    /// Most emails without attachments are at most this large.
    package static let smallBytes = 128 << 10
    /// The maximum number of waiting inputs. Above it, the largest is refused.
    package static let waitingMax = 512
    /// The maximum total size of the waiting inputs. It exceeds the largest email.
    package static let waitingBytesMax = 64 << 20

    private struct Job: Sendable {
        let bytes: Int
        let run: @Sendable () -> Void
        let refuse: @Sendable (Full) -> Void

        var isLarge: Bool { bytes > ParserThreads.smallBytes }
    }

    private struct State {
        /// Sorted by size, then by arrival.
        var waiting: [Job] = []
        var waitingBytes = 0
        var running = 0
        var runningLarge = 0

        mutating func takeNext() -> Job? {
            guard let job = waiting.first, running < threadsMax,
                !job.isLarge || runningLarge < largeThreadsMax
            else { return nil }
            waiting.removeFirst()
            waitingBytes -= job.bytes
            running += 1
            if job.isLarge { runningLarge += 1 }
            return job
        }
    }

    private let state = Mutex(State())

    package init() {}

    /// The number of inputs that wait for a thread.
    package var waiting: Int { state.withLock { $0.waiting.count } }

    /// Runs `parse`, whose input has `bytes` bytes.
    /// - Throws: `Full`, or the error of `parse`.
    package func run<Value: Sendable>(
        bytes: Int,
        _ parse: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { waiter in
            submit(
                Job(
                    bytes: bytes,
                    run: { waiter.resume(with: Result(catching: parse)) },
                    refuse: { waiter.resume(throwing: $0) }
                )
            )
        }
    }

    private func submit(_ job: Job) {
        let (next, refused, waiting) = state.withLock { state in
            let index = state.waiting.firstIndex { $0.bytes > job.bytes } ?? state.waiting.count
            state.waiting.insert(job, at: index)
            state.waitingBytes += job.bytes
            let next = state.takeNext()
            var refused: [Job] = []
            while state.waiting.count > Self.waitingMax || state.waitingBytes > Self.waitingBytesMax
            {
                let largest = state.waiting.removeLast()
                state.waitingBytes -= largest.bytes
                refused.append(largest)
            }
            return (next, refused, state.waiting.count)
        }
        for job in refused { job.refuse(Full(waiting: waiting)) }
        // A thread ends when no work is left, so a node has no pool to wait for when it stops.
        if let next { Thread.detachNewThread { [self] in work(from: next) } }
    }

    private func work(from first: Job) {
        var next: Job? = first
        while let job = next {
            job.run()
            next = state.withLock { state in
                state.running -= 1
                if job.isLarge { state.runningLarge -= 1 }
                return state.takeNext()
            }
        }
    }
}
