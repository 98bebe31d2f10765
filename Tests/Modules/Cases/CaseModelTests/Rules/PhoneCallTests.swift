import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: the case of a phone call follows from the set of the call's events.
@Suite(.short) struct PhoneCallTests {
    private static let ann = Caller(
        requester: Requester(identity: UserID("tel:+46701234567"), name: "Ann Lind"),
        titles: CallTitles(plain: "Call from Ann Lind", callBack: "Call back: Ann Lind"),
        queue: Fixture.queue
    )
    private static let olle = AgentInfo(
        id: Fixture.Who.assignee.actor.id,
        role: .agent,
        teams: [Fixture.queue.team]
    )
    private static let robot = AgentInfo(
        id: Fixture.Who.ai.actor.id,
        role: .aiAgent,
        teams: [Fixture.queue.team]
    )
    private static let frida = Fixture.freeAgent

    @Test func eachMissedCallCountsUnlessItsAnswerArrivesLate() throws {
        var line = Line()
        try line.report(.newCall, .hangup, .voicemail)
        try line.report(.newCall, .hangup, of: "2")
        try line.report(.newCall, .hangup, of: "3", isOutbound: true)
        #expect(line.statistics[nil]?.missedCalls == 2)
        try line.report(.answer, of: "2", by: Self.olle)
        #expect(line.statistics[nil]?.missedCalls == 1)
        #expect(line.statistics.values.allSatisfy { $0.replies == 0 })
    }

    /// One case, which its first event creates.
    private struct Line {
        var record: CaseRecord?
        var now = Fixture.now
        var facts = ShardContext()
        var statistics: [UserID?: CaseStatistics] = [:]

        var call: PhoneCallRecord? { record?.calls?.current }

        mutating func report(
            _ events: CallEvent...,
            of id: String = "1",
            by agent: AgentInfo? = nil,
            isOutbound: Bool = false,
            from caller: Caller = ann,
            change: (inout CallReport) -> Void = { _ in }
        ) throws {
            for event in events {
                now = now + .seconds(1)
                var report = CallReport(id: id, event: event, at: now, isOutbound: isOutbound)
                (report.agent, report.caller) = (agent, caller)
                change(&report)
                var new = Fixture.newCase()
                (new.channel, new.queue, new.call) = (.phone, caller.queue, report)
                try act(record == nil ? .create(new) : .reportCall(report), by: .thirdParty)
            }
        }

        mutating func act(_ action: CaseAction, by who: Fixture.Who) throws {
            let command = Fixture.command(action, by: who)
            let newID = record == nil ? Fixture.id : Fixture.otherID
            let step = try CaseMachine.step(record, command, at: now, facts: facts, newID: newID)
                .get()
            for (key, more) in step.statistics(after: record) {
                statistics[key.agent, default: CaseStatistics()].add(more)
            }
            record = step.record
        }

        /// Fires the calls' timer, and returns how long that took.
        mutating func timeOut() throws -> TimeSpan {
            let record = try #require(record)
            let timer = try #require(record.timers.first { $0.kind == .call })
            let action = try #require(timer.action(on: record, asOf: timer.at))
            let early = timer.at + TimeSpan(milliseconds: -1)
            let refusal = Fixture.result(record, action, by: .system, at: early).refusal
            #expect(refusal == .notDue(dueAt: timer.at))
            let span = timer.at - now
            now = timer.at
            try act(action, by: .system)
            return span
        }
    }

    private func orders(of events: [CallEvent]) -> [[CallEvent]] {
        guard events.count > 1 else { return [events] }
        return events.flatMap { first in
            orders(of: events.filter { $0 != first }).map { [first] + $0 }
        }
    }

