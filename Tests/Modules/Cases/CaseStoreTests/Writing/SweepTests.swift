import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Tests the coordinator's batch commands (sweeps), such as closing the cases that are due. They
/// never act early or twice, and they are refused if they come from an outdated coordinator.
@Suite(.short) struct SweepTests {
    private let fixture: ShardFixture

    init() throws { fixture = try ShardFixture() }

    private let window = TimeSpan.days(7)

    /// Creates a resolved case that is due to close in seven days.
    private func resolve() throws -> CaseID {
        let made = try fixture.succeed(People.anna, newCase(assignToMe: true))
        try fixture.succeed(People.anna, .resolve(note: "n", message: "m"), on: made.id)
        return made.id
    }

    private func sweep(
        asOf: Timestamp? = nil,
        limit: UInt32 = 100,
        epoch: Epoch = firstEpoch
    ) throws -> ShardResult {
        try fixture.apply(.sweep(epoch: epoch, asOf: asOf ?? fixture.log.now, limit: limit))
    }

    @Test func aResolvedUrgentCaseAlertsAgainAfterARejectionButNotAfterAThankYou() throws {
        func alertsAgain(after answer: CaseAction) throws -> Bool {
            let id = try fixture.succeed(People.anna, newCase(priority: .urgent, assignToMe: true))
                .id
            try fixture.succeed(People.system, .supervisorAlert(.urgent), on: id)
            try fixture.succeed(People.anna, .resolve(note: "n", message: "m"), on: id)
            try fixture.succeed(People.kim, answer, on: id)
            return try fixture.record(id).timers.contains { $0.kind == .urgent }
        }
        #expect(try !alertsAgain(after: .reply(CaseMessage(text: "Thanks!"))))
        #expect(try alertsAgain(after: .rejectSolution(reason: "")))
    }

    @Test func onlyAutoCloseWaitsForMailboxes() throws {
        let solved = try resolve()
        let parked = try fixture.succeed(People.anna, newCase(assignToMe: true)).id
        try fixture.succeed(People.anna, .park(reason: "r", until: noon + .days(8)), on: parked)
        fixture.log.now = noon + .days(9)
        let reads = [MailboxRead(queue: People.queue.id, at: .zero)]
        try fixture.apply(.sweep(epoch: firstEpoch, asOf: fixture.log.now, limit: 1, reads: reads))
        #expect(try [solved, parked].map { try fixture.record($0).status } == [.resolved, .open])
        _ = try sweep(asOf: fixture.log.now)
        #expect(try fixture.record(solved).status == .closed)
    }

    @Test func closingWaitsForItsQueuesMailboxForThreeDaysAtMost() throws {
        func status(
            of id: CaseID,
            at time: Timestamp,
            _ queue: QueueRef,
            readAt: Timestamp
        ) throws -> CaseStatus {
            fixture.log.now = time
            let reads = [MailboxRead(queue: queue.id, at: readAt)]
            try fixture.apply(.sweep(epoch: firstEpoch, asOf: time, limit: 9, reads: reads))
            return try fixture.record(id).status
        }
        var (id, due) = (try resolve(), noon + window)
        #expect(try status(of: id, at: due, People.queue, readAt: due - .seconds(1)) == .resolved)
        #expect(try status(of: id, at: due, People.queue, readAt: due) == .closed)
        (id, due) = (try resolve(), due + window)
        #expect(try status(of: id, at: due, People.otherQueue, readAt: .zero) == .closed)
        (id, due) = (try resolve(), due + window)
        #expect(try status(of: id, at: due + .days(2), People.queue, readAt: .zero) == .resolved)
        #expect(try status(of: id, at: due + .days(3), People.queue, readAt: .zero) == .closed)
    }

