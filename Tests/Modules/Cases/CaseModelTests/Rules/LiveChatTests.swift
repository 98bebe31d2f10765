import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests how replies leave in a widget's chat: seen there, or else as one email.
@Suite(.short) struct LiveChatTests {
    private static let visitor = UserID("visitor:1")
    private static let delay = TimeSpan.seconds(120)

    private var now = Fixture.now
    private var record = Fixture.record(.new)
    private var events: [CaseEvent] = []

    private var visitor: Actor {
        var actor = Actor(id: Self.visitor, role: .requester)
        (actor.onlyCase, actor.isVisitor) = (record.id, true)
        return actor
    }

    private var emailAt: Timestamp? { record.timers.first { $0.kind == .emailReplies }?.at }

    private mutating func begin(address: String = "ann@example.com") throws {
        var new = Fixture.newCase()
        new.requester = Requester(identity: Self.visitor, email: address)
        (new.channel, new.chatWidget) = (.chat, "shop")
        record = try Fixture.result(nil, .create(new), by: .thirdParty).get().record
    }

    private func result(
        _ action: CaseAction,
        by actor: Actor,
        _ change: (inout CaseCommand) -> Void = { _ in }
    ) -> Result<CaseStep, CaseRefusal> {
        var command = Fixture.command(action, by: actor)
        (command.target, command.setsPending) = (record.id, true)
        command.mail = MailContext(domain: "example.com", incarnation: 1)
        change(&command)
        return CaseMachine.step(record, command, at: now)
    }

    private mutating func act(
        _ action: CaseAction,
        by actor: Actor = Fixture.Who.assignee.actor,
        _ change: (inout CaseCommand) -> Void = { _ in }
    ) throws {
        now = now + .seconds(10)
        let step = try result(action, by: actor, change).get()
        (record, events) = (step.record, step.events)
    }

    /// Returns the reply's entry number.
    @discardableResult
    private mutating func reply(_ change: (inout CaseCommand) -> Void = { _ in }) throws -> UInt64 {
        let number = record.entryCount + 1
        try act(.reply(CaseMessage(text: "Try the fuse.")), by: Fixture.Who.assignee.actor, change)
        return number
    }

    private mutating func see(_ number: UInt64) throws {
        now = now + .seconds(10)
        record = try #require(record.seen(through: number, service: nil, at: now))
    }

    private mutating func fire() throws {
        now = try #require(emailAt)
        let mail = record.mailContext(for: .emailReplies, incarnation: 1)
        try act(.emailReplies, by: Fixture.Who.system.actor) { $0.mail = mail }
    }

