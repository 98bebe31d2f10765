import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Goal: splitting a message off into a new case updates the old and the new case atomically.
@Suite(.short) struct SplitTests {
    private let fixture: ShardFixture
    private let id: CaseID

    /// Creates Kim's case, with Ben's email as entry 2 and a note as entry 3.
    init() throws {
        fixture = try ShardFixture()
        id = try fixture.succeed(People.kim, newCase()).id
        let mail = Interaction(
            channel: .email,
            info: [NamedValue("cc", "kim@example.net")],
            raw: [1, 2]
        )
        let channel = Actor(id: UserID("channel:email"), role: .intake)
        try fixture.succeed(
            channel,
            .reply(CaseMessage(text: "Mine too.", interaction: mail, from: "ben@example.net")),
            on: id
        )
        try fixture.succeed(People.anna, .note("for staff"), on: id)
    }

    private func split(_ entry: UInt64, key: String? = nil) throws -> ShardResult {
        try fixture.act(
            People.anna,
            .split(entry: entry, defaultQueue: People.queue),
            on: id,
            key: key
        )
    }

    @Test func splitGivesTheSenderAnIndependentCase() throws {
        let result = try split(2, key: "k")
        #expect(try split(2, key: "k") == result)
        #expect(try split(2) == .refused(.alreadyDone(action: .split)))
        let made = try fixture.record(try #require(fixture.record(id).links.first).other)
        #expect(
            made.requester.identity == UserID("mailto:ben@example.net")
                && made.title == "Mine too."
        )
        #expect(made.cc.isEmpty && made.redactedForRequester().links.isEmpty)
        try fixture.succeed(People.boss, .erase(reason: "asked for"), on: id)
        let raw = try fixture.read {
            try $0.original(of: made.id, entry: 1, includeStaff: false).bytes
        }
        #expect(raw == [1, 2])
    }

    @Test(arguments: [
        (Interaction(channel: .email), "kim"),
        (Interaction(channel: .chat), "mailto:ben@example.net, unverified"),
        (
            Interaction(channel: .email, info: [NamedValue("sender", "forged")]),
            "mailto:ben@example.net, unverified"
        ),
        (
            Interaction(
                channel: .email,
                info: [
                    NamedValue("through", "ben@example.net"), NamedValue("from", "cia@example.net"),
                ]
            ), "mailto:cia@example.net"
        ),
    ])
    func senderMarkAppliesOnlyToMailFromItsAddress(contact: Interaction, customer: String) throws {
        var record = try fixture.record(id)
        record.requester.identity = UserID("kim")
        record.senders = [Sender(email: "Ben@example.net", kind: .customer)]
        let message = CaseMessage(text: "Mine too.", interaction: contact, from: "ben@example.net")
        let creation = command(People.anna, .accept).creation(
            from: message,
            of: record,
            in: People.queue
        )
        let made = try fixture.succeed(creation.actor, creation.action)
        let new = try fixture.record(made.id)
        #expect(
            new.requester.identity.rawValue + (new.isUnverified ? ", unverified" : "") == customer
        )
    }

    @Test func changingTheCustomerClearsSenderMarks() throws {
        try fixture.succeed(
            People.anna,
            .markSender(Sender(email: "ben@example.net", kind: .participant)),
            on: id
        )
        try fixture.succeed(
            People.anna,
            .update(FieldUpdate(requesterName: "Carl", requesterEmail: "carl@example.net")),
            on: id
        )
        let record = try fixture.record(id)
        #expect(record.senders.isEmpty && record.cc.isEmpty)
    }

    @Test(arguments: [1, 3, 4, UInt64.max])
    func onlyLaterInboundMessagesCanBeSplitOff(entry: UInt64) throws {
        #expect(
            try split(entry)
                == .refused(.invalid(field: "entry", reason: "is no later message from outside"))
        )
        #expect(fixture.store.state.feedPosition == 3)
    }
}
