import CaseModel
import Primitives
import TestTraits
import Testing

/// Updates and macros with several parts, and actions that change nothing.
@Suite(.short) struct CompoundCommandTests {
    private typealias Outcome = Result<CaseStep, CaseRefusal>

    private func run(
        _ action: CaseAction,
        _ changes: CaseChanges?,
        on record: CaseRecord,
        by who: Fixture.Who,
        _ adjust: (inout CaseCommand) -> Void = { _ in }
    ) -> Outcome {
        var command = Fixture.command(action, by: who)
        command.changes = changes
        adjust(&command)
        return CaseMachine.step(record, command, at: Fixture.now)
    }

    private func update(
        _ changes: CaseChanges,
        on status: CaseStatus,
        by who: Fixture.Who
    ) -> Outcome {
        run(.update(FieldUpdate()), changes, on: Fixture.record(status), by: who)
    }

    /// Goal: a compound command gives nobody a right, and has no effect of its own.
    /// Method: for each status and actor, send the same actions one by one, and compare.
    @Test func aCompoundCommandEqualsItsSingleActionsInOneVersion() throws {
        let firsts: [CaseAction] = [
            .update(FieldUpdate(title: "Lamp")), .reply(CaseMessage(text: "On its way.")),
            .resolve(note: "", message: "Fixed."),
        ]
        var (accepted, refused) = (0, 0)
        for status in CaseStatus.allCases {
            for who in Fixture.Who.staff + [.otherTeam, .reviewer, .integration] {
                let agent = Fixture.freeAgent
                let assign: CaseAction =
                    who.actor.role == .agent
                    ? .transferToAgent(agent, reason: "") : .reassign(agent, reason: "")
                let described: [CaseAction] = [
                    .removeTag("lamp"), .addTag("vip"), .update(FieldUpdate(priority: .high)),
                ]
                let move = CaseAction.transferToQueue(Fixture.otherQueue, reason: "")
                for (first, shape) in firsts.flatMap({ first in (0..<4).map { (first, $0) } }) {
                    var changes = CaseChanges(
                        priority: .high,
                        addTags: ["vip"],
                        removeTags: ["lamp"]
                    )
                    var singles = [first] + described
                    if shape & 1 == 1 {
                        changes.queue = Fixture.otherQueue
                        singles.append(move)
                    }
                    if shape & 2 == 2 {
                        changes.assignee = agent
                        singles.append(assign)
                    }
                    let before = Fixture.record(status)
                    let whole = run(first, changes, on: before, by: who)
                    switch oneByOne(singles, on: before, by: who) {
                    case .failure(let refusal):
                        #expect(whole.refusal == refusal, "\(status) by \(who): \(singles)")
                        refused += 1
                    case .success(var expected):
                        let step = try whole.get()
                        #expect(step.audit.action == first.name && step.audit.version == 6)
                        #expect(Int(step.audit.entryCount) == step.events.count)
                        (expected.version, expected.changeVersion) = (6, 6)
                        expected.auditHead = step.record.auditHead
                        #expect(step.record == expected, "\(status) by \(who): \(singles)")
                        accepted += 1
                    }
                }
            }
        }
        #expect(accepted > 100 && refused > 100, "\(accepted) accepted, \(refused) refused")
    }

    private func oneByOne(
        _ actions: [CaseAction],
        on start: CaseRecord,
        by who: Fixture.Who
    ) -> Result<CaseRecord, CaseRefusal> {
        var record = start
        for action in actions {
            switch run(action, nil, on: record, by: who) {
            case .success(let step): record = step.record
            case .failure(let refusal): return .failure(refusal)
            }
        }
        return .success(record)
    }

