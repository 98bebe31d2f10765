import Mail
import Primitives
import TestTraits
import Testing

/// Tests email bodies: structure, character sets, HTML and replies.
@Suite(.short) struct MailBodyTests {
    private func parse(
        _ type: String,
        _ body: [UInt8],
        encoding: String = "8bit"
    ) throws -> IncomingContact {
        let head = "From: a@b.se\nContent-Type: \(type)\nContent-Transfer-Encoding: \(encoding)\n\n"
        return try MailParser.parse(Array(head.utf8) + body)
    }

    private func html(_ body: String) throws -> String {
        try parse("text/html; charset=utf-8", Array(body.utf8)).fullText
    }

    @Test(
        arguments: [
            ("utf-8", Array("Åäö €".utf8), "Åäö €"),
            ("iso-8859-1", [0xC5, 0x80, 0x93], "Å€“"),
            ("windows-1252", [0xE5, 0x85], "å…"),
            ("us-ascii", Array("smörgås".utf8), "smörgås"),
            ("us-ascii", [0x73, 0xF6], "sö"),
            ("iso-8859-1", Array("UTF-8 ändå".utf8), "UTF-8 ändå"),
            ("gb2312", [0xC4, 0xE3, 0xBA, 0xC3, 0xCA, 0xB2, 0xC3, 0xB4], "你好什么"),
            ("gb2312", [0xC1, 0xAA, 0xCD, 0xA8], "联通"),
            ("koi8-r", [0xF0, 0xD2, 0xC9, 0xD7, 0xC5, 0xD4], "Привет"),
            ("shift_jis", [0x93, 0xFA, 0x96, 0x7B], "日本"),
            ("iso-2022-jp", [0x1B, 0x24, 0x42, 0x46, 0x7C, 0x1B, 0x28, 0x42], "日"),
            ("utf-16", [0xFF, 0xFE, 0x41, 0x00, 0xE5, 0x00], "Aå"),
            ("x-unheard-of", Array("å".utf8), "å"),
            ("../../etc/x", [0xE5, 0x20], "å"),
            ("euc-kr", [0xC7, 0xD1, 0xFF, 0x41], "한\u{FFFD}A"),
            // Text that declares a standard charset but uses a vendor's extensions to it.
            ("iso-2022-jp", Array("\u{1B}$B-!\u{1B}(B-\u{1B}(I6\u{1B}(B.".utf8), "①-ｶ."),
            ("euc-jp", [0xAD, 0xA1], "①"),
            ("iso-8859-2", [0xB6, 0x20, 0x96, 0x20, 0xB1], "ś – ą"),
            ("ISO_8859-15:1998", [0xA4, 0x85], "€…"),
            ("iso-8859-8-i", [0xF9, 0xEC], "של"),
            ("x-cp1251", [0xCF, 0xF0], "Пр"),
        ] as [(String, [UInt8], String)]
    )
    func charsets(name: String, bytes: [UInt8], text: String) throws {
        #expect(try parse("text/plain; charset=\"\(name)\"", bytes).fullText == text)
    }

    /// Tests texts without a declared charset. Subtracting `offset` from a letter's code point
    /// gives its byte in the legacy charset.
    @Test(arguments: [
        ("Здравствуйте, у нас не работает лифт", 0x350),
        ("Καλημέρα, το ασανσέρ δεν λειτουργεί", 0x2D0),
        ("שלום, המעלית לא עובדת מאז הבוקר", 0x4F0), ("Räksmörgås är gott", 0), ("ÅÄÖ och åäö", 0),
    ])
    func undeclaredCharsetIsDetected(text: String, offset: UInt32) throws {
        let bytes = text.unicodeScalars.map { scalar in
            UInt8(truncatingIfNeeded: scalar.value < 0x100 ? scalar.value : scalar.value - offset)
        }
        #expect(try parse("text/plain", bytes).fullText == text)
        #expect(try parse("text/plain; charset=us-ascii", bytes).fullText == text)
    }

    @Test(arguments: [
        ("\u{1B}$BF|K\\8l\u{1B}(B.", "日本語."), ("\u{1B}$)C\u{0E}GQ1[\u{0F}.", "한글."),
    ])
    func charsetIsDetectedFromEscapeSequences(bytes: String, text: String) throws {
        #expect(try parse("text/plain", Array(bytes.utf8)).fullText == text)
    }

