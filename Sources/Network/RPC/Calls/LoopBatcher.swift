import NIOCore
import Synchronization

/// Runs jobs from any thread in order on a connection's event loop, with one thread hop per batch.
///
/// A job submitted on the event loop runs immediately if no other job is queued.
package final class LoopBatcher: Sendable {
    package typealias Job = @Sendable () -> Void

    private struct State {
        var jobs: [Job] = []
        var isScheduled = false
    }

    package let eventLoop: any EventLoop
    private let state = Mutex(State())
    /// Runs a batch; it writes to the socket once, after the last job.
    private let runBatch: NIOLoopBound<(_ jobs: [Job]) -> Void>

    /// Must be called on the event loop.
    package init(eventLoop: any EventLoop, runBatch: @escaping (_ jobs: [Job]) -> Void) {
        self.eventLoop = eventLoop
        self.runBatch = NIOLoopBound(runBatch, eventLoop: eventLoop)
    }

    package func submit(_ job: @escaping Job) {
        let isOnLoop = eventLoop.inEventLoop
        let (runsNow, schedules) = state.withLock { state in
            if isOnLoop, !state.isScheduled { return (true, false) }
            state.jobs.append(job)
            let schedules = !state.isScheduled
            state.isScheduled = true
            return (false, schedules)
        }
        if runsNow { return job() }
        if schedules { eventLoop.execute { self.drain() } }
    }

    /// Like `submit`, but never runs the job inline. Use it while holding a lock.
    package func enqueue(_ job: @escaping Job) {
        let schedules = state.withLock { state in
            state.jobs.append(job)
            defer { state.isScheduled = true }
            return !state.isScheduled
        }
        if schedules { eventLoop.execute { self.drain() } }
    }

    private func drain() {
        let jobs = state.withLock { state in
            state.isScheduled = false
            let jobs = state.jobs
            state.jobs = []
            return jobs
        }
        runBatch.value(jobs)
    }
}
