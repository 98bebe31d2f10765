import CaseModel
import Primitives
import Testing

/// Goal: a case is assigned only to eligible agents, and returns to its queue position if they
/// don't accept it.
extension RuleTests {
    @Test func offerRequiresASuitableAgent() {
        let record = Fixture.record(.new)
        func offer(_ agent: AgentInfo, by who: Fixture.Who = .system) -> CaseRefusal? {
            Fixture.result(record, .assign(agent), by: who).refusal
        }
        var agent = Fixture.freeAgent
        #expect(offer(agent) == nil)
        agent.isAvailable = false
        #expect(offer(agent) == .unsuitableAgent(id: agent.id, reason: "not available"))
        agent = AgentInfo(id: agent.id, role: .agent, teams: [Fixture.billing])
        #expect(offer(agent) == .unsuitableAgent(id: agent.id, reason: "not in the case's team"))
        agent = AgentInfo(id: UserID("ai-1"), role: .aiAgent, teams: [Fixture.support])
        #expect(
            offer(agent, by: .supervisor)
                == .unsuitableAgent(id: agent.id, reason: "neither an agent nor a supervisor")
        )
    }

    @Test func declinedCaseKeepsItsQueuePosition() {
        for origin in [CaseStatus.new, .escalated] {
            var record = Fixture.record(origin)
            let place = record.queuedAt
            record =
                Fixture.result(record, .assign(Fixture.freeAgent), by: .system).value?.record
                ?? record
            #expect(record.assignedFrom == origin)
            let decline = CaseAction.decline(reason: "")
            let later = Fixture.now + .seconds(60)
            let back = Fixture.result(record, decline, by: .system, at: later).value?.record
            #expect(back?.status == origin && back?.queuedAt == place)
            #expect(back?.declinedBy == Fixture.freeAgent.id)
            #expect((back?.escalation != nil) == (origin == .escalated))
            let again = CaseAction.assign(Fixture.freeAgent)
            // The same agent may be offered the case again. Choosing the next agent is the
            // dispatcher's job.
            #expect(Fixture.result(back, again, by: .system, at: later).value != nil)
            #expect(Fixture.result(back, again, by: .supervisor, at: later).value != nil)
        }
    }

    @Test func anEscalationToASupervisorIsForSupervisors() {
        var record = Fixture.record(.escalated)
        record.escalation?.target = .supervisor
        #expect(Fixture.result(record, .assignToMe, by: .agent).refusal == .needsSupervisor)
        #expect(
            Fixture.result(record, .assign(Fixture.freeAgent), by: .system).refusal
                == .needsSupervisor
        )
        #expect(Fixture.result(record, .assignToMe, by: .supervisor).value?.record.status == .open)
        let boss = AgentInfo(id: UserID("bea"), role: .supervisor, teams: [])
        let offered = Fixture.result(record, .assign(boss), by: .system).value?.record
        #expect(offered?.status == .assigned && offered?.escalation?.target == .supervisor)
    }

    @Test func anEscalatedCaseStaysWithItsSupervisorUntilItIsHandedBack() throws {
        var record = Fixture.record(.escalated)
        record.escalation?.target = .supervisor
        let reply = Fixture.action(.reply, by: .agent)
        let taken = try Fixture.result(record, .assignToMe, by: .supervisor).get().record
        for name in [ActionName.reply, .park, .resolve, .merge, .update, .forward] {
            let action = Fixture.action(name, by: .agent)
            #expect(Fixture.result(taken, action, by: .agent).refusal == .needsSupervisor)
        }
        let olle = AgentInfo(id: UserID("olle"), role: .agent, teams: [Fixture.support])
        for before in [record, taken] {
            let given = try Fixture.result(before, .reassign(olle, reason: ""), by: .supervisor)
                .get().record
            #expect(Fixture.result(given, reply, by: .assignee).refusal == nil)
            #expect(Fixture.result(given, reply, by: .agent).refusal == nil)
        }
    }

    @Test(arguments: [false, true])
    func aFollowUpGoesToItsFormerAssigneeUnlessRemoved(isGone: Bool) throws {
        var new = Fixture.newCase()
        new.formerAssignee = Fixture.freeAgent
        func created() throws -> CaseRecord {
            let command = Fixture.command(.create(new), by: .thirdParty)
            let facts = ShardContext(candidateIsGone: isGone)
            return try CaseMachine.step(
                nil,
                command,
                at: Fixture.now,
                facts: facts,
                newID: Fixture.id
            ).get().record
        }
        let email = try created()
        #expect(email.status == (isGone ? .new : .assigned) && !email.isRinging)
        #expect(email.assignee == (isGone ? nil : Fixture.freeAgent.id))
        (new.channel, new.chatWidget) = (.chat, "shop")
        #expect(try created().isRinging == !isGone)
    }

    @Test func anEscalationToATeamIsOfferedToThatTeam() {
        var record = Fixture.record(.escalated)
        record.escalation?.target = .team(Fixture.billing)
        // The case's own team may still take it back.
        let kept = Fixture.result(record, .assignToMe, by: .agent).value?.record
        #expect(kept?.status == .open && kept?.team == Fixture.support)
        let agent = AgentInfo(id: UserID("xerxes"), role: .agent, teams: [Fixture.billing])
        let offered = Fixture.result(record, .assign(agent), by: .system).value?.record
        #expect(offered?.status == .assigned && offered?.team == Fixture.support)
        // The case was escalated to the billing team, and each of these actions makes a billing
        // agent its assignee. The case then belongs to billing, but stays in the same queue.
        let answer = CaseAction.reply(CaseMessage(text: "We look into it."))
        for (before, action) in [
            (record, CaseAction.assignToMe), (record, answer), (offered, .accept),
            (offered, answer),
        ] {
            let taken = Fixture.result(before, action, by: .otherTeam).value?.record
            #expect(taken?.status == .open && taken?.assignee == agent.id, "\(action.name)")
            #expect(taken?.team == Fixture.billing && taken?.queue == Fixture.queue.id)
        }
        // If a supervisor who belongs to no team takes the case, the case's team does not change.
        let boss = Fixture.result(record, .assignToMe, by: .supervisor).value?.record
        #expect(boss?.assignee != nil && boss?.team == Fixture.support)
    }

    @Test func replyingToAQueuedCaseAssignsIt() {
        let answer = CaseMessage(text: "We look into it.")
        var command = Fixture.command(.reply(answer), by: .agent)
        // An agent who replies to a waiting case becomes its assignee, even if they are at their case
        // limit. The customer should keep talking to the same agent.
        #expect(!command.needsCapacity)
        command.assignment = AssignmentContext(capacity: .full(maximum: 1))
        let taken = CaseMachine.step(Fixture.record(.new), command, at: Fixture.now).value?.record
        #expect(taken?.status == .open && taken?.assignee == Fixture.Who.agent.actor.id)
    }

    @Test func anEscalationToAQueueMovesThere() {
        let action = CaseAction.escalate(
            reason: "an invoice",
            target: .queue(Fixture.otherQueue.id),
            summary: ""
        )
        var command = Fixture.command(action, by: .assignee)
        let open = Fixture.record(.open)
        #expect(
            CaseMachine.decide(open, command, at: Fixture.now).refusal
                == .missing(field: "escalationQueue")
        )
        command.escalationQueue = Fixture.otherQueue
        let moved = CaseMachine.step(open, command, at: Fixture.now).value?.record
        #expect(moved?.queue == Fixture.otherQueue.id && moved?.team == Fixture.billing)
        #expect(moved?.assignee == nil && moved?.queuedAt == Fixture.now)
    }

    @Test func reassignmentAllowsAnyAgentExceptAI() {
        var agent = AgentInfo(
            id: UserID("xerxes"),
            role: .agent,
            teams: [Fixture.billing],
            isAvailable: false
        )
        let open = Fixture.record(.open)
        let moved = Fixture.result(open, .reassign(agent, reason: ""), by: .supervisor).value?
            .record
        #expect(
            moved?.assignee == agent.id && moved?.status == .assigned && moved?.assignedFrom == .new
        )
        agent.role = .aiAgent
        #expect(Fixture.result(open, .reassign(agent, reason: ""), by: .supervisor).refusal != nil)
        #expect(
            Fixture.result(open, .transferToAgent(agent, reason: ""), by: .assignee).refusal != nil
        )
        agent = AgentInfo(id: UserID("olle"), role: .agent, teams: [Fixture.support])
        #expect(
            Fixture.result(open, .reassign(agent, reason: ""), by: .supervisor).refusal
                == .unchanged
        )
    }

    @Test func transferOfAQueuedCaseToTheSameQueueChangesNothing() {
        let action = CaseAction.transferToQueue(Fixture.queue, reason: "")
        #expect(
            Fixture.result(Fixture.record(.new), action, by: .agent).refusal
                == .unchanged
        )
        #expect(
            Fixture.result(Fixture.record(.open), action, by: .assignee).value?.record.status
                == .new
        )
    }

    @Test func reopeningKeepsTheAssignee() {
        let record = Fixture.record(.resolved)
        let reopen = CaseAction.reopen(reason: "dark again")
        func assignee(_ who: Fixture.Who) -> UserID? {
            Fixture.result(record, reopen, by: who).value?.record.assignee
        }
        #expect(assignee(.assignee) == UserID("olle"))
        #expect(assignee(.supervisor) == UserID("olle"))
        #expect(assignee(.agent) == UserID("olle"))
    }
}
