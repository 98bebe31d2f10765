import HTTP2Transport
import Logging
import NIOCore
import Primitives
import RPC
import Synchronization

/// This node's link to one peer. A long-lived streaming call carries Raft messages and is reopened
/// when it fails. Unary calls use a second connection, so that a large command cannot delay
/// heartbeats.
///
/// Messages are batched while a frame is being sent. They are dropped while the peer is
/// unreachable.
package final class PeerLink: Sendable {
    private enum Phase {
        /// The link is waiting for its next connection attempt.
        case waiting
        /// The call is open, but the peer's hello has not arrived yet.
        case greeting(RPCClientStream)
        case open(RPCClientStream)
        case stopped
    }

    /// State that is confined to the event loop.
    private struct LoopState {
        var phase = Phase.waiting
        var failures = 0
        /// The current attempt's number, used to ignore late events from earlier attempts.
        var attempt: UInt64 = 0
        var lastReason = ""
    }

    private struct Shared {
        var outbox = PeerOutbox()
        var isScheduled = false
        var isOpen = false
        /// Whether outgoing messages are queued rather than dropped. True while the link is open or
        /// connecting.
        var isGathering = false
        /// The calls of `holdHeartbeats` that are not released yet.
        var holds = 0
        /// The total number of bytes sent over this link. `opened` counts how often the link was
        /// opened.
        var sentBytes: UInt64 = 0
        var opened: UInt64 = 0

        /// Returns whether the caller must schedule the next frame.
        mutating func schedule() -> Bool { isOpen && !exchange(&isScheduled, with: true) }
    }

    package let peer: NodeID
    package let address: String
    private let handshake: PeerHandshake
    private let eventLoop: any EventLoop
    private let logger: Logger
    private let onRemoved: @Sendable () -> Void
    private let onFailure: @Sendable () -> Void
    private let linkClient: RPCClient
    private let callClient: RPCClient
    private let shared = Mutex(Shared())
    private let state: NIOLoopBoundBox<LoopState>

    /// `targets` are the addresses to try, each with the name expected in the peer's certificate.
    /// `address` is the peer's registered address. `onRemoved` is called whenever the peer reports
    /// that this node was removed from the cluster, and `onFailure` whenever the link or an attempt fails.
    package init(
        to peer: NodeID,
        address: String,
        targets: [RPCTarget],
        handshake: PeerHandshake,
        tls: TLSContext,
        eventLoop: any EventLoop,
        logger: Logger,
        onRemoved: @escaping @Sendable () -> Void,
        onFailure: @escaping @Sendable () -> Void
    ) {
        self.peer = peer
        self.address = address
        self.handshake = handshake
        self.eventLoop = eventLoop
        self.logger = logger
        self.onRemoved = onRemoved
        self.onFailure = onFailure
        var configuration = RPCClient.Configuration(targets: targets, tls: tls)
        configuration.http2 = PeerLimits.http2(on: handshake.node)
        configuration.rpc = PeerLimits.rpc
        configuration.connectTime = .seconds(PeerLimits.connectSeconds)
        configuration.backoffMin = .milliseconds(PeerLimits.reconnectMillisecondsMin)
        configuration.backoffMax = .milliseconds(PeerLimits.reconnectMillisecondsMax)
        // Run both clients on the link's event loop to avoid thread hops.
        linkClient = RPCClient(configuration, group: eventLoop)
        callClient = RPCClient(configuration, group: eventLoop)
        state = .makeBoxSendingValue(LoopState(), eventLoop: eventLoop)
    }

    // MARK: From any thread

    /// Whether the peer has sent its hello and the connection has not failed or timed out since.
    package var isOpen: Bool { shared.withLock { $0.isOpen } }

    /// The link's lifetime counters and its current state, for metrics.
    package var statistics: (sentBytes: UInt64, opened: UInt64, dropped: UInt64, isOpen: Bool) {
        shared.withLock { ($0.sentBytes, $0.opened, $0.outbox.dropped, $0.isOpen) }
    }

    package func start() { eventLoop.execute { [self] in connect() } }

    /// Queues a message for the next frame. Drops it if the outbox is full or the link is down.
    /// `holdHeartbeats` applies only to a message that `mayWait`.
    package func send(_ message: [UInt8], isBulk: Bool, mayWait: Bool) {
        let mustSchedule = shared.withLock { shared in
            shared.outbox.add(message, isBulk: isBulk)
            guard shared.isGathering else {
                shared.outbox.clear()
                return false
            }
            return (!mayWait || shared.holds == 0) && shared.schedule()
        }
        if mustSchedule { eventLoop.execute { [self] in flush() } }
    }

    /// Keeps heartbeats queued until `releaseHeartbeats`, or until another message is sent.
    func holdHeartbeats() { shared.withLock { $0.holds += 1 } }

    func releaseHeartbeats() {
        let mustSchedule = shared.withLock { shared in
            shared.holds -= 1
            return shared.schedule()
        }
        if mustSchedule { eventLoop.execute { [self] in flush() } }
    }

    /// Makes a unary call to the peer. `reply` is called once, on any thread.
    package func call(
        _ method: String,
        _ message: [UInt8],
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], RPCStatus>) -> Void
    ) {
        callClient.unary(
            method,
            message,
            deadline: .now() + time
        ) { result in reply(result.map(\.message)) }
    }

    /// Closes both connections permanently.
    package func stop() async {
        eventLoop.execute { [self] in
            end()
            state.value.phase = .stopped
        }
        await linkClient.shutdown(within: .zero)
        await callClient.shutdown(within: .zero)
    }

    // MARK: On the loop

    private func connect() {
        guard case .waiting = state.value.phase else { return }
        state.value.attempt += 1
        let attempt = state.value.attempt
        shared.withLock { $0.isGathering = true }
        let stream = linkClient.stream(PeerMethods.link.path)
        state.value.phase = .greeting(stream)
        stream.writer.write(PeerFrame.with { $0.hello = handshake.hello(to: peer) }.encodedBytes)
        stream.messages.receive { [weak self] inbound in self?.receive(inbound, attempt) }
        eventLoop.scheduleTask(in: .milliseconds(PeerLimits.helloMillisecondsMax)) {
            [weak self] in
            guard let self, attempt == self.state.value.attempt,
                case .greeting = self.state.value.phase
            else { return }
            self.fail("no hello in time", attempt)
        }
    }

    /// Handles an event of the streaming call. An immediate refusal arrives on the calling thread,
    /// and all other events arrive on the event loop.
    private func receive(_ inbound: RPCInbound, _ attempt: UInt64) {
        guard eventLoop.inEventLoop else {
            return eventLoop.execute { [self] in receive(inbound, attempt) }
        }
        switch inbound {
        case .message(let bytes): greet(bytes, attempt)
        case .end: fail("the peer ended the link", attempt)
        case .failed(let status):
            if status.code == PeerService.removedCode { onRemoved() }
            // A certificate names its node's id, so this is usual while a node is replaced.
            let isOther = status.message.contains("hostname mismatch")
            fail(isOther ? "another node answers at this address" : "\(status)", attempt)
        }
    }

    private func greet(_ bytes: [UInt8], _ attempt: UInt64) {
        guard attempt == state.value.attempt, case .greeting(let stream) = state.value.phase else {
            return
        }
        do {
            let frame = try PeerFrame(decoding: bytes, from: .response)
            try handshake.check(answer: frame.hello, of: peer)
        } catch {
            return fail("\(error)", attempt)
        }
        state.value.phase = .open(stream)
        state.value.failures = 0
        state.value.lastReason = ""
        shared.withLock { shared in
            shared.isOpen = true
            shared.isScheduled = true
            shared.opened += 1
        }
        logger.info("peer connected", metadata: ["peer": "\(peer)", "address": "\(address)"])
        flush()
    }

    private func flush() {
        guard case .open(let stream) = state.value.phase else {
            return shared.withLock { $0.isScheduled = false }
        }
        while true {
            let frame = shared.withLock { shared -> [UInt8]? in
                let frame = shared.outbox.takeFrame()
                if frame == nil { shared.isScheduled = false }
                shared.sentBytes += UInt64(frame?.count ?? 0)
                return frame
            }
            guard let frame else { return }
            switch stream.writer.write(frame) {
            case .queued: continue
            case .queuedPastHighWater:
                return stream.writer.onDrained { [weak self] in
                    guard let self else { return }
                    self.eventLoop.execute { self.flush() }
                }
            case .closed: return shared.withLock { $0.isScheduled = false }
            }
        }
    }

    private func fail(_ reason: String, _ attempt: UInt64) {
        guard attempt == state.value.attempt else { return }
        switch state.value.phase {
        case .waiting, .stopped: return
        case .greeting, .open: break
        }
        let wasOpen = isOpen
        end()
        state.value.phase = .waiting
        state.value.failures += 1
        // Log each failure reason once, not on every attempt.
        if wasOpen || reason != state.value.lastReason {
            logger.notice(
                "peer unreachable",
                metadata: ["peer": "\(peer)", "address": "\(address)", "reason": "\(reason)"]
            )
        }
        state.value.lastReason = reason
        onFailure()
        let doublings = min(state.value.failures - 1, 8)
        let pause = min(
            PeerLimits.reconnectMillisecondsMax,
            PeerLimits.reconnectMillisecondsMin << Int64(doublings)
        )
        eventLoop.scheduleTask(in: .milliseconds(pause)) { [weak self] in self?.connect() }
    }

    private func end() {
        shared.withLock { shared in
            shared.isOpen = false
            shared.isScheduled = false
            shared.isGathering = false
            shared.outbox.clear()
        }
        switch state.value.phase {
        case .greeting(let stream), .open(let stream): stream.cancel()
        case .waiting, .stopped: break
        }
    }
}
