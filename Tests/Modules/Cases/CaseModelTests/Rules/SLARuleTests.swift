import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests SLA deadlines and when a case counts as late.
@Suite(.short) struct SLARuleTests {
    private static let service = QueueService(levels: [
        ServiceLevel(.firstResponse, within: .seconds(1_000)),
        ServiceLevel(.firstResponse, .urgent, within: .seconds(100)),
        ServiceLevel(.nextResponse, within: .seconds(2_000)),
        ServiceLevel(.resolution, within: .seconds(5_000)),
        ServiceLevel(.resolution, .high, within: .seconds(3_000)),
    ])

    private var now = Fixture.now
    private var record: CaseRecord?

    /// Advances the clock by `seconds`, then performs the action.
    private mutating func act(
        _ action: CaseAction,
        by who: Fixture.Who,
        after seconds: Int64 = 10
    ) throws {
        now = now + .seconds(seconds)
        let result = CaseMachine.step(
            record,
            Fixture.command(action, by: who),
            at: now,
            facts: ShardContext(service: [Fixture.queue.id: Self.service]),
            newID: Fixture.id
        )
        record = try result.get().record
    }

    /// Returns the seconds left until the goal's deadline, or nil if there is no deadline.
    private func left(_ goal: ServiceGoal) -> Int64? {
        record?.slaDueAt(goal).map { ($0 - now).milliseconds / 1_000 }
    }

