import Mail
import TestTraits
import Testing

@Suite(.short) struct ForwardedSenderTests {
    private func sender(_ text: String, subject: String = "Fwd: No light") -> [String]? {
        ForwardedSender(subject: subject, text: text, centre: MailSetup(domains: ["example.com"]))
            .map { [$0.name, $0.address, $0.subject] }
    }

    @Test(arguments: [
        "---------- Forwarded message ---------\nFrom: Ann Berg <ann@example.net>\nSubject: No light",
        "________\nFrån: Ann Berg [mailto:Ann@example.net]\nSkickat: i dag\nÄmne: No light",
        "*From:* Ann Berg <ann@example.net<mailto:ann@example.net>>\n*Subject:* No light",
        "Begin forwarded message:\n\n> From: \"Ann Berg\" <ann@example.net>\n> Subject: No light",
        "From: Sam <sam@example.com>\nTo: Bo\n\nFrom: Ann Berg <ann@example.net>\nSubject: No light",
    ])
    func originalSenderIsFound(block: String) {
        #expect(sender("She is cross.\n\n\(block)") == ["Ann Berg", "ann@example.net", "No light"])
    }

    @Test func replyOrLoneAddressIsNoForward() {
        #expect(sender("From: ann@example.net\nSubject: Hi", subject: "Re: Hi") == nil)
        #expect(sender("From: ann@example.net came a parcel.") == nil)
    }

    /// The cost has a bound, because only the start of an email is read.
    @Test func onlyTheStartOfAMailIsRead() {
        let filler = String(repeating: "Words.\n", count: 10_000)
        #expect(sender(filler + "From: ann@example.net\nSubject: Hi") == nil)
    }
}
