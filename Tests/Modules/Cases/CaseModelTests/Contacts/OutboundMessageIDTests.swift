import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: the Message-ID of an outgoing email can't be forged. A reply that contains it therefore
/// proves that its sender received the email.
@Suite(.short) struct OutboundMessageIDTests {
    private let secret = [UInt8](repeating: 7, count: 32)
    private let sent = OutboundMessageID(caseID: Fixture.id, entry: 4, incarnation: 1)

    @Test func messageIDRoundTrips() throws {
        let id = sent.messageID(domain: "example.com", secret: secret)
        #expect(id.hasPrefix("\(Fixture.id).4.1.") && id.hasSuffix("@example.com"))
        for text in [id, id.lowercased(), id.replacing("example.com", with: "relay.example")] {
            let read = try #require(OutboundMessageID(messageID: text))
            #expect(read.caseID == Fixture.id && read.entry == 4 && read.incarnation == 1)
            #expect(read.isGenuine(secret: secret), "\(text)")
        }
    }

    @Test func forgedMessageIDsAreRejected() throws {
        let id = sent.messageID(domain: "example.com", secret: secret)
        let next = id.replacing(".4.1.", with: ".5.1.")
        let cut = id.replacing("@", with: "").dropLast(12) + "@example.com"
        for forged in [next, String(cut), "\(Fixture.id).4.1@example.com", "\(Fixture.id).4.1.@x"] {
            #expect(
                OutboundMessageID(messageID: forged)?.isGenuine(secret: secret) != true,
                "\(forged)"
            )
        }
        let read = try #require(OutboundMessageID(messageID: id))
        #expect(!read.isGenuine(secret: [UInt8](repeating: 8, count: 32)))
        // A node that does not have the cluster's secret yet accepts no Message-ID as genuine.
        let early = sent.messageID(domain: "example.com", secret: [])
        #expect(OutboundMessageID(messageID: early)?.isGenuine(secret: []) == false)
    }
}
