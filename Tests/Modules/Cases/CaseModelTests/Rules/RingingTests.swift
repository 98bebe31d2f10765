import Primitives
import TestTraits
import Testing

@testable import CaseModel

/// Tests when an offer of a widget's chat rings.
@Suite(.short) struct RingingTests {
    private let start = Fixture.now

    private func begun() throws -> CaseRecord {
        var new = NewCase(
            requester: Requester(identity: Fixture.requester, name: "Anna"),
            channel: .chat,
            firstMessage: CaseMessage(text: "No light"),
            queue: Fixture.queue
        )
        new.chatWidget = "shop"
        return try Fixture.result(nil, .create(new), by: .requester).get().record
    }

    private func step(
        _ record: CaseRecord,
        _ action: CaseAction,
        by who: Fixture.Who,
        after seconds: Int64
    ) throws -> CaseRecord {
        var command = Fixture.command(action, by: who)
        command.target = record.id
        if who == .system { command.assignment = AssignmentContext(acceptTimeout: .seconds(30)) }
        return try CaseMachine.step(record, command, at: start + .seconds(seconds)).get().record
    }

    @Test func chatRingsForTwoMinutesAndTheLastAgentGetsTheWholeOfferTime() throws {
        let offer = CaseAction.assign(Fixture.freeAgent)
        let ringing = try step(begun(), offer, by: .system, after: 119)
        #expect(ringing.isRinging && ringing.nextTimerAt == start + .seconds(149))
        let missed = try step(ringing, .decline(reason: ""), by: .system, after: 149)
        let assigned = try step(missed, offer, by: .system, after: 149)
        #expect(assigned.status == .assigned && !assigned.isRinging)
    }

    @Test func aHandedInChatWhoseEndIsNeverReportedStopsRinging() throws {
        var handedIn = try begun()
        (handedIn.chat, handedIn.ringsUntil) = (nil, nil)
        let offer = CaseAction.assign(Fixture.freeAgent)
        #expect(try step(handedIn, offer, by: .system, after: 119).isRinging)
        #expect(try !step(handedIn, offer, by: .system, after: 120).isRinging)
    }

    @Test func handOverRingsAgainWhileTheChatIsLively() throws {
        let open = try step(begun(), .assignToMe, by: .assignee, after: 5)
        #expect(open.ringsUntil == nil)
        let transfer = CaseAction.transferToAgent(Fixture.freeAgent, reason: "")
        let direct = try step(open, transfer, by: .assignee, after: 300)
        #expect(
            direct.nextTimerAt == start + .seconds(360)
                && direct.ringsUntil == start + .seconds(420)
        )
        let queued = try step(
            open,
            .transferToQueue(Fixture.queue, reason: ""),
            by: .assignee,
            after: 300
        )
        #expect(try step(queued, .assign(Fixture.freeAgent), by: .system, after: 301).isRinging)
        let late = try step(open, transfer, by: .assignee, after: 600)
        #expect(late.status == .assigned && !late.isRinging)
    }
}
