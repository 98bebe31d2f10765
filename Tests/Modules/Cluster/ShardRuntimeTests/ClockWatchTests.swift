import Primitives
import ReplicaDriver
import Synchronization
import TestTraits
import Testing

@testable import ShardRuntime

private let zero = TimeSpan(milliseconds: 0)

private func sound(_ median: Int64) -> ClockSkewResult {
    .sound(median: .init(milliseconds: median))
}
private func off(_ median: Int64) -> ClockSkewResult { .off(median: .init(milliseconds: median)) }

@Suite(.short) struct ClockWatchTests {
    private let noon = Timestamp(millisecondsSince1970: 1_772_366_400_000)
    private let voters = (1...5).map { NodeID(UInt64($0)) }

    private func reading(
        _ node: UInt64,
        ahead: Int64,
        at received: Int64 = 100,
        roundTrip: Int64 = 0
    ) -> ClockReading {
        // The peer read its clock half a round trip before its response arrived.
        ClockReading(
            node: NodeID(node),
            peerWall: noon + TimeSpan(milliseconds: ahead - roundTrip / 2),
            wall: noon,
            sentAt: received - roundTrip,
            receivedAt: received
        )
    }

    private func judge(_ readings: [ClockReading]) -> ClockSkewCheck {
        var judge = ClockSkewCheck()
        for reading in readings { judge.take(reading) }
        return judge
    }

    private func verdict(
        _ readings: [ClockReading],
        voters count: Int = 3,
        at monotonic: Int64 = 100,
        gained: Int64 = 0
    ) -> ClockSkewResult {
        // Each reading was taken at `noon` on the local clock.
        let elapsed = readings.last.map { monotonic - $0.takenAt } ?? 0
        return judge(readings).verdict(
            own: NodeID(1),
            voters: Array(voters.prefix(count)),
            wall: noon + TimeSpan(milliseconds: elapsed + gained),
            monotonic: monotonic
        )
    }

    @Test func offsetIsMeasuredAtTheRoundTripMidpoint() {
        #expect(reading(2, ahead: 70, roundTrip: 40).offset == TimeSpan(milliseconds: 70))
        #expect(reading(2, ahead: 0, roundTrip: 41).uncertaintyMilliseconds == 21)
    }

    @Test func clockAgreesOnlyIfWithinBoundDespiteUncertainty() {
        let median = TimeSpan(milliseconds: 3_000)
        let judge = judge([
            reading(2, ahead: 3_900), reading(3, ahead: 4_100), reading(4, ahead: 1_900),
            reading(5, ahead: 3_900, roundTrip: 400),
        ])
        func agreeing(at monotonic: Int64) -> Set<NodeID> {
            let wall = noon + TimeSpan(milliseconds: monotonic - 100)
            return judge.agreeing(with: median, wall: wall, monotonic: monotonic)
        }
        #expect(agreeing(at: 100) == [NodeID(2)])
        #expect(agreeing(at: 100 + ClockSkewCheck.ageMaxMilliseconds) == [NodeID(2)])
        #expect(agreeing(at: 101 + ClockSkewCheck.ageMaxMilliseconds).isEmpty, "long not looked at")
    }

    @Test func oneWrongClockAmongTheOthersIsNotFollowed() {
        let wrong: Int64 = 3_600_000
        #expect(verdict([reading(2, ahead: 3), reading(3, ahead: wrong)]) == sound(3))
        #expect(verdict([reading(2, ahead: 3), reading(3, ahead: -wrong)]) == sound(0))
    }

    @Test func wrongLocalClockIsDetected() {
        let bound = ClockSkewCheck.boundMilliseconds
        for ahead in [bound + 1, -bound - 1] {
            #expect(verdict([reading(2, ahead: ahead), reading(3, ahead: ahead)]) == off(ahead))
        }
        #expect(verdict([reading(2, ahead: bound), reading(3, ahead: bound)]) == sound(bound))
    }

    @Test func verdictIsUnknownWithoutAMajority() {
        #expect(verdict([]) == .unknown)
        #expect(verdict([reading(2, ahead: 0)], voters: 5) == .unknown)
        #expect(verdict([], voters: 1) == sound(0))
        #expect(verdict([], voters: 0) == .unknown)
        // The local clock and one peer's are a majority of three. They are close enough to agree,
        // and the earlier of the two is used.
        #expect(verdict([reading(2, ahead: 500)]) == sound(0))
        #expect(verdict([reading(2, ahead: -500)]) == sound(-500))
    }

