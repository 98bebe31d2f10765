import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests how customer replies to a solution are handled and counted in the statistics.
@Suite(.short) struct AfterSolutionTests {
    private var now = Fixture.now
    private var record: CaseRecord?
    private var statistics = CaseStatistics()

    /// Advances the clock by `seconds`, then performs the action.
    private mutating func act(
        _ action: CaseAction,
        by actor: Actor,
        after seconds: Int64 = 60,
        mail: MailContext? = nil
    ) throws {
        now = now + .seconds(seconds)
        var command = Fixture.command(action, by: actor)
        command.mail = mail
        let step = try CaseMachine.step(record, command, at: now, newID: Fixture.id)
            .get()
        for more in step.statistics(after: record).values {
            statistics.add(more)
        }
        record = step.record
    }

    private mutating func act(
        _ action: CaseAction,
        by who: Fixture.Who,
        after seconds: Int64 = 60
    ) throws {
        try act(action, by: who.actor, after: seconds)
    }

    private mutating func solve(_ message: String = "Change the fuse.") throws {
        try act(.resolve(note: "fuse", message: message), by: .assignee)
    }

    private mutating func askAndSolve() throws {
        record = nil
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try solve()
    }

    private func says(_ text: String) -> CaseAction { .reply(CaseMessage(text: text)) }

