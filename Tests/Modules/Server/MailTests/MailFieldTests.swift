import Mail
import Primitives
import TestTraits
import Testing

/// Tests individual header fields with valid, malformed and hostile values.
@Suite(.short) struct MailFieldTests {
    @Test(arguments: [
        ("Anna <Anna@Example.COM>", "Anna", "anna@example.com"),
        ("anna@example.com (Anna A)", "Anna A", "anna@example.com"),
        ("Svensson, Anna <a@b.se>", "Svensson, Anna", "a@b.se"),
        ("=?utf-8?Q?Svensson=2C_=C3=85sa?= <a@b.se>", "Svensson, Åsa", "a@b.se"),
        ("\"=?UTF-8?B?w4VzYQ==?=\" <a@b.se>", "Åsa", "a@b.se"),
        ("=?utf-8?Q?a=22b?= <a@b.se>", "a\"b", "a@b.se"),
        ("=?UTF-8?B?w4VzYSA=?=\n =?UTF-8?B?w5ZiZXJn?= <a@b.se>", "Åsa Öberg", "a@b.se"),
        ("\"Anna\" <a@b.se", "Anna", "a@b.se"),
        ("\"Anna, B\" a@b.se", "Anna B", "a@b.se"),
        ("[mailto:x@y.se]", "x@y.se", "x@y.se"),
        ("Team: a@b.se, c@d.se;", "a@b.se", "a@b.se"),
        ("<@r1,@r2:a@b.se>", "a@b.se", "a@b.se"),
        ("anna@räksmörgås.se", "anna@räksmörgås.se", "anna@räksmörgås.se"),
        ("MAILER-DAEMON (Mail Delivery System)", "mailer-daemon", "mailer-daemon"),
        ("\u{202E}Anna\u{7} <a@b.se>", "Anna", "a@b.se"),
    ])
    func senders(from: String, name: String, address: String) throws {
        let contact = try MailParser.parse(Fixtures.simple(from: from))
        #expect(contact.sender.displayName == name)
        #expect(contact.sender.address == ContactAddress(kind: .email, value: address))
        #expect(!contact.sender.isVerified)
    }

    @Test(arguments: [
        ("From: <>\nSender: s@x.se\nReply-To: r@x.se\n\n", "s@x.se"),
        ("From: Anna\nReply-To: r@x.se\n\n", "r@x.se"),
        ("From:\nReturn-Path: <p@x.se>\n\n", "p@x.se"),
        ("broken line\nFROM : f@x.se\n\n", "f@x.se"),
        ("\n\nFrom: f@x.se", "f@x.se"),
        ("From a@b Mon Mar  2 08:15:30 2026\nFrom: f@x.se", "f@x.se"),
        ("\u{FEFF}From: f@x.se\r\n\r\ntext", "f@x.se"),
        ("Subject: x\r\nFrom:\r\n f@x.se\r\n", "f@x.se"),
    ])
    func fallbacks(text: String, address: String) throws {
        #expect(try MailParser.parse(Array(text.utf8)).sender.address.value == address)
    }

    @Test(arguments: [
        "", "\n", "Subject: x\n\nFrom: a@b.se", "From:\n\n", "From: <>\n",
        "From: @\nSender: Anna B\n",
        "From\n: a@b.se\n", "To: a@b.se\n\n",
    ])
    func withoutSenderIsRefused(text: String) {
        #expect(throws: IntakeError.noSender) { try MailParser.parse(Array(text.utf8)) }
    }

    @Test func recipientsChooseTheQueueInOrder() throws {
        let contact = try MailParser.parse(
            Fixtures.mail(
                """
                Delivered-To: Inbox@Example.com
                X-Original-To: faktura@example.com
                From: a@b.se
                To: "Support" <support@example.com>, undisclosed-recipients:;
                Cc: FAKTURA@example.com, root, c@d.se

                """
            )
        )
        let expected = [
            "faktura@example.com", "inbox@example.com", "support@example.com", "c@d.se",
        ]
        #expect(contact.recipients.map(\.value) == expected)
    }

