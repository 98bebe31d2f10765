import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests the rights of AI agents.
@Suite(.short) struct AIAgentRuleTests {
    /// An AI agent's draft is only a suggestion for the human who writes the reply. It has no other
    /// effect on the case.
    @Test func anAIWritesDraftsAndAHumanSends() throws {
        var record = Fixture.record(.open)
        record.waitsSince = Fixture.now + .days(-1)
        record.workedOnSince = record.waitsSince
        let draft = CaseAction.draft("Change the fuse.")
        let step = try #require(Fixture.result(record, draft, by: .ai).value)
        #expect(step.events == [.drafted(text: "Change the fuse.")])
        #expect(step.events.allSatisfy(\.isInternal) && step.events.first?.outgoingMail == nil)
        let drafted = step.record
        #expect(drafted.draftEntry == drafted.entryCount)
        #expect(drafted.redactedForRequester().draftEntry == 0)
        #expect(drafted.firstResponseAt == nil && drafted.lastMessage == record.lastMessage)
        #expect(
            drafted.waitsSince == record.waitsSince && drafted.workedOnSince == record.workedOnSince
        )
        // Adding a draft causes no version conflict: a command that expects the earlier version is
        // still accepted.
        var note = Fixture.command(.note("look"), by: .assignee)
        note.expectedVersion = record.version
        let noted = try #require(
            CaseMachine.step(drafted, note, at: Fixture.now).value
        ).record
        #expect(noted.draftEntry == drafted.draftEntry)
        let second = try #require(Fixture.result(noted, draft, by: .ai).value).record
        #expect(second.draftEntry == second.entryCount)
        let word = CaseAction.reply(CaseMessage(text: "hello"))
        let asked = try #require(Fixture.result(second, word, by: .requester).value).record
        #expect(asked.draftEntry == second.draftEntry)
        #expect(Fixture.result(asked, word, by: .assignee).value?.record.draftEntry == 0)
        #expect(
            Fixture.result(asked, .close(notes: "n"), by: .assignee).value?.record.draftEntry == 0
        )
        #expect(
            Fixture.result(record, draft, by: .assignee).refusal
                == .wrongRole(action: .draft, role: .agent)
        )
    }

    @Test func anAIAnswersAndOwnsOnlyWhereTheQueueLetsIt() throws {
        let word = CaseAction.reply(CaseMessage(text: "Try the fuse."))
        let own = Fixture.record(.open, assignee: .ai)
        let acts: [(CaseRecord?, CaseAction, Fixture.Who)] = [
            (nil, .create(Fixture.newCase(assignToMe: true)), .ai),
            (Fixture.record(.new), .assignToMe, .ai), (Fixture.record(.new), word, .ai),
            (own, word, .assigneeAI), (own, .requestInfo(question: "Which lamp?"), .assigneeAI),
        ]
        for (record, action, who) in acts {
            var command = Fixture.command(action, by: who)
            func result() -> Result<CaseStep, CaseRefusal> {
                CaseMachine.step(record, command, at: Fixture.now, newID: Fixture.otherID)
            }
            #expect(result().refusal == .draftsOnly(Fixture.queue.id), "\(action.name)")
            command.actor.sendsIn = [Fixture.queue.id]
            #expect(result().value?.record.assignee == who.actor.id, "\(action.name)")
        }
        // An AI agent can never reply on a human's case or propose a solution.
        var beside = Fixture.command(word, by: .ai)
        beside.actor.sendsIn = [Fixture.queue.id]
        #expect(
            CaseMachine.decide(Fixture.record(.open), beside, at: Fixture.now).refusal
                == .notAssignee(action: .reply)
        )
        let solve = CaseAction.resolve(note: "fuse", message: "Change the fuse.")
        #expect(
            Fixture.result(own, solve, by: .assigneeAI).refusal
                == .wrongRole(action: .resolve, role: .aiAgent)
        )
        let handUp = CaseAction.escalate(reason: "r", target: .supervisor, summary: "tried all")
        let handed = Fixture.result(Fixture.record(.new), handUp, by: .ai).value
        #expect(handed?.events.contains(.noteAdded(text: "tried all", interaction: nil)) == true)
    }

    /// The list of allowed actions must be correct for an AI agent, because its client uses the
    /// list to decide what to do.
    @Test func allowedActionsAreListedForAI() {
        var actor = Fixture.Who.ai.actor
        let record = Fixture.record(.new)
        let always: Set<ActionName> = [
            .draft, .note, .addTag, .removeTag, .escalate, .update, .link, .attachInteraction,
        ]
        #expect(Set(CaseMachine.actions(openTo: actor, on: record)) == always)
        actor.sendsIn = actor.queues
        #expect(
            Set(CaseMachine.actions(openTo: actor, on: record))
                == always.union([.assignToMe, .reply])
        )
    }
}