    @Test(arguments: 1..<16) func everyOrderOfASetOfEventsGivesTheSameCase(set: Int) throws {
        let all: [CallEvent] = [.newCall, .answer, .hangup, .voicemail]
        let events = all.indices.filter { set & (1 << $0) != 0 }.map { all[$0] }
        let (isAnswered, hasVoicemail) = (events.contains(.answer), events.contains(.voicemail))
        let isOver = hasVoicemail || events.contains(.hangup)
        let state: CallState =
            isAnswered ? (isOver ? .ended : .answered) : (isOver ? .missed : .ringing)
        for order in orders(of: events) {
            var line = Line()
            for event in order { try line.report(event, by: Self.frida) }
            let record = try #require(line.record)
            let title = state == .missed ? "Call back: Ann Lind" : "Call from Ann Lind"
            #expect(line.call?.state == state && record.title == title, "\(order)")
            #expect(record.status == (isAnswered ? .open : .new), "\(order)")
            #expect(record.assignee == (isAnswered ? Self.frida.id : nil), "\(order)")
            #expect(record.isAnswered == isAnswered && record.isInCall == !isOver, "\(order)")
            #expect((record.waitsSince != nil) == (!isAnswered || hasVoicemail), "\(order)")
            #expect(line.call?.hasVoicemail == hasVoicemail && record.calls?.count == 1)
        }
    }

