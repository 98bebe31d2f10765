import NIOCore
import Synchronization

/// The result of writing a message to an `RPCWriter`.
package enum RPCWriteResult: Sendable {
    /// The message was queued, and the queue has capacity for more.
    case queued
    /// The message was queued, but the consumer is lagging. Wait for `onDrained`.
    case queuedPastHighWater
    /// The message was not queued, because the call has ended with this status.
    case closed(RPCStatus)
}

/// Sends the messages of a streaming call in the order written. It can be used from any thread.
///
/// Releasing a writer without calling `finish` ends its call with INTERNAL.
package final class RPCWriter: Sendable {
    let core: WriterCore

    package init(core: WriterCore) { self.core = core }

    deinit {
        core.finish(RPCStatus(.internalError, "the handler dropped its call"), [:])
    }

    /// Whether the call is still open and the queue is below its high-water mark.
    package var isWritable: Bool { core.isWritable }

    /// Queues a message without waiting. If the queue would exceed `RPCLimits.writerQueueBytesMax`,
    /// the consumer is too slow and the call ends with RESOURCE_EXHAUSTED.
    @discardableResult
    package func write(_ message: [UInt8]) -> RPCWriteResult { core.write(message) }

    /// Waits until the queue is below its high-water mark, then queues a message.
    package func send(_ message: [UInt8]) async throws(RPCStatus) {
        await core.drained()
        if Task.isCancelled { throw RPCStatus(.cancelled, "the sending task was cancelled") }
        if case .closed(let status) = core.write(message) { throw status }
    }

    /// Runs `action` once: when the queue is below its low-water mark, or the call is over.
    package func onDrained(_ action: @escaping @Sendable () -> Void) { core.onDrained(action) }

    /// On a server, ends the call with `status`. On a client, ends the request stream, and `status`
    /// must be `.ok` (to abort, cancel the call). Calling it again has no effect.
    package func finish(_ status: RPCStatus = .ok, metadata: RPCMetadata = [:]) {
        core.finish(status, metadata)
    }
}

/// The stream that receives a writer's messages. Its methods can be called from any thread.
package protocol WriterTarget: Sendable {
    func write(_ message: [UInt8])
    func finish(_ status: RPCStatus, _ metadata: RPCMetadata)
    /// Discards the queued messages, because the writer has queued more bytes than allowed.
    func overflow(_ status: RPCStatus)
}

/// The state shared by an `RPCWriter` and its stream.
///
/// Invariant: `queuedBytes` counts the written bytes that have not left the stream's queue.
package final class WriterCore: Sendable {
    private struct State {
        var queuedBytes = 0
        var closed: RPCStatus?
        var isFinished = false
        var isBehind = false
        var target: (any WriterTarget)?
        /// Messages written before the stream was opened.
        var early: [[UInt8]] = []
        var earlyFinish: (RPCStatus, RPCMetadata)?
        var actions: [@Sendable () -> Void] = []
    }

    private let limits: RPCLimits
    private let state: Mutex<State>

    package init(limits: RPCLimits) {
        self.limits = limits
        state = Mutex(State())
    }

    var isWritable: Bool {
        state.withLock { $0.closed == nil && !$0.isFinished && !$0.isBehind }
    }

    /// Attaches the newly opened stream and forwards the messages written so far.
    package func attach(_ target: any WriterTarget) {
        state.withLock { state in
            for message in state.early { target.write(message) }
            state.early = []
            if let (status, metadata) = state.earlyFinish { target.finish(status, metadata) }
            state.earlyFinish = nil
            state.target = target
        }
    }

    package func write(_ message: [UInt8]) -> RPCWriteResult {
        // Write to the stream while holding the lock, so that messages from different threads stay
        // in order. This cannot block, because the write only queues a job.
        state.withLock { state in
            if let closed = state.closed { return .closed(closed) }
            if state.isFinished {
                return .closed(RPCStatus(.failedPrecondition, "written after finish"))
            }
            let bytes = message.count + MessageFrame.prefixBytes
            guard state.queuedBytes + bytes <= limits.writerQueueBytesMax else {
                let status = RPCStatus(
                    .resourceExhausted,
                    "the consumer is too slow: \(state.queuedBytes) bytes wait"
                )
                state.closed = status
                state.target?.overflow(status)
                return .closed(status)
            }
            state.queuedBytes += bytes
            if let target = state.target {
                target.write(message)
            } else {
                state.early.append(message)
            }
            if state.queuedBytes > limits.writerHighWaterBytes { state.isBehind = true }
            return state.isBehind ? .queuedPastHighWater : .queued
        }
    }

    package func finish(_ status: RPCStatus, _ metadata: RPCMetadata) {
        state.withLock { state in
            guard !state.isFinished else { return }
            state.isFinished = true
            if let target = state.target {
                target.finish(status, metadata)
            } else if state.closed == nil {
                state.earlyFinish = (status, metadata)
            }
        }
    }

    /// Records that bytes have left the stream's queue.
    package func sent(_ bytes: Int) {
        let actions = state.withLock { state -> [@Sendable () -> Void] in
            state.queuedBytes -= bytes
            assert(state.queuedBytes >= 0)
            guard state.isBehind, state.queuedBytes <= limits.writerLowWaterBytes else { return [] }
            state.isBehind = false
            defer { state.actions = [] }
            return state.actions
        }
        for action in actions { action() }
    }

    /// Records that the stream has closed and wakes waiting senders.
    package func close(_ status: RPCStatus) {
        let actions = state.withLock { state in
            state.closed = state.closed ?? status
            state.early = []
            defer { state.actions = [] }
            return state.actions
        }
        for action in actions { action() }
    }

    /// Detaches the stream, so that a later `finish` does not access it. This is needed because a
    /// writer may outlive the stream's event loop.
    package func detach() { state.withLock { $0.target = nil } }

    package func onDrained(_ action: @escaping @Sendable () -> Void) {
        let runsNow = state.withLock { state in
            guard state.isBehind, state.closed == nil else { return true }
            state.actions.append(action)
            return false
        }
        if runsNow { action() }
    }

    /// Waits until the queue has drained, the call has ended, or the Task is cancelled.
    func drained() async {
        let gate = OneShot()
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                gate.arm(continuation)
                onDrained { gate.fire() }
            }
        } onCancel: {
            gate.fire()
        }
    }
}

/// Resumes a continuation exactly once, on the first call to `fire`. That call may happen before
/// `arm`.
final class OneShot: Sendable {
    private struct State {
        var isFired = false
        var continuation: CheckedContinuation<Void, Never>?
    }

    private let state = Mutex(State())

    func arm(_ continuation: CheckedContinuation<Void, Never>) {
        let runsNow = state.withLock { state in
            if state.isFired { return true }
            state.continuation = continuation
            return false
        }
        if runsNow { continuation.resume() }
    }

    func fire() {
        let continuation = state.withLock { state in
            state.isFired = true
            defer { state.continuation = nil }
            return state.continuation
        }
        continuation?.resume()
    }
}
