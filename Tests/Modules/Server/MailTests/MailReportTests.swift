import CaseModel
import TestTraits
import Testing

@testable import Mail

/// Goal: a delivery report identifies the outgoing email and its outcome. No other email is mistaken
/// for a report.
/// Method: parse reports about one email, in the formats of the mail systems that customers use.
@Suite(.short) struct MailReportTests {
    private static let id = "003G9230VQVS2.4.1.00112233445566778899@example.com"

    private static let systems: [(name: String, report: String, outcome: MailReport.Outcome)] = [
        (
            "Exim",
            """
            Return-path: <>
            X-Failed-Recipients: karin@kund.example
            Auto-Submitted: auto-replied
            From: Mail Delivery System <Mailer-Daemon@mx.kund.example>
            Subject: Mail delivery failed: returning message to sender

            One address could not be reached:

              karin@kund.example
                host mx.kund.example [192.0.2.1]: 550 5.1.1 There is no Karin here

            ------ This is a copy of the message, including all the headers. ------

            Return-path: <support@example.com>
            Received: from relay.example.com by mx.kund.example with esmtp
            \tfor karin@kund.example; Mon, 02 Mar 2026 09:00:00 +0000
            Message-Id: <\(id)>
            To: karin@kund.example

            Hej!
            """, .failed
        ),
        (
            "Exim, still trying",
            """
            From: Mail Delivery System <Mailer-Daemon@mx.kund.example>
            Subject: Warning: message 1abc-2 delayed 24 hours

            A message has not yet been delivered to karin@kund.example. Nothing is to be done.
            Its id is <\(id)>
            """, .delayed
        ),
        (
            "qmail and Yahoo",
            """
            From: MAILER-DAEMON@mx.kund.example
            Subject: failure notice

            It did not work out.

            <karin@kund.example>:
            192.0.2.1 does not like recipient. Remote host said: 550 no mailbox

            --- Below this line is a copy of the message.

            Return-Path: <support@example.com>
            Received: (qmail 1 invoked from network); 2 Mar 2026 09:00:00 -0000
            Message-ID: <\(id)>

            Hej!
            """, .failed
        ),
        (
            "GMX, which wraps without an indentation",
            """
            Return-Path:
            From: MAILER-DAEMON@mail.post.example
            Subject: Mail delivery failed: returning message to sender

            "karin@kund.example":
            Mailbox full

            --- The header of the original message is following. ---

            Received: from [192.0.2.1] by server (via
            HTTP); Mon, 2 Mar 2026 09:00:00 +0100
            Message-ID:
            <\(id)>
            To: karin@kund.example
            """, .failed
        ),
        (
            "OpenSMTPD, in parts that are no report by type",
            """
            From: Mailer Daemon <MAILER-DAEMON@kund.example>
            Subject: Delivery status notification: delayed
            Content-Type: multipart/mixed; boundary="b"

            --b
            Content-Type: text/plain

                Hi!

            karin@kund.example: No answer
            --b
            Content-Type: message/delivery-status

            Reporting-MTA: dns; kund.example

            Final-Recipient: rfc822; karin@kund.example
            Action: delayed
            --b
            Content-Type: text/rfc822-headers

            Message-ID: <\(id)>
            --b--
            """, .delayed
        ),
        (
            "a report without a sender, the header where a part's own belongs",
            """
            From: <>
            Subject: Delivery Status
            Content-Type: multipart/mixed; boundary="b"

            --b
            Content-Type: text/plain

            karin@kund.example [unknown here]
            --b
            Received: from relay.example.com
            Message-Id: <\(id)>

            Hej!
            --b--
            """, .failed
        ),
        (
            "an office's address and a quoted header",
            """
            From: Postmaster <postmaster@kund.example>
            Subject: Not delivered

            To karin@kund.example: 552 5.2.2 over quota

            > Received: from relay.example.com
            >  by mx.kund.example
            > Message-ID: <\(id)>
            """, .failed
        ),
        (
            "it has arrived",
            """
            From: MAILER-DAEMON@kund.example
            Content-Type: multipart/report; report-type=delivery-status; boundary="b"

            --b

            As you wished.
            --b
            Content-Type: message/delivery-status

            Original-Message-ID: <\(id)>

            Final-Recipient: rfc822; karin@kund.example
            Action: relayed
            --b--
            """, .other
        ),
        (
            "a reader's complaint (RFC 5965)",
            """
            From: feedback@post.example
            Content-Type: multipart/report; report-type=feedback-report; boundary="b"

            --b

            Somebody calls this spam.
            --b
            Content-Type: message/feedback-report

            Feedback-Type: abuse
            Original-Rcpt-To: karin@kund.example
            --b
            Content-Type: message/rfc822

            Message-ID: <\(id)>

            Hej!
            --b--
            """, .other
        ),
        (
            "a complaint without a word",
            """
            From: staff@post.example
            Content-Type: multipart/mixed; boundary="b"

            --b
            Content-Type: message/rfc822

            To: karin@kund.example
            Message-ID: <\(id)>

            Hej!
            --b--
            """, .other
        ),
        (
            "Amazon SES, as JSON",
            """
            From: no-reply@sns.example
            X-Amz-SNS-Message-ID: 1-2-3

            {"notificationType":"Bounce","bounce":{"bouncedRecipients":[{"emailAddress":"karin@kund.example"}]},
            "mail":{"headers":[{"name":"X-Case-Mail","value":"<\(id)>"}]}}
            """, .failed
        ),
    ]