    /// Goal: if one node is down and the other two clocks disagree, a node cannot tell which clock
    /// is wrong. It must follow neither, and keep counting from the last time that it trusted.
    @Test func neitherOfTwoDisagreeingClocksIsFollowed() {
        func watched(_ ahead: [Int64], of count: Int) -> ClockSkewResult {
            var course = Course()
            for _ in 0...2 { course.look(ahead) }
            return course.verdict(Array(voters.prefix(count)))
        }
        #expect(watched([5_000], of: 3) == .unsettled(clocks: [zero, .seconds(5)]))
        #expect(watched([-5_000], of: 3) == .unsettled(clocks: [.seconds(-5), zero]))
        #expect(
            watched([0, 9_000, 9_000], of: 5)
                == .unsettled(clocks: [zero, zero, .seconds(9), .seconds(9)])
        )
    }

    /// Simulates a node that periodically reads its peers' clocks.
    private struct Course {
        static let start = Timestamp(millisecondsSince1970: 1_772_366_400_000)
        var judge = ClockSkewCheck()
        /// The interval between readings, in milliseconds.
        var pause: Int64 = 1_000
        var monotonic: Int64 = 100
        /// How far the local wall clock has jumped ahead since the start, in milliseconds.
        var ownGain: Int64 = 0

        var wall: Timestamp {
            Self.start + TimeSpan(milliseconds: monotonic + ownGain)
        }

        /// Simulates reading the clocks of nodes 2, 3, and so on. `ahead` holds how many
        /// milliseconds each clock is ahead of the true time, or nil if the node did not respond.
        mutating func look(_ ahead: [Int64?]) {
            monotonic += pause
            for (place, ahead) in ahead.enumerated() {
                guard let ahead else { continue }
                judge.take(
                    ClockReading(
                        node: NodeID(UInt64(place + 2)),
                        peerWall: Self.start + TimeSpan(milliseconds: monotonic + ahead),
                        wall: wall,
                        sentAt: monotonic,
                        receivedAt: monotonic
                    )
                )
            }
        }

        func verdict(_ voters: [NodeID]) -> ClockSkewResult {
            judge.verdict(own: NodeID(1), voters: voters, wall: wall, monotonic: monotonic)
        }
    }

    /// Goal: a node estimates the time only from clocks that have run steadily for a while.
    /// Otherwise it could permanently adopt the time of a clock that was only briefly far ahead.
    @Test func timeIsNotGuessedUntilClocksAreStable() {
        let three = Array(voters.prefix(3))
        let nothing = ClockSkewResult.unsettled(clocks: [])
        var course = Course()
        course.look([600_000])
        #expect(course.verdict(three) == nothing, "seen once")
        course.look([5_000])
        course.look([5_000])
        #expect(course.verdict(three) == nothing, "it jumped a second ago")
        course.look([nil])
        #expect(course.verdict(three) == nothing, "what is not looked at says nothing of itself")
        course.look([5_000])
        #expect(course.verdict(three) == .unsettled(clocks: [zero, .seconds(5)]))
        // After its own clock jumps, the node gives no estimate of the time until it has taken
        // several new readings.
        course.ownGain = 300_000
        #expect(course.verdict(three) == nothing)
        course.look([5_000])
        #expect(course.verdict(three) == nothing)
        course.look([5_000])
        course.look([5_000])
        let behind = TimeSpan(milliseconds: -295_000)
        #expect(course.verdict(three) == .unsettled(clocks: [behind, zero]))
        // If a majority of clocks agree, their time is accepted without waiting.
        course.look([5_000, 300_000])
        #expect(course.verdict(three) == sound(0))
    }

    /// If the nodes' clocks disagree, `ClockSkewCheck.guess` picks one. It avoids clocks that are
    /// behind the log's latest timestamp, because they must be wrong.
    @Test func guessedTimeIsNotBeforeTheLogsTimestamp() {
        let clocks: [TimeSpan] = [.seconds(-1_700), .seconds(0), .seconds(600)]
        func guess(_ floor: TimeSpan) -> TimeSpan? {
            ClockSkewCheck.guess(among: clocks, wall: noon, floor: noon + floor)
        }
        #expect(guess(.seconds(-1)) == .seconds(0))
        #expect(guess(.seconds(-2_000)) == .seconds(-1_700))
        #expect(guess(.seconds(1)) == .seconds(0), "as far as right clocks may differ")
        #expect(guess(TimeSpan(milliseconds: 1_001)) == .seconds(600))
        #expect(guess(.seconds(900)) == .seconds(600))
        #expect(ClockSkewCheck.guess(among: [], wall: noon, floor: noon) == nil)
    }

    /// A peer's clock that has stopped is detected, even if the readings are so frequent that each
    /// shows only a small additional error.
    @Test func stoppedClockIsNotConsideredStable() {
        let three = Array(voters.prefix(3))
        var course = Course()
        course.pause = 100
        for look in 0..<40 {
            course.look([5_000 - Int64(look) * 100])
            #expect(course.verdict(three) == .unsettled(clocks: []), "look \(look)")
        }
    }

    /// Goal: a clock that keeps jumping does not leave a group without a leader forever.
    @Test func aClockThatKeepsJumpingIsLeftOut() {
        var course = Course()
        var patience = 0
        while course.verdict(voters) == .unsettled(clocks: []) || patience == 0 {
            course.look([5_000, patience.isMultiple(of: 2) ? 90_000 : 50_000])
            patience += 1
            guard patience < 20 else { break }
        }
        #expect(Int64(patience - 1) * course.pause == ClockSkewCheck.jumpingMaxMilliseconds)
        #expect(course.verdict(voters) == .unsettled(clocks: [zero, .seconds(5)]))
    }

    @Test func extremePeerTimesDoNotOverflow() {
        let three = Array(voters.prefix(3))
        var judge = ClockSkewCheck()
        for (look, shown) in [Int64.max, .min, 0, .max, .min].enumerated() {
            let monotonic = Int64(look) * 1_000
            let wall = noon + TimeSpan(milliseconds: monotonic)
            judge.take(
                ClockReading(
                    node: NodeID(2),
                    peerWall: Timestamp(rawValue: shown),
                    wall: wall,
                    sentAt: monotonic,
                    receivedAt: monotonic
                )
            )
            let verdict = judge.verdict(
                own: NodeID(1),
                voters: three,
                wall: wall,
                monotonic: monotonic
            )
            #expect(verdict == .unsettled(clocks: []))
        }
    }

    @Test func oldAndUncertainReadingsDoNotCount() {
        let readings = [reading(2, ahead: 9_000), reading(3, ahead: 9_000)]
        let age = ClockSkewCheck.ageMaxMilliseconds
        #expect(verdict(readings, at: 100 + age) == .off(median: .seconds(9)))
        #expect(verdict(readings, at: 101 + age) == .unknown)
    }

    @Test func localDriftSinceAReadingIsSubtracted() {
        let readings = [reading(2, ahead: 0), reading(3, ahead: 0)]
        #expect(verdict(readings, at: 5_000, gained: 900) == sound(-900))
        #expect(verdict(readings, at: 5_000, gained: 2_000) == .off(median: .seconds(-2)))
        #expect(verdict(readings, at: 5_000, gained: -2_000) == .off(median: .seconds(2)))
    }

    @Test func slowLinkIsNotMistakenForClockSkew() {
        let slow = 2 * ClockSkewCheck.uncertaintyMaxMilliseconds + 2
        let bound = ClockSkewCheck.boundMilliseconds
        let most = bound + slow / 2
        for ahead in [bound + 1, -most] {
            let readings = [2, 3].map { reading($0, ahead: ahead, at: slow, roundTrip: slow) }
            #expect(verdict(readings, at: slow) == sound(ahead))
        }
        let surely = [2, 3].map { reading($0, ahead: most + 1, at: slow, roundTrip: slow) }
        #expect(verdict(surely, at: slow) == off(most + 1))
    }

    @Test func aBetterReadingOutlivesAnUncertainOne() {
        let slow = 2 * ClockSkewCheck.uncertaintyMaxMilliseconds + 2
        let certain = [2, 3].map { reading($0, ahead: 7) }
        let uncertain = [2, 3].map { reading($0, ahead: 400, at: 1_000, roundTrip: slow) }
        var judge = judge(certain + uncertain)
        let voters = Array(voters.prefix(3))
        func verdict(at monotonic: Int64) -> ClockSkewResult {
            let wall = noon + TimeSpan(milliseconds: monotonic - 100)
            return judge.verdict(
                own: NodeID(1),
                voters: voters,
                wall: wall,
                monotonic: monotonic
            )
        }
        #expect(verdict(at: 1_000) == sound(7))
        // Once the precise reading has expired, an imprecise reading is better than none.
        let late = 101 + ClockSkewCheck.ageMaxMilliseconds
        for node in UInt64(2)...3 {
            judge.take(reading(node, ahead: 400, at: late, roundTrip: slow))
        }
        let wall = noon
        let now = judge.verdict(own: NodeID(1), voters: voters, wall: wall, monotonic: late)
        #expect(now == sound(400))
    }

    @Test func theNewestReadingOfANodeCounts() {
        let readings = [
            reading(2, ahead: 9_000), reading(3, ahead: 9_000),
            reading(2, ahead: 1, at: 200), reading(3, ahead: 2, at: 200),
        ]
        #expect(verdict(readings, at: 200) == sound(1))
    }
}

