import CaseClient
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Goal: with default settings, a case closes after exactly seven days of cluster time and is
/// archived the following night. The test spans nine days, including the start of daylight saving
/// time.
/// Method: run three nodes under libfaketime, and jump their clocks to shortly before each expected
/// event.
@Suite(.long, .timeLimit(.minutes(10)))
struct CalendarTests {
    /// The furthest that the test moves the clocks in one jump, in hours. The default jumps over
    /// nights that the test does not check. Set it to 12 to run the nightly job for every night.
    static let stepHours = Int64(TestSize.number("CASECLUSTER_CLOCK_STEP_HOURS", else: 24 * 7))
    static let casesOfABatch = 16
    /// The test moves the clocks to this long before an expected event. Nodes need two seconds to
    /// accept the jump. The remaining time is for checking that the event did not happen early.
    static let lead = TimeSpan(milliseconds: 4_000)
    static let zone = "Europe/Stockholm"

    /// Saturday 2026-03-21 09:00 UTC. In Stockholm, daylight saving time begins on 29 March, so
    /// 02:00 does not exist that night.
    static let begin = Timestamp(millisecondsSince1970: 1_774_083_600_000)
    /// The start times of the nightly jobs from 22 March on. Local 02:00 is 01:00 UTC at first. On
    /// the 29th, the job starts when the clocks jump from 02:00 to 03:00. After that it starts at
    /// 00:00 UTC.
    static let nights = (0..<10).map { day in
        begin + TimeSpan(milliseconds: (16 + day * 24 - (day > 7 ? 1 : 0)) * 3_600_000)
    }

    @Test func timersRunForNineDaysAcrossADaylightSavingChange() async throws {
        let clock = try FakeClock(startingAt: Self.begin)
        let nodes = try await LocalCluster(["--shards", "4"]) { _ in try clock.environment() }
        let journey = try await Journey(nodes, clock)
        let first = try await ResolvedCases.make(Self.casesOfABatch, journey.agent)
        // These cases will be due to close in the night when daylight saving time begins, just
        // after that night's archiving job has started.
        try await journey.night(Self.nights[0])
        let late = try await ResolvedCases.make(Self.casesOfABatch, journey.agent)
        // Resolve these cases at 16:00 local time. They are due to close seven days later at 17:00,
        // because daylight saving time begins in between.
        try await journey.travel(to: Self.begin + TimeSpan(milliseconds: 30 * 3_600_000))
        let second = try await ResolvedCases.make(Self.casesOfABatch, journey.agent)
        for batch in [first, late, second] {
            for record in batch.records.values {
                #expect(record.nextTimerAtMs == record.resolvedAtMs + 7 * 24 * 3_600_000)
            }
        }
        try await journey.nights(before: first.firstDue)
        try await journey.due(first)
        for found in try await late.now(journey.reader) + second.now(journey.reader) {
            #expect(found.status == .resolved, "\(found.id) was closed with others")
        }
        try await journey.night(Self.nights[7], archives: [first])
        try await journey.due(late)
        try await journey.due(second)
        try await journey.night(Self.nights[8], archives: [late, second])
        try await journey.night(Self.nights[9])
        for batch in [first, late, second] {
            for found in try await batch.now(journey.reader) {
                let before = try #require(batch.records[found.id])
                #expect(found.version == before.version + 2, "closed once and archived once")
            }
        }
        try await nodes.expectEqualReplicas()
        print("nine days in jumps of at most \(Self.stepHours) h:", journey.report)
        try await nodes.stopAll()
    }
}
