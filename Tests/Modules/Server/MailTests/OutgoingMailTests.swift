import Mail
import Primitives
import TestTraits
import Testing

/// Goal: every recipient can read an outgoing email, and user input can't change the email's
/// structure.
/// Method: parse the generated emails and inspect their raw lines.
@Suite(.short) struct OutgoingMailTests {
    private func mail(
        subject: String = "Re: Lampan",
        text: String = "Hej!\n",
        name: String = "Anna"
    ) -> OutgoingMail {
        OutgoingMail(
            sender: .init(name: "Kundtjänst", address: "support@example.com"),
            recipient: .init(name: name, address: "anna@kund.example"),
            subject: subject,
            text: text,
            messageID: "0123456789ABC.4.1@example.com",
            references: ["first@kund.example", "second@example.com"],
            date: Timestamp(rawValue: 1_772_000_000_000)
        )
    }

    private func lines(_ mail: OutgoingMail) -> [String] {
        String(decoding: mail.bytes, as: UTF8.self).split(
            separator: "\r\n",
            omittingEmptySubsequences: false
        )
        .map(String.init)
    }

    @Test func roundTripsThroughTheParser() throws {
        let text =
            "Hej Åsa!\n\nDen kostar 100 €.\n.\nFrom now on: free 👍\n"
            + String(repeating: "å", count: 3_000)
        let sent = mail(
            subject: "Re: Lampan i hallen är mörk – igen 👍 [Case 0123456789ABC]",
            text: text
        )
        let read = try MailParser.parse(sent.bytes)
        #expect(read.text == text)
        #expect(read.title == sent.subject)
        #expect(read.sender.displayName == "Kundtjänst")
        #expect(read.sender.address.value == "support@example.com")
        #expect(read.externalKey == sent.messageID)
        #expect(read.references == sent.references)
        #expect(read.sentAt == sent.date)
        #expect(read.recipients.map(\.value) == ["anna@kund.example"])
    }

    @Test func internationalDomainIsEncodedAsPunycode() {
        #expect(OutgoingMail.ascii("info@bücher.example") == "info@xn--bcher-kva.example")
        #expect(OutgoingMail.ascii("Info@books.example") == "Info@books.example")
        #expect(OutgoingMail.reply(to: "Re: Lampan") == "Re: Lampan")
        #expect(OutgoingMail.reply(to: "Lampan") == "Re: Lampan")
    }

    /// Some relays replace an email's Message-ID. A reply can still be matched by the thread ID in
    /// its References. A delivery report can still be matched by the headers that it quotes from
    /// our email.
    @Test func mailIsRecognizedAfterARelayReplacesItsMessageID() throws {
        var sent = mail()
        sent.thread = "0123456789ABC.0.1@example.com"
        let text = String(decoding: sent.bytes, as: UTF8.self)
            .replacing("Message-Id: <\(sent.messageID)>", with: "Message-ID: <1-2@relay.example>")
        let read = try MailParser.parse(Array(text.utf8))
        #expect(read.externalKey == "1-2@relay.example")
        #expect(read.references == [sent.thread] + sent.references)
        let header = text[..<(text.firstRange(of: "\r\n\r\n")?.lowerBound ?? text.endIndex)]
        for report in [
            "X-Failed-Recipients: k@x\n\nMailbox full. Your message:\n\n\(text)",
            "X-Failed-Recipients: k@x\n\n> \(header.split(separator: "\r\n").joined(separator: "\n> "))",
            """
            Content-Type: multipart/report; boundary=b; report-type=delivery-status

            --b

            Mailbox full
            --b
            Content-Type: message/rfc822

            \(text)
            --b--
            """,
            """
            Content-Type: multipart/report; boundary=b; report-type=delivery-status

            --b

            Mailbox full
            --b
            Content-Type: message/delivery-status

            Reporting-MTA: dns; x
            X-Original-Message-ID:
             <\(sent.messageID)>

            Action: failed
            --b--
            """,
        ] {
            let back = try MailParser.parse(Array("From: mailer-daemon@x\n\(report)".utf8))
            #expect(back.automatic == .bounce)
            #expect(back.references.contains(sent.messageID), "\(report)")
        }
    }

    /// Lines have at most 1,000 bytes (RFC 5321, 4.5.3.1.6). The email is 7-bit, because some relays
    /// support nothing else.
    @Test func mailIsSevenBitWithinTheLineLimit() {
        let bytes = mail(text: String(repeating: "rödgröt ", count: 1_000)).bytes
        let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
        #expect(lines.dropLast().allSatisfy { $0.last == 0x0D && $0.count <= 999 })
        #expect(bytes.allSatisfy { $0 < 0x80 && $0 != 0 })
    }

    @Test(arguments: [
        "x\r\nBcc: all@example.com", "x\nBcc: all@example.com", "x\rBcc: all@example.com",
    ])
    func headerInjectionIsPrevented(hostile: String) throws {
        let sent = mail(subject: hostile, name: hostile)
        #expect(!lines(sent).contains { $0.hasPrefix("Bcc") })
        #expect(try MailParser.parse(sent.bytes).recipients.map(\.value) == ["anna@kund.example"])
    }

    /// An automatic email is marked as automatic, so that autoresponders do not reply to it.
    @Test(arguments: [true, false])
    func automaticMailIsMarkedAsAutomatic(isAutomatic: Bool) throws {
        var sent = mail()
        sent.isAutomatic = isAutomatic
        let read = try MailParser.parse(sent.bytes)
        #expect((read.automatic == .autoReply) == isAutomatic)
        #expect(read.allowsAutomaticAnswer == !isAutomatic)
    }
}