    @Test(arguments: systems.indices, ["\n", "\r\n"])
    func reports(system: Int, lineEnd: String) throws {
        let (name, text, outcome) = Self.systems[system]
        let contact = try MailParser.parse(
            Fixtures.mail(text.replacing("\n", with: lineEnd))
        )
        let report = try #require(contact.report, "\(name)")
        #expect(report.outcome == outcome, "\(name)")
        #expect(report.mails.contains(Self.id), "\(name): \(report.mails)")
        #expect(report.recipients.contains("karin@kund.example"), "\(name): \(report.recipients)")
        #expect(contact.automatic == .bounce && contact.references.contains(Self.id), "\(name)")
    }

    @Test func reportIncludesTheRemoteServersReason() throws {
        let reasons = try Self.systems.prefix(3).map {
            try MailParser.parse(Fixtures.mail($0.report)).report?.reason ?? ""
        }
        #expect(reasons[0] == "host mx.kund.example [192.0.2.1]: 550 5.1.1 There is no Karin here")
        #expect(reasons[2].hasPrefix("<karin@kund.example>: 192.0.2.1 does not like recipient."))
    }

    /// Each outgoing email has a unique return address. A bounce sent to that address is matched to
    /// the email, even if its text does not identify the email.
    @Test func returnAddressIdentifiesTheBouncedMail() throws {
        let address = OutboundMessageID.returnAddress("support@example.com", messageID: Self.id)
        let text = "From: system@kund.example\nDelivered-To: \(address)\n\nNo such user: karin"
        let contact = try MailParser.parse(Fixtures.mail(text))
        #expect(contact.report?.outcome == .failed)
        #expect(contact.references.compactMap { OutboundMessageID(messageID: $0)?.entry } == [4])
        // Out-of-office notices also go to the return address, but they are not delivery reports.
        let away = "From: karin@kund.example\nDelivered-To: \(address)\n\nI can not be reached."
        #expect(try MailParser.parse(Fixtures.mail(away)).report == nil)
        let long = String(repeating: "a", count: 30) + "@example.com"
        #expect(
            OutboundMessageID.returnAddress(long, messageID: Self.id) == long,
            "64 bytes at most"
        )
    }

    @Test(arguments: [
        // Out-of-office notices have an empty return path, just like delivery reports.
        "Return-Path: <>\nFrom: karin@kund.example\nSubject: Away\n\nI am back on 5.3.26.",
        "From: postmaster@kund.example\nSubject: A question\n\nWho looks after our lines?",
        "From: webmaster@kund.example\nSubject: Undeliverable?\n\nMy letter could not be delivered.",
        "From: postmaster@kund.example\nSubject: Your mails\n\nThey could not be delivered on Monday.",
        "From: Mail Delivery Service <info@kund.example>\n\nTwo parcels could not be delivered.",
        // A customer's message sent through a web form is not a delivery report, even if it quotes
        // one.
        "Return-Path: <>\nFrom: noreply@example.com\nReply-To: karin@kund.example\n\n> Message-ID: <x@y>",
        // A customer's question about a delivery report is not itself a report.
        "From: karin@kund.example\nSubject: Fwd: failure notice\n\nWhat is this?\n\n> Message-ID: <x@y>",
        """
        From: karin@kund.example
        Content-Type: multipart/report; report-type=disposition-notification; boundary=b

        --b

        Read.
        --b--
        """,
    ])
    func otherMailIsNotADeliveryReport(text: String) throws {
        #expect(try MailParser.parse(Fixtures.mail(text)).report == nil)
    }
}
