import Primitives
import ReplicaDriver
import TestTraits
import Testing

@Suite(.short) struct TimeKeeperTests {
    private static let start = Timestamp(rawValue: 1_900_000_000_000)

    private func at(_ milliseconds: Int64) -> Timestamp {
        Self.start + TimeSpan(milliseconds: milliseconds)
    }

    @Test func followsTheWallClock() {
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        #expect(keeper.now(wall: at(5), monotonicMilliseconds: 5) == at(5))
        // A small forward jump, as when a machine wakes up, is accepted immediately.
        #expect(keeper.now(wall: at(50_000), monotonicMilliseconds: 6) == at(50_000))
        #expect(keeper.alarm == TimeSpan(milliseconds: 0))
    }

    @Test func timeAdvancesMonotonicallyAfterABackwardJump() {
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        #expect(keeper.now(wall: at(-10_000), monotonicMilliseconds: 100) == at(100))
        #expect(keeper.alarm == TimeSpan(milliseconds: 10_100))
        // The wall clock (2,000) has passed the last returned time (100). It is still ignored,
        // because 12,000 ms have elapsed on the monotonic clock.
        #expect(keeper.now(wall: at(2_000), monotonicMilliseconds: 12_000) == at(12_000))
        #expect(keeper.alarm == TimeSpan(milliseconds: 10_000))
        #expect(keeper.now(wall: at(12_500), monotonicMilliseconds: 12_400) == at(12_500))
        #expect(keeper.alarm == TimeSpan(milliseconds: 0))
    }

