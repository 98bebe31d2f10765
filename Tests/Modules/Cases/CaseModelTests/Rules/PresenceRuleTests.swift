import Primitives
import TestTraits
import Testing

@testable import CaseModel

/// Tests cases whose assignee is absent.
@Suite(.short) struct PresenceRuleTests {
    private func waiting(for role: Role = .agent) throws -> CaseRecord {
        let owned = Fixture.record(.open, assignee: role == .aiAgent ? .ai : .agent)
        let release = CaseAction.release(note: "not there")
        return try #require(Fixture.result(owned, release, by: .system).value).record
    }

    private func assign(_ record: CaseRecord) throws -> CaseRecord {
        var command = Fixture.command(.assign(Fixture.freeAgent), by: .system)
        command.assignment = AssignmentContext(acceptTimeout: .seconds(60))
        return try #require(CaseMachine.step(record, command, at: Fixture.now).value).record
    }

    /// A colleague can take a case over only if its assignee is absent.
    @Test func takeoverRequiresAnAbsentAssignee() {
        let open = Fixture.record(.open)
        var command = Fixture.command(.assignToMe, by: .agent)
        func refusal(_ isThere: Bool) -> CaseRefusal? {
            let assignee = AssigneeInfo(id: Fixture.Who.assignee.actor.id, isThere: isThere)
            command.assignment = AssignmentContext(assignee: assignee)
            return CaseMachine.decide(open, command, at: Fixture.now).refusal
        }
        #expect(refusal(true) == .assigneeActive(Fixture.Who.assignee.actor.id))
        #expect(refusal(false) == nil)
    }

    /// A case that was returned to its queue stays at the front until an agent starts work on it,
    /// even if an agent declines it first.
    @Test func returnedCaseStaysAtTheFrontOfItsQueue() throws {
        let back = try waiting()
        #expect(back.status == .new && back.assignee == nil)
        #expect(back.turn > Fixture.record(.escalated).turn)
        let assigned = try assign(back)
        let declined = Fixture.Who.agent.actor
        var decline = Fixture.command(.decline(reason: "busy"), by: .assignee)
        decline.actor = declined
        decline.actor.id = Fixture.freeAgent.id
        let again = try #require(
            CaseMachine.step(assigned, decline, at: Fixture.now).value
        ).record
        #expect(again.status == .new && again.turn == back.turn)
        let taken = try #require(Fixture.result(again, .assignToMe, by: .agent).value).record
        #expect(taken.returnedFrom == nil)
    }

    /// A case released from an unresponsive AI agent can't be taken by any AI agent.
    @Test func caseReleasedFromAICannotBeTakenByAI() throws {
        func take(_ record: CaseRecord) -> CaseRefusal? {
            var command = Fixture.command(.assignToMe, by: .ai)
            command.actor.sendsIn = [Fixture.queue.id]
            return CaseMachine.decide(record, command, at: Fixture.now).refusal
        }
        #expect(try take(waiting()) == nil)
        #expect(try take(waiting(for: .aiAgent)) == .notAssignee(action: .assignToMe))
    }

    @Test func chatThatHasEndedDoesNotRing() throws {
        let end = [NamedValue("endedAt", "2026-12-17T09:00:12Z")]
        var record = Fixture.record(.new)
        (record.channel, record.queuedAt) = (.chat, Fixture.now)
        let lastPart = CaseMessage(text: "", interaction: Interaction(channel: .chat, info: end))
        func ended(_ record: CaseRecord) throws -> CaseRecord {
            try Fixture.result(record, .automaticReply(lastPart), by: .thirdParty).get().record
        }
        #expect(try !assign(ended(record)).isRinging)
        let ringing = try assign(record)
        #expect(ringing.isRinging)
        #expect(try !ended(ringing).isRinging && ended(ringing).status == .assigned)
        record.channelInfo = end
        #expect(try !assign(record).isRinging)
    }

    /// An agent must explicitly accept an assigned chat, which is "ringing" until then. Emails and
    /// calls do not ring.
    @Test func onlyChatsRing() throws {
        for channel in CaseChannel.allCases {
            var record = Fixture.record(.new)
            (record.channel, record.queuedAt) = (channel, Fixture.now)
            let assigned = try assign(record)
            #expect(assigned.isRinging == (channel == .chat), "\(channel)")
            // A chat no longer rings (needs accepting) on assignment once an agent has
            // worked on it.
            record.firstWorker = Fixture.Who.agent.actor.id
            #expect(try !assign(record).isRinging, "\(channel)")
        }
    }

    /// When a timer reopens a parked case, the case is flagged until its assignee acts. If the assignee
    /// is absent, the flag lets a colleague notice the case.
    @Test func unparkedCaseIsFlaggedUntilItsAssigneeActs() throws {
        var parked = Fixture.record(.parked)
        parked.nextTimerAt = Fixture.now
        let back = try #require(Fixture.result(parked, .resume, by: .system).value).record
        #expect(back.status == .open && back.backSince == Fixture.now)
        let noted = try #require(Fixture.result(back, .note("I'll call"), by: .assignee).value)
            .record
        #expect(noted.backSince == nil)
        let resumed = Fixture.result(parked, .resume, by: .assignee).value?.record
        #expect(resumed?.status == .open && resumed?.backSince == nil)
    }
}
