import CaseModel
import Foundation
import TestTraits
import Testing

@testable import Mail

/// A case shows an email as its sender wrote it.
@Suite(.short) struct AsWrittenTests {
    private static let png = "iVBORw0KGgoAAAANSUhEUg=="

    private func parse(_ part: String, subject: String = "Lamp") throws -> IncomingContact {
        try MailParser.parse(Array("From: a@example.net\nSubject: \(subject)\n\(part)".utf8))
    }

    private func page(_ html: String) -> String { "Content-Type: text/html\n\n\(html)" }

    private func file(_ fields: String, _ base64: String = png) -> String {
        "Content-Type: \(fields)\nContent-Transfer-Encoding: base64\n\n\(base64)"
    }

    private func multipart(_ kind: String, _ parts: String...) -> String {
        "Content-Type: multipart/\(kind); boundary=\(kind)\n\n"
            + parts.map { "--\(kind)\n\($0)\n" }.joined() + "--\(kind)--"
    }

    @Test(arguments: [
        ("<span style='TEXT-DECORATION: line-through'>a</span>b", "<s>a</s>b"),
        ("<style>span.s1 {text-decoration: line-through}</style><span class=s1>a", "<s>a</s>"),
        ("<span style='background:yellow'>a", "<mark>a</mark>"),
        (
            "<div style='color: rgb(200, 38, 19)'>a</div>b",
            "<div><font color=\"red\">a</font></div>b"
        ),
        (
            "<table><tr bgcolor=#00ff00><td>a",
            "<table><tr><td><span data-fill=\"green\">a</span></td></tr></table>"
        ),
        ("<body dir=rtl>a<p dir=ltr>b", "<div dir=\"rtl\">a<div data-p dir=\"ltr\">b</div></div>"),
        ("<b style='color:white;position:fixed;background:url(//x)' dir='\"x'>a", "<b>a</b>"),
        (
            "<img src=http://a style='width:1.5in' height=20>",
            "<img data-src=\"http://a\" alt=\"\" width=\"144\" height=\"20\">"
        ),
        (
            "<b>a" + String(repeating: "<br>&nbsp;", count: 200) + "b",
            "<b>a<br> <br> <br> <br>" + String(repeating: " ", count: 197) + "b</b>"
        ),
    ])
    func meaningfulStyleIsKept(html: String, expected: String) throws {
        #expect(try parse(page(html)).html == expected)
    }

    @Test func filesCannotOutgrowTheirMail() throws {
        let padded = "\nbegin 644 a\n" + String(repeating: "_\n", count: 5_000) + "end\n"
        let nested = (0..<8).reduce(
            file("application/pdf", String(repeating: "QUJD", count: 20_000))
        ) {
            multipart("mixed\($1)", "Content-Type: message/rfc822\n\nFrom: b@example.net\n\($0)")
        }
        for mail in [padded, nested] {
            let stored = try parse(mail).files.values.reduce(0) { $0 + $1.count }
            #expect(stored < 4 * mail.utf8.count)
        }
    }

    @Test(arguments: [
        ("https://evil.example/", "https://bank.example/login", "evil.example"),
        ("https://bank.example@evil.example", "Visit <b>bank</b>.example.", "evil.example"),
        ("https://evil.example\\@bank.example", "bank。example", "evil.example"),
        ("https://bank.example.evil.example", "www.bank.example", "bank.example.evil.example"),
        ("https://bаnk.example", "bаnk.example", "xn--bnk-6cd.example"),
        ("mailto:a@evil.example", "ann.ek@bank.example", "evil.example"),
        ("mailto:ann.ek@bank.example", "ann.ek@bank.example", ""),
        ("https://my.bank.example:8/a", "www.Bank.example/a.html", ""),
        ("https://evil.example", "Pay 3.50 here", ""),
        ("https://evil.example", "www\u{1}.\u{1}bank\u{1}.\u{1}example", "evil.example"),
        (
            "https://evil.example", "bank</a><a href='https://evil.example/2'>.example",
            "evil.example"
        ),
        ("https://evil.example", "https://bank", "evil.example"),
    ])
    func linkThatNamesAnotherHostShowsItsOwn(target: String, text: String, shown: String) throws {
        let html = try parse(page("<a href='\(target)'>\(text)</a>")).html
        #expect(html.hasSuffix(shown.isEmpty ? "</a>" : "</a> <bdi data-host>[\(shown)]</bdi>"))
    }

    @Test(arguments: [
        ("<table><tr><td>a", 13), ("<blockquote>a", 70), ("<tr><td colspan=255 rowspan=255>a", 50),
        ("<tr><td colspan=1000>a", 50), ("<b>a</b>", 13_000), ("<b>a</b> א ", 9_000),
        ("<img src=http://a>a", 400),
    ])
    func expensiveLayoutIsShownAsPlainText(unit: String, count: Int) throws {
        #expect(try !parse(page(String(repeating: unit, count: 5))).html.isEmpty)
        let contact = try parse(page(String(repeating: unit, count: count)))
        #expect(contact.html.isEmpty && contact.text.count { $0 == "a" } == count)
    }

    @Test(arguments: [" ", "\u{2800}", "\u{3164}", "\u{200B} ", "\u{202E}", "_"])
    func nameKeepsItsExtensionInView(padding: String) {
        let name = FileName.safe("invoice.pdf" + String(repeating: padding, count: 400) + ".exe. ")
        #expect(padding == "_" ? name.hasSuffix("_….exe") : name == "invoice.pdf.exe")
        #expect(name.utf8.count <= IntakeLimits.nameBytesMax)
    }

