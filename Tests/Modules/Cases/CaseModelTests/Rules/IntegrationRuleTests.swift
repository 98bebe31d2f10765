import CaseModel
import Primitives
import TestTraits
import Testing

@Suite(.short) struct IntegrationRuleTests {
    private let crm = Fixture.Who.integration.actor

    private var customersWords: CaseAction {
        var message = CaseMessage(text: "Still dark.")
        message.isFromCustomer = true
        return .reply(message)
    }

    private func mailed(
        _ action: CaseAction,
        by actor: Actor,
        on record: CaseRecord
    )
        -> Result<CaseStep, CaseRefusal>
    {
        var command = Fixture.command(action, by: actor)
        command.mail = MailContext(domain: "example.com")
        return CaseMachine.step(record, command, at: Fixture.now)
    }

    @Test(arguments: CaseStatus.allCases)
    func theCustomersWordsActAsTheirOwnReply(status: CaseStatus) {
        let record = Fixture.record(status)
        let plain = CaseAction.reply(CaseMessage(text: "Still dark."))
        let own = mailed(plain, by: Fixture.Who.requester.actor, on: record)
        let relayed = mailed(customersWords, by: crm, on: record)
        #expect(relayed.refusal == own.refusal)
        #expect(relayed.value?.events == own.value?.events)
        #expect(relayed.value?.record.waitsSince == own.value?.record.waitsSince)
        guard let step = relayed.value else { return }
        #expect(step.audit.role == .requester && step.audit.via == crm.id)
        #expect(step.events.allSatisfy { $0.outgoingMail == nil })
    }

    @Test func onlyAnIntegrationOfTheTeamSpeaksForTheCustomer() {
        let open = Fixture.record(.open)
        var other = crm
        other.teams = [Fixture.billing]
        let wrongTeam = CaseRefusal.wrongTeam(team: Fixture.support)
        #expect(mailed(customersWords, by: other, on: open).refusal == wrongTeam)
        other.teams = []
        #expect(mailed(customersWords, by: other, on: open).value != nil)
        let refusal = CaseRefusal.invalid(field: "from_customer", reason: "is for integrations")
        #expect(Fixture.result(open, customersWords, by: .supervisor).refusal == refusal)
    }

    @Test func theCustomersWordsVerifyNobody() throws {
        var typed = Fixture.record(.open)
        typed.isUnverified = true
        let step = try mailed(customersWords, by: crm, on: typed).get()
        #expect(step.record.isUnverified && step.events.first?.isUnverified == true)
    }

    @Test func itsOwnReplyIsEmailedAndIsNoAnswer() throws {
        var waiting = Fixture.record(.new)
        waiting.waitsSince = Fixture.now + .days(-1)
        let step = try mailed(.reply(CaseMessage(text: "Sent.")), by: crm, on: waiting).get()
        #expect(step.events.first?.outgoingMail?.mail.sentTo == "anna@example.com")
        #expect(step.record.status == .new && step.record.assignee == nil)
        #expect(step.record.firstResponseAt == nil && step.record.waitsSince == waiting.waitsSince)
    }

    @Test func agentsCanAnswerANumberThatWritesThroughAnIntegration() throws {
        var new = Fixture.newCase()
        new.requester = Requester(identity: UserID("tel:+4681234567"), phone: "+4681234567")
        let relayed = try Fixture.result(nil, .create(new), by: .integration).get()
        #expect(relayed.record.reachesCustomer && relayed.record.publicAfter == 0)
        #expect(relayed.audit.role == .intake && relayed.audit.via == crm.id)
        let typed = try Fixture.result(nil, .create(new), by: .supervisor).get()
        #expect(!typed.record.reachesCustomer)
    }

    @Test(arguments: [CaseStatus.closed, .archived])
    func anEndedCaseTakesOnlyAnExternalID(status: CaseStatus) throws {
        let ended = Fixture.record(status)
        var update = FieldUpdate(title: ended.title)
        update.externalID = "order-7"
        let step = try Fixture.result(ended, .update(update), by: .integration).get()
        #expect(step.record.externalID == "order-7" && step.record.status == status)
        #expect(step.events.allSatisfy { $0.isInternal })
        #expect(step.record.redactedForRequester().externalID.isEmpty)
        let erased = try Fixture.result(step.record, .erase(reason: ""), by: .supervisor).get()
        #expect(erased.record.externalID.isEmpty)
        let byCustomer = Fixture.result(Fixture.record(.open), .update(update), by: .requester)
        #expect(byCustomer.refusal == .invalid(field: "external_id", reason: "only staff set it"))
        update.title = "Another"
        let refusal = Fixture.result(ended, .update(update), by: .integration).refusal
        #expect(refusal == .wrongStatus(action: .update, status: status))
    }
}