    /// Some gateways put whitespace in the empty line between the header and the body of an email or
    /// a MIME part.
    @Test func headerBodySeparatorMayContainWhitespace() throws {
        #expect(try MailParser.parse(Fixtures.mail("From: a@b.se\n \t\nHej då")).text == "Hej då")
        let parts = "--b\nContent-Type: text/plain\n \nHej då\n--b--"
        #expect(try parse("multipart/mixed; boundary=b", Array(parts.utf8)).text == "Hej då")
    }

    /// Invalid bytes are replaced, and the surrounding text is kept.
    @Test func textAroundInvalidUTF8IsKept() throws {
        let bytes = Array("Räksmörgås är gott, ".utf8) + [0xC3] + Array(" säger Åsa".utf8)
        let contact = try parse("text/plain; charset=utf-8", bytes)
        #expect(contact.fullText == "Räksmörgås är gott, \u{FFFD} säger Åsa")
    }

    @Test(arguments: [
        ("<p>One</p><p>Two</p>", "One\n\nTwo"),
        ("One<br>Two<br/><br>Three", "One\nTwo\n\nThree"),
        ("<div>One</div><div>Two</div>", "One\nTwo"),
        ("a   b\n c&nbsp;d", "a b c d"),
        ("<ul><li>one</li><li>two</li></ul>x", "- one\n- two\n\nx"),
        ("<table><tr><td>a</td><td>b</td></tr><tr><td>c</td></tr></table>", "a b\nc"),
        ("<style>p{}</style><script>if (a<b) {}</script><title>t</title>x", "x"),
        ("<!-- c --><!--[if mso]><p>no</p><![endif]-->x", "x"),
        ("<!-- never closed, but said", "never closed, but said"),
        ("<style>never closed, but said", "never closed, but said"),
        (
            "&aring;&auml;&ouml; &#229;&#xE5;&#150;&euro; &amp;lt; &nosuch; &",
            "åäö åå–€ &lt; &nosuch; &"
        ),
        ("&#0;&#1114112;&#xD800;", "\u{FFFD}\u{FFFD}\u{FFFD}"),
        ("1 < 2 and 3 > 2 <3", "1 < 2 and 3 > 2 <3"),
        ("<a href=\"https://x.se/?a=1&amp;b=2\">here</a>", "here <https://x.se/?a=1&b=2>"),
        ("<a href='https://x.se/'>https://x.se</a>", "https://x.se"),
        ("<a href=\"mailto:a@b.se\">a@b.se</a> <a href=\"javascript:x\">y</a>", "a@b.se y"),
        ("<img src=x alt=\"Logo\">", "[Logo]"),
        ("<pre>a\n  b</pre>c", "a\n  b\nc"),
        ("x<blockquote>a<br>b<blockquote>c</blockquote></blockquote>d", "x\n> a\n> b\n>> c\nd"),
        ("<P title=\"a > b\">shown", "shown"),
        ("<p title=\"never closed>shown</p>", "shown"),
        (
            "10 &Omega; &check; &Ccaron;apek &NotEqualTilde; &copy2026 &auml",
            "10 Ω ✓ Čapek ≂̸ ©2026 ä"
        ),
        ("<a href=\"https://x.se/?a=1&copy=2&lt;\">x</a>", "x <https://x.se/?a=1&copy=2<>"),
        ("<b", "<b"),
        ("</blockquote></blockquote>x", "x"),
    ])
    func htmlIsConvertedToReadableText(source: String, text: String) throws {
        #expect(try html(source) == text)
    }

    @Test func htmlMetaCharsetIsUsed() throws {
        let page = Array("<meta charset=\"windows-1251\"><p>".utf8) + [0xCF, 0xF0, 0xE8]
        #expect(try parse("text/html", page).fullText == "При")
    }

    @Test func flowedLinesAreJoined() throws {
        let body = "One \ntwo\n> quoted \n> on\n-- \nAnna\n"
        let contact = try parse("text/plain; format=flowed", Array(body.utf8))
        #expect(contact.fullText == "One two\n> quoted on\n--\nAnna")
        let joined = try parse("text/plain; format=flowed; delsp=yes", Array("日 \n本".utf8))
        #expect(joined.fullText == "日本")
    }

    @Test func attachments() throws {
        let contact = try MailParser.parse(Fixtures.awkward[0])
        #expect(contact.attachments.map(\.fileName) == ["bild å.png", "inner.eml"])
        #expect(contact.attachments.map(\.mediaType) == ["image/png", "message/rfc822"])
        let png: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
        #expect(contact.attachments.first?.digest == SHA256Digest(hashing: png))
        #expect(contact.attachments.first?.byteCount == 8)
        let attached =
            "---------- Forwarded message ----------\nFrom: x@example.com\nSubject: inner"
        #expect(contact.text == "Hej, var är paketet?\n\n\(attached)\n\ntext")
        #expect(contact.fullText.contains("> Hej"))
    }

