import NIOCore

/// The lifecycle of one HTTP/2 connection. It does no I/O; the caller supplies events and the time.
///
/// Invariants: `running` and `abandoned` are never negative. A stream that is closed on the wire
/// counts as abandoned until its handler ends. The `closed` phase is final. A graceful shutdown
/// sends two GOAWAY frames: first a warning, and later the final one.
struct HTTP2StateMachine: Sendable {
    /// An action that the handler must perform after a tick. Actions run in the order returned.
    enum TickAction: Equatable {
        case sendPing
        case sendFinalGoAway
        case beginDrain
        case close(TransportError?)
    }

    private enum Phase: Equatable {
        case waiting(since: NIODeadline)
        case open
        case draining(Drain)
        case closed
    }

    private struct Drain: Equatable {
        var finalDue: NIODeadline
        var isFinalSent: Bool
    }

    private let limits: HTTP2Limits
    private let isServer: Bool
    private var phase: Phase
    private var lastReceived: NIODeadline
    private var lastStreamEnded: NIODeadline
    private var pingSent: NIODeadline?
    private var unwritableSince: NIODeadline?
    private var sentResets: RateBudget
    private var idleFrames: RateBudget

    /// Streams that are open on the wire.
    private(set) var running = 0
    /// Handlers that still run although their streams are closed.
    private(set) var abandoned = 0

    init(limits: HTTP2Limits, isServer: Bool, now: NIODeadline) {
        self.limits = limits
        self.isServer = isServer
        phase = .waiting(since: now)
        lastReceived = now
        lastStreamEnded = now
        sentResets = RateBudget(
            burst: limits.sentResetsBurst,
            perSecond: limits.sentResetsPerSecond,
            now: now
        )
        idleFrames = RateBudget(
            burst: limits.idleFramesBurst,
            perSecond: limits.idleFramesPerSecond,
            now: now
        )
    }

    var isDraining: Bool {
        if case .draining = phase { return true }
        return false
    }

    var isClosed: Bool { phase == .closed }

    /// Records that the peer's preface (its first SETTINGS frame) has arrived.
    mutating func prefaceReceived() {
        if case .waiting = phase { phase = .open }
    }

    /// Records that bytes arrived. Any data proves that the peer is alive.
    mutating func received(now: NIODeadline) {
        lastReceived = now
        pingSent = nil
    }

    /// Admits a stream opened by the peer, or returns false if it must be refused. Also lets the
    /// peer send more control frames before it counts as flooding, because receiving the response
    /// may require WINDOW_UPDATE frames.
    mutating func admitStream() -> Bool {
        idleFrames.refund(limits.idleFramesPerUse)
        guard phase != .closed, running < limits.concurrentStreamsMax,
            abandoned < limits.abandonedHandlersMax
        else { return false }
        running += 1
        return true
    }

    /// Records that a stream is closed on the wire and its handler has ended.
    mutating func streamEnded(now: NIODeadline) {
        precondition(running > 0, "a stream ended twice")
        running -= 1
        lastStreamEnded = now
    }

    /// Records that a stream is closed on the wire while its handler still runs. The stream no
    /// longer counts toward the limit on concurrent streams.
    mutating func streamAbandoned(now: NIODeadline) {
        streamEnded(now: now)
        abandoned += 1
    }

    /// Records the end of a request handler that kept running after its stream was closed.
    mutating func abandonedEnded() {
        precondition(abandoned > 0, "an abandoned handler ended twice")
        abandoned -= 1
    }

    /// Counts a stream reset sent by this side. Returns false if the peer has provoked too many
    /// resets.
    mutating func resetSent(_ code: HTTP2ErrorCode, now: NIODeadline) -> Bool {
        guard isServer else { return true }
        switch code {
        // These resets are not the peer's fault. NO_ERROR stops an unneeded request body, CANCEL is
        // requested by the caller, and REFUSED_STREAM means that this side is busy.
        case .noError, .cancel, .refusedStream: return true
        default: return sentResets.take(now: now)
        }
    }

    /// Records that a DATA frame was sent. Raises the peer's allowance of control frames, because
    /// the peer may respond with WINDOW_UPDATE.
    mutating func dataSent() { idleFrames.refund(limits.idleFramesPerUse) }

    /// Counts a received frame that carries no application data. Returns false if the rate limit is
    /// exceeded.
    mutating func idleFrameReceived(now: NIODeadline) -> Bool { idleFrames.take(now: now) }

    /// Records whether output is stalled, meaning that data is queued but the socket is not
    /// writable.
    mutating func writability(isStalled: Bool, now: NIODeadline) {
        if !isStalled {
            unwritableSince = nil
        } else if unwritableSince == nil {
            unwritableSince = now
        }
    }

    /// Starts draining. Returns true if the caller must now send the first GOAWAY and a PING.
    mutating func drain(now: NIODeadline) -> Bool {
        switch phase {
        case .waiting, .open:
            phase = .draining(Drain(finalDue: now + limits.drainNoticeTime, isFinalSent: false))
            return true
        case .draining, .closed:
            return false
        }
    }

    /// Records a PING acknowledgement. Returns true if the caller must now send the second GOAWAY.
    ///
    /// During a graceful shutdown, the acknowledgement proves that the peer has seen the first
    /// GOAWAY and that all its earlier frames have arrived.
    mutating func pingAcknowledged() -> Bool {
        pingSent = nil
        return finishNotice()
    }

    private mutating func finishNotice() -> Bool {
        guard case .draining(var drain) = phase, !drain.isFinalSent else { return false }
        drain.isFinalSent = true
        phase = .draining(drain)
        return true
    }

    /// Checks all timeouts and returns the actions that are due.
    mutating func tick(now: NIODeadline) -> [TickAction] {
        switch phase {
        case .waiting(let since):
            return now >= since + limits.handshakeTime ? [.close(.handshakeTimeout)] : []
        case .closed:
            return []
        case .open, .draining:
            break
        }
        if let since = unwritableSince, now >= since + limits.writeStallTime {
            return [.close(.writeStalled)]
        }
        if let sent = pingSent, now >= sent + limits.keepaliveTimeout {
            return [.close(.keepaliveTimeout)]
        }
        var actions: [TickAction] = []
        if case .draining(let drain) = phase {
            if !drain.isFinalSent, now >= drain.finalDue, finishNotice() {
                actions.append(.sendFinalGoAway)
            }
        } else if let idle = limits.idleTime, running + abandoned == 0,
            now >= lastStreamEnded + idle
        {
            actions.append(.beginDrain)
        }
        if let interval = limits.keepaliveInterval, pingSent == nil, now >= lastReceived + interval
        {
            pingSent = now
            actions.append(.sendPing)
        }
        return actions
    }

    /// Marks the connection as closed. Returns false if it was already closed.
    mutating func close() -> Bool {
        guard phase != .closed else { return false }
        phase = .closed
        return true
    }

    /// True once the final GOAWAY is sent and all handlers have ended, so the connection can be
    /// closed.
    var isDrained: Bool {
        guard case .draining(let drain) = phase else { return false }
        return drain.isFinalSent && running + abandoned == 0
    }
}
