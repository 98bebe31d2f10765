import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests questions that get no reply. The queue is open from 08:00 to 17:00, Monday to Friday,
/// except for one Tuesday holiday.
@Suite(.short) struct NoReplyTests {
    private static let mail = MailContext(domain: "example.com", incarnation: 1)
    /// A Thursday, at three in the afternoon: day 20,790 since 1970.
    private static let thursday = Timestamp(rawValue: 20_790 * 86_400_000 + 15 * 3_600_000)
    private static let hours = OpeningHours(
        week: (0..<7).map { .init($0 < 5 ? [OpeningHours.Opening(from: 480, to: 1_020)] : []) },
        holidays: [20_795]
    )

    private var now = thursday
    private var record: CaseRecord?
    private var events: [CaseEvent] = []
    private var rule = NoReplyRule(remindsAfter: .days(3))

    private mutating func act(
        _ action: CaseAction,
        by who: Fixture.Who,
        at time: Timestamp? = nil
    ) throws {
        now = time ?? now
        var command = Fixture.command(action, by: who)
        command.reopenWindow = .days(5)
        command.mail = Self.mail
        command.actor.sendsIn = command.actor.queues
        let service = QueueService(hours: Self.hours, noReply: rule)
        let facts = ShardContext(service: [Fixture.queue.id: service])
        let step = try CaseMachine.step(record, command, at: now, facts: facts, newID: Fixture.id)
            .get()
        (record, events) = (step.record, step.events)
    }

    private mutating func ask() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try act(.requestInfo(question: "Which lamp?"), by: .assignee)
        #expect(record?.timers.isEmpty == true, "nobody has read the question yet")
    }

    private mutating func arrive() throws {
        let question = events.firstIndex { $0.outgoingMail != nil } ?? 0
        let entry = (record?.entryCount ?? 0) - UInt64(events.count - question - 1)
        try act(.delivered(Fixture.report(entry: entry)), by: .system)
    }

    private func due(_ kind: CaseTimer.Kind) -> Timestamp? {
        record?.timers.first { $0.kind == kind }?.at
    }

    @Test mutating func silentCustomerIsRemindedOnceThenTheCaseReopens() throws {
        try ask()
        try arrive()
        // The reminder is due after three working days (Friday, Monday, Wednesday). The wait ends
        // four working days later, after another weekend.
        let (reminder, end) = (now + .days(6), now + .days(12))
        #expect(due(.remind) == reminder && due(.noReply) == end)
        #expect(throws: CaseRefusal.notDue(dueAt: reminder)) {
            try act(.remind, by: .system, at: reminder + TimeSpan(milliseconds: -1))
        }
        rule.reminder = "Are you there?"
        let version = record?.changeVersion
        try act(.remind, by: .system, at: reminder)
        #expect(events.first?.outgoingMail?.text == "Are you there?")
        #expect(record?.changeVersion == version && record?.status == .pending)
        // Sending the reminder does not extend the customer's time to reply, and no second reminder
        // is scheduled.
        #expect(due(.remind) == nil && due(.noReply) == end)
        try act(.delivered(Fixture.report(isAwaited: false)), by: .system)
        #expect(due(.noReply) == end)
        try act(.noReply, by: .system, at: end)
        #expect(record?.status == .open && record?.assignee == Fixture.Who.assignee.actor.id)
        #expect(record?.isUnanswered == true)
        #expect(record?.waitsSince == nil)
    }

    @Test mutating func silenceNeverResolvesACase() throws {
        rule = NoReplyRule(remindsAfter: nil, endsAfter: .days(1))
        try ask()
        try arrive()
        #expect(due(.remind) == nil && due(.noReply) == now + .days(1))
        try act(.noReply, by: .system, at: due(.noReply))
        #expect(record?.status == .open && events.allSatisfy { $0.outgoingMail == nil })
    }

    @Test(arguments: [
        CaseAction.reply(CaseMessage(text: "Restart it.")), .requestInfo(question: "Better?"),
    ])
    mutating func silenceAfterAnAIAgentsAnswerEscalates(answer: CaseAction) throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .ai)
        #expect(due(.assistant) == now + CaseLimits.assistantNoReplyTimeout)
        try act(answer, by: .ai)
        let end = try #require(due(.assistant))
        #expect(
            end == now + CaseLimits.assistantNoReplyTimeout && record?.waitsSince == Self.thursday
        )
        // Its next message gains it no time.
        try act(.reply(CaseMessage(text: "Hello?")), by: .ai, at: now + .seconds(60))
        #expect(due(.assistant) == end)
        try act(.noReply, by: .system, at: end)
        #expect(record?.status == .escalated && record?.assignee == nil)
        #expect(record?.escalation?.target == .queue(Fixture.queue.id))
    }

    @Test mutating func nobodyIsRemindedUntilRemindersAreSwitchedOn() throws {
        rule = NoReplyRule()
        try ask()
        try arrive()
        #expect(due(.remind) == nil && due(.noReply) != nil)
    }

    @Test mutating func aFurtherReplyRestartsTheWait() throws {
        rule = NoReplyRule(endsAfter: .seconds(7_200))
        try ask()
        try arrive()
        // The agent's comment restarts the two-hour timeout on Thursday at 16:00. Only one working
        // hour is left that day, so the timeout ends on Friday.
        try act(.reply(CaseMessage(text: "The red one?")), by: .assignee, at: now + .seconds(3_600))
        try arrive()
        #expect(due(.noReply) == Self.thursday + .seconds(18 * 3_600))
        try act(.noReply, by: .system, at: due(.noReply))
        #expect(record?.status == .open)
    }

    /// A case that is parked without an end time, or waits for an external party, eventually
    /// reopens.
    @Test mutating func caseParkedWithoutAnEndTimeEventuallyReopens() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        for action in [
            CaseAction.park(reason: "stock", until: nil),
            .waitOnThirdParty(party: "help@carrier.example", reason: "parcel"),
        ] {
            try act(action, by: .assignee)
            let back = try #require(due(.noReply))
            #expect(record?.timers.map(\.kind) == [.noReply] && back > now + .days(7))
            #expect(throws: CaseRefusal.self) { try act(.resume, by: .system, at: back) }
            try act(.noReply, by: .system, at: back)
            #expect(record?.status == .open)
        }
    }
}