    @Test func caseFollowsEachTransferButNeitherARepeatNorALateEvent() throws {
        var line = Line()
        try line.report(.newCall, .answer, by: Self.frida)
        let between = line.now
        for agent in [Self.olle, Self.frida] {
            try line.report(.answer, by: agent)
            #expect(line.record?.assignee == agent.id && line.record?.wasHandedOn == true)
        }
        #expect(throws: CaseRefusal.alreadyDone(action: .reportCall)) {
            try line.report(.answer, by: Self.frida)
        }
        try line.report(.answer, by: Self.olle, change: { $0.at = between })
        #expect(line.record?.assignee == Self.frida.id && line.call?.agent == Self.frida.id)
        #expect(line.record?.answers == 1)
    }

    @Test func callThatIsLostAfterATransferToAQueueNeedsACallBackThere() throws {
        var line = Line()
        try line.report(.answer, by: Self.olle)
        try line.report(.newCall, change: { $0.queue = Fixture.otherQueue })
        #expect(line.record?.queue == Fixture.otherQueue.id && line.record?.assignee == nil)
        try line.report(.hangup)
        #expect(line.record?.title == "Call back: Ann Lind" && line.record?.waitsSince != nil)
    }

    @Test(arguments: [true, false])
    func transferredCallEndsWithItsLastLeg(isFirstLegOver: Bool) throws {
        var line = Line()
        try line.report(.answer, by: Self.olle, change: { $0.leg = "a" })
        if isFirstLegOver { try line.report(.hangup, change: { $0.leg = "a" }) }
        try line.report(.answer, by: Self.frida, change: { $0.leg = "b" })
        if !isFirstLegOver { try line.report(.hangup, change: { $0.leg = "a" }) }
        #expect(line.call?.state == .answered)
        try line.report(.hangup, change: { $0.leg = "b" })
        #expect(line.call?.endedAt == line.now)
    }

    @Test func firstAnswerOpensAnAcceptedCaseAndLeavesItsAssignee() throws {
        var line = Line(record: Fixture.record(.pending))
        try line.report(.answer, by: Self.frida)
        #expect(line.record?.status == .open && line.record?.assignee == Self.olle.id)
    }

    @Test func answerOfAnAIAgentIsNoResponseAndTakesNoCaseFromAPerson() throws {
        var line = Line()
        try line.report(.newCall, .answer, by: Self.robot)
        #expect(line.record?.assignee == Self.robot.id && line.record?.waitsSince != nil)
        #expect(line.record?.firstResponseAt == nil)
        try line.report(.answer, by: Self.olle)
        #expect(line.record?.assignee == Self.olle.id && line.record?.firstResponseAt == line.now)

        line = Line(record: Fixture.record(.pending))
        try line.report(.answer, by: Self.robot)
        try line.act(.escalate(reason: "", target: .supervisor, summary: "A leak."), by: .ai)
        #expect(line.record?.status == .open && line.record?.assignee == Self.olle.id)
        #expect(line.record?.waitsSince != nil)
    }

    @Test func answerOfAnUnknownOrRemovedAgentGivesTheCaseToNobody() throws {
        for agent in [nil, Self.frida] {
            var line = Line()
            line.facts.candidateIsRemoved = agent != nil
            try line.report(.answer, by: agent)
            #expect(line.record?.status == .new && line.call?.state == .answered)
            #expect(line.call?.agent == nil)
        }
    }

    @Test func attemptsAreCountedAndOnlyAnAnsweredCallBackIsTheFirstResponse() throws {
        var line = Line()
        for id in 1...20 { try line.report(.newCall, .hangup, of: "\(id)") }
        try line.report(.newCall, .hangup, of: "a", by: Self.olle, isOutbound: true)
        #expect(line.record?.calls?.count == 20 && line.record?.calls?.recent.count == 16)
        #expect(line.record?.title == "Call back: Ann Lind" && line.record?.assignee == nil)
        #expect(line.record?.firstResponseAt == nil)
        try line.report(.answer, of: "b", by: Self.olle, isOutbound: true)
        #expect(line.record?.firstResponseAt == line.now && line.record?.assignee == Self.olle.id)
        #expect(line.record?.calls?.needsCallBack == false && line.record?.waitsSince == nil)
        #expect(line.statistics[Self.olle.id]?.firstResponseTime.count == 1)
    }

    @Test func callsWithoutAHangupTimeOut() throws {
        var line = Line()
        try line.report(.newCall)
        #expect(try line.timeOut() == .seconds(600))
        #expect(line.call?.state == .missed && line.record?.title == "Call back: Ann Lind")
        try line.report(.answer, by: Self.frida)
        #expect(line.call?.state == .answered && line.record?.title == "Call from Ann Lind")
        #expect(try line.timeOut() == .seconds(4 * 3_600))
        #expect(line.call?.state == .ended && line.record?.timers.isEmpty == true)
    }

    @Test func missedCallWakesAParkedCaseAndLeavesTheTitleOfStaff() throws {
        var line = Line()
        try line.report(.newCall)
        try line.act(.assignToMe, by: .assignee)
        try line.act(.update(FieldUpdate(title: "Invoice")), by: .assignee)
        try line.report(.hangup)
        try line.act(.park(reason: "", until: nil), by: .assignee)
        try line.report(.newCall, of: "2")
        #expect(line.record?.status == .parked)
        try line.report(.hangup, of: "2")
        #expect(line.record?.status == .open && line.record?.title == "Invoice")
    }

    @Test func hangupLeavesAResolvedCaseAloneButAVoicemailReopensIt() throws {
        var line = Line()
        try line.report(.answer, by: Self.olle)
        try line.act(.resolve(note: "", message: ""), by: .assignee)
        let seen = line.record?.changeVersion
        try line.report(.hangup)
        #expect(line.record?.status == .resolved && line.record?.changeVersion == seen)
        try line.report(.voicemail)
        #expect(line.record?.status == .open)
    }

    @Test func laterEventNamesTheCallerAndTheQueueOfABareVoicemail() throws {
        var nobody = Self.ann
        nobody.requester = Requester(identity: UserID("visitor:call:1"))
        (nobody.queue, nobody.isMissing) = (Fixture.otherQueue, true)
        nobody.titles = CallTitles(plain: "Call", callBack: "Call back")
        var line = Line()
        try line.report(.voicemail, from: nobody)
        var biller = Self.frida
        biller.teams = [Fixture.billing]
        try line.act(.assign(biller), by: .system)
        try line.report(.newCall)
        let record = try #require(line.record)
        #expect(record.requester == Self.ann.requester && record.title == "Call back: Ann Lind")
        #expect(record.queue == Fixture.queue.id && record.status == .new)
    }

    @Test func eventNeverChangesTheCustomerOfAnotherKindOfCase() throws {
        let before = Fixture.record(.open)
        var line = Line(record: before)
        try line.report(.newCall, .hangup)
        #expect(line.record?.requester == before.requester && line.record?.title == before.title)
    }
}
