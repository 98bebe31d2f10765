import CaseModel
import Primitives
import ReplicaStore
import TestSupport
import Testing

@testable import CaseStore
@testable import NaiveShard

/// Goal: the statistics agree with the case histories.
/// Method: apply a random log and count its events independently.
@Suite struct StatisticsTests {
    @Test(arguments: UInt64(1)...6)
    func statisticsMatchTheCaseHistories(seed: UInt64) throws {
        let log = RandomLog(seed: seed, count: 2_000)
        let directory = try TemporaryDirectory()
        let store = try ShardStore(at: directory.location(), shard: shardUnderTest)
        // Use random batch sizes, because replicas batch entries differently.
        var rest = log.entries[...]
        var random = SeededGenerator(seed: seed)
        while !rest.isEmpty {
            let size = min(rest.count, Int.random(in: 1...90, using: &random))
            _ = try store.apply(Array(rest.prefix(size)))
            rest = rest.dropFirst(size)
        }
        let everything = StatisticsQuery(bounds: [0, 10_000_000], parts: [])
        let found = try store.read { reader throws(StoreError) in try reader.statistics(everything)
        }
        let sum = try #require(found?[StatisticsGroup(period: 0)])
        let now = try #require(found?[StatisticsGroup(period: 1)])
        #expect(found?.count == 2)
        func statusOutsideTrash(_ statuses: Set<CaseStatus>) -> Int64 {
            Int64(log.naive.cases.count { statuses.contains($0.status) })
        }
        #expect(now.backlog.waiting == statusOutsideTrash([.new, .escalated]))
        #expect(now.backlog.open == statusOutsideTrash([.assigned, .open]))
        #expect(now.backlog.pending == statusOutsideTrash([.parked, .pending]))
        #expect(now.backlog == sum.backlog)
        let events = log.naive.events.values.flatMap { $0 } + log.naive.erasedEvents
        func count(_ condition: (CaseEvent) -> Bool) -> UInt64 {
            UInt64(events.count(where: condition))
        }
        let thanks = count { $0.moves(to: .closed, by: [.thanks]) }
        #expect(
            sum.created + Int64(thanks) == count { if case .created = $0 { true } else { false } }
        )
        #expect(sum.reopened == count { $0 == .reopened })
        #expect(sum.surveys == count { if case .surveySubmitted = $0 { true } else { false } })
        // Exclude `restore`: a closed case that is deleted and then restored must not count as
        // closed twice.
        let others = ActionName.allCases.filter { $0 != .restore && $0 != .thanks }
        let closed = count { $0.moves(to: .closed, by: others) }
        #expect(sum.closed == closed, "SIM_SEED=\(seed)")
        let solutions = Self.solutions(in: events)
        #expect((solutions...solutions + closed).contains(sum.resolved), "SIM_SEED=\(seed)")
        #expect(sum.resolved + sum.closed > 0, "SIM_SEED=\(seed): nothing has ended")
        let ratings = events.reduce(UInt64(0)) { sum, event in
            if case .surveySubmitted(let survey) = event {
                sum + UInt64(survey.rating)
            } else {
                sum
            }
        }
        #expect(sum.ratings == ratings && sum.solution.count == sum.resolved)
        let answered = log.naive.cases.count { $0.answers > 0 }
        #expect(sum.firstAnswer.count == UInt64(answered))
        // The statistics per queue, agent and channel add up to the same totals.
        let parted = StatisticsQuery(bounds: [0, 10_000_000], parts: [.queue, .agent, .channel])
        var again = CaseStatistics()
        let parts = try store.read { reader throws(StoreError) in try reader.statistics(parted) }
        for (group, part) in try #require(parts) where group.period == 0 { again.add(part) }
        #expect(again == sum)
        try store.close()
    }

    /// Counts the proposed solutions. If a comment makes a resolved case active again, solving it
    /// again does not count.
    private static func solutions(in events: [CaseEvent]) -> UInt64 {
        var (count, isSolved) = (UInt64(0), false)
        for event in events {
            switch event {
            case .created, .reopened: isSolved = false
            case .statusChanged(.resolved, to: _, let action, _) where action != .comment:
                isSolved = false
            case .statusChanged where event.moves(to: .resolved, by: [.proposeSolution]):
                if !isSolved { count += 1 }
                isSolved = true
            default: break
            }
        }
        return count
    }

    @Test func percentilesAreCloseAndAveragesExact() throws {
        var random = SeededGenerator(seed: 7)
        var sketch = DurationSketch()
        let lengths = (0..<20_000).map { _ in
            Int64.random(in: 0...(1 << Int64.random(in: 1...40, using: &random)), using: &random)
        }
        for length in lengths { sketch.add(DurationSketch(TimeSpan(milliseconds: length))) }
        let sorted = lengths.sorted()
        #expect(sketch.average?.milliseconds == lengths.reduce(0, +) / Int64(lengths.count))
        for percent in [1, 10, 50, 90, 99, 100] {
            let exact = Double(sorted[max(0, sorted.count * percent / 100 - 1)])
            let found = Double(try #require(sketch.percentile(UInt64(percent))).milliseconds)
            #expect(abs(found - exact) <= exact * 0.05 + 1, "\(percent): \(found), \(exact)")
        }
        #expect(try DurationSketch(decoding: sketch.encodedBytes) == sketch)
    }
}

extension CaseEvent {
    fileprivate func moves(to status: CaseStatus, by actions: [ActionName]) -> Bool {
        guard case .statusChanged(_, to: status, let action, _) = self else { return false }
        return actions.contains(action)
    }
}
