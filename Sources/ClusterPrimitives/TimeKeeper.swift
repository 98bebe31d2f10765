/// Combines wall clock and monotonic clock readings into a time that does not go backwards. The
/// caller reads the clocks.
///
/// The time follows the wall clock while both clocks advance together. If the wall clock jumps
/// back, the time advances at the monotonic rate until the wall clock catches up, and `alarm`
/// reports the difference. A forward jump of more than `jumpMaxMilliseconds` is accepted only after
/// `jumpConfirmations` readings over `jumpConfirmMilliseconds` confirm it, because closing a case
/// early can't be undone.
///
/// If there are no other clocks to compare with, a very large forward jump needs an admin's
/// decision. Until then the jump is ignored and reported in `step`. The threshold is
/// `stepMaxMilliseconds` while the node runs, and `absenceMaxMilliseconds` at startup, because a
/// node may have been off for weeks.
///
/// A node with peers passes the median of their clocks instead of its own wall clock. The time does
/// go back to the median, because otherwise one wrong reading would make cases close early forever.
/// Existing timestamps are not changed: each log keeps its own time, which pauses until the median
/// catches up.
public struct TimeKeeper: Sendable {
    /// The largest forward jump that is accepted immediately, in milliseconds. It allows for a
    /// brief suspension or an NTP step.
    public static let jumpMaxMilliseconds: Int64 = 60_000
    /// The number of consecutive readings needed to confirm a jump above `jumpMaxMilliseconds`.
    public static let jumpConfirmations = 3
    /// The minimum time that the confirming readings must span, in milliseconds. A busy node reads
    /// its clock thousands of times per second, so a count alone would accept a brief glitch.
    public static let jumpConfirmMilliseconds: Int64 = 2_000
    /// The largest forward clock jump that a running node accepts without an admin's confirmation,
    /// in milliseconds. It is one day, because a jump of several days could close cases and expire
    /// tokens too early.
    public static let stepMaxMilliseconds: Int64 = 86_400_000
    /// How far the clock may advance while a node is off before an admin must confirm the new time,
    /// in milliseconds. It is 30 days, so that a node can be off during a holiday.
    public static let absenceMaxMilliseconds: Int64 = 30 * 86_400_000
    /// The window of monotonic time in which forward jumps are added up, in milliseconds (one
    /// hour). This keeps many small jumps, or a very fast clock, from bypassing the limit.
    public static let gainWindowMilliseconds: Int64 = 3_600_000
    /// The maximum difference between readings that count as the same jump, in milliseconds.
    public static let jumpToleranceMilliseconds: Int64 = 1_000
    /// How far the wall clock may lag before that counts as a backward jump, in milliseconds. The
    /// two clocks are truncated to milliseconds and are not read simultaneously.
    public static let jitterMilliseconds: Int64 = 10

    /// A forward jump of the machine's clock that an admin must accept or refuse.
    public struct Step: Hashable, Sendable {
        /// How far the clock was ahead of the node's time at the last reading.
        public var ahead: TimeSpan
        /// True if an admin has declared the clock wrong. The node then waits for the clock to be
        /// corrected.
        public var isRefused: Bool

        /// Creates a record of a clock jump. By default, the jump still awaits an admin's decision.
        public init(ahead: TimeSpan, isRefused: Bool = false) {
            self.ahead = ahead
            self.isRefused = isRefused
        }
    }

    private struct Jump {
        var offset: TimeSpan
        var since: Int64
        var readings: Int
    }

    private var lastTime: Timestamp
    /// The latest timestamp known to be stored in a log.
    public private(set) var floor: Timestamp
    private var lastMonotonic: Int64
    private var lastSuspended: Int64
    private var jump: Jump?
    /// The reference point for measuring forward jumps: a time and its monotonic reading. It is
    /// renewed every `gainWindowMilliseconds`.
    private var course: (time: Timestamp, monotonic: Int64)
    /// The clock jump that has not been accepted, or nil while the clock is trusted.
    public private(set) var step: Step?
    /// How far the wall clock is behind the time that `now` returns. When the median of several
    /// clocks is used, how far that median is behind the latest timestamp in a log. Zero if the
    /// clock is not behind.
    public private(set) var alarm = TimeSpan(milliseconds: 0)

    /// Starts at the wall clock's time. Starts at `floor` (the latest timestamp in a log) instead
    /// if the wall clock is behind it, or more than `stepMaxMilliseconds` ahead of it.
    public init(
        wall: Timestamp,
        monotonicMilliseconds: Int64,
        suspendedMilliseconds: Int64 = 0,
        floor: Timestamp,
        stepMaxMilliseconds: Int64 = .max
    ) {
        let ahead = wall - floor
        let isTooFar = floor > .zero && ahead.milliseconds > stepMaxMilliseconds
        lastTime = isTooFar ? floor : max(wall, floor)
        self.floor = floor
        lastMonotonic = monotonicMilliseconds
        lastSuspended = suspendedMilliseconds
        course = (lastTime, monotonicMilliseconds)
        if isTooFar { step = Step(ahead: ahead) }
        if floor > wall { alarm = floor - wall }
    }

