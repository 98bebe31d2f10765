import CaseModel
import Primitives
import TestTraits
import Testing

/// The command with which triggers act on a stored case.
@Suite(.short) struct TriggerRunTests {
    private func order(answering version: UInt64 = 0, waits: [UInt64] = []) -> TriggerOrder {
        var run = TriggerRun(names: ["A"], addressedTo: Fixture.queue.id)
        (run.answersVersion, run.waits) = (version, waits)
        return TriggerOrder(run: run)
    }

    private func run(
        _ action: CaseAction,
        on record: CaseRecord,
        by who: Fixture.Who = .system,
        at time: Timestamp = Fixture.now
    ) throws(CaseRefusal) -> CaseStep {
        var command = Fixture.command(action, by: who)
        command.mail = MailContext(domain: "example.com", incarnation: 1)
        return try CaseMachine.step(record, command, at: time).get()
    }

    private func refusals(in step: CaseStep) -> [String] {
        guard case .triggered(let run)? = step.events.first else { return ["no run"] }
        return run.refused.map { "\($0.action) \($0.reason)" }
    }

    @Test func allActionsAreOneVersionAndARefusedOneStopsNoOther() throws {
        var wanted = order(answering: 5)
        (wanted.removeTags, wanted.addTags, wanted.priority) = (["lamp", "absent"], ["vip"], .high)
        (wanted.queue, wanted.assignee, wanted.alerts) = (
            Fixture.otherQueue, Fixture.freeAgent, true
        )
        let boss = Fixture.Who.supervisor.actor
        wanted.notes = [TriggerOrder.Note(text: "Look", named: [boss])]
        let step = try run(.runTriggers(wanted), on: Fixture.record(.open))
        let record = step.record
        #expect(record.version == 6 && step.audit.role == .system)
        #expect(record.tags == ["vip"] && record.priority == .high)
        #expect(
            record.queue == Fixture.otherQueue.id && record.status == .new && record.moved == nil
        )
        #expect(refusals(in: step) == ["assignee unsuitableAgent"], "not in the new queue's team")
        #expect(record.mention(of: boss.id)?.entry == record.entryCount - 1)
        #expect(record.openAlerts.map(\.reason) == [.trigger])
    }

    @Test(arguments: CaseStatus.allCases.filter { $0 != .deleted })
    func noRunEndsOrReopensACase(status: CaseStatus) throws {
        var wanted = order(answering: 5)
        (wanted.queue, wanted.assignee) = (Fixture.otherQueue, Fixture.freeAgent)
        (wanted.addTags, wanted.alerts, wanted.email) = (["bad"], true, "Sorry.")
        let record = try run(.runTriggers(wanted), on: Fixture.record(status)).record
        #expect(status.isLive ? record.status.isLive : record.status == status)
        #expect(record.tags.contains("bad") && record.alertedSince != nil)
    }

    @Test func aChangeIsAnsweredOnceAndAStaleRunIsRefused() throws {
        let record = try run(.runTriggers(order(answering: 4)), on: Fixture.record(.open)).record
        for version: UInt64 in [3, 4] {
            #expect(throws: CaseRefusal.alreadyDone(action: .runTriggers)) {
                try run(.runTriggers(order(answering: version)), on: record)
            }
        }
        #expect(try run(.runTriggers(order(answering: 5)), on: record).record.version == 7)
        let replied = try run(.reply(CaseMessage(text: "Here.")), on: record, by: .requester).record
        var late = Fixture.command(.runTriggers(order(waits: [1])), by: .system)
        late.expectedVersion = record.version
        #expect(
            CaseMachine.step(replied, late, at: Fixture.now) == .failure(.staleVersion(current: 7))
        )
    }

    @Test func eachWaitRunsOnceInEachStayAndTheTrashEndsNone() throws {
        var record = Fixture.record(.open)
        for id: UInt64 in [1, 2, 3] {
            record = try run(.runTriggers(order(waits: [id])), on: record).record
        }
        record = try run(.delete(reason: "oops"), on: record, by: .supervisor).record
        record = try run(.restore, on: record, by: .supervisor).record
        #expect(throws: CaseRefusal.alreadyDone(action: .runTriggers)) {
            try run(.runTriggers(order(waits: [2])), on: record)
        }
        let later = Fixture.now + .seconds(5)
        record = try run(.requestInfo(question: "Which?"), on: record, by: .supervisor, at: later)
            .record
        #expect(record.statusSince == later)
        #expect(
            try run(.runTriggers(order(waits: [2])), on: record, at: later).record.triggerMarks?
                .waits == [2]
        )
    }

    @Test func theTwentyFirstRunOfADayOnlySaysThatTriggersHaveStopped() throws {
        var record = Fixture.record(.open)
        for number: UInt64 in 1...21 {
            var wanted = order(waits: [number])
            wanted.addTags = ["t\(number)"]
            record = try run(.runTriggers(wanted), on: record).record
        }
        #expect(record.tags.contains("t20") && !record.tags.contains("t21"))
        let tomorrow = Fixture.now + .days(1)
        #expect(throws: CaseRefusal.notDue(dueAt: tomorrow)) {
            try run(.runTriggers(order(waits: [21])), on: record)
        }
        let next = try run(.runTriggers(order(waits: [21])), on: record, at: tomorrow).record
        #expect(next.triggerRunCount(at: tomorrow) == 1)
    }

    @Test func anEmailIsNoResponseAndTakesThePlaceOfTheReminder() throws {
        var wanted = order(waits: [1])
        wanted.email = "About case {number}."
        let before = Fixture.record(.new)
        let step = try run(.runTriggers(wanted), on: before)
        #expect(step.events.last?.outgoingMail?.text == "About case \(before.number.digits).")
        #expect(step.record.status == .new && step.record.firstResponseAt == nil)
        #expect(step.record.messageVersion == 0 && step.record.changeVersion == 5)

        var pending = Fixture.record(.pending)
        (pending.pendingReason, pending.noReply) = (.requester, NoReplyWait(since: Fixture.now))
        #expect(try run(.runTriggers(wanted), on: pending).record.noReply?.isReminded == true)
        var onChange = order(answering: 5)
        onChange.email = "Our hours."
        #expect(try run(.runTriggers(onChange), on: pending).record.noReply?.isReminded == false)
        pending.noReply?.remindedAt = Fixture.now
        #expect(
            refusals(in: try run(.runTriggers(wanted), on: pending)) == ["saved_reply alreadySent"]
        )
        let later = try run(.runTriggers(wanted), on: pending, at: Fixture.now + .days(1))
        #expect(later.events.last?.outgoingMail != nil)
        pending.requester.email = ""
        #expect(
            refusals(in: try run(.runTriggers(wanted), on: pending)) == ["saved_reply noAddress"]
        )
    }

    /// Goal: a scan for waits that have ended misses no case, and reads none in vain.
    @Test func theLatestStartOfAWaitIsTheInverseOfItsEnd() {
        let day = OpeningHours.Day([OpeningHours.Opening(from: 480, to: 1_020)])
        let closed = OpeningHours.Day([])
        let hours = OpeningHours(week: [day, day, day, day, day, closed, closed])
        for length: Int64 in [1, 9, 40, 900] {
            let span = TimeSpan.seconds(length * 3_600)
            let monday = Timestamp.zero + .days(20_003)
            for halfHour: Int64 in 0..<336 {
                let now = monday + .seconds(halfHour * 1_800)
                let start = hours.latestStart(of: span, endingBy: now)
                #expect(hours.adding(span, to: start) <= now)
                #expect(hours.adding(span, to: start + TimeSpan(milliseconds: 1)) > now)
            }
        }
    }
}
