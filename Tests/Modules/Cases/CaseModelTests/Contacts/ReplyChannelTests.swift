import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: a staff reply is sent to the customer and all their Cc recipients, or is refused if it
/// cannot be sent. A comment that the customer writes when closing the case is flagged for staff.
@Suite(.short) struct ReplyChannelTests {
    private let answer = CaseAction.comment(CaseMessage(text: "Change the fuse."))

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
        command.mail = MailFacts(domain: "c.example", incarnation: 1)
        command.copies = copies
        return CaseMachine.step(record, command, at: Fixture.now)
    }

    @Test func replyIsCopiedToTheOriginalRecipients() throws {
        let asked = Fixture.result(
            Fixture.record(.open),
            .comment(mail(to: ["ben@x.example", "Anna@example.com"])),
            by: .requester
        )
        let record = try #require(asked.value).record
        let sent = try #require(step(record, answer, by: .owner).value)
        // The customer is not in the Cc list, because she is the main recipient.
        #expect(sent.events.first?.outgoingMail?.mail.copies == ["ben@x.example"])
        let choice = CopyChoice(added: ["cia@x.example"], removed: ["BEN@x.example"])
        let second = try #require(step(sent.record, answer, by: .owner, copies: choice).value)
        #expect(second.record.copies == ["cia@x.example"])
        let next = Fixture.result(second.record, .comment(mail(to: [])), by: .requester)
        #expect(next.value?.record.copies.isEmpty == true)
        let mistyped = CopyChoice(added: ["cia@x.example", "my password"])
        #expect(
            step(record, answer, by: .owner, copies: mistyped).refusal
                == .invalid(field: "copy_to[1]", reason: "is not an email address")
        )
    }

    @Test func bccIsForOneReplyAndHiddenFromTheCustomer() throws {
        var record = Fixture.record(.open)
        record.copies = ["ben@x.example", "cia@x.example"]
        let choice = CopyChoice(blind: ["Cia@x.example", "anna@example.com", "boss@x.example"])
        let sent = try #require(step(record, answer, by: .owner, copies: choice).value)
        let event = try #require(sent.events.first)
        #expect(
            event.outgoingMail?.mail.allCopies
                == ["ben@x.example", "Cia@x.example", "boss@x.example"]
        )
        #expect(event.redactedForRequester()?.interaction?.allCopies == ["ben@x.example"])
        #expect(sent.record.copies == ["ben@x.example"])
        let many = CopyChoice(blind: (1..<CaseLimits.copiesMax).map { "\($0)@x.example" })
        #expect(
            step(record, answer, by: .owner, copies: many).refusal
                == .tooLong(field: "bcc", limit: UInt32(CaseLimits.copiesMax))
        )
        for (action, who) in [(.note("Hm."), Fixture.Who.owner), (answer, .requester)] {
            #expect(
                step(record, action, by: who, copies: choice).refusal
                    == .invalid(field: "bcc", reason: "needs an agent's reply by email")
            )
        }
    }

    @Test func aiReplyHasNoCcRecipients() throws {
        var record = Fixture.record(.open, owner: .ai)
        record.copies = ["ben@x.example"]
        var command = Fixture.command(answer, by: .ownerAI)
        command.actor.sendsIn = [record.queue]
        command.mail = MailFacts(domain: "c.example", incarnation: 1)
        let sent = try #require(CaseMachine.step(record, command, at: Fixture.now).value)
        #expect(sent.events.first?.outgoingMail?.mail.copies == [])
        #expect(sent.record.copies == record.copies)
    }

    @Test func replyToAnUnreachableCustomerIsRefused() throws {
        var record = Fixture.record(.open)
        record.requester = Requester(
            principal: PrincipalID("tel:+46701234567"),
            phone: "+46701234567"
        )
        let question = CaseAction.requestInfo(question: "Since when?")
        for action in [answer, question] {
            #expect(step(record, action, by: .owner).refusal == .noWay(action: action.name))
        }
        let open = CaseMachine.actions(openTo: Fixture.Who.owner.actor, on: record)
        #expect(!open.contains(.comment) && !open.contains(.requestInfo) && open.contains(.note))
        // If the agent has spoken with the customer, the case can be resolved without a mail.
        record.hasSpoken = true
        let solution = CaseAction.proposeSolution(note: "Told her to restart it.", message: "")
        #expect(step(record, solution, by: .owner).value?.record.status == .resolved)
        record.requester.address = "lou@x.example"
        #expect(step(record, question, by: .owner).value?.record.status == .pending)
    }

    @Test func commentOnAcceptingASolutionMarksTheCaseUnread() throws {
        let thanks = CaseAction.acceptSolution(words: "Thanks, Olle!")
        let closed = try #require(
            Fixture.result(Fixture.record(.resolved), thanks, by: .link).value
        ).record
        #expect(closed.status == .closed && closed.isUnread && closed.waitsSince == nil)
        #expect(closed.lastMessage?.text == "Thanks, Olle!")
        #expect(!closed.redactedForRequester().isUnread)
        let owner = Fixture.Who.owner
        #expect(CaseMachine.actions(openTo: owner.actor, on: closed).contains(.markRead))
        let read = try #require(Fixture.result(closed, .markRead, by: owner).value).record
        #expect(!read.isUnread && read.status == .closed)
        #expect(
            Fixture.result(read, .markRead, by: owner).refusal == .unchanged
        )
        let silent = Fixture.result(Fixture.record(.resolved), .acceptSolution(), by: .requester)
        #expect(silent.value?.record.isUnread == false)
    }

    /// An AI agent never resolves a case. The customer either accepts its reply, or rejects it and
    /// gets a human agent.
    @Test func customerAcceptsOrRejectsAnAIReply() throws {
        var record = Fixture.record(.open, owner: .ai)
        record.firstResponseAt = Fixture.now
        #expect(
            Fixture.result(record, .acceptSolution(), by: .link).value?.record.status == .closed
        )
        let failed = try #require(
            Fixture.result(record, .rejectSolution(reason: ""), by: .requester).value
        ).record
        #expect(failed.status == .escalated && failed.owner == nil)
        #expect(failed.escalation?.cause == .rejected && failed.escalation?.by == record.owner)
        let own = Fixture.result(Fixture.record(.open), .acceptSolution(), by: .requester)
        #expect(own.refusal != nil)
    }
}
