import CaseAPI
import Synchronization

/// Lets the retries of a submission share the attempt that is still running.
///
/// A client repeats a call after a second without an answer. On an overloaded node, each retry
/// would otherwise wait behind the earlier ones and add to the load, and none would finish in time.
final class RunningJobs: Sendable {
    private let tasks = Mutex<[String: Task<SubmitResponse, any Error>]>([:])

    /// Runs `job`, or returns as a duplicate the result of the running job with the same key.
    func run(
        _ key: String,
        _ job: @escaping @Sendable () async throws -> SubmitResponse
    ) async throws -> SubmitResponse {
        let (task, isRetry) = tasks.withLock { tasks in
            if let task = tasks[key] { return (task, true) }
            let task = Task { [self] in
                defer { self.tasks.withLock { $0[key] = nil } }
                return try await job()
            }
            tasks[key] = task
            return (task, false)
        }
        var response = try await task.value
        if isRetry { response.duplicate = true }
        return response
    }
}
