import Glibc
import Synchronization

/// A serial queue: runs jobs one at a time in submission order, for example for a store or the log
/// writer. The server implements it with a thread. The simulator runs the jobs in simulated time.
package protocol Lane: Sendable {
    /// Appends a job to the queue. Returns false and drops the job if the lane is closed.
    @discardableResult
    func submit(_ job: @escaping @Sendable () -> Void) -> Bool

    /// Runs a job after all earlier jobs and blocks until it is done. Returns nil if the lane is
    /// closed. Do not call this on the lane itself or on an event loop.
    func perform<Value: Sendable>(_ job: @escaping @Sendable () -> Value) -> Value?

    /// Closes the lane and blocks until all submitted jobs have finished. Do not call this on the
    /// lane itself.
    func close()
}

/// A serial queue with a dedicated thread.
///
/// It does not use a dispatch queue, because blocking in fdatasync or SQLite must never take a
/// thread away from other work. A thread also has a name that profilers show.
package final class SerialThread: Lane {
    /// The maximum number of queued jobs. Callers limit their own work in flight, so reaching this
    /// limit is a bug.
    static let jobsMax = 1 << 20

    private struct State {
        var jobs: [@Sendable () -> Void] = []
        var isClosed = false
    }

    private let state: Mutex<State>
    private let wake = Wake()
    private let finished = Wake()

    /// Starts the thread.
    /// - Parameter name: shown by profilers; the kernel keeps 15 bytes.
    package init(name: String) {
        state = Mutex(State())
        startThread(name: name) { [self] in run() }
    }

    @discardableResult
    package func submit(_ job: @escaping @Sendable () -> Void) -> Bool {
        let isFirst: Bool? = state.withLock {
            guard !$0.isClosed else { return nil }
            precondition($0.jobs.count < Self.jobsMax, "a lane's queue grew past its limit")
            $0.jobs.append(job)
            return $0.jobs.count == 1
        }
        if isFirst == true { wake.signal() }
        return isFirst != nil
    }

    package func perform<Value: Sendable>(_ job: @escaping @Sendable () -> Value) -> Value? {
        let answer = BlockingResult<Value>()
        guard submit({ answer.give(job()) }) else { return nil }
        return answer.wait()
    }

    package func close() {
        let wasOpen = state.withLock { state in
            defer { state.isClosed = true }
            return !state.isClosed
        }
        guard wasOpen else { return }
        wake.signal()
        finished.wait()
    }

    private func run() {
        while true {
            wake.wait()
            while true {
                let jobs = state.withLock { state in
                    let jobs = state.jobs
                    state.jobs.removeAll(keepingCapacity: true)
                    return jobs
                }
                if jobs.isEmpty { break }
                for job in jobs { job() }
            }
            if state.withLock({ $0.isClosed && $0.jobs.isEmpty }) { break }
        }
        finished.signal()
    }
}

/// Passes one value from another thread to a thread that is waiting for it.
package final class BlockingResult<Value: Sendable>: Sendable {
    private let value = Mutex<Value?>(nil)
    private let given = Wake()

    package func give(_ value: Value) {
        self.value.withLock { $0 = value }
        given.signal()
    }

    package func wait() -> Value? {
        given.wait()
        return value.withLock { $0 }
    }
}

/// A counting semaphore. `@unchecked Sendable`: sem_t is made for use from several threads, and the
/// pointer never changes.
private final class Wake: @unchecked Sendable {
    private let semaphore: UnsafeMutablePointer<sem_t>

    init() {
        semaphore = .allocate(capacity: 1)
        let result = sem_init(semaphore, 0, 0)
        precondition(result == 0, "sem_init can fail only for a value over SEM_VALUE_MAX")
    }

    deinit {
        sem_destroy(semaphore)
        semaphore.deallocate()
    }

    func signal() { sem_post(semaphore) }

    func wait() {
        while sem_wait(semaphore) != 0 { precondition(errno == EINTR) }
    }
}

private final class ThreadBody: Sendable {
    let name: String
    let body: @Sendable () -> Void

    init(name: String, body: @escaping @Sendable () -> Void) {
        self.name = name
        self.body = body
    }
}

/// Names the calling thread through /proc, because the Glibc module lacks `pthread_setname_np`.
/// Failures are harmless and are ignored.
private func nameThread(_ name: String) {
    let descriptor = open("/proc/thread-self/comm", O_WRONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return }
    let bytes = Array(name.utf8.prefix(15))
    _ = write(descriptor, bytes, bytes.count)
    close(descriptor)
}

/// Starts a detached thread with a name.
private func startThread(name: String, _ body: @escaping @Sendable () -> Void) {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    var thread = pthread_t()
    let argument = Unmanaged.passRetained(ThreadBody(name: name, body: body)).toOpaque()
    let result = pthread_create(
        &thread,
        &attributes,
        { argument in
            guard let argument else { return nil }
            let body = Unmanaged<ThreadBody>.fromOpaque(argument).takeRetainedValue()
            nameThread(body.name)
            body.body()
            return nil
        },
        argument
    )
    pthread_attr_destroy(&attributes)
    precondition(result == 0, "pthread_create failed: \(result)")
}
