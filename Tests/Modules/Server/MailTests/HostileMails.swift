/// Emails that are made to be slow to read, in any size. `Deploy/Scripts/fuzz` uses them too.
enum HostileMails {
    /// The kinds, in a fixed order.
    static var kinds: [String] { makers.keys.sorted() }

    /// Returns an email of about `bytes` bytes.
    static func mail(_ kind: String, bytes: Int) -> [UInt8] {
        Array(("From: a@example.net\n" + (makers[kind]?(bytes) ?? "")).utf8)
    }

    private typealias Maker = @Sendable (_ bytes: Int) -> String

    private static let accents = "\u{301}\u{316}"
    private static let flag = "\u{1F1F8}"
    private static let html = "Content-Type: text/html\n\n"
    private static let mixed = "Content-Type: multipart/mixed; boundary=b\n\n"
    private static let attached = "--b\nContent-Type: message/rfc822\n\n"
    private static let reply = "Subject: Re: x\n\n"
    private static let report = "X-Failed-Recipients: b@example.net\n"
    private static let charsets = ["koi8-u", "cp932", "gb18030", "cp949", "cp866", "big5", "x"]
        .map { "=?\($0)?q?=E5=E4?= " }.joined()

    private static func fill(_ unit: String, _ bytes: Int) -> String {
        String(repeating: unit, count: max(1, bytes / unit.utf8.count))
    }

    /// One run of `unit`, as long as the email.
    private static func run(_ head: String, _ unit: String, _ tail: String = "") -> Maker {
        { head + fill(unit, $0) + tail }
    }

    /// Many runs of `unit`, each of `size` bytes, to stay below a limit on a single one.
    private static func runs(
        _ head: String,
        _ before: String,
        _ unit: String,
        _ size: Int,
        _ after: String
    ) -> Maker {
        { head + fill(before + fill(unit, min(size, $0)) + after, $0) }
    }

    private static func fields(_ unit: String) -> Maker {
        let names = [
            "To", "Cc", "Reply-To", "Sender", "Delivered-To", "Envelope-To", "List-Post", "From",
        ]
        return { bytes in
            fill(names.map { "\($0): \(fill(unit, min(8_000, bytes / 8)))\n" }.joined(), bytes)
        }
    }

