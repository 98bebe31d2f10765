import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: a staff reply is sent to the customer and all their Cc recipients, or is refused if it
/// cannot be sent. A comment that the customer writes when closing the case is flagged for staff.
@Suite(.short) struct ReplyChannelTests {
    private let answer = CaseAction.reply(CaseMessage(text: "Change the fuse."))

    private func mail(to others: [String]) -> CaseMessage {
        let info = others.map { NamedValue(Interaction.copy, $0) }
        return CaseMessage(
            text: "It is dark.",
            interaction: Interaction(channel: .email, externalKey: "1@x.example", info: info)
        )
    }

    private func step(
        _ record: CaseRecord,
        _ action: CaseAction,
        by who: Fixture.Who,
        copies: CopyChoice = CopyChoice()
    ) -> Result<CaseStep, CaseRefusal> {
        var command = Fixture.command(action, by: who)
        command.mail = MailContext(domain: "c.example", incarnation: 1)
        command.copies = copies
        return CaseMachine.step(record, command, at: Fixture.now)
    }

    @Test func replyIsCopiedToTheOriginalRecipients() throws {
        let asked = Fixture.result(
            Fixture.record(.open),
            .reply(mail(to: ["ben@x.example", "Anna@example.com"])),
            by: .requester
        )
        let record = try #require(asked.value).record
        let sent = try #require(step(record, answer, by: .assignee).value)
        // The customer is not in the Cc list, because she is the main recipient.
        #expect(sent.events.first?.outgoingMail?.mail.copies == ["ben@x.example"])
        let choice = CopyChoice(added: ["cia@x.example"], removed: ["BEN@x.example"])
        let second = try #require(step(sent.record, answer, by: .assignee, copies: choice).value)
        #expect(second.record.cc == ["cia@x.example"])
        let next = Fixture.result(second.record, .reply(mail(to: [])), by: .requester)
        #expect(next.value?.record.cc.isEmpty == true)
        let mistyped = CopyChoice(added: ["cia@x.example", "my password"])
        #expect(
            step(record, answer, by: .assignee, copies: mistyped).refusal
                == .invalid(field: "cc[1]", reason: "is not an email address")
        )
    }

    @Test func bccIsForOneReplyAndHiddenFromTheCustomer() throws {
        var record = Fixture.record(.open)
        record.cc = ["ben@x.example", "cia@x.example"]
        let choice = CopyChoice(blind: ["Cia@x.example", "anna@example.com", "boss@x.example"])
        let sent = try #require(step(record, answer, by: .assignee, copies: choice).value)
        let event = try #require(sent.events.first)
        #expect(
            event.outgoingMail?.mail.allCopies
                == ["ben@x.example", "Cia@x.example", "boss@x.example"]
        )
        #expect(event.redactedForRequester()?.interaction?.allCopies == ["ben@x.example"])
        #expect(sent.record.cc == ["ben@x.example"])
        let many = CopyChoice(blind: (1..<CaseLimits.copiesMax).map { "\($0)@x.example" })
        #expect(
            step(record, answer, by: .assignee, copies: many).refusal
                == .tooLong(field: "bcc", limit: UInt32(CaseLimits.copiesMax))
        )
        for (action, who) in [(.note("Hm."), Fixture.Who.assignee), (answer, .requester)] {
            #expect(
                step(record, action, by: who, copies: choice).refusal
                    == .invalid(field: "bcc", reason: "needs an agent's reply by email")
            )
        }
    }

    @Test func aiReplyHasNoCcRecipients() throws {
        var record = Fixture.record(.open, assignee: .ai)
        record.cc = ["ben@x.example"]
        var command = Fixture.command(answer, by: .assigneeAI)
        command.actor.sendsIn = [record.queue]
        command.mail = MailContext(domain: "c.example", incarnation: 1)
        let sent = try #require(CaseMachine.step(record, command, at: Fixture.now).value)
        #expect(sent.events.first?.outgoingMail?.mail.copies == [])
        #expect(sent.record.cc == record.cc)
    }

    @Test func replyToAnUnreachableCustomerIsRefused() throws {
        var record = Fixture.record(.open)
        record.requester = Requester(
            identity: UserID("tel:+46701234567"),
            phone: "+46701234567"
        )
        let question = CaseAction.requestInfo(question: "Since when?")
        for action in [answer, question] {
            #expect(
                step(record, action, by: .assignee).refusal == .unreachable(action: action.name)
            )
        }
        let open = CaseMachine.actions(openTo: Fixture.Who.assignee.actor, on: record)
        #expect(!open.contains(.reply) && !open.contains(.requestInfo) && open.contains(.note))
        // If the agent has spoken with the customer, the case can be resolved without an email.
        record.hasSpoken = true
        let solution = CaseAction.resolve(note: "Told her to restart it.", message: "")
        #expect(step(record, solution, by: .assignee).value?.record.status == .resolved)
        record.requester.email = "lou@x.example"
        #expect(step(record, question, by: .assignee).value?.record.status == .pending)
    }

    @Test func commentOnAcceptingASolutionMarksTheCaseUnread() throws {
        let thanks = CaseAction.acceptSolution(words: "Thanks, Olle!")
        let closed = try #require(
            Fixture.result(Fixture.record(.resolved), thanks, by: .link).value
        ).record
        #expect(closed.status == .closed && closed.isUnread && closed.waitsSince == nil)
        #expect(closed.lastMessage?.text == "Thanks, Olle!")
        #expect(!closed.redactedForRequester().isUnread)
        let assignee = Fixture.Who.assignee
        #expect(CaseMachine.actions(openTo: assignee.actor, on: closed).contains(.markRead))
        let read = try #require(Fixture.result(closed, .markRead, by: assignee).value).record
        #expect(!read.isUnread && read.status == .closed)
        #expect(
            Fixture.result(read, .markRead, by: assignee).refusal == .unchanged
        )
        let silent = Fixture.result(Fixture.record(.resolved), .acceptSolution(), by: .requester)
        #expect(silent.value?.record.isUnread == false)
    }

    /// An AI agent never resolves a case. The customer either accepts its reply, or rejects it and
    /// gets a human agent.
    @Test func customerAcceptsOrRejectsAnAIReply() throws {
        var record = Fixture.record(.open, assignee: .ai)
        record.firstResponseAt = Fixture.now
        #expect(
            Fixture.result(record, .acceptSolution(), by: .link).value?.record.status == .closed
        )
        let failed = try #require(
            Fixture.result(record, .rejectSolution(reason: ""), by: .requester).value
        ).record
        #expect(failed.status == .escalated && failed.assignee == nil)
        #expect(
            failed.escalation?.cause == .rejected && failed.escalation?.author == record.assignee
        )
        let own = Fixture.result(Fixture.record(.open), .acceptSolution(), by: .requester)
        #expect(own.refusal != nil)
    }
}