    @Test mutating func noReplyNeededRestartsTheReopenWindow() throws {
        try askAndSolve()
        try act(says("Thank you!"), by: .requester, after: 6 * 86_400)
        try solve("")
        #expect(record?.status == .resolved && record?.nextTimerAt == now + .days(7))
        #expect(
            statistics.resolved == 1 && statistics.reopened == 0 && statistics.noReplyNeeded == 1
        )
    }

    @Test(arguments: [false, true])
    mutating func noReplyNeededNeverClosesAFollowUp(isTaken: Bool) throws {
        var new = Fixture.newCase()
        new.links = [CaseLinkRecord(kind: .followUpOf, other: Fixture.otherID)]
        try act(.create(new), by: .requester)
        if isTaken { try act(.assignToMe, by: .agent) }
        try act(.resolve(note: "", message: ""), by: .agent)
        #expect(record?.status == .resolved && record?.nextTimerAt == now + .days(7))
        #expect(record?.assignee == Fixture.Who.agent.actor.id)
    }

    @Test mutating func answeredCaseIsResolvedWithoutAnyText() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try act(says("Change the fuse."), by: .assignee)
        let bare = CaseAction.resolve(note: "", message: "")
        let step = try Fixture.result(record, bare, by: .assignee, at: now).get()
        #expect(step.record.status == .resolved && step.events.count == 2)
    }

    @Test mutating func aNoticeThatNeedsNoAnswerCountsAsNoResolution() throws {
        try act(.create(Fixture.newCase()), by: .requester)
        try solve("")
        #expect(record?.status == .resolved && record?.firstResponseAt == nil)
        #expect(
            statistics.noReplyNeeded == 1 && statistics.created == 0 && statistics.resolved == 0
        )
        // The customer did want an answer after all.
        try act(says("Hello?"), by: .requester)
        try solve()
        #expect(statistics.created == 1 && statistics.resolved == 1)
    }

    @Test mutating func answeredMessageCountsAsNoThankYou() throws {
        try askAndSolve()
        try act(says("And the other lamp?"), by: .requester)
        try act(says("The same fuse."), by: .assignee)
        #expect(record?.reopenCount == 1)
        try solve("")
        #expect(record?.status == .resolved && record?.nextTimerAt == now + .days(7))
        #expect(
            statistics.resolved == 1 && statistics.reopened == 1 && statistics.noReplyNeeded == 0
        )
    }

    @Test mutating func resolvingSilentlyAfterAReplyOrACallIsAResolution() throws {
        try askAndSolve()
        try act(.rejectSolution(reason: ""), by: .requester)
        try solve(" ")
        #expect(record?.status == .resolved && record?.nextTimerAt == now + .days(7))
        record = nil
        var call = Fixture.newCase(assignToMe: true)
        call.channel = .phone
        try act(.create(call), by: .assignee)
        try solve("")
        #expect(statistics.resolved == 2 && statistics.noReplyNeeded == 0)
    }

    /// The auto-close timer restarts only when a message to the customer has been delivered.
    @Test mutating func autoCloseTimerRestartsOnDelivery() throws {
        let mail = MailContext(domain: "example.com", incarnation: 1)
        func arrived(_ entry: UInt64, isAwaited: Bool = true) -> CaseAction {
            .delivered(Fixture.report(entry: entry, isAwaited: isAwaited))
        }
        try act(.create(Fixture.newCase()), by: .requester)
        try act(.assignToMe, by: .assignee)
        try act(
            .resolve(note: "fuse", message: "Change it."),
            by: Fixture.Who.assignee.actor,
            mail: mail
        )
        #expect(record?.nextTimerAt == nil)
        let solution = try #require(record?.entryCount) - 2
        try act(arrived(solution), by: .system, after: 7_200)
        let closes = now + .days(7)
        #expect(record?.nextTimerAt == closes)
        for (action, who) in [
            (CaseAction.note("He is nice."), Fixture.Who.assignee), (.addTag("fuse"), .agent),
            (.update(FieldUpdate(title: "Lamp")), .requester),
            (.automaticReply(CaseMessage(text: "On holiday.")), .thirdParty),
            (arrived(1, isAwaited: false), .system),
        ] {
            try act(action, by: who, after: 3_600)
            #expect(record?.nextTimerAt == closes, "\(action)")
        }
        try act(says("And mind the step."), by: Fixture.Who.assignee.actor, mail: mail)
        #expect(record?.nextTimerAt == nil)
        try act(arrived(try #require(record?.entryCount)), by: .system, after: 60)
        #expect(record?.nextTimerAt == now + .days(7))
    }

    /// Compares the statistics of five cases with values counted by hand. Three of the five are
    /// solved at first contact.
    @Test mutating func statisticsOfFiveCasesMatchAManualCount() throws {
        // Case 1: the agent proposes a solution, and the customer does not reply.
        try askAndSolve()
        try act(.closeByTimer(asOf: now + .days(7)), by: .system, after: 7 * 86_400)
        // Case 2: the agent closes the case during a phone call.
        record = nil
        var call = Fixture.newCase(assignToMe: true)
        call.channel = .phone
        try act(.create(call), by: .assignee)
        try act(.close(notes: "told her which fuse"), by: .assignee)
        // Case 3: the agent proposes a solution, and the customer says thanks.
        try askAndSolve()
        try act(says("Thank you!"), by: .requester)
        try solve("")
        try act(.acceptSolution(), by: .requester)
        // Case 4: an AI agent replies, and another team solves the case.
        record = nil
        try act(.create(Fixture.newCase()), by: .requester)
        var machine = Fixture.Who.ai.actor
        machine.sendsIn = machine.queues
        try act(says("Have you tried to switch it on?"), by: machine, after: 1)
        try act(.transferToQueue(Fixture.otherQueue, reason: "an invoice"), by: .supervisor)
        try act(.assignToMe, by: .otherTeam)
        try act(.resolve(note: "paid", message: "It is paid."), by: .otherTeam)
        try act(.acceptSolution(), by: .requester)
        // Case 5: the first solution does not help.
        try askAndSolve()
        try act(says("It is still dark."), by: .requester)
        try solve("Then change the lamp.")
        try act(.acceptSolution(), by: .requester)

        #expect(statistics.created == 5 && statistics.closed == 5)
        #expect(statistics.firstContactResolutions == 3)
        #expect(
            statistics.resolved == 5 && statistics.reopened == 1 && statistics.noReplyNeeded == 1
        )
        // Only written replies by people count as first replies, so the phone call and the AI
        // agent's reply are excluded.
        #expect(
            statistics.firstResponseTime.count == 4
                && statistics.firstResponseTime.percentile(1) != .seconds(1)
        )
        #expect(statistics.backlog == Backlog())
    }
}
