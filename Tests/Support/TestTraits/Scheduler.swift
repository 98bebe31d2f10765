import Foundation
import Testing

/// Runs a few tests at a time, in order of arrival, off the threads that all tasks share.
actor Scheduler {
    static let shared = Scheduler()
    /// One more than the cores, because many tests mostly wait.
    private static let slots =
        ProcessInfo.processInfo.environment["CASECLUSTER_JOBS"].flatMap { Int($0) }
        ?? min(ProcessInfo.processInfo.activeProcessorCount + 1, 8)
    /// A test with a level of its own also has its suite's, and must not wait twice.
    @TaskLocal private static var isScheduled = false

    private var free = slots
    private var waiting: [(slots: Int, test: CheckedContinuation<Void, Never>)] = []

    nonisolated func run(_ test: Test, _ body: () async throws -> Void) async throws {
        if Self.isScheduled { return try await body() }
        let needed = test.tags.contains(.exclusive) ? Self.slots : 1
        await acquire(needed)
        let start = ContinuousClock.now
        defer {
            // The testing library's own durations include the wait.
            let seconds = start.duration(to: .now).components.seconds
            if seconds > 0 {
                print("\(seconds) s: \(test.id.nameComponents.joined(separator: "/"))")
            }
            Task { await release(needed) }
        }
        try await Self.$isScheduled.withValue(true) {
            try await withTaskExecutorPreference(OwnThreads.shared, operation: body)
        }
    }

    private func acquire(_ slots: Int) async {
        await withCheckedContinuation {
            waiting.append((slots, $0))
            release(0)
        }
    }

    private func release(_ slots: Int) {
        free += slots
        while let index = waiting.firstIndex(where: { $0.slots <= free }) {
            free -= waiting[index].slots
            waiting.remove(at: index).test.resume()
        }
    }
}

/// Lets a test compute or block without delaying any other task.
private final class OwnThreads: TaskExecutor {
    static let shared = OwnThreads()

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        // A serial queue gets a thread even when all cores are busy. The global queue does not.
        DispatchQueue(label: "test").async {
            job.runSynchronously(on: self.asUnownedTaskExecutor())
        }
    }
}