    /// Tests attachment names. One consists of two MIME encoded words, the first with base64
    /// padding. Others attempt path traversal.
    @Test(arguments: [
        ("filename=\"=?UTF-8?B?csOkaw==?=\n =?UTF-8?B?bmluZy5wZGY=?=\"", "räkning.pdf"),
        ("filename=\"../../etc/passwd\"", "passwd"),
        ("filename=\"C:\\\\temp\\\\a.txt\"", "a.txt"),
        ("filename=\"..\"", "attachment-1.txt"),
        ("x=y", "attachment-1.txt"),
        ("filename=plain.txt", "plain.txt"),
    ])
    func fileNames(parameter: String, name: String) throws {
        let bytes = Fixtures.simple(
            "Content-Type: text/plain\nContent-Disposition: attachment; \(parameter)"
        )
        let contact = try MailParser.parse(bytes)
        #expect(contact.attachments.map(\.fileName) == [name])
        #expect(contact.text == "(no text)")
    }

    @Test(arguments: [
        ("New\n\nDen mån 2 mars 2026 kl 08:00 skrev Support <s@x.se>:\n\n> Old", "New"),
        ("New\n\n2 mars 2026 kl. 08:00 skrev Support <s@x.se>:\n\nOld without marks", "New"),
        (
            "New\n\nFrån: S <s@x.se>\nSkickat: 2 mars 2026 08:00\nTill: Anna\nÄmne: x\n\nOld",
            "New"
        ),
        (
            "New\n________________________________\n*Från:* S\n*Skickat:* idag\n*Till:* A\n\nOld",
            "New"
        ),
        ("New\n\n-----Ursprungligt meddelande-----\nFrån: S\nOld", "New"),
        ("New\n\nOn Mon, 2 Mar 2026 at 08:00, Some\nOne <s@x.se>\nwrote:\n> Old", "New"),
        ("New\n\nAm 02.03.2026 um 08:00 schrieb S <s@x.se>:\n> Alt", "New"),
        ("> All of it\n\nThanks!", "Thanks!"),
        ("New\n\nA <a@b.se> wrote:\n> Old\n\nB <b@b.se> wrote:\n> Older", "New"),
        // Quote headers in various languages, as written by Outlook, Gmail and phones.
        ("Neu\n\nVon: S\nGesendet: Montag, 2. März 2026\nAn: A\nBetreff: x\n\nAlt", "Neu"),
        ("Neuf\n\nDe : S\nEnvoyé : lundi 2 mars 2026\nÀ : A\nObjet : x\n\nVieux", "Neuf"),
        ("Nuevo\n\nDe: S\nEnviado el: lunes 2\nPara: A\nAsunto: x\n\nViejo", "Nuevo"),
        ("Nowe\n\nOd: S\nWysłano: 2 marca 2026\nDo: A\nTemat: x\n\nStare", "Nowe"),
        ("Новое\n\nОт: S\nОтправлено: 2 марта\nКому: A\nТема: x\n\nСтарое", "Новое"),
        ("Yeni\n\nKimden: S\nGönderildi: 2 Mart\nKime: A\nKonu: x\n\nEski", "Yeni"),
        ("新\n\n发件人：S\n发送时间：2026年3月2日\n收件人：A\n主题：x\n\n旧", "新"),
        ("Ny\n\nDate: Mon, 2 Mar 2026\nSubject: x\nFrom: s@x.se\nTo: a@b.se\n\nGammal", "Ny"),
        ("Ny\n\n-------- Oprindelig besked --------\nFra: S\nGammel", "Ny"),
        ("Neuf\n\n-------- Message d’origine --------\nDe: S\nVieux", "Neuf"),
        ("Ny\n\nman. 2. mars 2026 kl. 09:30 skrev S ved X <s@x.se\n>:\n\n> Gammel", "Ny"),
        ("Новое\n\nпн, 2 мар. 2026 г. в 09:30, S <s@x.ru>:\n\n> Старое", "Новое"),
        ("Новое\n\nпн, 2 мар. 2026 г. в 09:30, S <s@x.ru>:\n\nСтарое", "Новое"),
        ("新しい\n\n2026年3月2日(月) 9:30 S <s@x.jp>:\n\n> 古い", "新しい"),
        ("Uusi\n\nS <s@x.fi> kirjoitti 2.3.2026 klo 9.30:\n\nVanha", "Uusi"),
        ("Nieuw\n\nOp ma 2 mrt 2026 om 09:30 schreef S <s@x.nl>:\n\n> Oud", "Nieuw"),
    ])
    func replies(body: String, text: String) throws {
        let bytes = Fixtures.simple(
            "Subject: Re: x\nIn-Reply-To: <a@x>\nContent-Type: text/plain; charset=utf-8",
            body: body
        )
        let contact = try MailParser.parse(bytes)
        #expect(contact.text == text)
        #expect(contact.fullText.split(separator: "\n").count == body.split(separator: "\n").count)
    }

