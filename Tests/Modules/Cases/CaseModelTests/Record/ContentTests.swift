import CaseModel
import TestTraits
import Testing

/// Tests stored events: separating raw messages, extracting search words, and redaction.
@Suite(.short) struct ContentTests {
    @Test(arguments: UInt64(1)...32)
    func withoutRawRemovesTheRawMessage(seed: UInt64) {
        var values = RandomValues(seed: seed)
        for _ in 0..<50 {
            let event = values.event()
            let rest = event.withoutRaw
            #expect(rest.raw.isEmpty, "SIM_SEED=\(seed)")
            #expect((rest == event) == event.raw.isEmpty, "SIM_SEED=\(seed)")
        }
    }

    @Test(arguments: UInt64(1)...32)
    func redactionIsIdempotent(seed: UInt64) {
        var values = RandomValues(seed: seed)
        for _ in 0..<50 {
            let event = values.event()
            let shown = event.redactedForRequester()
            #expect(shown?.redactedForRequester() == shown, "SIM_SEED=\(seed)")
            #expect((shown ?? event).fieldNumber == event.fieldNumber)
            let record = values.record().redactedForRequester()
            #expect(record.redactedForRequester() == record, "SIM_SEED=\(seed)")
        }
    }

    @Test func eachRoleSeesOnlyItsCases() {
        let open = Fixture.record(.open)
        let seers: [Fixture.Who] = [
            .requester, .agent, .assignee, .supervisor, .assigneeSupervisor, .ai, .otherAI,
            .assigneeAI,
            .reviewer, .system, .thirdParty, .correspondent, .awaitedParty, .link, .integration,
        ]
        for who in Fixture.Who.allCases {
            #expect(CaseMachine.maySee(who.actor, open) == seers.contains(who), "\(who)")
        }
        var lent = open
        lent.team = Fixture.billing
        #expect(CaseMachine.maySee(Fixture.Who.assignee.actor, lent), "an agent sees what it owns")
        #expect(!CaseMachine.maySee(Fixture.Who.agent.actor, lent))
        #expect(!CaseMachine.maySee(Fixture.Who.requester.actor, Fixture.record(.deleted)))
        #expect(!CaseMachine.maySee(Fixture.Who.assignee.actor, Fixture.record(.deleted)))
        #expect(CaseMachine.maySee(Fixture.Who.supervisor.actor, Fixture.record(.deleted)))
    }

    @Test func namesAreEqualByTheirBytes() {
        #expect("e\u{301}" == "\u{e9}")
        #expect(UserID("e\u{301}") != UserID("\u{e9}"))
        #expect(TeamID("e\u{301}") != TeamID("\u{e9}"))
        #expect(QueueID("e\u{301}") != QueueID("\u{e9}"))
    }
}
