import CaseModel
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Tests the archive run and the compact rows that it writes. Each case closed before the
/// job's cutoff time (`boundary`) is archived exactly once.
@Suite(.short) struct NightTests {
    private let fixture: ShardFixture

    init() throws { fixture = try ShardFixture() }

    private func close(raw: [UInt8] = []) throws -> CaseID {
        let made = try fixture.succeed(People.kim, newCase(raw: raw))
        try fixture.succeed(People.anna, .note("inside"), on: made.id)
        try fixture.succeed(People.anna, .close(notes: "done"), on: made.id)
        return made.id
    }

    private func begin(
        _ night: UInt64,
        _ boundary: Timestamp
    ) throws -> ShardResult {
        try fixture.apply(.beginNight(epoch: firstEpoch, night: night, boundary: boundary))
    }

    private func archive(
        _ night: UInt64,
        _ boundary: Timestamp,
        limit: UInt32 = 100
    ) throws -> ShardResult {
        try fixture.apply(
            .archivePage(epoch: firstEpoch, night: night, boundary: boundary, limit: limit)
        )
    }

    private let done = ShardResult.swept(count: 0, more: false, nextDueAt: nil)

    @Test func onlyArchivedCasesPastTheirRetentionAreErased() throws {
        let live = try fixture.succeed(People.kim, newCase()).id
        let old = try (0..<3).map { _ in try close() }
        let cutoff = noon + .days(1)
        fixture.log.now = cutoff
        let young = try close()
        fixture.log.now = noon + .days(365)
        _ = try begin(1, fixture.log.now)
        _ = try archive(1, fixture.log.now)
        let page = ShardCommand.erasePage(epoch: firstEpoch, closedBefore: cutoff, limit: 2)
        let early = CaseRefusal.invalid(field: "closed_before", reason: "less than a year ago")
        #expect(try fixture.apply(page) == .refused(early))

        fixture.log.now = cutoff + .days(365)
        let next = fixture.log.now + CaseLimits.erasureNoticeTime
        #expect(try fixture.apply(page) == .swept(count: 2, more: true, nextDueAt: next))
        #expect(try fixture.apply(page) == .swept(count: 1, more: false, nextDueAt: next))
        for id in old {
            #expect(try fixture.record(id).isErased)
            #expect(try fixture.verifiedVersions(of: id) != nil)
        }
        #expect(try fixture.record(young).status == .archived)
        #expect(try fixture.record(live).status == .new)
    }

    @Test func nightlyJobAdvancesTimeAndSkipsCasesClosedLater() throws {
        let early = try close()
        let boundary = noon + .seconds(30)
        #expect(try begin(1, boundary) == .swept(count: 0, more: true, nextDueAt: nil))
        #expect(fixture.store.shardTime == boundary)
        // Starting the archive run moved the shard's time forward to the cutoff (`boundary`). A
        // case closed now gets that time, so it is not before the cutoff and this run does not
        // archive it.
        let late = try close()
        #expect(try fixture.record(late).closedAt == boundary)
        #expect(try archive(1, boundary) == .swept(count: 1, more: false, nextDueAt: nil))
        #expect(try fixture.record(early).status == .archived)
        #expect(try fixture.record(late).status == .closed)
        let next = noon + .days(1)
        fixture.log.now = next
        _ = try begin(2, next)
        _ = try archive(2, next)
        #expect(try fixture.record(late).status == .archived)
    }

    @Test func nightlyJobIsIdempotent() throws {
        let ids = try (0..<3).map { _ in try close() }
        let boundary = noon + .seconds(30)
        _ = try begin(1, boundary)
        _ = try archive(1, boundary, limit: 2)
        // Starting the same archive run again does not change its cutoff time (`boundary`).
        let moved = noon + .seconds(90)
        _ = try begin(1, moved)
        #expect(fixture.store.state.nightBoundary == boundary)
        #expect(fixture.store.shardTime == boundary)
        #expect(
            try archive(1, boundary, limit: 2)
                == .swept(count: 1, more: false, nextDueAt: nil)
        )
        for _ in 0..<2 { #expect(try archive(1, boundary) == done) }
        #expect(try ids.map { try fixture.record($0).version } == [4, 4, 4])
        #expect(fixture.store.state.count(.archived) == 3)
    }

