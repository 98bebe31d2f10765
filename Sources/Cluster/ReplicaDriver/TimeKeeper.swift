import Primitives

/// Derives a node's time from wall clock and monotonic clock readings, and protects it from clock
/// jumps. The caller reads the clocks.
///
/// The time normally follows the wall clock. If the wall clock jumps back, the time does not. It
/// advances at the monotonic rate until the wall clock catches up, and `alarm` reports the
/// difference.
///
/// A wrong forward jump would close cases early, which can't be undone. A jump of more than
/// `jumpMaxMilliseconds` must therefore persist for `jumpConfirmations` readings and
/// `jumpConfirmMilliseconds` before it is accepted.
///
/// If there are no other clocks to compare with, a very large forward jump needs an admin's
/// decision. Until then the jump is ignored and reported in `step`. The threshold is
/// `stepMaxMilliseconds` while the node runs, and `absenceMaxMilliseconds` at startup, because a
/// node may have been off for weeks.
///
/// A node with peers passes the median of their clocks instead of its own wall clock. The time
/// follows a median even backwards, so that one wrong reading does not leave it ahead forever.
/// Timestamps in a Raft log still never decrease: each log repeats its latest timestamp until the
/// median catches up.
public struct TimeKeeper: Sendable {
    /// The largest forward clock jump that is accepted immediately, in milliseconds. It allows for
    /// a brief suspension of the machine or an NTP correction.
    public static let jumpMaxMilliseconds: Int64 = 60_000
    /// A clock jump above `jumpMaxMilliseconds` is accepted only after this many consecutive clock
    /// readings show it.
    public static let jumpConfirmations = 3
    /// How long a clock jump must persist before it is accepted, in milliseconds. Counting readings
    /// is not enough, because a busy node can read its clock many times during a brief glitch.
    public static let jumpConfirmMilliseconds: Int64 = 2_000
    /// The largest forward clock jump that a running node accepts without an admin's confirmation,
    /// in milliseconds. It is one day, because a jump of several days could close cases and expire
    /// tokens too early.
    public static let stepMaxMilliseconds: Int64 = 86_400_000
    /// How far the clock may advance while a node is off before an admin must confirm the new time,
    /// in milliseconds. It is 30 days, so that a node can be off during a holiday.
    public static let absenceMaxMilliseconds: Int64 = 30 * 86_400_000
    /// Forward clock jumps within this many milliseconds of monotonic time (one hour) are added up.
    /// Otherwise many small jumps, or a very fast clock, could bypass `stepMaxMilliseconds`.
    public static let gainWindowMilliseconds: Int64 = 3_600_000
    /// Two readings count as the same clock jump if the jump sizes that they show differ by at most
    /// this many milliseconds.
    public static let jumpToleranceMilliseconds: Int64 = 1_000
    /// How far the wall clock may fall behind the monotonic clock before that counts as a backward
    /// jump, in milliseconds. Small differences are normal, because the clocks are truncated to
    /// milliseconds and are not read simultaneously.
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
    /// A time and the monotonic clock's reading at that time. Forward jumps of the wall clock are
    /// measured against this pair, which is renewed every `gainWindowMilliseconds`.
    private var course: (time: Timestamp, monotonic: Int64)
    /// The clock jump that has not been accepted, or nil while the clock is trusted.
    public private(set) var step: Step?
    /// How far the wall clock is behind `now`, or zero if it is not behind. If the node follows the
    /// median of several clocks, this is instead how far the median is behind the newest log
    /// timestamp.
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

    /// Advances the time to at least `floor`, a timestamp that is already stored in one of the
    /// node's Raft logs.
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
            // A node reads its clocks every second, so a gap of a day or more between two readings
            // suggests a faulty clock. Do not advance the time by that gap until an admin confirms
            // it.
            elapsed = 0
            course = (lastTime, lastMonotonic)
        }
        let expected = lastTime + TimeSpan(milliseconds: elapsed)
        defer { renewCourse() }
        let ahead = wall - expected
        if !isMedian, ahead.milliseconds > 0, gain(at: wall) > Self.stepMaxMilliseconds {
            // Treat the jump as real once several readings show it, even if they disagree on its
            // size. A clock that runs too fast is further ahead at each reading.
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

    /// Returns how many milliseconds the wall clock has gained on the monotonic clock since the
    /// reference point `course`.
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

    /// Counts the readings in which the wall clock is ahead by about the same `offset`. Returns
    /// true once the jump has persisted long enough to be accepted.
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