    @Test(arguments: [
        ("Subject: =?UTF-8?Q?F=C3=B6rs=C3=A4ndelse?=", "Försändelse"),
        ("Subject: =?utf-8?B?w6U=?= =?utf-8?B?w6Q=?=", "åä"),
        ("Subject: =?utf-8?B?w6U=?= x =?utf-8?B?w6Q=?=", "å x ä"),
        ("Subject: =?utf-8?Q?=C3?= =?utf-8?Q?=A5?=", "å"),
        ("Subject: =?iso-2022-jp?B?GyRCRnxLXDhsGyhC?=", "日本語"),
        ("Subject: =?no-such-set?Q?ok=E5?=", "okå"),
        ("Subject: =?utf-8?X?abc?=", "=?utf-8?X?abc?="),
        ("Subject: =?utf-8?Q?not closed", "=?utf-8?Q?not closed"),
        ("Subject: raw Försändelse", "raw Försändelse"),
        ("Subject: folded\n\tover\n  lines", "folded over lines"),
        ("Subject:   ", "Hello"),
        ("X-Other: x", "Hello"),
        ("Subject: a\u{0}b\u{7}c", "abc"),
    ])
    func subjects(header: String, title: String) throws {
        #expect(try MailParser.parse(Fixtures.simple(header)).title == title)
    }

    @Test func rawLatinSubject() throws {
        let bytes = Array(latin: "From: a@b.se\nSubject: Räkning på väg\n\nHej då, Åsa")
        let contact = try MailParser.parse(bytes)
        #expect(contact.title == "Räkning på väg")
        #expect(contact.text == "Hej då, Åsa")
    }

    @Test(arguments: [
        ("Mon, 2 Mar 2026 08:15:30 +0100", "2026-03-02T07:15:30.000Z"),
        ("2 Mar 26 08:15 GMT", "2026-03-02T08:15:00.000Z"),
        ("Mon, 2 Mar 2026 08:15:30 -0730 (comment (nested))", "2026-03-02T15:45:30.000Z"),
        ("Mon Mar  2 08:15:30 2026", "2026-03-02T08:15:30.000Z"),
        ("Thu, 29 Feb 2024 23:59:60 EST", "2024-03-01T04:59:59.000Z"),
        ("02-Mar-2026 08:15:30 +0000", "2026-03-02T08:15:30.000Z"),
        ("2026-03-02T08:15:30.5+01:00", "2026-03-02T07:15:30.500Z"),
        ("Thu, 29 Feb 2026 10:00:00 +0000", nil),
        ("Mon, 2 Mar 2026 25:15:30 +0100", nil),
        ("yesterday", nil),
        ("", nil),
    ])
    func dates(text: String, expected: String?) throws {
        let contact = try MailParser.parse(Fixtures.simple("Date: \(text)"))
        #expect(contact.sentAt?.description == expected)
    }

    @Test func threading() throws {
        let contact = try MailParser.parse(
            Fixtures.simple(
                """
                Message-ID:
                 <Own@x>
                References: <root@x> (comment) <a@x>
                \t<b@x><broken
                 id@x>
                In-Reply-To: Anna's message of today <a@x> <last@x> <Own@x>
                """
            )
        )
        #expect(contact.externalKey == "Own@x")
        #expect(contact.references == ["root@x", "a@x", "b@x", "brokenid@x", "last@x"])
    }

    /// An email without a plausible Message-ID is identified by the hash of its bytes.
    @Test(arguments: [
        "X: y", "Message-ID: <>", "Message-ID: two words", "Message-ID: <sha256:00>",
        "Message-ID: <å>",
    ])
    func keyIsTheDigestWithoutAValidMessageID(header: String) throws {
        let bytes = Fixtures.simple(header)
        let contact = try MailParser.parse(bytes)
        #expect(contact.externalKey == "sha256:\(SHA256Digest(hashing: bytes))")
    }

