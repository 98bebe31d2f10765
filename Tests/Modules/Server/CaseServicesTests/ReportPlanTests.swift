import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RaftCore
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseServices

/// Tests reports on a real store, in a zone whose clocks go from UTC+1 to UTC+2 on Sunday 2026-03-29.
@Suite(.short) final class ReportPlanTests {
    private let directory: TemporaryDirectory
    private let store: ShardStore
    private let zone: ZoneRules
    private let now = utc("2026-04-20", hour: 12)

    private static func utc(_ date: String, hour: Int64) -> Timestamp {
        let seconds = (CivilDay(date: date)?.localSeconds ?? 0) + hour * 3_600
        return Timestamp(millisecondsSince1970: seconds * 1_000)
    }

    /// Three cases come at 23:00 UTC: on a local Saturday at 00:00, a Monday at 01:00, and a
    /// Wednesday at 01:00. The first, which is alone in its queue, is closed in April.
    init() throws {
        zone = try #require(ZoneFiles.rules(named: "Europe/Stockholm"))
        directory = try TemporaryDirectory()
        store = try ShardStore(
            at: StoreLocation(directory: directory.path, name: "shard"),
            shard: ShardID(0)
        )
        var ids: [CaseID?] = []
        for (date, queue) in [
            ("2026-03-27", "billing"), ("2026-03-29", "mail"), ("2026-03-31", "mail"),
        ] {
            let new = NewCase(
                title: "Lamp",
                requester: Requester(identity: UserID("kim")),
                channel: .email,
                firstMessage: CaseMessage(text: "It is dark."),
                queue: QueueRef(id: QueueID(queue), team: TeamID("default")),
                tags: [queue]
            )
            try act(.create(new), on: nil, at: Self.utc(date, hour: 23))
            ids.append(store.lastCaseID)
        }
        try act(.close(notes: "Done."), on: ids[0], at: Self.utc("2026-04-15", hour: 9))
    }

    private func apply(_ command: ShardCommand, at: Timestamp) throws {
        let payload = StampedShardCommand(at: at, command: command).encodedBytes
        _ = try store.apply([
            LogEntry(term: Term(1), index: store.appliedIndex.next, payload: payload)
        ]
        )
    }

    private func act(_ action: CaseAction, on id: CaseID?, at: Timestamp) throws {
        let sam = Actor(id: UserID("sam"), role: .supervisor)
        let salt = [UInt8](repeating: 7, count: CaseLimits.saltBytes)
        let scope = IdempotencyScope(
            user: sam.id,
            method: "/m",
            key: "\(at)",
            requestHash: .zero
        )
        try apply(
            .onCase(CaseCommand(actor: sam, target: id, action: action, salt: salt), scope),
            at: at
        )
    }

    /// The query and its result are encoded, as between nodes.
    private func report(
        _ first: String,
        _ last: String,
        _ change: (inout ReportRequest) -> Void = { _ in }
    ) throws -> CaseReport {
        var request = ReportRequest.with { ($0.firstDay, $0.lastDay) = (first, last) }
        change(&request)
        let plan = try ReportPlan(request, zone: zone, now: now)
        let bytes = try store.read { shard throws(StoreError) in
            Result { try ForwardedQuery(plan.query.question).read(shard) }
        }.get()
        return try plan.report(from: [ReadReport.answer(in: bytes)])
    }

