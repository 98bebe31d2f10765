import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests the timer that keeps a case from staying with the built-in AI agent.
@Suite(.short) struct AssistantTurnTests {
    private static let limit = TimeSpan.seconds(3)
    private static let article = ArticleReference(slug: "fuse", title: "Change a fuse", version: 1)

    private var now = Fixture.now
    private var record: CaseRecord
    private var events: [CaseEvent] = []

    private let assistant = Actor(
        id: .assistant,
        role: .aiAgent,
        queues: [Fixture.queue.id],
        sendsIn: [Fixture.queue.id]
    )

    private var dueAt: Timestamp? { record.timers.first { $0.kind == .assistant }?.at }

    init() throws {
        var new = Fixture.newCase()
        new.requester = Requester(identity: UserID("visitor:1"), email: "ann@example.com")
        (new.channel, new.chatWidget, new.assistantLimit) = (.chat, "shop", Self.limit)
        record = try Fixture.result(nil, .create(new), by: .thirdParty).get().record
    }

    private func result(
        _ action: CaseAction,
        by actor: Actor,
        _ change: (inout CaseCommand) -> Void = { _ in }
    ) -> Result<CaseStep, CaseRefusal> {
        var command = Fixture.command(action, by: actor)
        command.target = record.id
        command.mail = MailContext(domain: "example.com", incarnation: 1)
        change(&command)
        return CaseMachine.step(record, command, at: now)
    }

    private mutating func act(
        _ action: CaseAction,
        by actor: Actor,
        _ change: (inout CaseCommand) -> Void = { _ in }
    ) throws {
        let step = try result(action, by: actor, change).get()
        (record, events) = (step.record, step.events)
    }

    private mutating func answer(_ use: ArticleUse? = ArticleUse(offered: [article])) throws {
        try act(.reply(CaseMessage(text: "Change the fuse.")), by: assistant) {
            $0.articles = use
        }
    }

    private mutating func ask() throws {
        now = now + .seconds(1)
        var visitor = Actor(id: record.requester.identity, role: .requester)
        (visitor.onlyCase, visitor.isVisitor) = (record.id, true)
        try act(.reply(CaseMessage(text: "Which fuse?")), by: visitor)
    }

    @Test mutating func aChatOnWhichALateAIAgentSaidNothingIsNew() throws {
        #expect(record.status == .open && record.assignee == .assistant && record.awaitsAssistant)
        // More lines do not postpone the deadline.
        try ask()
        #expect(dueAt == Fixture.now + Self.limit)
        let system = Fixture.Who.system.actor
        #expect(result(.noReply, by: system).refusal == .notDue(dueAt: Fixture.now + Self.limit))
        now = Fixture.now + Self.limit
        try act(.noReply, by: system)
        #expect(record.status == .new && record.assignee == nil && record.ringsUntil != nil)
        #expect(dueAt == nil && !record.isUnanswered && record.waitsSince == Fixture.now)
    }

    @Test mutating func aChatRingsIfTheAIAgentIsLateWithItsSecondLine() throws {
        try answer(nil)
        try ask()
        #expect(dueAt == now + Self.limit && record.awaitsAssistant && !record.hasAIAnswer)
        now = now + Self.limit
        try act(.noReply, by: Fixture.Who.system.actor)
        #expect(record.status == .escalated && record.escalation?.cause == .timeout)
        #expect(record.escalation?.target == .queue(record.queue) && record.ringsUntil != nil)
    }

    @Test mutating func aSecondAnswerToOneVersionIsRefused() throws {
        let version = record.version
        try answer()
        let again = result(.reply(CaseMessage(text: "Change the fuse.")), by: assistant) {
            $0.expectedVersion = version
        }
        #expect(again.refusal == .staleVersion(current: record.version))
    }

    @Test mutating func anOfferStopsNoClockAndSilenceEscalates() throws {
        try answer()
        #expect(!record.awaitsAssistant && !record.isAnswered && record.stage == .pending)
        #expect(record.waitsSince == Fixture.now && record.workedOnSince == Fixture.now)
        now = now + .seconds(120)
        #expect(dueAt == now)
        try act(.noReply, by: Fixture.Who.system.actor)
        #expect(record.status == .escalated && record.escalation?.cause == .noReply)
        #expect(record.queuedAt == Fixture.now && !record.isUnanswered)
    }

    @Test mutating func aChatThatBecomesUrgentIsDueAtOnce() throws {
        try answer()
        try act(.update(FieldUpdate(priority: .urgent)), by: Fixture.Who.supervisor.actor)
        #expect(dueAt == now)
        try act(.noReply, by: Fixture.Who.system.actor)
        #expect(record.escalation?.cause == .urgent)
    }

    @Test mutating func anEscalationAsUrgentSetsThatPriority() throws {
        let escalate = CaseAction.escalate(reason: "", target: .queue(record.queue), summary: "")
        try act(escalate, by: assistant) { $0.handOver = .urgent }
        #expect(record.status == .escalated && record.priority == .urgent)
    }

    @Test mutating func anUnseenAnswerIsNotEmailed() throws {
        try answer()
        now = try #require(record.chat?.emailAt)
        let mail = record.mailContext(for: .emailReplies, incarnation: 1)
        try act(.emailReplies, by: Fixture.Who.system.actor) { $0.mail = mail }
        #expect(events.allSatisfy { $0.outgoingMail == nil } && dueAt != nil)
    }
}
