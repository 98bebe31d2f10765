import Dispatch
import NIOCore
import Primitives
import ShardRuntime

// The simulation is single-threaded. Every `@unchecked Sendable` in the simulator relies on this.

/// Wraps a non-Sendable value so that it can pass through code that requires `Sendable`.
struct OneThread<Value>: @unchecked Sendable {
    let value: Value

    init(_ value: Value) { self.value = value }
}

/// A serial job queue of a simulated process. Each job runs at the end of its simulated duration.
final class SimulatedLane: Lane, @unchecked Sendable {
    private weak var process: NodeProcess?
    private let time: (NodeProcess) -> Int64
    private var jobs: [@Sendable () -> Void] = []
    private var isPlanned = false

    /// `time` returns a random job duration, in microseconds.
    init(_ process: NodeProcess, time: @escaping (NodeProcess) -> Int64) {
        self.process = process
        self.time = time
    }

    func submit(_ job: @escaping @Sendable () -> Void) -> Bool {
        jobs.append(job)
        planNext()
        return true
    }

    private func planNext() {
        guard !isPlanned, !jobs.isEmpty, let process else { return }
        isPlanned = true
        process.plan(after: time(process)) { [self] in
            isPlanned = false
            // `perform` may have run the job already.
            if !jobs.isEmpty { jobs.removeFirst()() }
            planNext()
        }
    }

    func perform<Value: Sendable>(_ job: @escaping @Sendable () -> Value) -> Value? {
        while !jobs.isEmpty { jobs.removeFirst()() }
        return job()
    }

    func close() {}
}

/// An event loop of a simulated process.
final class SimulatedLoop: EventLoop, @unchecked Sendable {
    private weak var process: NodeProcess?
    private unowned let world: World
    private var tasks: [@Sendable () -> Void] = []
    private var isPlanned = false

    init(_ process: NodeProcess) {
        self.process = process
        world = process.world
    }

    var inEventLoop: Bool { true }
    var now: NIODeadline { .uptimeNanoseconds(UInt64(world.now) * 1_000) }

    /// Queues a task. All queued tasks run in order, in one batch.
    func execute(_ task: @escaping @Sendable () -> Void) {
        tasks.append(task)
        guard !isPlanned, let process else { return }
        isPlanned = true
        process.plan(after: process.loopTime()) { [self] in
            isPlanned = false
            let due = tasks
            tasks = []
            for task in due where process.isAlive { task() }
        }
    }

    func scheduleTask<Value>(
        deadline: NIODeadline,
        _ task: @escaping @Sendable () throws -> Value
    ) -> Scheduled<Value> {
        scheduleTask(in: deadline - now, task)
    }

    func scheduleTask<Value>(
        in time: TimeAmount,
        _ task: @escaping @Sendable () throws -> Value
    ) -> Scheduled<Value> {
        let plan = Plan(makePromise(of: Value.self))
        process?.plan(after: max(0, time.nanoseconds / 1_000)) {
            guard !plan.isCancelled else { return }
            do {
                plan.promise.assumeIsolated().succeed(try task())
            } catch {
                plan.promise.fail(error)
            }
        }
        return Scheduled(promise: plan.promise) { [weak plan] in plan?.isCancelled = true }
    }

    /// A scheduled task. If its process exits before it runs, its promise fails as cancelled.
    private final class Plan<Value>: @unchecked Sendable {
        let promise: EventLoopPromise<Value>
        var isCancelled = false

        init(_ promise: EventLoopPromise<Value>) { self.promise = promise }

        deinit { promise.fail(EventLoopError.cancelled) }
    }

    func preconditionInEventLoop(file: StaticString, line: UInt) {}
    func preconditionNotInEventLoop(file: StaticString, line: UInt) {}
    func next() -> any EventLoop { self }
    func makeIterator() -> EventLoopIterator { EventLoopIterator([self]) }

    func shutdownGracefully(queue: DispatchQueue, _ callback: @escaping @Sendable (Error?) -> Void)
    {
        preconditionFailure("a simulated loop ends with its process")
    }
}

/// A simulated machine's clocks.
struct SimulatedMachineClock: MachineClock, @unchecked Sendable {
    unowned let node: SimulatedNode
    unowned let world: World

    func wall() -> Timestamp { node.clock.wall(at: world.now) }
    func monotonicMilliseconds() -> Int64 { node.clock.monotonicMilliseconds(at: world.now) }
}