    /// These texts are kept whole: inline replies that need the quoted questions, forwarded
    /// content, and text that only resembles quoted history.
    @Test(arguments: [
        """
        > Question one?
        Yes.
        > Question two?
        No.
        """,
        """
        My answers are in red below.

        From: S <s@x.se>
        Sent: today
        To: A
        Subject: x

        How many?
        Twelve
        """,
        """
        See what the bank says:

        -------- Weitergeleitete Nachricht --------
        Von: B <b@b.de>
        Datum: 2.3.2026
        Betreff: x

        Paid.
        """,
        """
        Från: Lund
        Till: Malmö
        Datum: 3 mars 2026
        Två vuxna
        """,
        """
        Jag ringde 2 mars 2026 kl. 10.30
        och Eva skrev då:
        Det ordnar sig
        """,
        """
        My agent wrote: never mind
        The list:
        - a
        """,
        """
        On 3 May I called and they wrote:
        wait
        """,
        """
        From: my house
        To: yours
        it is far
        """,
        """
        > only a quote
        """,
    ])
    func inlineRepliesAndForwardsAreNotTrimmed(body: String) throws {
        let mail = Fixtures.simple("Subject: Re: x\nIn-Reply-To: <a@x>", body: body)
        #expect(try MailParser.parse(mail).text == body)
    }

