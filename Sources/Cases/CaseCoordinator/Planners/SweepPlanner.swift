import CaseDirectory
import CaseModel
import Primitives

/// Sends a sweep command to a shard when one of its timers is due. The command makes the shard fire
/// its due timers.
///
/// A timer never fires early, and normally fires on the first tick after it is due. A new planner
/// knows no due times, so it sweeps every shard. This also fires the timers that became due while
/// there was no coordinator. Duplicate sweeps are harmless, because the shard checks each case
/// again.
///
/// A shard's clock may lag behind the coordinator's. Each sweep carries a time, and the shard
/// refuses the sweep if its clock has not reached that time. The planner then doubles its estimate
/// of the lag, and retries with an earlier time within half a second. A shard that is 1 s behind
/// sweeps at most 3 s late the first time, and about 1 s late afterwards. Lag delays timers but
/// never skips them.
///
/// The shard's clock may also catch up. To detect this, the planner tries half the estimated lag
/// whenever that estimate is all that keeps a timer from being due.
///
/// Due times come from sweep responses, shard announcements and the dispatcher's reads. They are
/// kept only in memory, because the shards already store them.
struct SweepPlanner: Sendable {
    /// The time at which a shard's next timer is due.
    private enum Due: Hashable, Sendable {
        /// The next due time is unknown, so the shard is told immediately to fire any due timers.
        case unknown
        case at(Timestamp)
        case never

        func holds(at now: Timestamp) -> Bool {
            switch self {
            case .unknown: true
            case .at(let time): time <= now
            case .never: false
            }
        }

        func earlier(_ time: Timestamp) -> Due {
            switch self {
            case .unknown: .unknown
            case .at(let known): .at(min(known, time))
            case .never: .at(time)
            }
        }
    }

    private struct Shard: Sendable {
        var due = Due.unknown
        /// The cutoff of the current sweep command: the shard fires all timers due by this time. It
        /// is the coordinator's time minus `toldLag`, an estimate of how far the shard's clock is
        /// behind.
        var asOf = Timestamp.zero
        var toldLag = TimeSpan(milliseconds: 0)
        /// An estimate of how far the shard's clock is behind the coordinator's. It is needed
        /// because a shard refuses to fire timers for a time that its own clock has not reached.
        var lag = TimeSpan(milliseconds: 0)
        /// The earliest timer that the shard has announced since the last sweep command was sent.
        /// It is kept apart from `due`, so that an outdated response to that command cannot
        /// overwrite it.
        var announced: Timestamp?
        /// The earliest timer that a read has shown since the last sweep.
        var read: Timestamp?
        var answeredAtTick: UInt64 = 0
    }

    private let epoch: Epoch
    private var shards: [Shard]
    private var slots: RetryQueue<ShardID>
    private var now = Timestamp.zero
    private var ticks: UInt64 = 0

    init(epoch: Epoch, shardCount: Int) {
        self.epoch = epoch
        shards = [Shard](repeating: Shard(), count: shardCount)
        slots = RetryQueue(
            limit: max(PlannerLimits.sweepsInFlightMax, shardCount / PlannerLimits.sweepRoundsMax)
        )
    }

    /// Sends a sweep command, which fires due timers, to each shard that needs one. `now` is the
    /// node's current time, which may go backwards.
    mutating func tick(now: Timestamp, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        self.now = now
        ticks += 1
        slots.tick()
        for position in shards.indices {
            let quiet = ticks - shards[position].answeredAtTick
            #if CASECLUSTER_FAULTS
            if DeliberateFault.forgetsDueTimes.isOn, shards[position].answeredAtTick > 0 {
                continue
            }
            #endif
            if quiet >= PlannerLimits.recheckTicks, let time = shards[position].read {
                shards[position].due = shards[position].due.earlier(time)
            }
            shards[position].lag = Self.faded(shards[position].lag)
            if isDue(position) || mayBeDue(position) { slots.want(ShardID(UInt16(position))) }
        }
        return start(&attempts)
    }

    /// Whether no timer falls due during the next idle ticks, which may come late.
    var isIdle: Bool {
        let rest = PlannerLimits.idleTicks * PlannerLimits.tickMillisecondsMax
        let end = now + TimeSpan(milliseconds: 2 * rest)
        return slots.isEmpty
            && shards.allSatisfy { $0.lag.milliseconds == 0 && !$0.due.holds(at: end) }
    }

    mutating func skip(ticks count: UInt64) { ticks += count }

