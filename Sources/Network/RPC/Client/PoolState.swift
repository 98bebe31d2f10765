import HTTP2Transport
import NIOCore

/// The properties of a call that the pool needs.
protocol PoolCall {
    /// Whether the call has already completed, so that the pool may drop it.
    var isOver: Bool { get }
    /// The time at which the caller stops waiting.
    var deadline: NIODeadline? { get }
}

/// The properties of a connection that the pool needs.
protocol PoolLink {
    /// Identifies the connection, so that the pool can tell it from an earlier connection that it
    /// replaced.
    var id: ObjectIdentifier { get }
}

/// The state machine that assigns calls to connections. The caller supplies events and the current
/// time.
///
/// Invariants: a call is assigned only to a connection (`Slot`) with free capacity. A call is
/// either in `pending` or assigned, never both. Calls leave `pending` in arrival order.
struct PoolState<Call: PoolCall, Link: PoolLink> {
    enum Phase: Equatable {
        /// Not connected. The next call starts a connection attempt.
        case idle
        case connecting
        case ready
        /// The last connection attempt failed. The next one must wait until the given time.
        case waiting(until: NIODeadline)
    }

    struct Slot {
        var phase = Phase.idle
        var link: Link?
        var inFlight = 0
        var capacity = 0
        /// True once the peer has sent its SETTINGS, which proves that it speaks HTTP/2 and trusts
        /// this client.
        var isProved = false
        /// The number of consecutive failed connection attempts. It is reset when the peer's
        /// SETTINGS frame arrives.
        var failures = 0
        var lastError: TransportError?
    }

    /// The actions for the pool to perform after it releases the lock.
    struct Effects {
        var starts: [(call: Call, link: Link)] = []
        var connects: [Int] = []
        var failures: [(call: Call, status: RPCStatus)] = []
        /// Waiting calls whose deadline has passed.
        var expirations: [Call] = []
        var armsTimer = false
    }

    private let pendingCallsMax: Int
    private let backoffMin: TimeAmount
    private let backoffMax: TimeAmount
    private(set) var slots: [Slot]
    private var next = 0
    private var pending = CircularBuffer<Call>()
    private var isTimerArmed = false
    private(set) var isShutDown = false

    init(slotCount: Int, pendingCallsMax: Int, backoffMin: TimeAmount, backoffMax: TimeAmount) {
        precondition(slotCount > 0 && backoffMin <= backoffMax)
        self.pendingCallsMax = pendingCallsMax
        self.backoffMin = backoffMin
        self.backoffMax = backoffMax
        slots = Array(repeating: Slot(), count: slotCount)
    }

    var pendingCount: Int { pending.count }

    /// Starts a call on a free connection, queues it, or fails it.
    mutating func submit(_ call: Call, now: NIODeadline) -> Effects {
        var effects = Effects()
        guard !isShutDown else {
            effects.failures = [
                (call, RPCStatus(.unavailable, "the client is shut down", isNeverSent: true))
            ]
            return effects
        }
        if pending.isEmpty, let slot = reserve() {
            if let link = slots[slot].link { effects.starts = [(call, link)] }
            wake(now: now, &effects)
            return effects
        }
        wake(now: now, &effects)
        let isHopeless = slots.allSatisfy {
            if case .waiting = $0.phase { return true }
            return false
        }
        if isHopeless {
            effects.failures = [(call, unreachable())]
        } else if pending.count >= pendingCallsMax {
            let status = RPCStatus(.resourceExhausted, "\(pending.count) calls wait already")
            effects.failures = [(call, status)]
        } else {
            pending.append(call)
            armTimer(&effects)
        }
        return effects
    }

    /// Starts a connection attempt for each pool slot that is idle or whose backoff has expired.
    private mutating func wake(now: NIODeadline, _ effects: inout Effects) {
        for index in slots.indices {
            switch slots[index].phase {
            case .idle: break
            case .waiting(let until) where until <= now: break
            case .connecting, .ready, .waiting: continue
            }
            slots[index].phase = .connecting
            effects.connects.append(index)
        }
    }

    /// Reserves a stream on the next connection that is ready and has spare capacity, in
    /// round-robin order. Returns the connection's index in `slots`.
    private mutating func reserve() -> Int? {
        for step in 0..<slots.count {
            let index = (next + step) % slots.count
            guard slots[index].phase == .ready, slots[index].inFlight < slots[index].capacity else {
                continue
            }
            slots[index].inFlight += 1
            next = (index + 1) % slots.count
            assert(slots[index].inFlight <= slots[index].capacity)
            return index
        }
        return nil
    }

    private mutating func startPending(_ effects: inout Effects) {
        while let call = pending.first {
            if call.isOver {
                pending.removeFirst()
                continue
            }
            guard let slot = reserve() else { return }
            pending.removeFirst()
            if let link = slots[slot].link { effects.starts.append((call, link)) }
        }
    }