    @Test func timeGoesBackToTheMedian() {
        var keeper = TimeKeeper(wall: at(30_000), monotonicMilliseconds: 0, floor: .zero)
        #expect(
            keeper.now(wall: at(100), isMedian: true, monotonicMilliseconds: 100) == at(100)
        )
        #expect(keeper.alarm == TimeSpan(milliseconds: 0))
        // If the median clock is behind by at most `jitterMilliseconds`, the returned time does not
        // go back.
        let earlier = TimeSpan(milliseconds: -TimeKeeper.jitterMilliseconds)
        #expect(
            keeper.now(wall: at(100) + earlier, isMedian: true, monotonicMilliseconds: 100)
                == at(100)
        )
        // Simulate a log timestamp that is 4 s ahead of the median of the nodes' clocks. `alarm`
        // reports this gap until the median catches up.
        keeper.raise(to: at(5_000))
        #expect(
            keeper.now(wall: at(1_000), isMedian: true, monotonicMilliseconds: 1_000) == at(1_000)
        )
        #expect(keeper.alarm == TimeSpan(milliseconds: 4_000))
        #expect(
            keeper.now(wall: at(5_000), isMedian: true, monotonicMilliseconds: 5_000) == at(5_000)
        )
        #expect(keeper.alarm == TimeSpan(milliseconds: 0))
    }

    @Test func aFloorAboveTheWallClockIsKeptAndReported() {
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: at(60_000))
        #expect(keeper.alarm == TimeSpan(milliseconds: 60_000))
        #expect(keeper.now(wall: at(1_000), monotonicMilliseconds: 1_000) == at(61_000))
        keeper.raise(to: at(90_000))
        #expect(keeper.now(wall: at(1_000), monotonicMilliseconds: 1_000) == at(90_000))
        keeper.raise(to: at(5))
        #expect(keeper.now(wall: at(2_000), monotonicMilliseconds: 2_000) == at(91_000))
    }

    @Test func aJumpForwardMustBeConfirmedOverTime() {
        let day: Int64 = 86_400_000
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        // A clock jump is accepted only after it has lasted for some time. Many readings within one
        // millisecond are not enough.
        for _ in 0..<1_000 {
            #expect(keeper.now(wall: at(day), monotonicMilliseconds: 1) == at(1))
        }
        // If the clock returns to normal and then jumps again, the waiting period for accepting the
        // jump restarts.
        #expect(keeper.now(wall: at(1_000), monotonicMilliseconds: 1_000) == at(1_000))
        #expect(keeper.now(wall: at(day), monotonicMilliseconds: 2_500) == at(2_500))
        #expect(keeper.now(wall: at(day + 1_500), monotonicMilliseconds: 4_000) == at(4_000))
        let confirmed = keeper.now(wall: at(day + 2_000), monotonicMilliseconds: 4_500)
        #expect(confirmed == at(day + 2_000))
        #expect(keeper.now(wall: at(day + 2_001), monotonicMilliseconds: 4_501) == at(day + 2_001))
    }

    @Test func readingsOfDifferentJumpsDoNotConfirmEachOther() {
        let day: Int64 = 86_400_000
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        for step in Int64(1)...20 {
            let now = keeper.now(wall: at(step * day), monotonicMilliseconds: step * 1_000)
            #expect(now == at(step * 1_000))
        }
    }

    private static let day: Int64 = 86_400_000

    /// Reads the time once per simulated second. `ahead` gives the wall clock's offset in
    /// milliseconds for each second.
    private func run(
        _ keeper: inout TimeKeeper,
        from begin: Int64,
        seconds: Int64 = 12,
        ahead: (Int64) -> Int64
    ) -> Timestamp {
        var last = Timestamp.zero
        for second in 1...seconds {
            let now = begin + second * 1_000
            last = keeper.now(wall: at(now + ahead(second)), monotonicMilliseconds: now)
        }
        return last
    }

    @Test func jumpOfMoreThanADayNeedsAdminApproval() {
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        let step = 400 * Self.day
        #expect(run(&keeper, from: 0) { _ in step } == at(12_000))
        #expect(keeper.step == TimeKeeper.Step(ahead: TimeSpan(milliseconds: step)))
        // This large clock jump is never accepted without an admin, however long it lasts.
        #expect(run(&keeper, from: 12_000, seconds: 7_200) { _ in step } == at(7_212_000))
        keeper.judge(isRight: false, wall: at(7_212_000 + step))
        #expect(run(&keeper, from: 7_212_000) { _ in step } == at(7_224_000))
        #expect(keeper.step?.isRefused == true)
        // Once the wall clock is corrected, the node uses it again. A later jump needs a new
        // decision by an admin.
        #expect(run(&keeper, from: 7_224_000) { _ in 5 } == at(7_236_005))
        #expect(keeper.step == nil)
        #expect(run(&keeper, from: 7_236_000) { _ in step } == at(7_248_005))
        #expect(keeper.step?.isRefused == false)
        keeper.judge(isRight: true, wall: at(7_248_000 + step))
        #expect(run(&keeper, from: 7_248_000) { _ in step } == at(7_260_000 + step))
        #expect(keeper.step == nil && keeper.alarm == TimeSpan(milliseconds: 0))
    }

    /// The node accepts a clock jump of 20 hours, but not a second one within an hour. It also does
    /// not follow a clock that runs much too fast.
    @Test func repeatedSmallJumpsCannotBypassTheLimit() {
        let part = Self.day * 5 / 6
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        #expect(run(&keeper, from: 0) { _ in part } == at(12_000 + part))
        #expect(run(&keeper, from: 12_000) { _ in 2 * part } == at(24_000 + part))
        #expect(keeper.step?.ahead == TimeSpan(milliseconds: part))
        // Waiting does not help: an hour later, the node still ignores the second clock jump.
        _ = run(&keeper, from: 24_000, seconds: 4_000) { _ in 2 * part }
        #expect(keeper.step?.ahead == TimeSpan(milliseconds: part))

        var fast = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        let time = run(&fast, from: 0, seconds: 3_000) { $0 * 50_000 }
        #expect(time <= at(3_000_000 + Self.day) && fast.step != nil)
    }

    /// A forward clock jump of up to 30 days is accepted if the node was not running (off, stopped
    /// or suspended). If an earlier jump still awaits an admin's decision, the limit is one day.
    @Test func largerJumpIsAcceptedAfterDowntime() {
        func start(_ days: Int64, _ limit: Int64) -> TimeKeeper {
            TimeKeeper(
                wall: at(days * Self.day),
                monotonicMilliseconds: 0,
                floor: at(0),
                stepMaxMilliseconds: limit
            )
        }
        var keeper = start(30, TimeKeeper.absenceMaxMilliseconds)
        #expect(keeper.step == nil)
        #expect(run(&keeper, from: 0) { _ in 30 * Self.day } == at(12_000 + 30 * Self.day))
        keeper = start(31, TimeKeeper.absenceMaxMilliseconds)
        #expect(keeper.step != nil)
        #expect(run(&keeper, from: 0) { _ in 31 * Self.day } == at(12_000))
        #expect(keeper.step != nil)
        #expect(start(2, TimeKeeper.stepMaxMilliseconds).step != nil)
        #expect(start(400, .max).step == nil)

        let (weekend, year) = (3 * Self.day, 365 * Self.day)
        var laptop = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        let woken = laptop.now(
            wall: at(weekend),
            monotonicMilliseconds: weekend,
            suspendedMilliseconds: weekend
        )
        #expect(woken == at(weekend))
        _ = laptop.now(
            wall: at(year),
            monotonicMilliseconds: year,
            suspendedMilliseconds: year
        )
        #expect(run(&laptop, from: year) { _ in 0 } == at(weekend + 12_000))
        #expect(laptop.step != nil)
        // The wall clock and the monotonic clock both jumped, but the machine was not suspended.
        // The node cannot tell a paused process from wrong clocks, so it does not accept the jump.
        var stopped = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        #expect(run(&stopped, from: weekend) { _ in 0 } == at(11_000))
        #expect(stopped.step != nil)
    }

    /// If the clocks of a majority of nodes agree, a clock jump of any size is accepted without an
    /// admin's confirmation.
    @Test func jumpAgreedByAMajorityNeedsNoApproval() {
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        for second in Int64(0)...3 {
            let wall = at(second * 1_000 + 400 * Self.day)
            _ = keeper.now(wall: wall, isMedian: true, monotonicMilliseconds: second * 1_000)
            #expect(keeper.step == nil)
        }
        let wall = at(4_000 + 400 * Self.day)
        #expect(keeper.now(wall: wall, isMedian: true, monotonicMilliseconds: 4_000) == wall)
    }

    /// Goal: time never goes backwards, and is ahead of the wall clock only after the wall clock
    /// has jumped back.
    /// Method: the wall clock jumps randomly in both directions. A naive model tracks the wall and
    /// monotonic clocks.
    @Test(arguments: UInt64(1)...64)
    func timeNeverGoesBackUnderRandomClockJumps(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var wall: Int64 = 0
        var monotonic: Int64 = 0
        var keeper = TimeKeeper(wall: at(0), monotonicMilliseconds: 0, floor: .zero)
        var last = at(0)
        for step in 0..<500 {
            let elapsed = Int64.random(in: 0...3_000, using: &random)
            wall += elapsed
            monotonic += elapsed
            if Int.random(in: 0..<10, using: &random) == 0 {
                wall += Int64.random(in: -200_000...200_000, using: &random)
            }
            let now = keeper.now(wall: at(wall), monotonicMilliseconds: monotonic)
            let place: Comment = "SIM_SEED=\(seed) step=\(step)"
            #expect(now >= last, place)
            let expected = last + TimeSpan(milliseconds: elapsed)
            // The returned time advances at least as fast as the monotonic clock, minus the allowed
            // jitter. It advances faster only to catch up with the wall clock.
            #expect((now - expected).milliseconds >= -TimeKeeper.jitterMilliseconds, place)
            #expect(now <= max(expected, at(wall)), place)
            if now > at(wall) {
                let behind = (now - at(wall)).milliseconds
                let isReported = keeper.alarm.milliseconds == behind
                #expect(isReported || behind <= TimeKeeper.jitterMilliseconds, place)
            }
            last = now
        }
    }
}