    @Test func manyReferencesKeepRootAndNewest() throws {
        let ids = (0..<500).map { "<\($0)@x>" }.joined(separator: "\n ")
        let contact = try MailParser.parse(Fixtures.simple("References: \(ids)"))
        #expect(contact.references.count == IntakeLimits.referencesMax)
        #expect(contact.references.first == "0@x")
        #expect(contact.references[1] == "401@x")
        #expect(contact.references.last == "499@x")
    }

    @Test func caseInTheSubject() throws {
        let id = CaseID(tick: 3_000_000_000, shard: ShardID(7), sequence: 12)
        for subject in [
            "Re: [Case \(id)] x", "SV: [ärende #\("\(id)".lowercased())]", "[x] [case: \(id)]",
        ] {
            let contact = try MailParser.parse(Fixtures.simple("Subject: \(subject)"))
            #expect(contact.caseIDHint == id, "\(subject)")
        }
        var wrong = Array("\(id)")
        wrong[3] = wrong[3] == "0" ? "1" : "0"
        for subject in ["[Case \(String(wrong))]", "[Case 12]", "Case \(id)", "[Case"] {
            let contact = try MailParser.parse(Fixtures.simple("Subject: \(subject)"))
            #expect(contact.caseIDHint == nil, "\(subject)")
        }
    }

    @Test(arguments: [
        ("Auto-Submitted: auto-replied", IncomingContact.AutomaticKind.autoReply),
        ("Auto-Submitted: auto-generated (cron)", .autoReply),
        ("Auto-Submitted: no", .none),
        ("X-Auto-Response-Suppress: All", .none),
        ("X-Autoreply: yes", .autoReply),
        ("Precedence: auto_reply", .autoReply),
        ("Precedence: junk", .autoReply),
        ("Precedence: bulk", .none),
        ("List-Id: <news.example.com>", .none),
        ("Return-Path: <>", .autoReply),
        ("Return-Path: <a@b.se>", .none),
        ("X-Failed-Recipients: a@b.se", .bounce),
        ("Content-Type: multipart/report; boundary=b; report-type=delivery-status", .bounce),
        (
            "Content-Type: multipart/report; boundary=b; report-type=disposition-notification",
            .autoReply
        ),
        ("Subject: Out of office", .none),
    ])
    func automatic(header: String, kind: IncomingContact.AutomaticKind) throws {
        let bytes = Fixtures.simple(header, body: "--b\n\ntext\n--b--\n")
        #expect(try MailParser.parse(bytes).automatic == kind)
    }

    /// Mailing-list and bulk-mail headers suppress our automatic reply. They do not cause the
    /// incoming email to be classified as machine-generated.
    @Test(arguments: [
        ("Subject: Hello", true),
        ("X-Auto-Response-Suppress: None", true),
        ("X-Auto-Response-Suppress: OOF, AutoReply", false),
        ("Precedence: LIST", false),
        ("Precedence: bulk", false),
        ("List-Id: <support.example.com>", false),
        ("List-Unsubscribe: <https://example.com/u>", false),
        ("Auto-Submitted: auto-replied", false),
    ])
    func automaticAnswers(header: String, areAllowed: Bool) throws {
        let contact = try MailParser.parse(Fixtures.simple(header))
        #expect(contact.allowsAutomaticAnswer == areAllowed)
    }

