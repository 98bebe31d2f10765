import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests the rules that depend on time, and deleting, restoring and erasing.
@Suite(.short) struct TimeRuleTests {
    @Test func theTimerIsNeverEarly() {
        let record = Fixture.record(.resolved)
        let millisecond = TimeSpan(milliseconds: -1)
        let early = Fixture.now + millisecond
        func close(asOf: Timestamp, at: Timestamp) -> CaseRefusal? {
            Fixture.result(record, .closeByTimer(asOf: asOf), by: .system, at: at).refusal
        }
        #expect(close(asOf: early, at: Fixture.now) == .notDue(dueAt: Fixture.now))
        #expect(close(asOf: Fixture.now, at: early) == .notDue(dueAt: Fixture.now))
        #expect(close(asOf: Fixture.now, at: Fixture.now) == nil)
    }

    @Test func anAnswerStopsTheTimerAndANewResolveRestartsIt() {
        let word = CaseAction.reply(CaseMessage(text: "still dark"))
        let back = Fixture.result(Fixture.record(.resolved), word, by: .requester).value?.record
        #expect(back?.status == .open && back?.nextTimerAt == nil && back?.resolvedAt == nil)
        #expect(back?.reopenCount == 0)
        let later = Fixture.now + .days(1)
        let solve = CaseAction.resolve(note: "n", message: "m")
        let again = Fixture.result(back, solve, by: .assignee, at: later).value?.record
        #expect(again?.reopenCount == 1)
        #expect(again?.resolvedAt == later && again?.nextTimerAt == later + .days(7))
        let note = Fixture.result(again, .note("x"), by: .assignee, at: later + .days(1)).value?
            .record
        #expect(note?.nextTimerAt == again?.nextTimerAt)
    }

