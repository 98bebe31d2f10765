import Glibc
import Primitives
import ReplicaDriver
import Synchronization

/// A machine's own clocks.
package protocol MachineClock: Sendable {
    /// The wall-clock time, which may jump.
    func wall() -> Timestamp
    /// Milliseconds since an arbitrary point. The value never decreases.
    func monotonicMilliseconds() -> Int64
    /// Like `monotonicMilliseconds`, but includes the time during which the machine was suspended.
    func sinceBootMilliseconds() -> Int64
}

extension MachineClock {
    /// The default assumes that the machine is never suspended.
    package func sinceBootMilliseconds() -> Int64 { monotonicMilliseconds() }
    /// The total time that the machine has been suspended since boot.
    fileprivate var suspendedMilliseconds: Int64 {
        sinceBootMilliseconds() - monotonicMilliseconds()
    }
}

/// The real clocks of the machine that this process runs on.
package struct OwnMachineClock: MachineClock {
    package init() {}
    package func wall() -> Timestamp { SystemClock.wall() }
    package func monotonicMilliseconds() -> Int64 { SystemClock.monotonicMilliseconds() }
    package func sinceBootMilliseconds() -> Int64 { SystemClock.milliseconds(CLOCK_BOOTTIME) }
}

/// A forward clock jump on a single-node cluster that is so large that an admin must confirm or
/// reject it.
package struct ClockStep: Hashable, Sendable {
    /// The time that the node uses meanwhile, as if the clock had not jumped.
    package var time: Timestamp
    /// How far the machine's clock is ahead of `time`.
    package var ahead: TimeSpan
    /// True if an admin has rejected the clock jump.
    package var isRefused: Bool
}

