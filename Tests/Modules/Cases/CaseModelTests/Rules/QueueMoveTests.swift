import Primitives
import TestTraits
import Testing

@testable import CaseModel

/// Tests taking back a case that was moved to another queue by mistake.
@Suite(.short) struct QueueMoveTests {
    private func step(
        _ record: CaseRecord,
        _ action: CaseAction,
        by who: Fixture.Who,
        _ service: [QueueID: QueueService] = [:]
    ) -> Result<CaseStep, CaseRefusal> {
        CaseMachine.step(
            record,
            Fixture.command(action, by: who),
            at: Fixture.now,
            facts: ShardContext(service: service),
            newID: Fixture.otherID
        )
    }

    private func moved(_ status: CaseStatus) throws -> CaseRecord {
        let action = CaseAction.transferToQueue(Fixture.otherQueue, reason: "an invoice")
        return try #require(step(Fixture.record(status), action, by: .assignee).value).record
    }

    @Test(arguments: [CaseStatus.assigned, .open, .parked, .pending])
    func takeBackRestoresStatusAssigneeAndQueue(status: CaseStatus) throws {
        let back = try #require(step(moved(status), .undoTransfer, by: .assignee).value).record
        let before = Fixture.record(status)
        #expect(
            back.status == status && back.assignee == before.assignee && back.queue == before.queue
        )
        #expect(back.parkedReason == before.parkedReason)
        #expect(back.pendingReason == before.pendingReason)
    }

    /// Goal: a parked or pending case is moved to another queue, and the customer replies. Undoing
    /// the move then makes the case open instead of restoring its old status.
    @Test(arguments: [CaseStatus.parked, .pending])
    func takeBackAfterACustomerReplyOpensTheCase(status: CaseStatus) throws {
        let comment = Fixture.action(.reply, by: .requester)
        let answered = try #require(step(moved(status), comment, by: .requester).value).record
        #expect(answered.status == .new)
        let back = try #require(step(answered, .undoTransfer, by: .assignee).value).record
        #expect(back.status == .open && back.assignee == Fixture.Who.assignee.actor.id)
        #expect(back.nextTimerAt == nil && back.noReply == nil && back.waitsSince != nil)
    }

    /// Goal: undoing a move never sends a case back to a removed queue, or to a team that no longer
    /// owns the queue.
    @Test func takeBackUsesTheCurrentQueueConfiguration() throws {
        let record = try moved(.open)
        var service = [Fixture.otherQueue.id: QueueService(team: Fixture.billing)]
        #expect(
            step(record, .undoTransfer, by: .assignee, service).refusal
                == .invalid(field: "queue", reason: "was removed")
        )
        service[Fixture.queue.id] = QueueService(team: Fixture.billing)
        let back = try #require(step(record, .undoTransfer, by: .assignee, service).value).record
        #expect(back.queue == Fixture.queue.id && back.team == Fixture.billing)
    }
}
