import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseCoordinator
@testable import CaseDirectory

@Suite(.short) struct SkewTests {
    /// A shard with one due case and a clock that is behind the coordinator's.
    private struct SlowShard {
        var skew: TimeSpan
        let due: Timestamp
        var closedAsOf: Timestamp?
        var refusals = 0

        /// Fires the timers that are due at `asOf`. Like a real shard, it refuses if its own clock
        /// has not reached that time.
        mutating func sweep(asOf: Timestamp, now: Timestamp) -> ShardResult {
            guard asOf <= now + TimeSpan(milliseconds: -skew.milliseconds) else {
                refusals += 1
                return .refused(.notDue(dueAt: asOf))
            }
            guard closedAsOf == nil, asOf >= due else {
                let next = closedAsOf == nil ? due : nil
                return .swept(count: 0, more: false, nextDueAt: next)
            }
            closedAsOf = asOf
            return .swept(count: 1, more: false, nextDueAt: nil)
        }

        /// Runs a coordinator until the case is closed, and returns the time then. The skew ends at
        /// `agrees`.
        mutating func run(agreeingAt agrees: Timestamp? = nil) -> Timestamp {
            let cluster = TestCluster.founded(shards: 1)
            let epoch = Epoch(incarnation: 1, term: Term(1))
            var coordinator = Coordinator(epoch: epoch, shardCount: 1)
            var now = TestCluster.start
            while closedAsOf == nil, now < TestCluster.start + .seconds(200) {
                now = now + TimeSpan(milliseconds: 100)
                if now == agrees { skew = .seconds(0) }
                var effects = coordinator.step(.tick(now: now, state: cluster.state, zone: .utc))
                while let effect = effects.popLast() {
                    guard case .send(_, .sweep(_, let asOf, _, _, _), let attemptID) = effect else {
                        continue
                    }
                    let answer = ShardAnswer(sweep(asOf: asOf, now: now))
                    effects += coordinator.step(.shardAnswered(attemptID, answer))
                }
            }
            return now
        }
    }

    /// Goal: a shard's due timers eventually fire, even if its clock is behind the coordinator's.
    @Test(arguments: [Int64(0), 5, 150, 3_000, 45_000])
    func shardWithALaggingClockIsSwept(skewMilliseconds: Int64) throws {
        var shard = SlowShard(
            skew: TimeSpan(milliseconds: skewMilliseconds),
            due: TestCluster.start + .seconds(2)
        )
        let now = shard.run()
        let closedAsOf = try #require(shard.closedAsOf, "it was never closed")
        #expect(closedAsOf >= shard.due)
        let late = now - shard.due
        #expect(late.milliseconds <= 2 * skewMilliseconds + 3_000, "late by \(late)")
    }

    /// Goal: if a shard's clock is hours behind for only two seconds, case timers that are due
    /// afterwards still fire on time.
    @Test(arguments: [Int64(3), 4, 6, 10, 60])
    func pastClockSkewDoesNotDelayLaterCases(dueSeconds: Int64) throws {
        var shard = SlowShard(
            skew: TimeSpan(milliseconds: 4 * 3_600_000),
            due: TestCluster.start + .seconds(dueSeconds)
        )
        let now = shard.run(agreeingAt: TestCluster.start + .seconds(2))
        #expect(shard.refusals > 2)
        let late = now - shard.due
        #expect(shard.closedAsOf != nil && late.milliseconds <= 500, "late by \(late)")
    }
}
