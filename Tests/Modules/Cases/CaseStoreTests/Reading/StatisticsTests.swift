import CaseModel
import Primitives
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore
@testable import NaiveShard

/// Goal: the statistics agree with the cases, whichever rows they are read from.
/// Method: apply a random log, count its cases independently, and compare the sums with the rows of
/// single quarters.
@Suite(.short) struct StatisticsTests {
    private typealias Rows = [StatisticsGroup: CaseStatistics]
    private static let always: [Int64] = [0, StatisticsKey.now]

    private func apply(_ log: RandomLog, to fixture: ShardFixture, seed: UInt64) throws {
        // Use random batch sizes, because replicas batch entries differently.
        var rest = log.entries[...]
        var random = SeededGenerator(seed: seed)
        while !rest.isEmpty {
            let size = min(rest.count, Int.random(in: 1...90, using: &random))
            _ = try fixture.store.apply(Array(rest.prefix(size)))
            rest = rest.dropFirst(size)
        }
    }

    private func rows(_ query: StatisticsQuery, _ fixture: ShardFixture) throws -> Rows {
        try #require(try fixture.read { try $0.statistics(query) })
    }

    private func total(_ fixture: ShardFixture, tag: String? = nil) throws -> CaseStatistics {
        let query = StatisticsQuery(bounds: Self.always, filter: StatisticsGroup(tag: tag))
        return try rows(query, fixture)[StatisticsGroup()] ?? CaseStatistics()
    }

    @Test(arguments: UInt64(1)...3)
    func statisticsMatchTheCases(seed: UInt64) throws {
        let (log, fixture) = (
            RandomLog(seed: seed, count: 2_000, hasChats: true), try ShardFixture()
        )
        try apply(log, to: fixture, seed: seed)
        // Erased cases still count, but no longer say how.
        let cases = log.naive.cases.filter { $0.spam == nil || $0.answers > 0 }
            // A case that needed no reply counts only as that.
            .filter { $0.milestones[.setAside] == nil && !log.naive.erasedAside.contains($0.id) }
        let erased = UInt64(cases.count(where: \.isErased))
        let sum = try total(fixture)
        func expect(_ found: UInt64, _ name: String, _ condition: (CaseRecord) -> Bool) {
            let count = UInt64(cases.count { !$0.isErased && condition($0) })
            #expect((count...count + erased).contains(found), "\(name), SIM_SEED=\(seed)")
        }
        #expect(sum.created == Int64(cases.count) && sum.resolved > 0, "SIM_SEED=\(seed)")
        #expect(sum.firstResponseTime.count == UInt64(cases.count { $0.answers > 0 }))
        #expect(sum.reopened == UInt64(cases.count { $0.reopenCount > 0 }))
        #expect(sum.closed == UInt64(cases.count { $0.closedAt != nil }))
        expect(sum.ratingCount, "surveys") { $0.satisfactionRating != nil }
        expect(sum.resolved, "resolved") { $0.milestones[.resolved] != nil }
        func count(_ statuses: Set<CaseStatus>) -> Int64 {
            Int64(cases.count { statuses.contains($0.status) })
        }
        let now = try rows(StatisticsQuery(bounds: Self.always), fixture)[
            StatisticsGroup(period: 1)
        ]
        let backlog = Backlog(
            unassigned: count([.new, .escalated]),
            open: count([.assigned, .open]),
            pending: count([.parked, .pending])
        )
        #expect(now?.backlog == backlog && sum.backlog == backlog)
    }