    @Test mutating func unseenRepliesLeaveAsOneEmailAfterTheLastOne() throws {
        try begin()
        let numbers = [try reply(), try reply(), try reply()]
        #expect(events.allSatisfy { $0.outgoingMail == nil } && record.status == .open)
        #expect(emailAt == now + Self.delay)
        let early = result(.emailReplies, by: Fixture.Who.system.actor)
        #expect(early.refusal == .notDue(dueAt: now + Self.delay))
        try see(numbers[0])
        #expect(numbers.map { record.chat?.state(ofReply: $0) } == [.seen, .sent, .sent])
        try fire()
        #expect(events.compactMap(\.outgoingMail).map(\.mail.sentTo) == ["ann@example.com"])
        #expect(
            events.first == .repliesUnseen(after: numbers[0], mail: events[0].outgoingMail?.mail)
        )
        #expect(numbers.map { record.chat?.state(ofReply: $0) } == [.seen, .emailed, .emailed])
        #expect(emailAt == nil && record.status == .pending && record.isLiveChat)
    }

    @Test mutating func seeingEndsTheTimerAndIsNoChange() throws {
        try begin()
        try reply()
        let before = record
        try see(.max)
        #expect(record.timers.isEmpty && record.chat?.seenThrough == before.entryCount)
        #expect(record.version == before.version && record.updatedAt == before.updatedAt)
        #expect(record.seen(through: .max, service: nil, at: now) == nil)
        let later = try reply()
        #expect(record.chat?.state(ofReply: later) == .sent, "nobody sees a reply in advance")
    }

    @Test(arguments: [ReplyState.seen, .emailed, .noEmail])
    mutating func reopenWindowStartsWhenTheSolutionArrives(state: ReplyState) throws {
        try begin(address: state == .noEmail ? "" : "ann@example.com")
        try act(.resolve(note: "", message: "Change the fuse."))
        #expect(record.status == .resolved && record.nextTimerAt == nil)
        if state == .seen { try see(.max) } else { try fire() }
        if state == .emailed {
            #expect(record.nextTimerAt == nil)
            let report = Fixture.report(entry: record.entryCount)
            try act(.delivered(report), by: Fixture.Who.system.actor)
        }
        #expect(record.chat?.state(ofReply: 2) == state)
        #expect(record.nextTimerAt == now + .days(7))
    }

    @Test mutating func addressThatComesLaterGetsTheMissedReplies() throws {
        try begin(address: "")
        let number = try reply()
        try fire()
        #expect(events.first == .repliesUnseen(after: 0, mail: nil))
        try act(.update(FieldUpdate(requesterEmail: "ann@example.com")), by: visitor)
        #expect(record.requester.identity.rawValue == "mailto:ann@example.com")
        #expect(record.isUnverified && record.isLiveChat && record.status == .pending)
        try fire()
        #expect(record.chat?.state(ofReply: number) == .emailed)
    }

    @Test mutating func visitorCanGiveOnlyANameAndAnAddress() throws {
        try begin(address: "")
        for update in [FieldUpdate(title: "Mine"), FieldUpdate(requesterEmail: "ann")] {
            #expect(result(.update(update), by: visitor).value == nil)
        }
        let update = CaseAction.update(FieldUpdate(requesterEmail: "eve@example.com"))
        #expect(result(update, by: visitor).value != nil)
        record.isUnverified = false
        #expect(result(update, by: visitor).value == nil, "the site has vouched for the address")
    }

    @Test(arguments: ["", "ann@example.com"])
    mutating func linkToATypedAddressNeverOpensTheCaseOfAnother(corrected: String) throws {
        try begin(address: "eve@example.com")
        var link = Actor(id: UserID("mailto:eve@example.com"), role: .requester)
        link.onlyCase = record.id
        let update = CaseAction.update(FieldUpdate(requesterEmail: corrected))
        #expect([visitor, link].allSatisfy { result(update, by: $0).value == nil })
        #expect(CaseMachine.maySee(link, record))
        try act(update)
        #expect(!CaseMachine.maySee(link, record) && !record.isLiveChat)
    }

    @Test mutating func visitorsLineMakesASolutionStaleButNoReply() throws {
        try begin()
        try reply()
        let read = record.version
        try act(.reply(CaseMessage(text: "And the hall?")), by: visitor)
        let solution = CaseAction.resolve(note: "", message: "Done.")
        let stale = result(solution, by: Fixture.Who.assignee.actor) { $0.expectedVersion = read }
        #expect(stale.refusal == .staleVersion(current: record.version))
        try reply { $0.expectedVersion = read }
    }

    @Test mutating func caseIsPendingOnlyIfTheVisitorLeftAfterAReply() throws {
        try begin()
        try reply()
        try act(.reply(CaseMessage(text: "And the hall?")), by: visitor)
        try fire()
        #expect(record.status == .open, "the visitor wrote last")
        try reply { $0.setsPending = false }
        try fire()
        #expect(record.status == .open, "the reply asked for that")
        try reply { $0.chat = ChatContext(hasLeft: true) }
        #expect(record.status == .pending && emailAt == now + Self.delay)
    }

    @Test mutating func messageFromTheAddressEndsTheChat() throws {
        try begin()
        try reply()
        var ann = Actor(id: UserID("mailto:ann@example.com"), role: .requester)
        #expect(!CaseMachine.maySee(ann, record), "having signed in does not make the case hers")
        ann.answersOurEmail = true
        try act(.reply(CaseMessage(text: "My account is 1234.")), by: ann)
        ann.answersOurEmail = false
        #expect(CaseMachine.maySee(ann, record) && !events.contains(where: \.isUnverified))
        #expect(!record.isLiveChat && !CaseMachine.maySee(visitor, record))
        #expect(emailAt != nil, "the earlier reply still has to leave")
        try reply()
        #expect(events.first?.outgoingMail?.mail.sentTo == "ann@example.com")
    }

    @Test mutating func aSplitOffLineStaysUnverifiedAfterTheVerification() throws {
        try begin()
        try act(.reply(CaseMessage(text: "Move my parcel.")), by: visitor)
        guard case .commentAdded(let line, _)? = events.first else {
            Issue.record("no line"); return
        }
        var link = Actor(id: record.requester.identity, role: .requester)
        link.onlyCase = record.id
        try act(.reply(CaseMessage(text: "That was not me.")), by: link)
        #expect(line.isUnverified && !record.isUnverified)
        let split = Fixture.command(.assignToMe, by: Fixture.Who.assignee.actor)
            .creation(from: line, of: record, in: Fixture.queue)
        let made = try Fixture.result(nil, split.action, by: .thirdParty).get().record
        #expect(made.isUnverified && made.requester == record.requester)
    }

    @Test mutating func newCustomerGetsNoneOfTheOldReplies() throws {
        try begin()
        try reply()
        try act(.update(FieldUpdate(requesterEmail: "ben@example.com")))
        #expect(!record.isLiveChat && emailAt == nil)
    }

    @Test mutating func signingInVerifiesTheChatOnceAndOnlyUnderItsAddress() throws {
        func signIn(_ address: String) -> CaseAction {
            .signIn(subject: "17", name: "Ann Lind", email: address)
        }
        try begin()
        try reply()
        let guest = visitor
        #expect(result(signIn("ben@example.com"), by: guest).value == nil)
        #expect(result(signIn("ann@example.com"), by: Fixture.Who.assignee.actor).value == nil)
        try act(signIn("ann@example.com"), by: guest)
        #expect(record.isLiveChat && !record.isUnverified && record.publicAfter == 0)
        #expect(!CaseMachine.maySee(guest, record) && emailAt != nil)
        var ann = guest
        ann.aliases = [record.requester.identity]
        #expect(result(signIn("ann@example.com"), by: ann).value == nil)
        try act(.endChat, by: ann)
        #expect(!CaseMachine.maySee(ann, record) && record.status == .open && emailAt != nil)
    }

    @Test mutating func aChatThatEndsWhileItRingsReturnsToItsQueue() throws {
        try begin()
        try act(.assign(Fixture.freeAgent), by: Fixture.Who.system.actor)
        #expect(record.isRinging)
        try act(.endChat, by: visitor)
        #expect(record.timers.contains(CaseTimer(at: now, kind: .decline)))
        try act(.decline(reason: ""), by: Fixture.Who.system.actor)
        #expect(record.status == .new && record.ringsUntil == nil)
    }

    @Test mutating func aChatThatEndsAfterAHandOverStaysWithTheColleague() throws {
        try begin()
        try act(.assign(Fixture.freeAgent), by: Fixture.Who.system.actor)
        record.firstWorker = Fixture.Who.assignee.actor.id
        try act(.endChat, by: visitor)
        #expect(!record.isRinging && record.status == .assigned)
    }

    @Test mutating func replyWithCcIsAnEmailAtOnce() throws {
        try begin()
        try reply { $0.copies = CopyChoice(added: ["ben@example.com"]) }
        #expect(events.first?.outgoingMail?.mail.copies == ["ben@example.com"] && emailAt == nil)
    }
}