    @Test func anAssigneeIsSetAndClearedAsASyncExpects() throws {
        var away = Fixture.freeAgent
        away.isAvailable = false
        for status in [CaseStatus.new, .assigned, .pending, .resolved] {
            for who in [Fixture.Who.supervisor, .integration] {
                let record = try update(CaseChanges(assignee: away), on: status, by: who).get()
                    .record
                #expect(record.assignee == away.id && record.reopenCount == 0)
                #expect(record.status == (status == .resolved ? .resolved : .assigned))
            }
        }
        let clear = CaseChanges(unassigns: true)
        let cleared = try update(clear, on: .open, by: .integration).get().record
        #expect(
            cleared.status == .new && cleared.assignee == nil && cleared.queue == Fixture.queue.id
        )
        #expect(update(clear, on: .escalated, by: .integration).refusal == .unchanged)
        #expect(
            update(clear, on: .resolved, by: .integration).refusal
                == .wrongStatus(action: .transferToQueue, status: .resolved)
        )
        // An update names the queue that the case is to be in, and a macro hands the case to a queue.
        var same = CaseChanges(queue: Fixture.queue)
        #expect(update(same, on: .open, by: .assignee).refusal == .unchanged)
        same.isMacro = true
        #expect(update(same, on: .open, by: .assignee).value?.record.status == .new)
    }

    @Test func assignOnAnAssignedCaseIsRecordedByTheCallersRole() {
        let (open, assign) = (Fixture.record(.open), CaseAction.assign(Fixture.freeAgent))
        #expect(run(assign, nil, on: open, by: .supervisor).value?.audit.action == .reassign)
        #expect(run(assign, nil, on: open, by: .assignee).value?.audit.action == .transferToAgent)
        #expect(
            run(assign, nil, on: open, by: .agent).refusal == .notAssignee(action: .transferToAgent)
        )
        #expect(
            run(assign, nil, on: open, by: .system).refusal
                == .wrongStatus(action: .assign, status: .open)
        )
        #expect(CaseMachine.actions(openTo: Fixture.Who.assignee.actor, on: open).contains(.assign))
    }

    @Test func anActionThatChangesNothingSucceedsInAnyStatusAndAtAnyVersion() {
        let assignee = AgentInfo(
            id: Fixture.Who.assignee.actor.id,
            role: .agent,
            teams: [Fixture.support]
        )
        let link = CaseLinkRecord(kind: .relatedTo, other: Fixture.otherID)
        let actions: [CaseAction] = [
            .update(FieldUpdate(title: "Broken lamp", priority: .normal)), .addTag("lamp"),
            .removeTag("sofa"), .link(link), .assign(assignee), .reassign(assignee, reason: ""),
            .transferToAgent(assignee, reason: ""), .dismissAlert,
            .markSender(Sender(email: "ben@example.net", kind: .other)),
        ]
        for status in [CaseStatus.assigned, .open, .pending, .resolved, .closed, .archived] {
            var record = Fixture.record(status)
            record.links = [link]
            for action in actions {
                let result = run(action, nil, on: record, by: .supervisor) {
                    $0.expectedVersion = 1
                }
                #expect(result.refusal == .unchanged, "\(action) on \(status)")
                // It is no way around the rights.
                #expect(run(action, nil, on: record, by: .otherTeam).refusal != .unchanged)
                #expect(run(action, nil, on: record, by: .reviewer).refusal != .unchanged)
            }
        }
        let resolve = CaseAction.resolve(note: "", message: "")
        #expect(
            run(resolve, nil, on: Fixture.record(.resolved), by: .assignee).refusal == .unchanged
        )
        #expect(
            run(.assignToMe, nil, on: Fixture.record(.open), by: .assignee).refusal == .unchanged
        )
    }

    @Test func aCustomerCannotGuessStaffsValues() {
        var record = Fixture.record(.open)
        record.fields = [NamedValue("risk", "high")]
        func guess(_ value: String) -> CaseRefusal? {
            let update = FieldUpdate(fields: [NamedValue("risk", value)])
            return run(.update(update), nil, on: record, by: .requester).refusal
        }
        #expect(guess("high") == guess("low") && guess("high") != .unchanged)
        let title = CaseAction.update(FieldUpdate(title: record.title))
        #expect(run(title, nil, on: record, by: .requester).refusal == .unchanged)
    }

    @Test func theFirstPartThatChangesSomethingChecksTheVersion() {
        let (record, changes) = (
            Fixture.record(.open), CaseChanges(addTags: ["lamp", "vip", "new"])
        )
        func tag(expecting version: UInt64) -> Outcome {
            run(.update(FieldUpdate()), changes, on: record, by: .assignee) {
                $0.expectedVersion = version
            }
        }
        #expect(tag(expecting: 4).refusal == .staleVersion(current: 5))
        #expect(tag(expecting: 5).value?.record.tags == ["lamp", "new", "vip"])
    }

    @Test func onlyAMessageMakesASeenVersionStale() throws {
        func resolve(_ record: CaseRecord) -> Outcome {
            let action = CaseAction.resolve(note: "", message: "Fixed.")
            return run(action, nil, on: record, by: .assignee) { $0.seenVersion = 5 }
        }
        let noted = try run(.note("Hm."), nil, on: Fixture.record(.open), by: .agent).get().record
        #expect(resolve(noted).value != nil)
        let line = CaseAction.reply(CaseMessage(text: "One more thing."))
        let answered = try run(line, nil, on: noted, by: .requester).get().record
        #expect(resolve(answered).refusal == .staleVersion(current: 7))
    }

    @Test func aMacrosReplyCountsInTheQueueThatItLeaves() throws {
        let before = Fixture.record(.open)
        let changes = CaseChanges(queue: Fixture.otherQueue, isMacro: true)
        let reply = CaseAction.reply(CaseMessage(text: "Billing will answer."))
        let step = try run(reply, changes, on: before, by: .assignee).get()
        let counted = step.statistics(after: before).filter { $0.value.replies > 0 }
        #expect(counted.keys.map(\.queue) == [Fixture.queue.id])
    }
}
