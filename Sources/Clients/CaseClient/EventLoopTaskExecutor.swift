import NIOCore

/// Runs tasks on one event loop.
///
/// A task on another thread needs two thread wake-ups per call: one to receive the response and one
/// to send the next request. A task on the connection's event loop needs none.
///
/// Jobs may be enqueued from any thread. They must not block, because that stalls all other calls
/// of the client.
final class EventLoopTaskExecutor: TaskExecutor {
    private let eventLoop: any EventLoop

    init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        eventLoop.execute { [self] in job.runSynchronously(on: asUnownedTaskExecutor()) }
    }
}
