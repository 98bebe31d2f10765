import NIOCore

/// Runs tasks on one event loop.
///
/// A task on another thread needs two thread wake-ups per call: one to receive the response and one
/// to send the next request. A task on the connection's event loop needs none.
///
/// Jobs may be enqueued from any thread. They must not block, because that stalls the loop's other
/// connections.
package final class EventLoopTaskExecutor: TaskExecutor {
    private let eventLoop: any EventLoop

    package init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        eventLoop.execute { [self] in job.runSynchronously(on: asUnownedTaskExecutor()) }
    }
}