    private static let makers: [String: Maker] = {
        var all: [String: Maker] = [
            "html: open quotes": run(html, "<a\" \""),
            "html: open quotes in many parts": runs(mixed, "--b\n" + html, "<a\" \"", 10_000, "\n"),
            "html: comments": run(html, "<!--<style>"),
            "html: attributes": run(html + "<a ", "alt src= ", ">"),
            "html: references": run(html, "&notanentity"),
            "html: references in a link": runs(html, "<a href=\"", "&notin", 8_000, "\">"),
            "html: elements": run(html, "<span><b><td></x>"),
            "html: end tags": run(html + fill("<b>", 170), "</i>"),
            "html: styles": runs(html, "<span style=\"", "color:red;", 2_000, "\"></span>"),
            "html: classes": run(
                html + "<style>.a{\(fill("color:a;", 2_000))}</style>",
                "<span class='a a a a a a a'></span>"
            ),
            "html: links": runs(html, "<a href=http://\(fill("a", 2_000))b>", "a", 4_000, "</a>"),
            "html: hosts": run(html, "<a href=http://\(fill("å", 200)).example>a.bb</a>"),
            "html: pictures": run(html, "<img src=data:image/png;base64,AAAA>"),
            "html: accents as references": run(html + "a", "&#769;&#790;"),
            "html: blanks": run(html + fill("<b>", 170), "\n"),
            "parts": run(mixed, "--b\n\na\n"),
            "parts: fields": run(mixed + "--b\n", "a:\n"),
            "parts: 8-bit fields": run(mixed + "--b\n", "å:\n"),
            "parts: parameters": runs(
                mixed,
                "--b\nContent-Type: text/plain",
                ";a*1=b",
                20_000,
                "\n\na\n"
            ),
            "parts: charsets": runs(
                mixed,
                "--b\nContent-Description: ",
                charsets,
                8_000,
                "\n\na\n"
            ),
            "parts: hidden type": run(
                "Content-Type: (a) multipart/mixed; boundary=b\n\n",
                "--b\n\n"
            ),
            "parts: alternatives": runs(
                mixed,
                "--b\nContent-Type: multipart/alternative; boundary=c\n\n--c\n\n\(fill("a b ", 8_000))\n--c\n"
                    + html,
                "c d ",
                8_000,
                "\n--c--\n"
            ),
            "parts: nested": { bytes in
                mixed + "--b\n"
                    + (0..<1_000).map {
                        "Content-Type: multipart/mixed; boundary=\($0)x\n\n--\($0)x\n"
                    }.prefix(bytes / 100).joined()
                    + "\n" + fill("--\(fill("1", 600))\n", bytes)
            },
            "attached: nested": {
                mixed + "--b\n" + fill("Content-Type: message/rfc822\n\n", min($0 / 4, 30_000))
                    + "\n" + fill("a\n", $0)
            },
            "attached: many fields": runs(mixed, attached, "To: a@b\n", 100_000, "\na\n"),
            "attached: short fields": {
                mixed + attached + fill("To: a@b\n", min($0, 300_000)) + "\na\n"
            },
            "attached: commas": runs(mixed, attached + "To: ", "a b,", 12_000, "\n\na\n"),
            "attached: commas in one field": {
                mixed + attached + "To: " + fill("a,", min($0, 45_000)) + "\n\na\n"
            },
            "attached: commas below the budget": {
                mixed + attached + "To: " + fill("a,", min($0, 19_000)) + "\n\na\n"
            },
            "attached: words": runs(mixed, attached + "To: ", "a ", 40_000, "\n\na\n"),
            "attached: quotes and dots": runs(mixed, attached + "To: ", "\"\".", 40_000, "\n\na\n"),
            "attached: commas after a late colon": runs(
                mixed,
                attached + "To          : ",
                "a b,",
                200_000,
                "\n\na\n"
            ),
            "attached: encoded words": runs(
                mixed,
                attached + "Subject: ",
                "=?a?B?",
                12_000,
                "\n\na\n"
            ),
            "header: fields": run("", "X: y\n"),
            "header: references": runs("", "References: ", "<a>", 60_000, "\n"),
            "header: commas": fields("a,"),
            "header: comments": fields("(a,"),
            "header: words and commas": fields("a b,"),
            "header: second domains": fields("a@a@a,"),
            "header: open encoded words": fields("=?a?B?"),
            "header: charsets": fields(charsets),
            "reply: attributions": run(reply, "On 2 Mar 2026 at 08:00 <x@y> a:\n"),
            "reply: long attributions": runs(reply, "1.1.1 <@ ", "1 ", 480, ":\n"),
            "reply: short lines": run(reply, "1.1.1 <@ a b\n"),
            "reply: separators": runs(reply, "--", "a b--", 190, "\n"),
            "reply: header blocks": run(reply, "From: a\nTo: b\nDate: c\n"),
            "reply: quotes": run(reply, "> a\n\nb@c:\n"),
            "text: flowed": run("Content-Type: text/plain; format=flowed\n\nx", "\n"),
            "text: invalid bytes": run("Content-Type: text/plain; charset=utf-32\n\n", "ÿ"),
            "text: uuencoded": run("\n", "begin 644 a\n#0V%T\nend\n"),
            "text: picture markers": run(
                mixed
                    + "--b\nContent-Type: a/b; name=\(fill("n", 300))\nContent-ID: <a>\n\n--b\n\n",
                "[cid:a]"
            ),
            "calendar": runs(
                mixed,
                "--b\nContent-Type: text/calendar\n\n",
                "BEGIN:a\n",
                200_000,
                "\n"
            ),
            "report: words": run(report + "\n", "4.4 a@b "),
            "report: fields": runs(
                report + mixed,
                "--b\nContent-Type: message/delivery-status\n\n",
                "Final-Recipient: \(fill("a@b ", 1_000))\n",
                100_000,
                "\n"
            ),
            "cards: charsets": runs("", "Comments: ", charsets, 50_000, "\n"),
            "cards: growing field": runs(
                "",
                "Comments: =?utf-8?Q?4111111111111111?= ",
                "€",
                49_000,
                "\n"
            ),
            "cards: no word for a card": run("\n", fill("a", 59) + " 41 11111111111111\n"),
            "cards: words after each": run("\n", "4111 1111 1111 1111 ab ab ab ab "),
            "cards: addresses": run("To: 4111111111111111 ", "\"a\"@"),
            "cards: encoded mails": {
                fill(
                    "Content-Type: message/rfc822\nContent-Transfer-Encoding: quoted-printable\n\n",
                    600
                ) + fill("4111111111111111\n", $0)
            },
            "secrets: prefixes": run("\n", "ccl_ "),
            "secrets: gaps": run("\n", "c<br c?=&#"),
            "secrets: one long": run("\n", "ccl_aB"),
            "secrets: base64": run("\n", "Y2NsX2FCY0RlRmdIaUprTG1Ob1A=\n\n"),
        ]
        let clusters = [
            "accents": accents, "flags": flag, "joiners": "👩\u{200D}", "conjuncts": "क्",
            "split accents": "\u{301}\u{1}\u{316}",
        ]
        for (name, unit) in clusters {
            all["\(name): text"] = run(reply + "a", unit, "\n> a")
            all["\(name): html"] = run(html + "<b>a", unit)
            all["\(name): report"] = run(report + "\na", unit)
            all["\(name): addresses"] = fields(unit)
            all["\(name): file names"] = runs(
                mixed,
                "--b\nContent-Type: a/b; name=a",
                unit,
                10_000,
                "\n\na\n"
            )
            all["\(name): fields"] = { bytes in
                [
                    "Subject", "Return-Path", "Precedence", "Authentication-Results", "List-Id",
                    "Date", "Auto-Submitted",
                ]
                .map { "\($0): a\(fill(unit, bytes / 7))\n" }.joined()
            }
        }
        return all
    }()
}