    @Test func picturesStayInTheirPlaces() throws {
        let pasted = try parse(page("a<img src=\"data:image/png;base64,\(Self.png)\">b"))
        #expect(pasted.html == "a<img data-attachment=\"1\" alt=\"\">b")
        #expect(pasted.attachments.map(\.fileName) == ["attachment-1.png"])
        let mislabelled = file("application/octet-stream; name=shot\nContent-ID: <A b@c>")
        let related = try parse(
            multipart("related", page("a<img src='cid:a%20b%40c'>b"), mislabelled)
        )
        #expect(related.html == pasted.html)
        #expect(
            related.attachments.map { [$0.fileName, $0.mediaType] } == [["shot.png", "image/png"]]
        )
        let between = try parse(multipart("mixed", "\na", file("image/png"), page("b")))
        #expect(between.html == "<div>a</div><div><img data-attachment=\"1\" alt=\"\"></div>b")
    }

    @Test func outlookReplyWithALogoKeepsItsHTML() throws {
        let quote = "From: Eva <e@example.com>\nSent: Monday\nTo: Ann\nSubject: Lamp\n\nWhich?"
        let plain =
            "\nThis:\n[cid:a.png@01]\nAnn\n[Logo Description automatically generated]<https://a.example/>\n\n\(quote)"
        let html =
            "<p>This:<p><img src=cid:a.png@01><p>Ann<p><img src=cid:a.png@01 width=9><div>"
            + HTMLEscape.escaped(quote.utf8).replacing("\n", with: "<br>")
        let contact = try parse(
            multipart(
                "related",
                multipart("alternative", plain, page(html)),
                file("image/png; name=a.png\nContent-ID: <a.png@01>")
            ),
            subject: "Re: Lamp"
        )
        #expect(contact.text.hasPrefix("This:\n[a.png]\nAnn"))
        let parts = contact.html.split(separator: "<details>")
        #expect(parts.count == 2 && parts[0].contains("width=\"9\"") && !parts[0].contains("From"))
    }

    @Test(arguments: ["message/rfc822", "application/octet-stream; name=\"Invoice 12-34.eml\""])
    func attachedMailIsOpened(type: String) throws {
        let inner =
            "From: shop@example.org\nSubject: Invoice 12/34\n"
            + multipart(
                "related",
                page("<b>Pay</b> twice."),
                file("application/pdf; name=a.pdf", "JVBERi0=")
            )
        let contact = try parse(
            multipart("mixed", "\nSee this.", "Content-Type: \(type)\n\n\(inner)")
        )
        #expect(contact.attachments.map(\.fileName) == ["Invoice 12-34.eml", "a.pdf"])
        #expect(
            contact.text.hasPrefix("See this.")
                && contact.text.hasSuffix("Subject: Invoice 12/34\n\nPay twice.")
        )
        #expect(contact.html.hasSuffix("<b>Pay</b> twice."))
    }

    @Test func outlookEnvelopeIsUnwrapped() throws {
        func number(_ value: Int) -> [UInt8] { (0..<4).map { UInt8(value >> (8 * $0) & 255) } }
        func attribute(_ name: Int, _ value: [UInt8]) -> [UInt8] {
            [2] + number(name) + number(value.count) + value + [0, 0]
        }
        let name: [UInt8] = "Kvitto år.pdf\0".utf16.flatMap { [UInt8($0), 0] }
        let numbers: [Int] = [2, 0x3705_0003, 1, 0x3707_001F, 1, name.count]
        var envelope: [UInt8] = [0x78, 0x9F, 0x3E, 0x22, 1, 0]
        envelope += attribute(0x2_800C, Array("Here.\0".utf8))
        envelope += attribute(0x6_9002, [0])
        envelope += attribute(0x1_8010, Array("KVITTO~1.PDF\0".utf8))
        envelope += attribute(0x6_800F, Array("%PDF-1".utf8))
        envelope += attribute(0x6_9005, Array(numbers.map(number).joined()) + name)
        func contact(_ bytes: [UInt8]) throws -> IncomingContact {
            try parse(
                file(
                    "application/ms-tnef; name=winmail.dat",
                    Data(bytes).base64EncodedString(options: .lineLength64Characters)
                )
            )
        }
        let whole = try contact(envelope)
        #expect(whole.text == "Here." && whole.attachments.map(\.fileName) == ["Kvitto år.pdf"])
        #expect(Array(whole.files.values) == [Array("%PDF-1".utf8)])
        #expect(
            try contact(Array(envelope.dropLast(9))).attachments.map(\.fileName) == [
                "KVITTO~1.PDF", "winmail.dat",
            ]
        )
    }

    @Test func textIsNotHidden() throws {
        #expect(
            try parse(multipart("mixed", "\na", "Content-Type: text/html; name=\"\"\n\n<p>b")).text
                == "a\n\nb"
        )
        #expect(
            try parse("\na" + String(repeating: "\n \n", count: 100) + "b").text == "a\n\n\n\nb"
        )
        let partless =
            "Content-Type: multipart/mixed; boundary=b\nContent-Transfer-Encoding: quoted-printable\n\nst=E5r"
        #expect(try parse(partless).text == "står")
        let uuencoded = try parse("\nSee.\n\nbegin 644 a.txt\n#0V%T\n`\nend\n")
        #expect(uuencoded.text == "See." && Array(uuencoded.files.values) == [Array("Cat".utf8)])
    }

    @Test func encryptedMailSaysSo() throws {
        let openPGP = multipart(
            "encrypted",
            file("application/pgp-encrypted"),
            file("application/octet-stream")
        )
        for part in [file("application/pkcs7-mime", "MIAGCSqGSIb3DQEHA6CA"), openPGP] {
            #expect(try parse(part).text == "[This email is encrypted and can't be read here.]")
        }
    }
}