    @Test func seriesAndBusiestHoursFollowTheLocalClock() throws {
        let months = try report("2026-03-10", "2026-04-20") { $0.interval = .month }
        #expect(months.series.map(\.day) == ["2026-03-10", "2026-04-01"])
        #expect(months.series.map(\.created) == [2, 1] && months.total.created == 3)
        let hours = months.busiestHours.indices.filter { months.busiestHours[$0] == 1 }
        #expect(hours == [1, 2 * 24 + 1, 5 * 24])
        let weeks = try report("2026-03-28", "2026-04-06") { $0.interval = .week }
        #expect(weeks.series.map(\.day) == ["2026-03-28", "2026-03-30", "2026-04-06"])
        #expect(weeks.series.map(\.created) == [1, 2, 0])
        let short = try report("2026-03-29", "2026-03-29").series.map(\.hour)
        #expect(short == [0, 1] + Array(3...23))
        #expect(
            try report("2026-10-25", "2026-10-25").series.map(\.hour).prefix(5) == [0, 1, 2, 2, 3]
        )
    }

    @Test func aPastBacklogIncludesAQueueThatIsEmptyNow() throws {
        for by in [Dimension.queue, .tag] {
            let march = try report("2026-03-27", "2026-03-31") { $0.groupBy = by }
            #expect(march.series.map(\.unassigned) == [0, 1, 1, 2, 2])
            #expect(march.groups.map { $0.queue + $0.tag } == ["billing", "mail"])
            #expect(march.groups.map(\.unassigned) == [1, 1] && march.now.unassigned == 2)
        }
        let billing = try report("2026-04-14", "2026-04-15") {
            ($0.queue, $0.interval) = ("billing", .day)
        }
        #expect(billing.series.map(\.unassigned) == [1, 0] && billing.total.closed == 1)
    }

    @Test func aSeriesIsBrokenDownBySeveralDimensions() throws {
        let rows = try report("2026-03-10", "2026-04-20") {
            ($0.interval, $0.seriesBy) = (.month, [.queue, .channel, .queue])
        }.groups
        #expect(rows.allSatisfy { $0.channel == .email })
        #expect(
            rows.map { "\($0.day) \($0.queue) \($0.created) \($0.unassigned)" } == [
                "2026-03-10 billing 1 1", "2026-03-10 mail 1 1",
                "2026-04-01 billing 0 0", "2026-04-01 mail 1 2",
            ]
        )
    }

    /// Reads a list one line at a time, and returns each line's local time and queue.
    private func list(
        _ count: ReportCount,
        _ first: String,
        _ last: String,
        _ change: (inout ReportCasesRequest) -> Void = { _ in }
    ) throws -> [String] {
        var request = ReportCasesRequest()
        request.report = .with { ($0.firstDay, $0.lastDay) = (first, last) }
        request.count = count
        request.pageSize = 1
        change(&request)
        let sam = Actor(id: UserID("sam"), role: .supervisor)
        var lines: [String] = []
        while true {
            let plan = try CountedPlan(request, zone: zone, now: now, shardCount: 1)
            let question = ReadCounted(caller: sam, query: plan.query).question
            let bytes = try store.read { shard throws(StoreError) in
                Result { try ForwardedQuery(question).read(shard) }
            }.get()
            let page = plan.page(from: [try ReadCounted.answer(in: bytes)])
            lines += page.cases.map { "\($0.localTime) \($0.queue)" }
            request.pageToken = page.nextPageToken
            guard page.nextPageToken.isEmpty else { continue }
            #expect(page.total == UInt64(lines.count))
            return lines
        }
    }

    @Test func listsFollowTheLocalClock() throws {
        let all = ["2026-04-01 01:00 mail", "2026-03-30 01:00 mail", "2026-03-28 00:00 billing"]
        #expect(try list(.created, "2023-04-20", "2026-04-20") == all)
        #expect(try report("2023-04-20", "2026-04-20").total.created == 3)
        #expect(try list(.created, "2026-03-28", "2026-03-31") == Array(all[1...]))
        let atOne = try list(.created, "2026-03-01", "2026-04-20") { $0.hour = 1 }
        #expect(atOne == Array(all[...1]))
        let onMonday = try list(.created, "2026-03-01", "2026-04-20") { $0.weekday = 1 }
        #expect(onMonday == [all[1]])
        let skipped = try list(.backlog, "2026-03-29", "2026-03-29") { $0.hour = 2 }
        #expect(skipped.isEmpty)
    }

    @Test func aPastBacklogListsTheCasesThatWaitedThen() throws {
        let (first, second) = ("2026-03-28 00:00 billing", "2026-03-30 01:00 mail")
        #expect(try list(.unassigned, "2026-03-01", "2026-03-31") == [second, first])
        #expect(try list(.backlog, "2026-04-15", "2026-04-15").count == 2)
        let tagged = try list(.backlog, "2026-04-14", "2026-04-14") { $0.report.tag = "billing" }
        #expect(tagged == [first])
    }

    @Test func aBadRequestForCasesNamesItsField() {
        let changes: [(String, (inout ReportCasesRequest) -> Void)] = [
            ("count", { $0.count = nil }), ("hour", { $0.hour = 24 }),
            ("weekday", { $0.weekday = 8 }), ("occurrence", { $0.occurrence = 1 }),
            ("page_token", { $0.pageToken = "1.2.3.4.-5" }),
        ]
        for (field, change) in changes {
            let error = #expect(throws: WireError.self) { try self.list(.created, "", "", change) }
            #expect(error?.detail.field == field)
        }
    }

    @Test func aBadRequestNamesItsField() {
        let requests: [(String, ReportRequest)] = [
            ("first_day", .with { $0.firstDay = "2026-02-30" }),
            ("first_day", .with { $0.firstDay = "2026-04-21" }),
            ("last_day", .with { $0.lastDay = "9999-99-99" }), ("days", .with { $0.days = .max }),
            ("interval", .with { ($0.days, $0.interval) = (32, .hour) }),
            ("tag", .with { ($0.tag, $0.groupBy) = ("lamp", .tag) }),
            ("series_by", .with { ($0.groupBy, $0.seriesBy) = (.queue, [.agent]) }),
        ]
        for (field, request) in requests {
            let error = #expect(throws: WireError.self) {
                try ReportPlan(request, zone: zone, now: now)
            }
            #expect(error?.detail.field == field)
        }
    }

    @Test(arguments: ["1970-01-01", "9999-12-31"])
    func theCalendarsEndsGiveEmptyReports(day: String) throws {
        #expect(try report("", day).total.created == 0)
    }
}