    @Test(arguments: [false, true])
    func sumsEqualTheirQuartersAndNoCountIsNegative(hasMerges: Bool) throws {
        let fixture = try ShardFixture()
        try apply(RandomLog(seed: 4, count: 2_000, hasMerges: hasMerges), to: fixture, seed: 4)
        let first = noon.rawValue / StatisticsKey.quarterMilliseconds
        let last = fixture.store.shardTime.rawValue / StatisticsKey.quarterMilliseconds
        let marks = try fixture.read { try StatisticsMarks(loading: $0.sql) }
        #expect(marks.summedUntil > first + 2 * StatisticsLevel.spanMax)
        let bounds = [0, first + 7, first + 401, last - 3, last + 1]
        let choices: [[StatisticsQuery.Part]] = [
            [], [.queue], [.agent], [.tag], [.team, .channel], [.agent, .tag],
        ]
        for parts in choices {
            var expected = Rows()
            try fixture.read { reader in
                let level: StatisticsLevel = parts.contains(.tag) ? .quartersOfTags : .quarters
                try StatisticsTable(sql: reader.sql).scan(level, 0...last, parts: parts) {
                    var (group, figures) = ($0, $1)
                    #expect(
                        figures.created >= 0 && figures.resolved < 1_000
                            && figures.slaTargets < 1_000
                    )
                    group.period = bounds.count { $0 <= group.period } - 1
                    if !parts.isEmpty { figures.arrivals = [] }
                    expected[group, default: CaseStatistics()].add(figures)
                    return true
                }
            }
            let found = try rows(StatisticsQuery(bounds: bounds, parts: parts), fixture)
                .filter { $0.key.period < bounds.count - 1 && $0.value != CaseStatistics() }
            #expect(found == expected.filter { $0.value != CaseStatistics() }, "\(parts)")
            #expect(!found.isEmpty, "\(parts)")
        }
    }

    @Test func aChangeReachesSummedRowsWhichNeverExpire() throws {
        let fixture = try ShardFixture()
        let id = try fixture.succeed(People.mail, newCase(tags: ["lamp"])).id
        let resolve = CaseAction.resolve(note: "", message: "Change the fuse.")
        try fixture.succeed(People.anna, resolve, on: id)
        fixture.log.now = noon + .days(40)
        try fixture.succeed(People.anna, .addTag("fuse"), on: id)
        #expect(try total(fixture, tag: "fuse").resolved == 1)
        try fixture.succeed(People.anna, .reopen(reason: ""), on: id)
        #expect(try total(fixture).resolved == 0 && total(fixture, tag: "lamp").resolved == 0)
        try fixture.succeed(People.anna, resolve, on: id)

        fixture.log.now = noon + .days(1_200)
        try fixture.apply(.beginNight(epoch: firstEpoch, night: 1, boundary: fixture.log.now))
        try fixture.reopen()
        let kept = try total(fixture)
        #expect(kept.created == 1 && kept.resolved == 1 && kept.replies == 2)
        let query = CountedQuery(count: .resolved, bounds: [0, Self.quarter(fixture.log.now)])
        #expect(try lines(query, fixture).map(\.id) == [id])
    }

    /// Three years have over 100,000 quarters.
    @Test func threeYearsAreReadFromFewSums() {
        let start = Self.quarter(noon) + 3
        let quarters = start..<(start + 1_096 * StatisticsLevel.day)
        let pieces = StatisticsLevel.cover(quarters, [], summedUntil: quarters.upperBound + 500)
        let rows = pieces.map { Int64($0.quarters.count) / $0.level.span }
        #expect(rows.reduce(0, +) < 150)
    }

    private static func quarter(_ time: Timestamp) -> Int64 {
        time.rawValue / StatisticsKey.quarterMilliseconds
    }

    /// Reads all pages of a list.
    private func lines(_ first: CountedQuery, _ fixture: ShardFixture) throws -> [CountedFact] {
        var (query, all) = (first, [CountedFact]())
        while true {
            let page = try fixture.read { [query] in try $0.counted(query) }
            all += page
            guard page.count == query.limit, let last = page.last else { return all }
            query.after = last.sortKey
        }
    }

    /// The log has transfers, spam, the trash, erasures, nights and changes of tags.
    @Test(arguments: [false, true])
    func eachCountEqualsTheLengthOfItsList(hasMerges: Bool) throws {
        let fixture = try ShardFixture()
        let log = RandomLog(seed: 5, count: 2_000, hasChats: !hasMerges, hasMerges: hasMerges)
        try apply(log, to: fixture, seed: 5)
        let (first, last) = (Self.quarter(noon), Self.quarter(fixture.store.shardTime) + 1)
        let third = (last - first) / 3
        let bounds: [Int64] = [first, first + third, first + 2 * third, last]
        var listed = Set<ReportCount>()
        for parts: [StatisticsQuery.Part] in [[], [.queue, .channel], [.agent], [.tag]] {
            let found = try rows(StatisticsQuery(bounds: bounds, parts: parts), fixture)
            let filters = Set(
                found.keys.map { (group: StatisticsGroup) -> StatisticsGroup in
                    var filter = group
                    filter.period = 0
                    return filter
                }
            )
            for filter in filters {
                var backlog = Backlog()
                for period in 0..<3 {
                    var group = filter
                    group.period = period
                    var figures = found[group] ?? CaseStatistics()
                    backlog.add(figures.backlog)
                    figures.backlog = backlog
                    for count in ReportCount.allCases {
                        let time = [bounds[period], bounds[period + 1]]
                        let query = CountedQuery(
                            count: count,
                            bounds: time,
                            filter: filter,
                            limit: 7
                        )
                        let keys = try lines(query, fixture).map(\.sortKey)
                        #expect(UInt64(keys.count) == figures[count], "\(count) of \(group)")
                        #expect(Set(keys).count == keys.count, "\(count) of \(group)")
                        if !keys.isEmpty { listed.insert(count) }
                    }
                }
            }
        }
        #expect(listed.isSuperset(of: [.created, .resolved, .replies, .unassigned, .open]))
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