    /// If a web form or a mailing list sent the email, the real sender is in Reply-To.
    @Test(arguments: [
        ("Shop <noreply@shop.se>", "Karin <k@kund.se>", "", "k@kund.se", "Karin"),
        ("Ej svar <svara-ej@form.se>", "k@kund.se", "", "k@kund.se", "k@kund.se"),
        ("WordPress <wordpress@example.com>", "k@kund.se", "", "k@kund.se", "k@kund.se"),
        ("The site <kontakt@example.com>", "Karin <k@kund.se>", "", "k@kund.se", "Karin"),
        (
            "\"'Karin Ek' via Support\" <support@example.com>", "k@kund.se", "", "k@kund.se",
            "Karin Ek"
        ),
        (
            "Karin Ek via Friends <friends@lists.se>", "friends@lists.se, Karin <k@kund.se>", "",
            "k@kund.se", "Karin"
        ),
        (
            "\"'K' via Support\" <support@example.com>", "support@example.com",
            "X-Original-From: Karin <k@kund.se>", "k@kund.se", "Karin"
        ),
        // In an email from a person, From gives the sender even if Reply-To differs.
        ("Karin <k@kund.se>", "Office <office@kund.se>", "", "k@kund.se", "Karin"),
        // The help desk's own address in Reply-To is never taken as the sender.
        ("Shop <noreply@shop.se>", "support@example.com", "", "noreply@shop.se", "Shop"),
        // These senders are not configured as trusted web forms, so their Reply-To is not taken as
        // the sender. Anyone could pretend to be a form.
        ("noreply@evil.se", "Karin <k@kund.se>", "", "noreply@evil.se", "noreply@evil.se"),
        ("Karin via Shop <x@evil.se>", "k@kund.se", "", "x@evil.se", "Karin via Shop"),
        (
            "x@example.com.evil.se", "k@kund.se", "", "x@example.com.evil.se",
            "x@example.com.evil.se"
        ),
    ])
    func senderOfFormMailIsTakenFromReplyTo(
        from: String,
        replyTo: String,
        more: String,
        address: String,
        name: String
    ) throws {
        let fields = "Reply-To: \(replyTo)" + (more.isEmpty ? "" : "\n\(more)")
        let centre = MailSetup(
            domains: ["example.com"],
            forms: ["noreply@shop.se", "svara-ej@form.se", "friends@lists.se"]
        )
        let contact = try MailParser.parse(Fixtures.simple(fields, from: from), centre: centre)
        #expect(contact.sender.address.value == address)
        #expect(contact.sender.displayName == name)
        #expect(from.contains(try #require(contact.origin).from))
    }