    /// Records that the pool's connection at `index` is established, and starts pending calls.
    mutating func connected(_ index: Int, _ link: Link, capacity: Int) -> Effects {
        var effects = Effects()
        guard !isShutDown else { return effects }
        slots[index].phase = .ready
        slots[index].link = link
        slots[index].inFlight = 0
        slots[index].capacity = capacity
        slots[index].isProved = false
        startPending(&effects)
        return effects
    }

    /// Records that the pool's connection at `index` failed to connect.
    mutating func failed(
        _ index: Int,
        error: TransportError,
        now: NIODeadline,
        jitter: Double
    ) -> Effects {
        var effects = Effects()
        guard slots[index].phase == .connecting else { return effects }
        fail(index, error, now: now, jitter: jitter, &effects)
        return effects
    }

    private mutating func fail(
        _ index: Int,
        _ error: TransportError,
        now: NIODeadline,
        jitter: Double,
        _ effects: inout Effects
    ) {
        precondition((0.0...1.0).contains(jitter))
        let failures = slots[index].failures + 1
        // Cap the exponent to avoid overflow. Even 1 ms doubled 20 times is many minutes.
        let full = min(
            backoffMax.nanoseconds,
            backoffMin.nanoseconds << Int64(min(failures - 1, 20))
        )
        // Wait a random 50% to 100% of the backoff, so that the clients of a restarted server do
        // not all reconnect together.
        let wait = full / 2 + Int64(Double(full / 2) * jitter)
        slots[index] = Slot(
            phase: .waiting(until: now + .nanoseconds(wait)),
            failures: failures,
            lastError: error
        )
        let hasHope = slots.contains { slot in
            if case .waiting = slot.phase { return false }
            return true
        }
        guard !hasHope else { return }
        let status = unreachable()
        effects.failures += pending.map { ($0, status) }
        pending.removeAll()
    }

    private func unreachable() -> RPCStatus {
        let error = slots.lazy.compactMap { $0.lastError }.first
        let detail =
            switch error {
            case .unreachable(let words): words
            case .closed:
                "it closed the connection at once, as one that speaks TLS does to plain text"
            case let error?: "\(error)"
            case nil: "no detail"
            }
        return RPCStatus(
            .unavailable,
            "no server can be reached: \(detail)",
            isNeverSent: true
        )
    }

    /// Records that a connection has closed or no longer accepts calls.
    ///
    /// If the server has not sent its SETTINGS frame yet, this counts as a failed connection
    /// attempt, and the client backs off. That happens, for example, when the server rejects the
    /// client's certificate.
    mutating func retired(
        _ index: Int,
        _ id: ObjectIdentifier,
        error: TransportError?,
        now: NIODeadline,
        jitter: Double
    ) -> Effects {
        var effects = Effects()
        guard slots[index].link?.id == id else { return effects }
        if slots[index].isProved {
            slots[index] = Slot()
            if !pending.isEmpty { wake(now: now, &effects) }
        } else {
            fail(index, error ?? .closed, now: now, jitter: jitter, &effects)
        }
        return effects
    }

    /// Records the peer's limit on concurrent streams.
    mutating func capacityChanged(_ index: Int, _ id: ObjectIdentifier, limit: Int) -> Effects {
        var effects = Effects()
        guard slots[index].link?.id == id else { return effects }
        slots[index].isProved = true
        slots[index].failures = 0
        slots[index].lastError = nil
        slots[index].capacity = limit
        startPending(&effects)
        return effects
    }

    /// Records that a stream on a connection has ended, and uses the freed capacity to start
    /// pending calls.
    mutating func streamEnded(_ index: Int, _ id: ObjectIdentifier) -> Effects {
        var effects = Effects()
        guard slots[index].link?.id == id else { return effects }
        precondition(slots[index].inFlight > 0, "a stream ended twice")
        slots[index].inFlight -= 1
        startPending(&effects)
        return effects
    }

    private mutating func armTimer(_ effects: inout Effects) {
        guard !isTimerArmed else { return }
        isTimerArmed = true
        effects.armsTimer = true
    }

    /// Removes pending calls that have passed their deadline or have already completed.
    mutating func expire(now: NIODeadline) -> Effects {
        var effects = Effects()
        isTimerArmed = false
        var kept = CircularBuffer<Call>()
        for call in pending where !call.isOver {
            if let deadline = call.deadline, deadline <= now {
                effects.expirations.append(call)
            } else {
                kept.append(call)
            }
        }
        pending = kept
        if !pending.isEmpty { armTimer(&effects) }
        return effects
    }

    /// Refuses all further calls, and returns the connections to close and the pending calls to
    /// fail.
    mutating func shutDown() -> (links: [Link], calls: [Call]) {
        isShutDown = true
        defer {
            pending.removeAll()
            slots = slots.map { _ in Slot() }
        }
        return (slots.compactMap { $0.link }, Array(pending))
    }
}