    @Test func parkedResumesWhenTheTimeHasCome() {
        var record = Fixture.record(.parked)
        record.nextTimerAt = Fixture.now + TimeSpan(milliseconds: 1)
        #expect(
            Fixture.result(record, .resume, by: .system).refusal
                == .notDue(dueAt: Fixture.now + TimeSpan(milliseconds: 1))
        )
        record.nextTimerAt = nil
        #expect(
            Fixture.result(record, .resume, by: .system).refusal == .notDue(dueAt: .distantFuture)
        )
        let past = CaseAction.park(reason: "r", until: Fixture.now)
        #expect(
            Fixture.result(Fixture.record(.open), past, by: .assignee).refusal
                == .invalid(field: "until", reason: "not in the future")
        )
    }

    @Test func archivesOnlyCasesClosedBeforeTheBoundary() {
        let record = Fixture.record(.closed)
        let closedAt = Fixture.now + .days(-2)
        func archive(_ boundary: Timestamp, at: Timestamp = Fixture.now) -> CaseRefusal? {
            Fixture.result(record, .archive(boundary: boundary), by: .system, at: at).refusal
        }
        #expect(archive(closedAt) == .notDue(dueAt: closedAt))
        #expect(archive(closedAt + TimeSpan(milliseconds: 1)) == nil)
        let later = Fixture.now + .seconds(1)
        #expect(archive(later) == .notDue(dueAt: later))
    }

    @Test(arguments: [CaseStatus.open, .archived, .deleted])
    func erasureRemovesContentButKeepsTheAuditTrail(status: CaseStatus) throws {
        let action = CaseAction.erase(reason: "asked for")
        let step = try #require(
            Fixture.result(Fixture.record(status), action, by: .supervisor).value
        )
        let record = step.record
        #expect(record.isErased && record.status == .deleted && record.title == "")
        #expect(record.tags == [] && record.requester == Requester(identity: UserID("")))
        #expect(step.events.first == .erased(reason: "asked for"))
        #expect(step.audit.actor == Fixture.Who.supervisor.actor.id && step.audit.at == Fixture.now)
        #expect(record.timers.map(\.kind) == [.forget])
        for again in [action, .restore] {
            let refusal = Fixture.result(record, again, by: .supervisor).refusal
            #expect(refusal == .alreadyDone(action: .erase))
        }
        #expect(CaseMachine.actions(openTo: Fixture.Who.supervisor.actor, on: record).isEmpty)
    }

    /// A restored case has the same status, data and visibility as before it was deleted.
    @Test(arguments: CaseStatus.allCases.filter { $0 != .deleted })
    func restoredCaseIsUnchanged(status: CaseStatus) throws {
        var before = Fixture.record(status)
        before.milestones = [
            Milestone(
                kind: .created,
                at: before.createdAt,
                queue: before.queue,
                team: before.team,
                value: 0
            )
        ]
        let delete = CaseAction.delete(reason: "a mistake")
        let binned = try #require(Fixture.result(before, delete, by: .supervisor).value).record
        #expect(binned.status == .deleted && !binned.isErased)
        let seers = Fixture.Who.allCases.filter { CaseMachine.maySee($0.actor, binned) }
        #expect(Set(seers.map(\.actor.role)) == [.supervisor, .system, .intake])
        #expect(binned.timers == [CaseTimer(at: Fixture.now + .days(30), kind: .erase)])
        var back = try #require(Fixture.result(binned, .restore, by: .supervisor).value).record
        #expect(back.version == before.version + 2)
        let restore = try #require(Fixture.result(binned, .restore, by: .supervisor).value)
        let statistics = restore.statistics(after: binned)
        #expect(statistics.values.allSatisfy { $0.closed == 0 && $0.resolved == 0 })
        back.version = before.version
        back.changeVersion = before.changeVersion
        back.updatedAt = before.updatedAt
        back.entryCount = before.entryCount
        back.auditHead = before.auditHead
        var expected = before
        // Leave the SLA deadlines out of the comparison. Every change recomputes them, so
        // restoring the case does not bring back the old values.
        for clock in [\CaseRecord.answerClock, \.solutionClock] {
            expected[keyPath: clock] = nil
            back[keyPath: clock] = nil
        }
        (expected.workedOnSince, back.workedOnSince) = (nil, nil)
        (expected.standInDueAt, back.standInDueAt) = (nil, nil)
        (back.backlogSince, back.statusSince) = (nil, expected.statusSince)
        #expect(back == expected)
    }

    @Test func trashIsEmptiedAfterThirtyDaysAndNotBefore() {
        var record = Fixture.record(.deleted)
        let erase = CaseAction.erase(reason: "")
        #expect(Fixture.result(record, erase, by: .system).value?.record.isErased == true)
        record.deletion?.at = Fixture.now + .days(-30) + TimeSpan(milliseconds: 1)
        #expect(
            Fixture.result(record, erase, by: .system).refusal
                == .notDue(dueAt: Fixture.now + TimeSpan(milliseconds: 1))
        )
    }

    /// A withdrawn case is hidden from the customer, but staff still see its content.
    @Test func withdrawnCaseIsHiddenOnlyFromTheCustomer() throws {
        let step = Fixture.result(Fixture.record(.resolved), .withdraw, by: .requester)
        let record = try #require(step.value).record
        #expect(record.status == .closed && record.title == "Broken lamp")
        #expect(!CaseMachine.maySee(Fixture.Who.requester.actor, record))
        #expect(CaseMachine.maySee(Fixture.Who.agent.actor, record))
    }

    @Test func firstStaffReplySetsFirstResponseTime() {
        let word = CaseAction.reply(CaseMessage(text: "hello"))
        let first = Fixture.result(Fixture.record(.assigned), word, by: .assignee).value?.record
        #expect(first?.status == .open && first?.firstResponseAt == Fixture.now)
        let later = Fixture.now + .seconds(9)
        let second = Fixture.result(first, word, by: .assignee, at: later).value?.record
        #expect(second?.firstResponseAt == Fixture.now)
    }
}
