import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests where the customer's part of a case begins. `Tests/EndToEnd/Mail/test_markers.py` tests
/// every route by which they read it.
@Suite(.short) struct CustomerViewTests {
    private static let mail = MailContext(domain: "example.com")

    private func created(_ change: (inout NewCase) -> Void) throws(CaseRefusal) -> CaseStep {
        var new = Fixture.newCase(assignToMe: true)
        (new.title, new.firstMessage.text) = ("", "She is rude.")
        change(&new)
        var command = Fixture.command(.create(new), by: .agent)
        command.mail = Self.mail
        return try CaseMachine.step(nil, command, at: Fixture.now, newID: Fixture.id).get()
    }

    @Test func staffsFirstMessageIsInternalAndTheCustomerWaits() throws {
        let record = try created { $0.channelInfo = [NamedValue("desk", "4")] }.record
        #expect(record.publicAfter == 1 && record.waitsSince == Fixture.now)
        #expect(record.title == "She is rude.")
        let shown = record.redactedForRequester()
        #expect(shown.title == "Case #100000" && shown.channelInfo.isEmpty)
        #expect(try created { $0.title = "Lamp" }.record.publicTitle == "Lamp")
    }

    @Test func sentFirstMessageIsTheFirstResponse() throws {
        let step = try created { $0.sendsMessage = true }
        #expect(step.events.compactMap(\.outgoingMail).map(\.text) == ["She is rude."])
        #expect(step.record.firstResponseAt == Fixture.now && step.record.waitsSince == nil)
        #expect(throws: CaseRefusal.unreachable(action: .reply)) {
            try created {
                $0.sendsMessage = true
                $0.requester = Requester(identity: .unverified("Lou"), name: "Lou")
            }
        }
    }

    @Test func newCustomerBeginsWithNothing() throws {
        var record = Fixture.record(.open)
        (record.entryCount, record.cc) = (9, ["friend@example.com"])
        func updated(_ update: FieldUpdate) throws -> CaseStep {
            try Fixture.result(record, .update(update), by: .assignee).get()
        }
        let changed = try updated(FieldUpdate(requesterEmail: "ben@example.com")).record
        #expect(changed.publicAfter == 9 && changed.cc.isEmpty && changed.isTitleInternal)
        #expect(try updated(FieldUpdate(requesterEmail: "")).record.publicAfter == 9)
        #expect(try updated(FieldUpdate(requesterName: "Anna Berg")).record.publicAfter == 0)
        let named = try updated(
            FieldUpdate(title: "Ben's lamp", requesterEmail: "ben@example.com")
        )
        #expect(named.record.publicTitle == "Ben's lamp")
        #expect(named.events.contains(.fieldChanged(name: "title", from: "", to: "Ben's lamp")))
    }

    @Test func exactCopiesLeaveOutWhoeverArrivedMeanwhile() throws {
        var record = Fixture.record(.open)
        record.cc = ["ben@example.com", "late@example.com"]
        var command = Fixture.command(.reply(CaseMessage(text: "Yes.")), by: .assignee)
        command.mail = Self.mail
        command.copies = CopyChoice(added: ["ben@example.com"], isExact: true)
        let step = try CaseMachine.step(record, command, at: Fixture.now).get()
        #expect(step.events.first?.outgoingMail?.mail.copies == ["ben@example.com"])
    }
}
