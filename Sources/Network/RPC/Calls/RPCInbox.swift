import NIOCore
import Synchronization

/// The queue between a stream and its reader.
///
/// Invariant: the reader never waits while messages are queued.
package final class RPCInbox: Sendable {
    private typealias Outcome = Result<[UInt8]?, RPCStatus>
    private typealias Reader = CheckedContinuation<Outcome, Never>
    private typealias Receiver = @Sendable (RPCInbound) -> Void
    package typealias OnTaken = @Sendable (_ messageBytes: Int) -> Void

    private struct State {
        var messages = CircularBuffer<[UInt8]>(initialCapacity: 2)
        var end: RPCInbound?
        var reader: Reader?
        var receiver: Receiver?
        var onTaken: OnTaken?
    }

    /// The callbacks to run. They are collected under the lock and called after it is released.
    private struct Wake {
        var reader: Reader?
        var receiver: Receiver?
        var onTaken: OnTaken?
    }

    private let state = Mutex(State())

    package init() {}

    /// Registers `onTaken`, which is called on any thread with the length of each message that the
    /// reader consumes.
    package func attach(onTaken: @escaping OnTaken) {
        state.withLock { $0.onTaken = onTaken }
    }

    /// Delivers or queues a message. Called on the connection's event loop.
    package func push(_ message: [UInt8]) {
        let wake = state.withLock { state -> Wake in
            if let receiver = state.receiver {
                return Wake(receiver: receiver, onTaken: state.onTaken)
            }
            if let reader = state.reader {
                state.reader = nil
                return Wake(reader: reader, onTaken: state.onTaken)
            }
            state.messages.append(message)
            return Wake()
        }
        wake.receiver?(.message(message))
        wake.reader?.resume(returning: .success(message))
        wake.onTaken?(message.count)
    }

    /// Ends the message sequence. Only the first call has an effect.
    package func finish(_ end: RPCInbound) {
        let wake = state.withLock { state -> Wake in
            guard state.end == nil else { return Wake() }
            state.end = end
            let wake = Wake(reader: state.reader, receiver: state.receiver)
            state.reader = nil
            state.receiver = nil
            if state.messages.isEmpty { state.onTaken = nil }
            return wake
        }
        wake.receiver?(end)
        wake.reader?.resume(returning: Self.outcome(end))
    }

    private static func outcome(_ end: RPCInbound) -> Outcome {
        if case .failed(let status) = end { return .failure(status) }
        return .success(nil)
    }

    func next() async throws(RPCStatus) -> [UInt8]? {
        let outcome = await withTaskCancellationHandler {
            await withCheckedContinuation { take($0) }
        } onCancel: {
            wakeReader()
        }
        return try outcome.get()
    }

    private static let taskCancelled = RPCStatus(.cancelled, "the reading task was cancelled")

    private func take(_ reader: Reader) {
        let isTaskCancelled = Task.isCancelled
        let (outcome, onTaken) = state.withLock { state -> (Outcome?, OnTaken?) in
            if let message = state.messages.popFirst() {
                return (.success(message), state.onTaken)
            }
            if let end = state.end { return (Self.outcome(end), nil) }
            if state.reader != nil || state.receiver != nil {
                return (.failure(RPCStatus(.internalError, "a stream has one reader")), nil)
            }
            if isTaskCancelled { return (.failure(Self.taskCancelled), nil) }
            state.reader = reader
            return (nil, nil)
        }
        guard let outcome else { return }
        if case .success(.some(let message)) = outcome { onTaken?(message.count) }
        reader.resume(returning: outcome)
    }

    private func wakeReader() {
        let reader = state.withLock { state in
            defer { state.reader = nil }
            return state.reader
        }
        reader?.resume(returning: .failure(Self.taskCancelled))
    }

    func receive(_ action: @escaping @Sendable (RPCInbound) -> Void) {
        // Deliver all queued messages before installing `action` as the receiver, to preserve their
        // order. It is installed under the same lock that finds the queue empty, so no message can
        // arrive in between.
        while true {
            let (message, end, onTaken) = state.withLock {
                state -> ([UInt8]?, RPCInbound?, OnTaken?) in
                precondition(
                    state.reader == nil && state.receiver == nil,
                    "a stream has one reader"
                )
                if let message = state.messages.popFirst() {
                    return (message, nil, state.onTaken)
                }
                if let end = state.end { return (nil, end, nil) }
                state.receiver = action
                return (nil, nil, nil)
            }
            guard let message else {
                if let end { action(end) }
                return
            }
            action(.message(message))
            onTaken?(message.count)
        }
    }
}
