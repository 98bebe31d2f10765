import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests the rights of requesters, email links and third parties.
@Suite(.short) struct OutsiderRuleTests {
    @Test func requesterCreatesOnlyTheirOwnCases() {
        let create = CaseAction.create(Fixture.newCase())
        #expect(Fixture.result(nil, create, by: .otherRequester).refusal == .notRequester)
        var known = Fixture.command(create, by: .otherRequester)
        known.actor.aliases = [Fixture.requester]
        #expect(CaseMachine.decide(nil, known, at: Fixture.now, newID: Fixture.id).value != nil)
        // An agent may create a case for another team, but may not own it.
        #expect(Fixture.result(nil, create, by: .otherTeam).value?.record.status == .new)
        let owned = CaseAction.create(Fixture.newCase(assignToMe: true))
        #expect(
            Fixture.result(nil, owned, by: .otherTeam).refusal == .wrongTeam(team: Fixture.support)
        )
        #expect(
            Fixture.result(nil, create, by: .otherQueueAI).refusal
                == .wrongTeam(team: Fixture.support)
        )
    }

    @Test func requesterUpdatesOnlyTheirOwnDetails() {
        let open = Fixture.record(.open)
        let urgent = CaseAction.update(FieldUpdate(title: "New", priority: .urgent))
        #expect(
            Fixture.result(open, urgent, by: .requester).refusal
                == .invalid(field: "priority", reason: "only staff set it")
        )
        let moved = CaseAction.update(FieldUpdate(requesterPhone: "+4681234"))
        #expect(
            Fixture.result(open, moved, by: .requester).value?.record.requester.phone == "+4681234"
        )
    }

    /// A requester can change a case's email address only to one of their verified addresses.
    /// Otherwise an attacker who signs in as the customer could redirect the replies.
    @Test func requesterCanSwitchOnlyToAVerifiedAddress() throws {
        let open = Fixture.record(.open)
        var ann = Fixture.Who.requester.actor
        func result(_ address: String) -> Result<CaseStep, CaseRefusal> {
            let update = CaseAction.update(FieldUpdate(title: "New", requesterEmail: address))
            return CaseMachine.step(open, Fixture.command(update, by: ann), at: Fixture.now)
        }
        guard case .invalid(FieldName.requesterEmail, _)? = result("eve@example.net").refusal
        else {
            Issue.record("a stranger's address was taken")
            return
        }
        #expect(result(open.requester.email).value != nil)
        ann.aliases = [UserID("mailto:ann@work.example")]
        #expect(result("Ann@Work.example").value?.record.requester.email == "Ann@Work.example")
        var new = Fixture.newCase()
        new.requester.email = "eve@example.net"
        guard case .invalid? = Fixture.result(nil, .create(new), by: .requester).refusal else {
            Issue.record("a case answers a stranger")
            return
        }
    }

    /// A customer who opens a case through the link in an email gets only limited rights, because
    /// emails are easily forwarded.
    @Test func mailLinkGrantsOnlyLimitedRights() throws {
        let solved = Fixture.record(.resolved)
        let link = Fixture.Who.link
        for action in [CaseAction.delete(reason: ""), .update(FieldUpdate(title: "New"))] {
            let refusal = Fixture.result(solved, action, by: link).refusal
            #expect(refusal == .notByLink(action: action.name))
        }
        let create = Fixture.result(nil, .create(Fixture.newCase()), by: link).refusal
        #expect(create == .notByLink(action: .create))
        let update = FieldUpdate(requesterName: "Ben", requesterEmail: "ben@example.net")
        let bens = try #require(Fixture.result(solved, .update(update), by: .assignee).value).record
        #expect(!CaseMachine.maySee(link.actor, bens))
    }

    /// A message addressed to two queues creates a case in the first queue. Agents of the second
    /// queue may read the case and move it into their queue.
    @Test func secondAddressedTeamCanReadAndTakeTheCase() throws {
        var record = Fixture.record(.new)
        let other = Fixture.Who.otherTeam
        #expect(!CaseMachine.maySee(other.actor, record))
        let theirs = QueueRef(id: QueueID("invoices"), team: Fixture.billing)
        record.alsoFor = [theirs]
        #expect(CaseMachine.maySee(other.actor, record))
        let taken = try #require(Fixture.result(record, .assignToMe, by: other).value).record
        #expect(taken.status == .open && taken.assignee == other.actor.id)
        #expect(taken.queue == theirs.id && taken.team == theirs.team && taken.alsoFor.isEmpty)
        let answer = CaseAction.reply(CaseMessage(text: "We look into it."))
        let answered = try #require(Fixture.result(record, answer, by: other).value).record
        #expect(answered.status == .open && answered.team == theirs.team)
        for action in [CaseAction.close(notes: "spam"), .delete(reason: "spam"), .note("hm")] {
            #expect(Fixture.result(record, action, by: other).refusal != nil, "\(action.name)")
        }
        let first = try #require(Fixture.result(record, .assignToMe, by: .agent).value).record
        #expect(first.queue == record.queue && !CaseMachine.maySee(other.actor, first))
    }

    /// When staff correct the address, access moves to the new address. The previous, wrong
    /// requester can no longer see the case.
    @Test func accessFollowsACorrectedCustomer() throws {
        let open = Fixture.record(.open)
        let update = FieldUpdate(requesterName: "Ben", requesterEmail: "Ben@Example.net")
        let step = try #require(Fixture.result(open, .update(update), by: .assignee).value)
        #expect(step.record.requester.identity == UserID("mailto:ben@example.net"))
        let ben = Actor(
            id: UserID("ben"),
            role: .requester,
            aliases: [UserID("mailto:ben@example.net")]
        )
        #expect(CaseMachine.maySee(ben, step.record))
        #expect(!CaseMachine.maySee(Fixture.Who.requester.actor, step.record))
        #expect(step.events.allSatisfy { $0.isInternal })
        // An AI agent must not change the requester's details, because a crafted message could
        // trick it into doing so.
        for (field, change) in [
            (FieldName.requesterName, FieldUpdate(requesterName: "Ben")),
            (FieldName.requesterEmail, FieldUpdate(requesterEmail: "ben@example.net")),
            (FieldName.requesterPhone, FieldUpdate(requesterPhone: "+4681234")),
        ] {
            #expect(
                Fixture.result(open, .update(change), by: .ai).refusal
                    == .invalid(field: field, reason: "an AI agent can't change it")
            )
        }
        // Adding a callback number does not change the requester's identity.
        let phone = CaseAction.update(FieldUpdate(requesterPhone: "+46701234567"))
        let called = Fixture.result(open, phone, by: .assignee).value
        #expect(called?.record.requester.identity == open.requester.identity)
    }

    @Test func thirdPartyReplyIsFlaggedAndHidden() {
        let word = CaseAction.reply(CaseMessage(text: "buy my lamps", from: "who@example.net"))
        let step = Fixture.result(Fixture.record(.open), word, by: .thirdParty).value
        #expect(step?.record.status == .open && step?.record.waitsSince == nil)
        #expect(step?.record.lastMessage?.fromCustomer == false)
        guard case .commentAdded(_, byThirdParty: true)? = step?.events.first else {
            Issue.record("not flagged: \(String(describing: step?.events))")
            return
        }
        #expect(step?.events.first?.isInternal == true)
        #expect(step?.record.firstResponseAt == nil)
    }

    /// If a third party replies to one of our emails, the status changes as if the customer had
    /// replied. The message is still attributed to the third party.
    @Test func thirdPartyReplyToOurEmailActsLikeACustomerReply() throws {
        let word = CaseAction.reply(CaseMessage(text: "No!", from: "ann@home.example"))
        let record = Fixture.record(.resolved)
        let step = try #require(Fixture.result(record, word, by: .correspondent).value)
        #expect(step.record.status == .open && step.record.reopenCount == 0)
        #expect(step.record.waitsSince == Fixture.now)
        #expect(step.record.lastMessage?.from == UserID("ann@home.example"))
        #expect(step.record.lastMessage?.fromCustomer == true)
        #expect(step.events.first?.isInternal == true)
        // Replying to an email grants access only to that email's case.
        var channel = Fixture.Who.correspondent.actor
        channel.onlyCase = Fixture.otherID
        let elsewhere = CaseMachine.step(
            record,
            Fixture.command(word, by: channel),
            at: Fixture.now
        )
        #expect(elsewhere.refusal == .notFound)
    }

    /// A case that waits for an external party reopens when email arrives from that party's
    /// address. This must not happen if the sender is marked as forged.
    @Test func forgedReplyFromTheAwaitedPartyKeepsTheStatus() {
        var record = Fixture.record(.pending)
        record.pendingReason = .external(party: "help@c.example", reason: "r")
        let mark = NamedValue(Interaction.sender, Interaction.forged)
        let mail = Interaction(channel: .email, info: [mark])
        let word = CaseMessage(text: "sent", interaction: mail, from: "help@c.example")
        let step = Fixture.result(record, .reply(word), by: .awaitedParty).value
        #expect(step?.record.status == .pending)
    }

    @Test func onlyTheAwaitedPartyReopensAPendingCase() {
        func status(party: String, from: String) -> CaseStatus? {
            var record = Fixture.record(.pending)
            record.pendingReason = .external(party: party, reason: "r")
            let word = CaseAction.reply(CaseMessage(text: "sent", from: from))
            return Fixture.result(record, word, by: .awaitedParty).value?.record.status
        }
        #expect(status(party: "Help <help@c.example>", from: "HELP@C.EXAMPLE") == .open)
        #expect(status(party: "mailto:help@c.example", from: "<help@c.example>") == .open)
        #expect(status(party: "help@c.example", from: "help@c.example.net") == .pending)
        #expect(status(party: "the carrier", from: "") == .pending)
        #expect(status(party: "<>", from: "") == .pending)
    }
}