    /// In ordinary email, Reply-To only sets the address for replies and does not change the sender.
    @Test(arguments: [
        ("office@kund.se", "office@kund.se"), ("K@kund.se", ""), ("support@example.com", ""),
    ])
    func replyToSetsOnlyTheReplyAddress(replyTo: String, address: String) throws {
        let mail = Fixtures.simple("Reply-To: \(replyTo)", from: "Karin <k@kund.se>")
        #expect(
            try MailParser.parse(mail).origin == MailOrigin(from: "k@kund.se", answersTo: address)
        )
    }

    /// A sender's address is trusted only if it is the email's sole From address. With several, the
    /// mail server could verify one address while we display another.
    @Test(arguments: [
        "From: k@kund.se, x@evil.se", "From: k@kund.se\nFrom: x@evil.se", "Sender: k@kund.se",
        "From: Karin\nReply-To: k@kund.se", "From: k@kund.se <x@evil.se>",
    ])
    func onlyASoleFromAddressIsTrusted(fields: String) throws {
        let origin = try MailParser.parse(Array("\(fields)\n\nHello".utf8)).origin
        #expect(origin?.from != "k@kund.se")
    }

    /// Tests the Authentication-Results header that our mail server adds to email from `k@kund.se`.
    /// Covers the formats of Postfix, Exim, Gmail and Microsoft.
    @Test(arguments: [
        ("mx.example.com; dmarc=pass (p=REJECT) header.from=kund.se", MailOrigin.Proof.proved),
        (
            "MX.example.com 1; spf=fail smtp.mailfrom=x@list.se; dmarc=pass header.from=KUND.SE",
            .proved
        ),
        (
            "mx.example.com;\n\tdkim=pass (2048-bit key; secure) header.d=kund.se header.i=@kund.se",
            .proved
        ),
        ("mx.example.com; dmarc=none; spf=pass smtp.mailfrom=\"k@post.kund.se\"", .proved),
        (
            "mx.example.com; dmarc=fail (p=none; dis=none) header.from=kund.se; spf=pass smtp.mailfrom=kund.se",
            .forged
        ),
        ("mx.example.com; spf=fail smtp.mailfrom=kund.se", .forged),
        // DMARC passed for evil.se, but the email's From header says kund.se.
        ("mx.example.com; dmarc=pass header.from=evil.se", .forged),
        // A successful DKIM or SPF check for another domain proves nothing about the sender's
        // domain.
        ("mx.example.com; dkim=pass header.d=evil.se; spf=pass smtp.mailfrom=evil.se", .unknown),
        ("mx.example.com; dkim=pass header.d=notkund.se", .unknown),
        ("mx.example.com; none", .unknown), ("mx.example.com", .unknown), ("", .unknown),
        // Results from an untrusted server are ignored, because any sender can forge them.
        ("mx.evil.se; dmarc=pass header.from=kund.se", .unknown),
        ("(mx.example.com) mx.evil.se; dmarc=pass header.from=kund.se", .unknown),
        ("mx.evil.se; dmarc=pass\nAuthentication-Results: mx.example.com; dmarc=pass", .unknown),
    ])
    func authenticationResults(field: String, proof: MailOrigin.Proof) throws {
        let mail = Fixtures.simple("Authentication-Results: \(field)", from: "Karin <k@kund.se>")
        let centre = MailSetup(servers: ["mx.example.com"])
        #expect(try MailParser.parse(mail, centre: centre).origin?.proof == proof)
        #expect(try MailParser.parse(mail).origin?.proof == MailOrigin.Proof.unknown)
    }

    /// Raw 8-bit bytes in header fields are decoded with the body's charset.
    @Test(arguments: [
        "text/plain; charset=koi8-r", "multipart/mixed; boundary=b",
    ])
    func rawHeaderBytesUseTheBodyCharset(type: String) throws {
        let word: [UInt8] = [0xEC, 0xC9, 0xC6, 0xD4]  // "Лифт" in KOI8-R.
        let part = "--b\nContent-Type: text/plain; charset=koi8-r\n\nx\n"
        let file = "--b\nContent-Type: image/png\nContent-Disposition: attachment; filename=\""
        let bytes =
            Array("From: ".utf8) + word + Array(" <a@b.ru>\nSubject: ".utf8) + word
            + Array("\nContent-Type: \(type)\n\n\(part)\(file)".utf8) + word
            + Array(".png\"\n\nx\n--b--\n".utf8)
        let contact = try MailParser.parse(bytes)
        #expect(contact.title == "Лифт")
        #expect(contact.sender.displayName == "Лифт")
        #expect(contact.attachments.allSatisfy { $0.fileName == "Лифт.png" })
    }

    /// Tests Content-Type fields with the kinds of damage that gateways cause.
    @Test(arguments: [
        "Content-Type: multipart/mixed;\nboundary=\"b 1\"",
        "Content-Type: multipart/mixed; boundary=\"b\n 1\"",
        "Content-Type : multipart/mixed; boundary=\"b 1\"",
        "Content-Type\t: multipart/mixed;\n\tboundary=\"b 1\"",
    ])
    func brokenBoundaryFields(field: String) throws {
        let parts = """
            --b 1
            Content-Type: multipart/alternative;
            boundary="inner"

            --inner
            Content-Type : text/plain;
            charset=utf-8
            Content-Transfer-Encoding: base64

            SGlzc2VuIHN0w6VyIHN0aWxsLg==
            --inner--
            --b 1--
            """
        let mail = Fixtures.mail("From : a@b.se\n\(field)\nSubject: x\n\n\(parts)")
        #expect(try MailParser.parse(mail).text == "Hissen står still.")
    }

    @Test func nullPathFromAMailSystemIsABounce() throws {
        let bytes = Fixtures.simple("Return-Path: <>", from: "MAILER-DAEMON@example.com")
        #expect(try MailParser.parse(bytes).automatic == .bounce)
    }

    @Test(arguments: [
        ("Hej, jag har inte fått min faktura och undrar varför.", "sv"),
        ("Hello, I have not received the invoice and would like to know why.", "en"),
        ("12345", nil),
    ])
    func language(text: String, expected: String?) throws {
        #expect(try MailParser.parse(Fixtures.simple(body: text)).language == expected)
    }
}
