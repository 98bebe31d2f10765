import CaseModel
import Primitives
import TestTraits
import Testing

@testable import ChaosHarness

/// Tests the set, timer, feed and secrecy checkers with valid and invalid histories.
@Suite(.short) struct CheckTests {
    // MARK: Sets

    private func sets(_ creations: [SetHistory.Creation], _ final: [String: [String]]) -> [String] {
        SetHistory(creations: creations).violations(final: final).map(\.check)
    }

    private func creation(_ answers: String...) -> SetHistory.Creation {
        SetHistory.Creation(name: "n", from: 0, answers: answers)
    }

    @Test func eachCreationMakesOneCase() {
        #expect(sets([creation("x", "x")], ["n": ["x"]]).isEmpty)
        #expect(sets([creation()], [:]).isEmpty)
        #expect(sets([creation()], ["n": ["x"]]).isEmpty)
        #expect(sets([creation("x")], [:]) == ["nothing lost"])
        #expect(sets([creation()], ["n": ["x", "y"]]) == ["exactly once"])
        #expect(sets([creation("x", "y")], ["n": ["x", "y"]]) == ["exactly once", "exactly once"])
        #expect(sets([], ["n": ["x"]]) == ["nothing invented"])
    }

    @Test func eachCaseHasItsOwnNumberOfSixDigits() {
        func faults(_ numbers: CaseNumber...) -> Int {
            let cases = numbers.map { number in Case.with { $0.number = number } }
            return FinalChecks.wrongNumbers(of: cases).count
        }
        #expect(faults(100_000, 100_001) == 0)
        #expect(faults(100_000, 100_000) == 1 && faults(0, 1_000_000) == 2)
    }

    // MARK: Timers

    private func timers(
        _ moves: [(String, Int64)],
        seenClosed: Int64? = nil
    ) -> [String] {
        let history = TimerHistory(
            resolvedAt: 10_000,
            resolveBegan: 0,
            seenClosed: seenClosed,
            window: 3_000
        )
        let all = moves.map { TimerHistory.Move(action: $0.0, at: $0.1, isSystem: true) }
        return history.violations(of: "x", moves: all).map(\.message)
    }

    @Test func timersActOnceAndNeverEarly() {
        let close = "close_by_timer"
        #expect(timers([(close, 13_000), ("archive", 15_000)], seenClosed: 3_100_000).isEmpty)
        #expect(timers([(close, 12_999), ("archive", 15_000)]).count == 1)
        #expect(timers([(close, 13_000), (close, 14_000), ("archive", 15_000)]).count == 1)
        #expect(timers([(close, 13_000), ("archive", 15_000), ("archive", 20_000)]).count == 1)
        #expect(timers([(close, 13_000), ("archive", 12_000)]).count == 1)
        #expect(timers([(close, 13_000), ("release", 14_000), ("archive", 15_000)]).count == 1)
        #expect(timers([]).count == 2)
        // The shard's timestamps say that the case closed on time, but the test's own clock shows
        // that it closed far too early. This must be reported as a violation.
        #expect(timers([(close, 13_000), ("archive", 15_000)], seenClosed: 1_500_000).count == 1)
    }

    @Test func aClockThatIsBehindExcusesAnEarlyTimerOnlyIfNoNodeCouldTell() {
        func made(_ kind: FaultKind, _ seconds: Range<Int64>, _ strength: Int = 0) -> Journal.Made {
            Journal.Made(
                fault: PlannedFault(
                    number: 0,
                    kind: kind,
                    startsAt: 0,
                    lasts: 0,
                    slots: kind.means == .clock || kind == .pause ? [0] : [1],
                    strength: strength
                ),
                from: seconds.lowerBound * 1_000_000,
                to: seconds.upperBound * 1_000_000
            )
        }
        // No write is acknowledged between the seconds 4 and 8.
        let writes = Array(stride(from: Int64(0), to: 30_000_000, by: 100_000))
            .filter { $0 <= 4_000_000 || $0 >= 8_000_000 }
        func lag(at second: Int64 = 9, _ faults: Journal.Made...) -> Int64 {
            TimerHistory.undetectableLag(at: second * 1_000_000, faults: faults, writes: writes)
        }
        let (restart, behind) = (made(.killAll, 4..<6), made(.clockJump, 1..<12, -3_000))
        let cut = made(.cutNode, 5..<20)
        #expect(lag(restart, cut, behind) == 3_000)
        #expect(lag(restart, cut, made(.clockDrift, 1..<12, -400)) == 2_800)
        #expect(lag(restart, behind) == 0, "all three clocks are back")
        #expect(lag(restart, made(.pause, 5..<20), behind) == 0, "the slow one is missing")
        #expect(lag(at: 11, restart, made(.cutNode, 5..<8), behind) == 0, "the third has returned")
        #expect(lag(restart, cut, made(.clockJump, 1..<12, -6_000)) == 0, "the logs disprove it")
        #expect(lag(restart, cut, made(.clockJump, 1..<12, 3_000)) == 0, "it is ahead")
        #expect(lag(cut, behind) == 0, "the nodes kept their time")
        #expect(lag(at: 3, restart, cut, behind) == 0 && lag(at: 15, restart, cut, behind) == 0)
    }

    // MARK: Feeds

    private func feed(_ versions: [UInt64], final: UInt64) -> Int {
        let events = versions.map { FeedHistory.Event(caseID: "x", version: $0) }
        return FeedHistory(events: events).violations(of: "f", final: ["x": final]).count
    }

    @Test func feedsAreWholeAndInOrder() {
        #expect(feed([1, 2, 3], final: 3) == 0)
        #expect(feed([1, 3], final: 3) == 1)
        #expect(feed([1, 2, 2, 3], final: 3) == 1)
        #expect(feed([1, 2], final: 3) == 1)
        #expect(feed([2, 1], final: 2) == 2)
        #expect(feed([], final: 1) == 1)
    }

    // MARK: Epochs

    @Test func shardWithAnOutdatedEpochIsDetected() {
        let check = FencingCheck(term: Term(5))
        func count(_ term: UInt64) -> Int {
            let epoch = Epoch(incarnation: 1, term: Term(term))
            return check.violations(node: 1, epochs: [ShardID(0): epoch]).count
        }
        #expect(count(5) == 0)
        #expect(count(7) == 0)
        #expect(count(4) == 1)
        #expect(count(0) == 1)
    }

    // MARK: Secrets

    @Test func staffDataLeakedToRequestersIsDetected() {
        #expect(Secrecy.violations(of: "x", ["{\"text\":\"hello\"}"], mark: "mark").isEmpty)
        #expect(Secrecy.violations(of: "x", ["a", "{\"text\":\"mark\"}"], mark: "mark").count == 1)
    }
}