    @Test mutating func clocksRunWhileTheCustomerWaits() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        #expect(left(.answer) == 1_000 && left(.solution) == 5_000)
        // The customer's second message does not postpone the deadline for the staff reply.
        try act(.reply(CaseMessage(text: "Hello?")), by: .requester)
        #expect(left(.answer) == 990)
        try act(.assignToMe, by: .assignee)
        try act(.update(FieldUpdate(priority: .urgent)), by: .assignee)
        #expect(left(.answer) == 70)
        try act(.reply(CaseMessage(text: "We look.")), by: .assignee)
        #expect(left(.answer) == nil && left(.solution) == 4_960)
        // The solution clock pauses while the case waits for the customer.
        try act(.requestInfo(question: "Which lamp?"), by: .assignee)
        #expect(left(.solution) == nil)
        try act(.reply(CaseMessage(text: "The red one.")), by: .requester, after: 9_000)
        #expect(left(.answer) == 2_000 && left(.solution) == 4_950)
        try act(.resolve(note: "fuse", message: "A new fuse."), by: .assignee)
        #expect(left(.answer) == nil && left(.solution) == nil)
        try act(.rejectSolution(reason: ""), by: .requester, after: 70)
        #expect(left(.answer) == 2_000 && left(.solution) == 4_940)
        try act(.close(notes: "done"), by: .assignee)
        #expect(record?.timers.isEmpty == true)
    }

    @Test mutating func deadlineIsMarkedNearThenLateAndNeverEarly() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        for (time, isLate) in [(Int64(800), false), (200, true)] {
            #expect(throws: CaseRefusal.self) {
                try act(.sla(.answer), by: .system, after: time - 1)
            }
            let version = record?.changeVersion
            try act(.sla(.answer), by: .system, after: 1)
            #expect(record?.clock(.answer)?.stage == (isLate ? .late : .near))
            // Marking a deadline as near or missed leaves `changeVersion` unchanged, so agents'
            // commands get no version conflict.
            #expect(record?.changeVersion == version)
        }
        #expect(throws: CaseRefusal.self) {
            try act(.sla(.answer), by: .system, after: 9_000)
        }
    }

    @Test mutating func aNewPriorityDoesNotCountTheTimeThatTheCustomerTook() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try act(.requestInfo(question: "Which lamp?"), by: .assignee)
        try act(.reply(CaseMessage(text: "The red one.")), by: .requester, after: 9_000)
        try act(.update(FieldUpdate(priority: .high)), by: .assignee)
        // Staff have had the case for three steps of ten seconds.
        #expect(left(.solution) == Int64(3_000 - 30))
    }

    /// A deadline that was marked `near` or `late` keeps that mark when its timer is paused. It
    /// never gets the same mark twice.
    @Test mutating func pausingKeepsNearAndLateMarks() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try act(.sla(.solution), by: .system, after: 3_990)
        for (worked, stage) in [(Int64(500), ServiceClock.Stage.near), (1_000, .late)] {
            if stage == .late { try act(.sla(.solution), by: .system, after: 500) }
            try act(.requestInfo(question: "Which one?"), by: .assignee, after: worked)
            #expect(left(.solution) == nil && record?.timers.map(\.kind) == [.noReply])
            try act(.reply(CaseMessage(text: "That one.")), by: .requester, after: 90_000)
            #expect(record?.solutionClock?.stage == stage)
            #expect(record?.timers.contains { $0.kind == .solution } == (stage == .near))
        }
    }

    /// If the deadline has already passed, the case skips the `near` mark and is marked `late`.
    @Test mutating func missedDeadlineSkipsTheNearMark() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try act(.requestInfo(question: "Which one?"), by: .assignee, after: 6_000)
        try act(.reply(CaseMessage(text: "That one.")), by: .requester)
        try act(.sla(.solution), by: .system, after: 0)
        #expect(record?.solutionClock?.stage == .late)
    }

    /// The statistics count each deadline once: when it is met, or when it is marked as late.
    @Test mutating func statisticsCountEachDeadlineOnce() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        var (counts, sum): ([[UInt64]], CaseStatistics) = ([], CaseStatistics())
        for (action, who, seconds) in [
            (CaseAction.sla(.answer), Fixture.Who.system, Int64(800)),
            (.sla(.answer), .system, 200), (.requestInfo(question: "Which?"), .assignee, 10),
            (.reply(CaseMessage(text: "That.")), .requester, 10),
            (.resolve(note: "fuse", message: "A fuse."), .assignee, 10),
            (.rejectSolution(reason: "No."), .requester, 10),
            (.close(notes: "spam"), .assignee, 10),
        ] {
            let before = record
            now = now + .seconds(seconds)
            let command = Fixture.command(action, by: who)
            let facts = ShardContext(service: [Fixture.queue.id: Self.service])
            let step = try CaseMachine.step(before, command, at: now, facts: facts).get()
            record = step.record
            for more in step.statistics(after: before).values { sum.add(more) }
            counts.append([sum.slaTargets, sum.slaMet])
        }
        // Each pair is [targets counted, targets met] after one action above. The second action
        // marks the first response as missed. `resolve` meets two targets: the next response
        // and the resolution. The rejection withdraws the resolution, and `close` is a new one.
        #expect(counts == [[0, 0], [1, 0], [1, 0], [1, 0], [3, 2], [2, 1], [3, 2]])
    }

    /// The statistics record which deadlines were met, and by whom.
    @Test mutating func statisticsCountMetDeadlines() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        for (time, inTime) in [(Int64(10), UInt64(1)), (3_000, 0)] {
            try act(.reply(CaseMessage(text: "And?")), by: .requester)
            let before = record
            now = now + .seconds(time)
            let command = Fixture.command(.reply(CaseMessage(text: "Soon.")), by: .assignee)
            let facts = ShardContext(service: [Fixture.queue.id: Self.service])
            let step = try CaseMachine.step(before, command, at: now, facts: facts).get()
            record = step.record
            let statistics = step.statistics(after: before).filter { $0.value.slaTargets > 0 }
            #expect(
                statistics.values.map(\.slaTargets) == [1]
                    && statistics.values.map(\.slaMet) == [inTime]
            )
            #expect(statistics.keys.first?.agent == command.actor.id)
        }
    }

    @Test func openingTimeSkipsNightsAndHolidays() {
        // 1970-01-01 was a Thursday. The time zone is UTC+2 at first and UTC+1 from Saturday on.
        let hours = OpeningHours(
            week: [OpeningHours.Day](
                repeating: .init([.init(from: 480, to: 720), .init(from: 780, to: 1_020)]),
                count: 5
            ) + [.init(), .init()],
            holidays: [1],
            offsets: [
                .init(from: .zero, ahead: .seconds(7_200)),
                .init(from: .zero + .days(2), ahead: .seconds(3_600)),
            ]
        )
        func at(_ day: Int64, _ hour: Int64) -> Timestamp {
            .zero + .seconds((day * 24 + hour) * 3_600)
        }
        // Counting starts on Thursday at 09:00 UTC. It skips the lunch break, the Friday holiday
        // and the weekend.
        #expect(hours.adding(.seconds(3_600), to: at(0, 9)) == at(0, 10))
        #expect(hours.adding(.seconds(3 * 3_600), to: at(0, 9)) == at(0, 13))
        #expect(hours.adding(.seconds(6 * 3_600), to: at(0, 9)) == at(4, 8))
        #expect(hours.time(from: at(0, 9), to: at(4, 8)) == .seconds(6 * 3_600))
        #expect(hours.time(from: at(1, 0), to: at(4, 7)) == .seconds(0))
    }
}