    /// Lines that start with `>` are kept in an email that is not a reply. The quoted history of a
    /// forwarded email is also kept.
    @Test func quotesAreKeptInNewAndForwardedMail() throws {
        let body = "See:\n> 5 Mbit\n> 7 Mbit"
        #expect(try MailParser.parse(Fixtures.simple("Subject: Speed", body: body)).text == body)
        let forward = "FYI\n\nFrom: a@b.se\nSent: today\nTo: c\nSubject: Invoice\n\nPay!"
        for prefix in ["VB", "Fwd", "[Ext] WG", "TR", "PD", "İLT", "转发"] {
            let mail = Fixtures.simple("Subject: \(prefix): Invoice", body: forward)
            #expect(try MailParser.parse(mail).text == forward, "\(prefix)")
        }
        // The prefix "VS" marks a forward in Norwegian but a reply in Finnish.
        let answer = "Uusi\n\nLähettäjä: S\nLähetetty: 2.3.\nVastaanottaja: A\nAihe: x\n\nVanha"
        #expect(
            try MailParser.parse(Fixtures.simple("Subject: VS: Lasku", body: answer)).text == "Uusi"
        )
    }

    @Test func quotedHTMLReplyLosesItsHistory() throws {
        let page =
            "Thanks!<br><div class=q>On Mon, 2 Mar 2026 at 08:00, S &lt;s@x.se&gt; wrote:<br>"
            + "<blockquote>Old<br>text</blockquote></div>"
        #expect(try parse("text/html", Array(page.utf8)).text == "Thanks!")
    }

    /// The plain-text alternative is used only if it has the same content as the HTML part.
    @Test(arguments: [
        ("Your e-mail program does not show HTML.", "Vi vill ha fem linjer till.", true),
        ("Denna e-post är i HTML", "Denna är den post som vi vill ha", true),
        ("Hej\n\nVi vill ha fem\nlinjer till.", "Hej<p>Vi vill ha fem linjer till.", false),
        ("ご確認ください", "<b>ご確認</b>ください。", false),
        ("Tack", "<p>Tack</p>", false),
        // Both parts have the link, but only the HTML part has the message.
        (
            "Läs brevet här:\nhttps://post.example/a/b/c/d/e/f",
            "<p>Vi vill ha fem linjer till.</p><a href='https://post.example/a/b/c/d/e/f'>Visa</a>",
            true
        ),
    ])
    func htmlIsPreferredToAPlainTextStub(plain: String, page: String, isStub: Bool) throws {
        let body = """
            --b
            Content-Type: text/plain; charset=utf-8

            \(plain)
            --b
            Content-Type: text/html; charset=utf-8

            \(page)
            --b--
            """
        let contact = try parse("multipart/alternative; boundary=b", Array(body.utf8))
        #expect(contact.fullText.hasPrefix(plain) != isStub)
    }

    @Test func invitationsSayWhatWhenAndWhere() throws {
        let calendar = """
            BEGIN:VCALENDAR
            METHOD:REQUEST
            BEGIN:VTIMEZONE
            DTSTART:19701025T030000
            END:VTIMEZONE
            BEGIN:VEVENT
            DTSTART;TZID="Europe/Stockholm":20260305T090000
            DTEND;TZID="Europe/Stockholm":20260305T100000
            SUMMARY;LANGUAGE=sv:Möte\\, om
              fakturan
            LOCATION:Storgatan 1
            DESCRIPTION:Ta med avtalet.\\nVälkommen
            END:VEVENT
            END:VCALENDAR
            """
        let contact = try parse("text/calendar; charset=utf-8", Array(calendar.utf8))
        #expect(
            contact.text == """
                Möte, om fakturan
                2026-03-05 09:00-10:00 Europe/Stockholm
                Storgatan 1

                Ta med avtalet.
                Välkommen
                """
        )
        #expect(contact.attachments.map(\.fileName) == ["invite.ics"])
    }

    /// A signed email is not encrypted, so its content can be read without a key.
    @Test func signedMailIsRead() throws {
        let signed = """
            MIIBEQYJKoZIhvcNAQcCoIIBAjCB/wIBATENMAsGCWCGSAFlAwQCATBaBgkqhkiG9w0BBwGgTQRLQ29udGVudC1U
            eXBlOiB0ZXh0L3BsYWluOyBjaGFyc2V0PXV0Zi04DQoNClBvcnRlbiBpIGdhcmFnZXQgw7ZwcG5hcyBpbnRlLg0K
            MYGOMIGLAgEBMCQwDDEKMAgGA1UEAwwBYQIUNVVVfYC/0cWDAwqX6h0CBfqKp28wCwYJYIZIAWUDBAIBMAoGCCqG
            SM49BAMCBEcwRQIhANZNXEZV7oMNAZVw6ROAtnaCGbwYjlsobjg5zlYwDiDTAiBcRC2uLEXfRy0RVE3nJuB9oHRV
            wCgwoQ6t2CHxv2mw7g==
            """
        let type = "application/pkcs7-mime; smime-type=signed-data; name=smime.p7m"
        let contact = try parse(type, Array(signed.utf8), encoding: "base64")
        #expect(contact.text == "Porten i garaget öppnas inte.")
        // Truncated signed data is treated as an ordinary attachment.
        let cut = try parse(type, Array(signed.utf8.prefix(180)), encoding: "base64")
        #expect(cut.attachments.map(\.fileName) == ["smime.p7m"])

        let clear = """
            -----BEGIN PGP SIGNED MESSAGE-----
            Hash: SHA256

            - -- one
            two
            -----BEGIN PGP SIGNATURE-----

            iQEzBAEBCAAd
            -----END PGP SIGNATURE-----
            """
        #expect(try parse("text/plain", Array(clear.utf8)).text == "-- one\ntwo")
    }

    /// A text part with a file name becomes the message if there is no other text. Unnamed
    /// attachments get recognizable names.
    @Test func namedTextBecomesTheBodyAndUnnamedFilesGetNames() throws {
        let body = """
            --b
            Content-Type: text/plain; name="body.txt"

            See the picture.
            --b
            Content-Type: image/jpeg
            Content-Description: =?utf-8?Q?Skadan_i_k=C3=B6ket?=

            x
            --b
            Content-Type: application/pdf

            x
            --b--
            """
        let contact = try parse("multipart/mixed; boundary=b", Array(body.utf8))
        #expect(contact.text == "See the picture.")
        #expect(
            contact.attachments.map(\.fileName) == [
                "body.txt", "Skadan i köket.jpg", "attachment-3.pdf",
            ]
        )
    }

    @Test func deliveryReportReferencesTheBouncedMail() throws {
        let contact = try MailParser.parse(Fixtures.awkward[1])
        #expect(contact.automatic == .bounce)
        #expect(contact.references == ["sent@example.com"])
        #expect(contact.text == "It failed.")
    }

    @Test(arguments: [
        "text", "text/plain; charset", ";;;", "", "multipart/mixed",
        "multipart/mixed; boundary=\"\"",
    ])
    func brokenContentTypeStillShowsTheText(type: String) throws {
        #expect(
            try parse(type, Array("The words".utf8), encoding: "7bit").fullText.contains(
                "The words"
            )
        )
    }
}