    @Test func archivingRequiresAStartedArchiveRun() throws {
        let id = try close()
        let boundary = noon + .seconds(30)
        guard case .refused(.invalid(field: "night", _)) = try archive(1, boundary) else {
            Issue.record("archived without a beginning")
            return
        }
        _ = try begin(2, boundary)
        // Nightly run 2 has begun, so a request for run 1 is reported as done. A request for run 2
        // with the wrong cutoff time is refused.
        #expect(try archive(1, noon) == done)
        guard case .refused = try archive(2, boundary + .seconds(1)) else {
            Issue.record("archived with another boundary")
            return
        }
        #expect(try fixture.record(id).status == .closed)
    }

    @Test func aBoundaryFarAheadIsRefused() throws {
        try fixture.succeed(People.kim, newCase())
        guard case .refused(.invalid(field: "boundary", _)) = try begin(1, noon + .days(2))
        else {
            Issue.record("the shard's time was pushed ahead")
            return
        }
        #expect(fixture.store.shardTime == noon)
        #expect(fixture.store.state.night == 0)
    }

    @Test func anArchivedCaseReadsAsBefore() throws {
        let id = try close(raw: Array("raw mail".utf8))
        let boundary = noon + .seconds(30)
        let before = try history(id)
        _ = try begin(1, boundary)
        _ = try archive(1, boundary)
        let after = try history(id)
        #expect(Array(after.prefix(before.count)) == before)
        #expect(after.count == before.count + 1)
        let counts = try fixture.store.read { reader throws(StoreError) -> [Int64] in
            try ["cases", "archived"].map { table throws(StoreError) in
                let select = try PreparedStatement(reader.db, "SELECT count(*) FROM \(table)")
                defer { select.reset() }
                return try select.step() ? select.integer(0) : -1
            }
        }
        #expect(counts == [0, 1])
        try fixture.store.read { reader throws(StoreError) in
            #expect(
                try reader.original(of: id, entry: 1, includeStaff: false).bytes
                    == Array("raw mail".utf8)
            )
            let shown = try reader.entries(of: id, limit: 100, includeStaff: false)
            #expect(!shown.contains { if case .noteAdded = $0.event { true } else { false } })
            let page = try reader.entries(of: id, after: 1, limit: 2, includeStaff: true)
            #expect(page.map(\.number) == [2, 3])
            let audit = try reader.audit(of: id)
            #expect(audit.map(\.version) == [1, 2, 3, 4])
        }
        #expect(try fixture.verifiedVersions(of: id) == Int(fixture.record(id).version))
    }

    @Test func entriesAddedAfterArchivingAreReadable() throws {
        let id = try close()
        _ = try begin(1, noon + .seconds(30))
        _ = try archive(1, noon + .seconds(30))
        let count = try history(id).count
        let survey = SatisfactionRating(rating: 2, text: "slow")
        try fixture.succeed(People.kim, .rate(survey), on: id)
        #expect(try fixture.record(id).satisfactionRating == survey)
        #expect(try fixture.record(id).status == .archived)
        #expect(try history(id).count == count + 1)
        #expect(try history(id).map(\.number) == Array(1...UInt64(count) + 1))
        try fixture.reopen()
        #expect(try fixture.verifiedVersions(of: id) == Int(fixture.record(id).version))
    }

    @Test func aLongHistoryStaysInItsTables() throws {
        let made = try fixture.succeed(People.kim, newCase())
        let text = String(repeating: "long ", count: 50_000)
        for _ in 0..<18 { try fixture.succeed(People.boss, .note(text), on: made.id) }
        try fixture.succeed(People.boss, .close(notes: "done"), on: made.id)
        _ = try begin(1, noon + .seconds(30))
        let before = try fixture.record(made.id).entryCount
        _ = try archive(1, noon + .seconds(30))
        #expect(try fixture.record(made.id).status == .archived)
        var seen: UInt64 = 0
        while let last = try history(made.id, after: seen).last { seen = last.number }
        #expect(seen == before + 1)
        #expect(try fixture.verifiedVersions(of: made.id) == Int(fixture.record(made.id).version))
    }

    private func history(
        _ id: CaseID,
        after: UInt64 = 0
    ) throws -> [HistoryEntry] {
        try fixture.read { try $0.entries(of: id, after: after, limit: 1_000, includeStaff: true) }
    }

}