@Suite(.short) struct ClockFollowingTests {
    private final class HandClock: MachineClock {
        let milliseconds = Atomic<Int64>(0)

        func wall() -> Timestamp {
            Timestamp(millisecondsSince1970: 1_772_366_400_000 + monotonicMilliseconds())
        }
        func monotonicMilliseconds() -> Int64 { milliseconds.load(ordering: .relaxed) }
    }

    private func follow(_ clock: SystemClock, ahead: TimeSpan) -> Timestamp {
        let (wall, monotonic) = (SystemClock.wall(), SystemClock.monotonicMilliseconds())
        clock.follow(median: ahead, wall: wall, monotonic: monotonic)
        return wall + ahead
    }

    @Test func timeIsTheMedian() {
        let clock = SystemClock(floor: .zero)
        let start = clock.now()
        // The node's time follows the median even backwards, because the clock may have been wrong
        // at startup.
        let behind = follow(clock, ahead: .seconds(-5))
        #expect(clock.now() >= behind && clock.now() < start)
        #expect(clock.alarm == zero)
        let ahead = follow(clock, ahead: .seconds(5))
        #expect(clock.now() >= ahead)
    }

    @Test func futureLogTimestampRaisesTheAlarmNotTheClock() {
        let clock = SystemClock(floor: .zero)
        let median = follow(clock, ahead: zero)
        clock.raise(to: median + .seconds(60))
        #expect(clock.now() < median + .seconds(50), "the log keeps its time by itself")
        #expect(clock.alarm > .seconds(50) && clock.alarm <= .seconds(60))
    }

