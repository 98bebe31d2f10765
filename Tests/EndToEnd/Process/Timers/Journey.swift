import CaseClient
import Primitives
import ProcessSupport
import Testing

/// Simulates several days on a three-node cluster by moving the nodes' clock forward in jumps.
final class Journey {
    let agent: CaseClient
    let reader: CaseClient
    private let admin: CaseClient
    /// One client per node, pinned to that node.
    private let each: [CaseClient]
    private let clock: FakeClock
    private var jumps = 0
    private var nightsSeen = 0
    private var latestClose = TimeSpan(milliseconds: 0)
    private var latestArchive = TimeSpan(milliseconds: 0)

    /// Creates the clients and switches the cluster to a time zone with daylight saving time. All
    /// other settings keep their defaults.
    init(_ nodes: LocalCluster, _ clock: FakeClock) async throws {
        self.clock = clock
        each = try nodes.ids.map { try nodes.admin([$0]) }
        admin = try nodes.admin()
        _ = try await admin.cluster.setSetting("time-zone", to: CalendarTests.zone)
        agent = try await nodes.enrol("anna", .agent)
        reader = try await nodes.enrol("sven", .supervisor)
    }

    /// A summary for the test's log.
    var report: String {
        """
        \(jumps) jumps, \(nightsSeen) nights; closed at most \(latestClose.milliseconds) ms after \
        the seven days, archived at most \(latestArchive.milliseconds) ms after the night began
        """
    }

    /// Advances the clock to each nightly job before `end` and checks that the job runs. Does
    /// nothing if the test moves the clock in steps of a day or more.
    func nights(before end: Timestamp) async throws {
        guard CalendarTests.stepHours < 24 else { return }
        for night in CalendarTests.nights where night > clock.now && night < end {
            try await self.night(night)
        }
    }

    /// Checks that the nightly job starts at `begin` and archives exactly these cases.
    func night(_ begin: Timestamp, archives batches: [ResolvedCases] = []) async throws {
        try await travel(to: begin)
        // Check that the job does not start early. On a busy machine, `begin` may already have
        // passed, which skips this check.
        var last = try await admin.cluster.listArchiveRuns(pageSize: 1).runs.first
        while clock.now < begin {
            #expect(last?.boundaryMs ?? 0 < begin.rawValue, "a night began early")
            for found in try await batches.first?.now(reader) ?? [] where clock.now < begin {
                #expect(found.status == .closed, "\(found.id) was archived before its night")
            }
            last = try await admin.cluster.listArchiveRuns(pageSize: 1).runs.first
        }
        while last?.boundaryMs ?? 0 < begin.rawValue || last?.finished != true {
            last = try await admin.cluster.listArchiveRuns(pageSize: 1).runs.first
        }
        #expect(last?.boundaryMs == begin.rawValue, "a night began at another time")
        nightsSeen += 1
        for batch in batches {
            for found in try await batch.now(reader) {
                #expect(found.status == .archived, "\(found.id) waits for another night")
                let late = TimeSpan(milliseconds: found.archivedAtMs - begin.rawValue)
                #expect(late.milliseconds >= 0, "\(found.id): \(late)")
                latestArchive = max(latestArchive, late)
            }
        }
    }

    /// Advances to the end of the seven-day reopen window and checks that the cases close on time.
    func due(_ batch: ResolvedCases) async throws {
        try await travel(to: batch.firstDue)
        // Cases may become due while they are being read, so only check that none closed before its
        // due time.
        for found in try await batch.now(reader) where found.status != .resolved {
            let before = try #require(batch.records[found.id])
            #expect(found.closedAtMs >= before.nextTimerAtMs, "\(found.id) was closed early")
        }
        var found: [Case] = []
        repeat {
            found = try await batch.now(reader)
        } while found.contains { $0.status == .resolved }
        for found in found {
            let before = try #require(batch.records[found.id])
            #expect(found.status == .closed)
            let late = TimeSpan(milliseconds: found.closedAtMs - before.nextTimerAtMs)
            #expect(late.milliseconds >= 0, "\(found.id): \(late)")
            latestClose = max(latestClose, late)
        }
    }

    /// Advances the clock to shortly before `instant`, unless that time has passed. After each
    /// jump, waits until all three nodes accept the new time.
    func travel(to instant: Timestamp) async throws {
        let end = Timestamp(rawValue: instant.rawValue - CalendarTests.lead.milliseconds)
        let step = TimeSpan(milliseconds: CalendarTests.stepHours * 3_600_000)
        while clock.now < end {
            let next = min(end, clock.now + step)
            try clock.jump(to: next)
            jumps += 1
            for node in each {
                while try await time(at: node) < next {}
            }
        }
    }

    private func time(at node: CaseClient) async throws -> Timestamp {
        Timestamp(rawValue: try await node.cluster.status().groups.map(\.timeMs).max() ?? 0)
    }
}
