import NIOCore
import NIOPosix
import Primitives
import RPC
import Synchronization

/// A client's way to ``LocalCalls``. Like a connection, it runs a limited number of unary calls at a
/// time, and further ones wait in order. Streams take no slot: their services limit them.
final class LocalChannel: RPCChannel {
    /// The number of unary handlers that run at a time, as many as on one connection.
    static let runningMax = 256

    /// The right to run one handler. It returns to the channel at the latest when it is dropped.
    final class Slot: Sendable {
        private let channel: Mutex<LocalChannel?>

        fileprivate init(_ channel: LocalChannel) { self.channel = Mutex(channel) }
        deinit { release() }

        func release() { channel.withLock { $0.take() }?.passSlotOn() }
    }

    private final class StreamOwner: Sendable {
        let task: Task<Void, Never>

        init(_ task: Task<Void, Never>) { self.task = task }
        deinit { task.cancel() }
    }

    private struct State {
        var running = 0
        var waiting = CircularBuffer<LocalOutcome<Void>>()
        var isShutDown = false
        /// Each stream ends when the last running handler has finished.
        var shutdowns: [AsyncStream<Void>.Continuation] = []
    }

    private static let ownAddress = HostAddress("127.0.0.1")

    private let calls: LocalCalls
    private let waitingMax: Int
    private let state = Mutex(State())

    init(_ calls: LocalCalls, waitingMax: Int = RPCLimits().pendingCallsMax) {
        (self.calls, self.waitingMax) = (calls, waitingMax)
    }

    func unary(_ request: RPCRequest) async throws(RPCStatus) -> RPCReply {
        try await withCall(request) { try await $0.perform(request.message, in: slot($0.context)) }
    }

    func serverStream(_ request: RPCRequest) -> RPCMessages {
        let inbox = RPCInbox()
        let task = Task {
            do throws(RPCStatus) {
                try await withCall(request) { try await $0.stream(request.message, into: inbox) }
                inbox.finish(.end)
            } catch {
                inbox.finish(.failed(error))
            }
        }
        return RPCMessages(inbox: inbox, owner: StreamOwner(task))
    }

    func shutdown(within time: TimeAmount) async {
        let (wait, end) = AsyncStream<Void>.makeStream()
        state.withLock { state in
            state.isShutDown = true
            if state.running == 0 { end.finish() } else { state.shutdowns.append(end) }
        }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let timer = loop.scheduleTask(in: time) { end.finish() }
        defer { timer.cancel() }
        for await _ in wait {}
    }

    private func withCall<Value>(
        _ request: RPCRequest,
        _ body: (LocalCall) async throws -> Value
    ) async throws(RPCStatus) -> Value {
        guard !state.withLock({ $0.isShutDown }) else {
            throw RPCStatus(.cancelled, "the client is shut down", isNeverSent: true)
        }
        do {
            return try await calls.withCall(
                to: request.path,
                metadata: request.metadata,
                from: RPCPeer(host: request.sender ?? Self.ownAddress, isEncrypted: false),
                deadline: request.deadline,
                on: MultiThreadedEventLoopGroup.singleton.next(),
                body
            )
        } catch {
            throw RPCStatus(outcomeOf: error)
        }
    }

    private func slot(_ context: RPCContext) async throws -> Slot {
        func take(_ state: inout State) -> Bool {
            guard state.running < Self.runningMax else { return false }
            state.running += 1
            return true
        }
        if state.withLock({ take(&$0) }) { return Slot(self) }
        try await LocalOutcome<Void>.wait(context) { turn in
            let (isTaken, isFull) = state.withLock { state in
                guard state.waiting.count < waitingMax else { return (false, true) }
                state.waiting.append(turn)
                // A slot may have become free since the first look.
                return (take(&state), false)
            }
            if isTaken { passSlotOn() }
            if isFull {
                turn.abort(RPCStatus(.resourceExhausted, "\(waitingMax) calls wait already"))
            }
        }
        return Slot(self)
    }

    /// Gives a slot to the first call that still waits, or else frees it.
    private func passSlotOn() {
        while true {
            let next = state.withLock { state in
                if state.waiting.isEmpty { state.running -= 1 }
                while state.running == 0, let end = state.shutdowns.popLast() { end.finish() }
                return state.waiting.popFirst()
            }
            if next?.set(.success(())) ?? true { return }
        }
    }
}