    @Test func aTimestampFromASlowStartRaisesNoAlarm() {
        let machine = HandClock()
        let clock = SystemClock(floor: .zero, isAlone: false, machine: machine)
        machine.milliseconds.store(2_000, ordering: .relaxed)
        clock.raise(to: machine.wall())
        #expect(clock.now() == machine.wall())
        #expect(clock.alarm == zero)
    }

    @Test(arguments: [true, false]) func onlyAGuessIsDisprovedByALaterLog(isGuess: Bool) {
        let clock = SystemClock(floor: .zero, isAlone: false)
        let (wall, monotonic) = (SystemClock.wall(), SystemClock.monotonicMilliseconds())
        clock.follow(median: .seconds(-1_800), wall: wall, monotonic: monotonic, isGuess: isGuess)
        #expect(!clock.hasGuessedWrong)
        clock.noteApplied(wall)
        #expect(clock.hasGuessedWrong == isGuess)
        clock.follow(median: zero, wall: wall, monotonic: monotonic, isGuess: isGuess)
        #expect(!clock.hasGuessedWrong)
    }

    @Test func aNodeAloneKeepsItsTime() {
        let clock = SystemClock(floor: .zero)
        let ahead = follow(clock, ahead: .seconds(5))
        #expect(clock.now() >= ahead)
        clock.followNobody()
        #expect(clock.now() >= ahead)
        #expect(clock.alarm > .seconds(4))
    }

    @Test func nodeMayNotLeadBeforeComparingClocks() {
        let clock = SystemClock(floor: .zero, isAlone: false)
        #expect(!clock.mayLead)
        _ = follow(clock, ahead: zero)
        #expect(clock.mayLead)
        clock.awaitComparison()
        #expect(!clock.mayLead)
        clock.followNobody()
        #expect(clock.mayLead)
        #expect(SystemClock(floor: .zero).mayLead)
    }

    /// A node compares clocks separately in each of its Raft groups. A verdict from a group in
    /// which most clocks agree wins over one from a group in which they do not.
    @Test func groupWithAgreeingClocksDecidesTheVerdict() {
        let unsettled = ClockSkewResult.unsettled(clocks: [zero])
        let other = ClockSkewResult.unsettled(clocks: [TimeSpan(milliseconds: 5)])
        let off = ClockSkewResult.off(median: .init(milliseconds: 9))
        #expect(
            ClockSkewResult.best(of: [
                .unknown, unsettled, off, sound(0),
            ]) == off
        )
        #expect(ClockSkewResult.best(of: [unsettled, sound(0)]) == sound(0))
        #expect(ClockSkewResult.best(of: [.unknown, unsettled, other]) == unsettled)
        let nothing = ClockSkewResult.unsettled(clocks: [])
        #expect(ClockSkewResult.best(of: [nothing, .unknown, other, unsettled]) == other)
        #expect(ClockSkewResult.best(of: [.unknown, nothing]) == nothing)
        #expect(ClockSkewResult.best(of: [.unknown]) == .unknown)
        #expect(ClockSkewResult.best(of: []) == .unknown)
    }
}
