import CaseModel
import Primitives
import TestTraits
import Testing

@Suite(.short) struct SpamTests {
    private static let flagged = Spam(reason: .trigger, source: "Spam filter")
    private static let facts = ShardContext(service: [
        Fixture.queue.id: QueueService(levels: [
            ServiceLevel(.firstResponse, nil, within: .seconds(3_600))
        ])
    ])

    private func create(_ change: (inout NewCase) -> Void = { _ in }) throws -> CaseStep {
        var new = Fixture.newCase()
        (new.spam, new.acknowledgement, new.assistantLimit) = (Self.flagged, "Thanks", .seconds(60))
        new.priority = .urgent
        change(&new)
        var command = Fixture.command(.create(new), by: new.assignToMe ? .agent : .thirdParty)
        command.mail = MailContext(domain: "example.com")
        return try CaseMachine.step(
            nil,
            command,
            at: Fixture.now,
            facts: Self.facts,
            newID: Fixture.id
        ).get()
    }

    private func restore(
        _ record: CaseRecord,
        by who: Fixture.Who,
        at: Timestamp
    ) -> Result<CaseStep, CaseRefusal> {
        CaseMachine.step(record, Fixture.command(.restore, by: who), at: at, facts: Self.facts)
    }

    @Test func spamBeginsInTheTrashWithoutEmailAssigneeOrDeadline() throws {
        let call = CallReport(id: "c1", event: .newCall, at: Fixture.now)
        let steps = [
            try create(), try create { $0.chatWidget = "shop" }, try create { $0.call = call },
        ]
        for step in steps {
            #expect(step.audit.after.status == .deleted && step.record.spam == Self.flagged)
            #expect(step.record.assignee == nil && step.record.ringsUntil == nil)
            #expect(!step.events.contains { if case .commentAdded = $0 { true } else { false } })
            #expect(step.record.timers == [CaseTimer(at: Fixture.now + .days(30), kind: .erase)])
        }
    }

    @Test func aSuspendedCaseIsNotErasedUntilItIsReviewed() throws {
        let record = try create {
            $0.spam = Spam(reason: .suspended, source: "shop")
            $0.firstMessage.text = String(repeating: "a", count: 130 << 10)
        }.record
        #expect(record.status == .deleted && record.timers.isEmpty && record.assignee == nil)
        #expect(record.suspendedSize == 3 && record.tags.contains("suspended"))
        let later = Fixture.now + .days(400)
        func step(_ action: CaseAction, by who: Fixture.Who, on record: CaseRecord) -> CaseRecord? {
            CaseMachine.step(record, Fixture.command(action, by: who), at: later).value?.record
        }
        #expect(step(.erase(reason: "old"), by: .system, on: record) == nil)
        #expect(step(.markSpam, by: .agent, on: record) == nil)
        let erased = try #require(step(.erase(reason: "asked"), by: .supervisor, on: record))
        let marked = try #require(step(.markSpam, by: .supervisor, on: record))
        #expect(marked.timers == [CaseTimer(at: later + .days(30), kind: .erase)])
        #expect(step(.markSpam, by: .supervisor, on: marked) == nil)
        #expect(step(.restore, by: .supervisor, on: marked)?.status == .new)
        let restored = try #require(step(.restore, by: .supervisor, on: record))
        #expect(restored.status == .new && restored.spam == nil && restored.waitsSince == later)
        for reviewed in [erased, marked, restored] {
            #expect(!reviewed.isSuspended && !reviewed.tags.contains("suspended"))
        }
    }

    @Test func aCaseThatSomebodyWorksOnIsNoSpam() throws {
        let record = try create { ($0.assignToMe, $0.assistantLimit) = (true, nil) }.record
        #expect(record.status == .open && record.spam == nil)
    }

    @Test func restoredSpamIsANewCaseWhoseSLAStartsThen() throws {
        let later = Fixture.now + .days(29)
        let step = try restore(create().record, by: .supervisor, at: later).get()
        #expect(step.record.status == .new && step.record.spam == nil && step.events.count == 1)
        #expect(step.record.slaDueAt == later + .seconds(3_600) && step.record.queuedAt == later)
    }

    @Test(arguments: [
        (CaseStatus.new, Fixture.Who.agent), (.assigned, .assignee), (.open, .assignee),
    ])
    func onlyTheAgentWhoMarkedACaseUndoesThatAndForTenMinutes(
        status: CaseStatus,
        who: Fixture.Who
    ) throws {
        var before = Fixture.record(status)
        before.waitsSince = before.createdAt
        let marked = try Fixture.result(before, .markSpam, by: who).get().record
        #expect(!CaseMachine.maySee(who.actor, marked))
        let (last, late) = (Fixture.now + .seconds(599), Fixture.now + .seconds(600))
        #expect(restore(marked, by: who, at: late).refusal == .notFound)
        #expect(
            restore(marked, by: who == .agent ? .assignee : .agent, at: last).refusal == .notFound
        )
        let back = try restore(marked, by: who, at: last).get().record
        #expect(back.status == status && back.spam == nil && back.assignee == before.assignee)
        #expect(back.waitsSince == before.createdAt, "the SLA gains no time")
    }

    @Test func erasedSpamStaysSpamButNamesNobody() throws {
        let blocked = Spam(reason: .blockedSender, source: "anna@example.com")
        let spam = try create { $0.spam = blocked }.record
        let erased = try Fixture.result(spam, .erase(reason: ""), by: .supervisor).get().record
        #expect(erased.spam == Spam(reason: .blockedSender, source: ""))
    }

    @Test func theCustomerNeverReadsThatTheirCaseWasSpam() throws {
        let step = try create()
        #expect(step.record.redactedForRequester().spam == nil)
        for event in step.events.compactMap({ $0.redactedForRequester() }) {
            if case .created(let new) = event { #expect(new.spam == nil) }
            if case .statusChanged(_, _, let action, _) = event { #expect(action == .delete) }
        }
    }
}