    /// Handles a shard's announcement of when its next timer is due. A shard sends one when that
    /// time moves earlier, and when it has a new leader.
    mutating func announced(
        _ shard: ShardID,
        dueAt: Timestamp,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        let position = Int(shard.rawValue)
        guard position < shards.count else { return [] }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsDueTimes.isOn { return [] }
        #endif
        if slots.isOut(shard) {
            shards[position].announced = min(shards[position].announced ?? dueAt, dueAt)
        }
        shards[position].due = shards[position].due.earlier(dueAt)
        guard isDue(position) else { return [] }
        slots.want(shard)
        return start(&attempts)
    }

    /// Notes the shard's earliest timer as the dispatcher has read it. This finds a timer whose
    /// announcement was lost, without a command in the shard's log.
    mutating func read(_ shard: ShardID, dueAt: Timestamp?) {
        shards[Int(shard.rawValue)].read = dueAt
    }

    mutating func answered(
        _ attempt: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let shard = slots.key(of: attempt) else { return [] }
        let position = Int(shard.rawValue)
        // `.ahead` means that the sweep's time was ahead of the shard's clock, even after
        // subtracting `toldLag`. Raise the estimate of how far that clock lags (`lag`), unless the
        // sweep subtracted less than the estimate.
        if case .ahead = answer, shards[position].toldLag >= shards[position].lag {
            shards[position].lag = Self.longer(shards[position].lag)
        }
        guard case .page(let count, let more, let next) = answer else {
            _ = slots.fail(attempt)
            return start(&attempts)
        }
        shards[position].answeredAtTick = ticks
        shards[position].read = nil
        shards[position].lag = Self.shorter(
            min(shards[position].lag, shards[position].toldLag)
        )
        let asOf = shards[position].asOf
        // Back off if a timer is due but the shard could make no progress.
        guard count > 0 || !(more || (next.map { $0 <= asOf } ?? false)) else {
            _ = slots.fail(attempt)
            return start(&attempts)
        }
        var due = next.map { Due.at($0) } ?? .never
        if let announced = shards[position].announced { due = due.earlier(announced) }
        if more { due = .unknown }
        shards[position].due = due
        if isDue(position) { slots.pause(attempt) } else { _ = slots.finish(attempt) }
        return start(&attempts)
    }

    private mutating func start(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        slots.start(&attempts).map { shard, attempt in
            let position = Int(shard.rawValue)
            let lag = isDue(position) ? shards[position].lag : Self.nearer(shards[position].lag)
            let asOf = now + TimeSpan(milliseconds: -lag.milliseconds)
            shards[position].asOf = asOf
            shards[position].toldLag = lag
            shards[position].announced = nil
            return .send(
                shard,
                .sweep(epoch: epoch, asOf: asOf, limit: pageMax),
                AttemptID(epoch: epoch, planner: .sweep, attempt: attempt)
            )
        }
    }

    /// Only the shards that have work share the pages' budget.
    private var pageMax: UInt32 { PlannerLimits.page(shards: slots.concurrency) }

    // MARK: Clocks

    /// Returns the estimated current time of the shard.
    private func time(of position: Int) -> Timestamp {
        now + TimeSpan(milliseconds: -shards[position].lag.milliseconds)
    }

    private func isDue(_ position: Int) -> Bool {
        shards[position].due.holds(at: time(of: position))
    }

    /// Returns true if a timer is due by the coordinator's clock, but not by the shard's estimated
    /// time.
    private func mayBeDue(_ position: Int) -> Bool {
        shards[position].lag.milliseconds >= PlannerLimits.tickMillisecondsMax
            && !isDue(position) && shards[position].due.holds(at: now)
    }

    /// Halves the estimated clock lag, to test whether the shard's clock has caught up.
    private static func nearer(_ lag: TimeSpan) -> TimeSpan {
        TimeSpan(milliseconds: lag.milliseconds / 2)
    }

    /// Doubles the estimate of how far a shard's clock is behind. Called when the shard refuses a
    /// command as too early. With doubling, only a few retries are needed.
    private static func longer(_ lag: TimeSpan) -> TimeSpan {
        let next = max(2 * lag.milliseconds, PlannerLimits.tickMillisecondsMax)
        return TimeSpan(milliseconds: min(next, PlannerLimits.lagMillisecondsMax))
    }

    /// Reduces the estimate of a shard's clock lag on each tick, with a half-life of about four
    /// seconds. Otherwise a brief lag would still delay timers hours later. Such a lag occurs when
    /// the shard accepts a clock jump later than the coordinator.
    private static func faded(_ lag: TimeSpan) -> TimeSpan {
        TimeSpan(milliseconds: lag.milliseconds * 63 / 64)
    }

    /// Reduces the estimate of a shard's clock lag by an eighth after the shard accepts a command.
    /// Otherwise an estimate that is too high would delay timers forever.
    private static func shorter(_ lag: TimeSpan) -> TimeSpan {
        TimeSpan(milliseconds: lag.milliseconds * 7 / 8)
    }
}