    /// Advances the time to at least `floor`, a timestamp found in another of the node's logs.
    public mutating func raise(to floor: Timestamp) {
        if floor > lastTime {
            lastTime = floor
            course = (floor, lastMonotonic)
        }
        self.floor = max(self.floor, floor)
    }

    /// Records an admin's decision on a clock jump. If `isRight` is true, the time continues from
    /// `wall`. Otherwise the clock is ignored until it is corrected.
    public mutating func judge(isRight: Bool, wall: Timestamp) {
        guard isRight else {
            step?.isRefused = true
            return
        }
        (step, jump) = (nil, nil)
        lastTime = max(lastTime, wall)
        course = (lastTime, lastMonotonic)
    }

    /// Returns the current time. It never decreases, unless `wall` is the median of several clocks.
    /// - Parameters:
    ///   - wall: this machine's wall clock, or the median of several clocks.
    ///   - isMedian: true if `wall` is a median.
    ///   - monotonicMilliseconds: this machine's monotonic clock, including time spent suspended.
    ///   - suspendedMilliseconds: the total time that the machine was suspended.
    /// - Returns: the time to use for timestamps.
    public mutating func now(
        wall: Timestamp,
        isMedian: Bool = false,
        monotonicMilliseconds: Int64,
        suspendedMilliseconds: Int64 = 0
    ) -> Timestamp {
        var elapsed = max(0, monotonicMilliseconds - lastMonotonic)
        let asleep = max(0, suspendedMilliseconds - lastSuspended)
        lastMonotonic = max(lastMonotonic, monotonicMilliseconds)
        lastSuspended = max(lastSuspended, suspendedMilliseconds)
        if !isMedian,
            asleep > Self.absenceMaxMilliseconds || elapsed - asleep > Self.stepMaxMilliseconds
        {
            // A node reads its clocks every second, so this much time between two readings is
            // suspicious. Ignore the elapsed time until an admin confirms it.
            elapsed = 0
            course = (lastTime, lastMonotonic)
        }
        let expected = lastTime + TimeSpan(milliseconds: elapsed)
        defer { renewCourse() }
        let ahead = wall - expected
        if !isMedian, ahead.milliseconds > 0, gain(at: wall) > Self.stepMaxMilliseconds {
            // Count the readings even if their offsets differ, because a clock that runs too fast
            // is further ahead at each reading.
            if isConfirmed(ahead, mayDiffer: true) || step != nil {
                step = Step(ahead: ahead, isRefused: step?.isRefused ?? false)
            }
            lastTime = expected
            return lastTime
        }
        step = nil
        if ahead.milliseconds > Self.jumpMaxMilliseconds {
            lastTime = isConfirmed(ahead) ? wall : expected
            return lastTime
        }
        jump = nil
        if ahead.milliseconds < -Self.jitterMilliseconds {
            alarm = isMedian ? max(TimeSpan(milliseconds: 0), floor - wall) : expected - wall
            lastTime = isMedian ? wall : expected
        } else {
            let isBehindLog = isMedian && floor > wall
            alarm = isBehindLog ? floor - wall : TimeSpan(milliseconds: 0)
            lastTime = max(lastTime, wall)
        }
        return lastTime
    }

    /// Returns how much further the wall clock has advanced than the monotonic clock since
    /// `course`, in milliseconds.
    private func gain(at wall: Timestamp) -> Int64 {
        (wall - course.time).milliseconds - (lastMonotonic - course.monotonic)
    }

    /// Moves the reference point for measuring clock jumps (`course`) to the current time, once per
    /// `gainWindowMilliseconds`. Does nothing while a jump has not been accepted, because that jump
    /// would be forgotten.
    private mutating func renewCourse() {
        guard step == nil, lastMonotonic - course.monotonic >= Self.gainWindowMilliseconds else {
            return
        }
        course = (lastTime, lastMonotonic)
    }

    /// Counts readings of the same jump and returns true once it is confirmed. Until then the time
    /// advances at the monotonic rate, so the jump's offset stays constant.
    private mutating func isConfirmed(_ offset: TimeSpan, mayDiffer: Bool = false) -> Bool {
        guard var found = jump,
            mayDiffer
                || abs(found.offset.milliseconds - offset.milliseconds)
                    <= Self.jumpToleranceMilliseconds
        else {
            jump = Jump(offset: offset, since: lastMonotonic, readings: 1)
            return false
        }
        found.readings += 1
        jump = found
        guard found.readings >= Self.jumpConfirmations,
            lastMonotonic - found.since >= Self.jumpConfirmMilliseconds
        else { return false }
        jump = nil
        alarm = TimeSpan(milliseconds: 0)
        return true
    }
}
