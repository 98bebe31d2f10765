import ProcessSupport

/// A violated guarantee and the evidence for it.
package struct Violation: Hashable, Codable, Sendable {
    /// The name of the check that found the violation.
    package var check: String
    /// The affected case, node or shard.
    package var subject: String
    /// A description of the problem.
    package var message: String
    /// The operations that demonstrate the violation, in order.
    package var operations: [String] = []
}

/// A thread-safe record of a run: samples of all calls, injected faults and violations.
final class Journal: Sendable {
    /// How a call ended.
    enum Ending: Int, Sendable {
        /// The write or read succeeded.
        case done
        /// A business rule rejected the call.
        case refused
        /// The client does not know whether the call was executed.
        case unknown
        /// The call was not executed.
        case failed
    }

    /// The measurement of one call.
    struct Sample: Sendable {
        /// The end time of the call, in microseconds since the run began.
        let at: Int64
        let latency: Int64
        let ending: Ending
        let isWrite: Bool
    }

    /// An injected fault with its actual start and end times.
    struct Made: Sendable {
        let fault: PlannedFault
        /// The start time, in microseconds since the run began.
        let from: Int64
        /// The end time, or nil while the fault is active.
        var to: Int64?
        /// The longest time for which one shard acknowledged nothing, if a named plan measured it.
        var shardSilence: Duration?
    }

    /// A rare event that is counted for the report.
    enum Encounter: String, CaseIterable, Sendable {
        case stoppedByDisk = "a node stopped because its disk failed"
        /// A process was killed and its unsynced data was discarded.
        case unsyncedLost = "unsynced data was thrown away with a process"
        case replaced = "a node was replaced by a new one under a new id"
        case stoppedByRollback = "a node stopped because its disk was rolled back"
        case unknownOutcome = "a command's outcome stayed unknown to its client"
        /// A command was resent with the same idempotency key and got its original response.
        case resent = "an old command was resent and got its first response"
        /// A subscriber reconnected to the change feed with its resume token.
        case resumed = "a feed resumed from its token"
        case closedByTimer = "a case was closed by the timer"
        case archived = "a case was archived"
        /// A command was refused because its expected version was stale.
        case stale = "a compare-and-set came too late"
    }

    private struct State {
        var samples: [Sample] = []
        var made: [Int: Made] = [:]
        var violations: [Violation] = []
        var encounters: [Encounter: Int] = [:]
        var faultsBegan: Int64?
        var postponed = 0
        var faultsEnded: Int64?
    }

    private let clock = ContinuousClock()
    private let start: ContinuousClock.Instant
    private let state = Locked(State())

    init() { start = clock.now }

    /// Microseconds since the run began.
    var now: Int64 {
        let (seconds, attoseconds) = (clock.now - start).components
        return seconds * 1_000_000 + attoseconds / 1_000_000_000_000
    }

    /// The position in the plan: milliseconds since fault injection began, less those by which the
    /// plan was postponed. It is 0 if injection has not begun.
    var faultTime: Int {
        let (began, postponed) = state.withLock { ($0.faultsBegan, $0.postponed) }
        return began.map { Int((now - $0) / 1_000) - postponed } ?? 0
    }

    /// Postpones the rest of the plan, if `faultTime` has passed `time`, so that it goes on there.
    func postponePlan(to time: Int) {
        let late = max(0, faultTime - time)
        state.withLock { $0.postponed += late }
    }

    var faultsBegan: Int64? { state.withLock { $0.faultsBegan } }
    var faultsEnded: Int64? { state.withLock { $0.faultsEnded } }
    func faultsBegin() { let now = now; state.withLock { $0.faultsBegan = now } }
    func faultsEnd() { let now = now; state.withLock { $0.faultsEnded = now } }

    /// Records a finished call.
    func called(from: Int64, _ ending: Ending, isWrite: Bool) {
        let now = now
        let sample = Sample(at: now, latency: now - from, ending: ending, isWrite: isWrite)
        state.withLock {
            $0.samples.append(sample)
            if ending == .unknown { $0.encounters[.unknownOutcome, default: 0] += 1 }
        }
    }

    func began(_ fault: PlannedFault) {
        let now = now
        state.withLock { $0.made[fault.number] = Made(fault: fault, from: now) }
    }

    func ended(_ fault: PlannedFault, silence: Duration? = nil) {
        let now = now
        state.withLock {
            $0.made[fault.number]?.to = now
            $0.made[fault.number]?.shardSilence = silence
        }
    }

    func violated(_ violation: Violation) { state.withLock { $0.violations.append(violation) } }

    func count(_ encounter: Encounter, _ times: Int = 1) {
        state.withLock { $0.encounters[encounter, default: 0] += times }
    }

    var samples: [Sample] { state.withLock { $0.samples } }
    /// The times at which writes were acknowledged, in ascending order.
    var writes: [Int64] { samples.filter { $0.isWrite && $0.ending == .done }.map(\.at).sorted() }
    var made: [Made] {
        state.withLock { $0.made.values.sorted { $0.fault.number < $1.fault.number } }
    }
    var violations: [Violation] { state.withLock { $0.violations } }
    var encounters: [Encounter: Int] { state.withLock { $0.encounters } }
    var running: [PlannedFault] { made.filter { $0.to == nil }.map(\.fault) }
    var sampleCount: Int { state.withLock { $0.samples.count } }
}