/// The node's only source of time. It reads the system clocks through a `TimeKeeper`, and follows
/// the median of the members' clocks once that is known. Thread-safe.
package final class SystemClock: Sendable {
    /// The smallest clock error that raises an alarm. Smaller errors are corrected silently,
    /// because normal NTP adjustments can cause them.
    static let alarmMin = TimeSpan(milliseconds: 500)

    /// The members' median time, paired with the local monotonic time (in milliseconds) at which it
    /// was measured.
    private struct Median {
        var time: Timestamp
        var monotonic: Int64
        /// True if no majority of the clocks agreed, so that one was chosen by the logs' time.
        var isGuess: Bool

        func now(_ monotonic: Int64) -> Timestamp {
            time + TimeSpan(milliseconds: monotonic - self.monotonic)
        }
    }

    private struct State {
        var keeper: TimeKeeper
        /// Nil while there are no other clocks to compare with.
        var median: Median?
    }

    /// The underlying machine clocks.
    package let machine: any MachineClock
    private let state: Mutex<State>
    private let reported = Mutex(false)
    private let reportedStep: Mutex<Bool>
    private let isTrusted: Atomic<Bool>

    /// - Parameters:
    ///   - floor: The latest timestamp in the node's logs.
    ///   - isAlone: Whether this is the only node. Its clock is then trusted, within limits.
    ///     Otherwise the node cannot lead until it has compared clocks with its peers.
    ///   - hadStep: Whether a clock jump was awaiting an admin's decision when the node stopped. A
    ///     restart does not confirm the jump.
    ///   - machine: The underlying clocks.
    package init(
        floor: Timestamp,
        isAlone: Bool = true,
        hadStep: Bool = false,
        machine: any MachineClock = OwnMachineClock()
    ) {
        self.machine = machine
        let keeper = TimeKeeper(
            wall: machine.wall(),
            monotonicMilliseconds: machine.sinceBootMilliseconds(),
            suspendedMilliseconds: machine.suspendedMilliseconds,
            floor: floor,
            stepMaxMilliseconds: !isAlone
                ? .max
                : hadStep ? TimeKeeper.stepMaxMilliseconds : TimeKeeper.absenceMaxMilliseconds
        )
        reportedStep = Mutex(hadStep)
        state = Mutex(State(keeper: keeper))
        isTrusted = Atomic(isAlone)
    }

    /// Returns the current time. The time goes backwards only as a correction, when it was ahead of
    /// most members' clocks.
    package func now() -> Timestamp { state.withLock { now(&$0) } }

    private func now(_ state: inout State) -> Timestamp {
        state.keeper.now(
            wall: state.median?.now(machine.monotonicMilliseconds()) ?? machine.wall(),
            isMedian: state.median != nil,
            monotonicMilliseconds: machine.sinceBootMilliseconds(),
            suspendedMilliseconds: machine.suspendedMilliseconds
        )
    }

    /// The clock jump that awaits an admin's decision, or nil while the clock is trusted.
    package var step: ClockStep? { state.withLock { openStep(&$0) } }

    private func openStep(_ state: inout State) -> ClockStep? {
        let time = now(&state)
        return state.keeper.step.map {
            ClockStep(time: time, ahead: $0.ahead, isRefused: $0.isRefused)
        }
    }

    /// Applies an admin's decision about a clock jump of size `ahead`. If it is confirmed, time
    /// follows the machine's clock immediately. If it is rejected, that clock is ignored until it
    /// is corrected.
    /// - Returns: The new current time, or nil if no jump of that size is pending.
    package func judge(isRight: Bool, ahead: TimeSpan) -> Timestamp? {
        state.withLock { state in
            guard let step = openStep(&state),
                abs(step.ahead.milliseconds - ahead.milliseconds) <= TimeKeeper.jumpMaxMilliseconds
            else { return nil }
            state.keeper.judge(isRight: isRight, wall: machine.wall())
            return now(&state)
        }
    }

    /// Returns the pending clock jump, and whether a jump has appeared or been resolved since the
    /// last call.
    package func changedStep() -> (step: ClockStep?, hasChanged: Bool) {
        let step = step
        let hasChanged = reportedStep.withLock { reported in
            defer { reported = step != nil }
            return reported != (step != nil)
        }
        return (step, hasChanged)
    }

    /// Whether the node may campaign. A leader assigns timestamps, so it must know the members'
    /// median time or be the only node.
    package var mayLead: Bool { isTrusted.load(ordering: .relaxed) }

    /// Prevents this node from campaigning until its clock has been compared with a majority of the
    /// members.
    func awaitComparison() { isTrusted.store(false, ordering: .relaxed) }

    /// Sets the cluster time from a clock comparison. `wall` and `monotonic` (in milliseconds) are
    /// simultaneous readings of the local clocks, and `median` is the offset to add to `wall`.
    /// Until the next comparison, time advances with the monotonic clock and ignores the local wall
    /// clock.
    package func follow(median: TimeSpan, wall: Timestamp, monotonic: Int64, isGuess: Bool = false)
    {
        let median = Median(time: wall + median, monotonic: monotonic, isGuess: isGuess)
        state.withLock { $0.median = median }
        isTrusted.store(true, ordering: .relaxed)
    }

    /// Tells the clock the latest timestamp that a replica has applied. Until a majority of the
    /// clocks has agreed, these timestamps are the only evidence against a clock that is behind.
    func noteApplied(_ time: @autoclosure () -> Timestamp) {
        if !mayLead || state.withLock({ $0.median?.isGuess == true }) { raise(to: time()) }
    }

    /// Whether the time was guessed, and a log has since shown a later one.
    var hasGuessedWrong: Bool {
        state.withLock { state in
            guard let median = state.median, median.isGuess else { return false }
            let behind = state.keeper.floor - median.now(machine.monotonicMilliseconds())
            return behind.milliseconds > ClockSkewCheck.boundMilliseconds
        }
    }

    /// Switches to the local clock, because there are no other members to compare with.
    func followNobody() {
        state.withLock { $0.median = nil }
        isTrusted.store(true, ordering: .relaxed)
    }

    /// Advances the node's time to at least `floor`. If the node follows the median of the members'
    /// clocks, its time stays at `floor` until that median catches up.
    func raise(to floor: Timestamp) {
        state.withLock { state in
            // The keeper counts from its last reading. If that is old, it would add the time since
            // then to `floor`, and find the machine's clock behind.
            if state.median == nil, floor > state.keeper.floor { _ = now(&state) }
            state.keeper.raise(to: floor)
        }
    }

    /// The latest timestamp known to be stored in a log.
    package var floor: Timestamp { state.withLock { $0.keeper.floor } }

    /// How far the clock is behind the time that the node uses. Zero while the clock is correct.
    package var alarm: TimeSpan { state.withLock { $0.keeper.alarm } }

    /// Reports whether the warning about a lagging clock (`alarm`) has changed since the last call.
    /// Returns the lag if it has reached `alarmMin`, zero if it has dropped below that again, and
    /// otherwise nil.
    package func changedAlarm() -> TimeSpan? {
        let alarm = alarm
        let isRaised = alarm >= Self.alarmMin
        let hasChanged = reported.withLock { reported in
            defer { reported = isRaised }
            return reported != isRaised
        }
        guard hasChanged else { return nil }
        return isRaised ? alarm : TimeSpan(milliseconds: 0)
    }

    package static func wall() -> Timestamp {
        Timestamp(rawValue: milliseconds(CLOCK_REALTIME))
    }

    package static func monotonicMilliseconds() -> Int64 { milliseconds(CLOCK_MONOTONIC) }

    package static func monotonicNanoseconds() -> UInt64 {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
    }

    fileprivate static func milliseconds(_ clock: clockid_t) -> Int64 {
        var time = timespec()
        clock_gettime(clock, &time)
        return Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
    }
}