    @Test func restoreDelaysOnlyAlreadyOverdueAutoCloses() throws {
        let overdue = try resolve()
        let parked = try fixture.succeed(People.anna, newCase(assignToMe: true)).id
        try fixture.succeed(People.anna, .park(reason: "r", until: noon + .days(7)), on: parked)
        fixture.log.now = noon + .days(2)
        let later = try resolve()
        fixture.log.now = noon + .days(10)
        let result = try fixture.apply(
            .sweep(
                epoch: firstEpoch,
                asOf: fixture.log.now,
                limit: 9,
                heldThrough: noon + .days(8)
            )
        )
        #expect(result == .swept(count: 2, more: false, nextDueAt: nil))
        #expect(
            try [overdue, parked, later].map { try fixture.record($0).status } == [
                .resolved, .open, .closed,
            ]
        )
        _ = try sweep(asOf: fixture.log.now)
        #expect(try fixture.record(overdue).status == .closed)
    }

    @Test func nothingClosesEarly() throws {
        let id = try resolve()
        let due = noon + window
        fixture.log.now = noon + .days(30)
        let early = noon + window + TimeSpan(milliseconds: -1)
        #expect(try sweep(asOf: early) == .swept(count: 0, more: false, nextDueAt: due))
        #expect(try fixture.record(id).status == .resolved)
        #expect(try sweep(asOf: due) == .swept(count: 1, more: false, nextDueAt: nil))
        #expect(try fixture.record(id).status == .closed)
    }

    @Test func sweepUsesShardTimeNotCoordinatorTime() throws {
        let id = try resolve()
        // The coordinator's clock is ahead of the shard's.
        fixture.log.now = noon + .days(6)
        let due = noon + window
        #expect(try sweep(asOf: due) == .refused(.notDue(dueAt: due)))
        #expect(try fixture.record(id).status == .resolved)
    }

    @Test func aCaseThatWasAnsweredIsLeftAlone() throws {
        let answered = try resolve()
        let silent = try resolve()
        fixture.log.now = noon + .days(6)
        try fixture.succeed(People.kim, .reply(CaseMessage(text: "still dark")), on: answered)
        fixture.log.now = noon + .days(8)
        #expect(try sweep() == .swept(count: 1, more: false, nextDueAt: nil))
        #expect(try fixture.record(answered).status == .open)
        #expect(try fixture.record(silent).status == .closed)
    }

    /// Extending an SLA time limit also extends the deadlines of waiting cases. A case
    /// that has already missed its deadline stays late.
    @Test func changedSLAAppliesToWaitingCases() throws {
        func target(_ hours: Int64, version: UInt64) throws {
            let levels = [ServiceLevel(.resolution, within: .seconds(hours * 3_600))]
            let service = [People.queue.id: QueueService(levels: levels)]
            try fixture.apply(.setService(version: version, QueueServices(service)))
        }
        try target(10, version: 1)
        let id = try fixture.succeed(People.kim, newCase()).id
        try target(100, version: 2)
        for (hours, stage) in [
            (Int64(10), ServiceClock.Stage.running), (80, .near), (100, .late), (101, .late),
        ] {
            fixture.log.now = noon + .seconds(hours * 3_600)
            let next = noon + .seconds(hours < 80 ? 80 * 3_600 : 100 * 3_600)
            #expect(
                try sweep()
                    == .swept(
                        count: [80, 100].contains(hours) ? 1 : 0,
                        more: false,
                        nextDueAt: stage == .late ? nil : next
                    )
            )
            #expect(try fixture.record(id).clock(.solution)?.stage == stage)
        }
        try target(1_000, version: 3)
        try fixture.succeed(People.anna, .assignToMe, on: id)
        #expect(try fixture.record(id).clock(.solution)?.stage == .late)
    }

    @Test func aSweepGoesInPagesInTheOrderOfDueTimes() throws {
        var ids: [CaseID] = []
        for _ in 0..<5 {
            ids.append(try resolve())
            fixture.log.now = fixture.log.now + .seconds(60)
        }
        fixture.log.now = noon + .days(9)
        let asOf = fixture.log.now
        guard case .swept(2, true, let next) = try sweep(asOf: asOf, limit: 2) else {
            Issue.record("the first page")
            return
        }
        #expect(next == noon + window + .seconds(120))
        #expect(
            try ids.map { try fixture.record($0).status } == [
                .closed, .closed, .resolved, .resolved, .resolved,
            ]
        )
        #expect(try sweep(asOf: asOf, limit: 3) == .swept(count: 3, more: false, nextDueAt: nil))
        #expect(fixture.store.state.count(.closed) == 5)
    }

    @Test func parkedCaseReopensWhenDue() throws {
        let made = try fixture.succeed(People.anna, newCase(assignToMe: true))
        let until = noon + .seconds(600)
        try fixture.succeed(People.anna, .park(reason: "stock", until: until), on: made.id)
        fixture.log.now = until
        #expect(try sweep(asOf: until) == .swept(count: 1, more: false, nextDueAt: nil))
        #expect(try fixture.record(made.id).status == .open)
    }

    @Test func anOlderEpochIsRefusedEverywhere() throws {
        let id = try resolve()
        fixture.log.now = noon + .days(8)
        let newer = Epoch(incarnation: 1, term: Term(9))
        try fixture.apply(.assigneeBack(epoch: newer, user: People.bo.id))
        let now = fixture.log.now
        let commands: [ShardCommand] = [
            .sweep(epoch: firstEpoch, asOf: now, limit: 10),
            .beginNight(epoch: firstEpoch, night: 1, boundary: now),
            .archivePage(epoch: firstEpoch, night: 1, boundary: now, limit: 10),
            .assigneeGone(epoch: firstEpoch, user: People.anna.id, limit: 10),
            .assigneeBack(epoch: firstEpoch, user: People.anna.id),
        ]
        for command in commands {
            #expect(try fixture.apply(command) == .refused(.staleEpoch))
        }
        #expect(try fixture.record(id).status == .resolved)
        #expect(fixture.store.state.epoch == newer)
        // Epochs are ordered by incarnation first, which increases with each restore from a backup.
        // A restored cluster's epoch is therefore newer, even with a lower Raft term.
        let restored = Epoch(incarnation: 2, term: Term(1))
        #expect(try sweep(asOf: now, epoch: restored) != .refused(.staleEpoch))
        try fixture.reopen()
        #expect(try sweep(asOf: now, epoch: newer) == .refused(.staleEpoch))
    }

    @Test(arguments: [UInt32(0), UInt32(StoreLimits.sweepPageMax) + 1])
    func outOfRangePageLimitIsRefused(limit: UInt32) throws {
        for command: ShardCommand in [
            .sweep(epoch: firstEpoch, asOf: noon, limit: limit),
            .archivePage(epoch: firstEpoch, night: 0, boundary: .zero, limit: limit),
            .assigneeGone(epoch: firstEpoch, user: People.anna.id, limit: limit),
        ] {
            guard case .refused(.invalid(field: "limit", _)) = try fixture.apply(command) else {
                Issue.record("\(command) with limit \(limit)")
                continue
            }
        }
    }

    @Test func sweepProcessesAMaximumSizePage() throws {
        for _ in 0..<StoreLimits.sweepPageMax + 1 {
            let new = newCase(assignToMe: true)
            fixture.log.add(command(People.anna, new))
        }
        let results = try fixture.applyPending()
        for result in results {
            guard case .answered(.accepted(let receipt), _) = result.outcome else { continue }
            let action = CaseAction.resolve(note: "n", message: "m")
            fixture.log.add(command(People.anna, action, on: receipt.id))
        }
        try fixture.applyPending()
        fixture.log.now = noon + .days(8)
        let limit = UInt32(StoreLimits.sweepPageMax)
        let due = noon + window
        #expect(try sweep(limit: limit) == .swept(count: limit, more: true, nextDueAt: due))
        #expect(try sweep(limit: limit) == .swept(count: 1, more: false, nextDueAt: nil))
    }

    @Test func removedAssigneesLiveCasesAreReleased() throws {
        var ids: [CaseID] = []
        for _ in 0..<3 {
            ids.append(try fixture.succeed(People.anna, newCase(assignToMe: true)).id)
        }
        let resolved = try resolve()
        let other = try fixture.succeed(People.bo, newCase(assignToMe: true)).id
        let gone = ShardCommand.assigneeGone(
            epoch: firstEpoch,
            user: People.anna.id,
            limit: 2
        )
        guard case .swept(2, true, _) = try fixture.apply(gone),
            case .swept(1, false, _) = try fixture.apply(gone),
            case .swept(0, false, _) = try fixture.apply(gone)
        else {
            Issue.record("three cases in pages of two")
            return
        }
        #expect(try ids.map { try fixture.record($0).status } == [.new, .new, .new])
        #expect(try fixture.record(other).assignee == People.bo.id)
        // Commands that were in flight when Anna was removed can't make her an assignee, regardless of
        // who sent them.
        let late: [(Actor, CaseAction, CaseID?)] = [
            (People.anna, .assignToMe, ids[0]),
            (People.boss, .assign(People.facts(People.anna)), ids[0]),
            (People.boss, .transferToAgent(People.facts(People.anna), reason: "r"), other),
            (People.anna, newCase(assignToMe: true), nil),
            (People.anna, .reply(CaseMessage(text: "bye")), ids[0]),
        ]
        for (who, action, id) in late {
            let answer = try fixture.act(who, action, on: id)
            #expect(
                answer
                    == .refused(
                        .unsuitableAgent(
                            id: People.anna.id,
                            reason: "removed from the directory"
                        )
                    ),
                "\(action.name)"
            )
        }
        // A resolved case keeps its assignee even after that agent is removed. If the case is
        // reopened, it returns to the queue.
        try fixture.reopen()
        try fixture.succeed(People.kim, .rejectSolution(reason: "no"), on: resolved)
        #expect(try fixture.record(resolved).status == .new)
        try fixture.apply(.assigneeBack(epoch: firstEpoch, user: People.anna.id))
        let again = try resolve()
        try fixture.succeed(People.kim, .rejectSolution(reason: "no"), on: again)
        #expect(try fixture.record(again).assignee == People.anna.id)
    }
}
