import Foundation
import Mail
import Primitives
import TestTraits
import Testing

/// Tests each limit with input that exceeds it.
@Suite(.short) struct LimitTests {
    @Test func mailSize() throws {
        var bytes = Fixtures.simple()
        bytes += [UInt8](
            repeating: UInt8(ascii: "x"),
            count: IntakeLimits.mailBytesMax - bytes.count
        )
        let contact = try MailParser.parse(bytes)
        #expect(contact.text.utf8.count <= IntakeLimits.textBytesMax)
        #expect(contact.text.hasSuffix("the rest is left out; the raw contact has it]"))
        #expect(contact.text.utf8.count > IntakeLimits.textBytesMax - 100)
        bytes.append(10)
        let error = IntakeError.tooLarge(bytes: bytes.count, limit: IntakeLimits.mailBytesMax)
        #expect(throws: error) { try MailParser.parse(bytes) }
        #expect(error.code == "too-large")
    }

    /// Tests emails that are small on the wire but could take a lot of memory or time to parse.
    @Test(arguments: [
        "boundaries", "part headers", "nested multiparts", "header fields", "encoded words", "tags",
        "comments",
        "quotes", "references", "recipients", "groups", "groups in a part", "long field in a part",
        "open quotes", "address fields", "broken addresses", "loose parameters", "flowed lines",
        "long link", "copies",
        "blanks",
    ])
    func hostileMailIsStillParsed(kind: String) throws {
        let count = 200_000
        var head = "From: a@b.se\n"
        var body = ""
        switch kind {
        case "boundaries":
            head += "Content-Type: multipart/mixed; boundary=b\n"
            body = String(repeating: "--b\n\n", count: count)
        case "part headers":
            head += "Content-Type: multipart/mixed; boundary=b\n"
            body = "--b\n" + String(repeating: "a:\n", count: count)
        case "nested multiparts":
            head += "Content-Type: multipart/mixed; boundary=0\n"
            for depth in 0..<4_000 {
                body += "--\(depth)\nContent-Type: multipart/mixed; boundary=\(depth + 1)\n\n"
            }
        case "header fields":
            head = String(repeating: "X: y\n", count: count) + head + "Subject: found\n"
        case "encoded words":
            head += "Subject: " + String(repeating: "=?a?B?", count: count) + "\n"
        case "tags":
            head += "Content-Type: text/html\n"
            body = String(repeating: "<a '<b \"", count: count)
        case "comments":
            head += "Content-Type: text/html\n"
            body = String(repeating: "<!--<style>", count: count)
        case "quotes":
            head += "Content-Type: text/html\n"
            body = String(repeating: "<blockquote>x", count: 20_000)
        case "references":
            head += "References: " + String(repeating: "<a", count: count) + "\n"
        case "recipients":
            head += "To: " + String(repeating: "a@b.se, ", count: count) + "\n"
        case "groups":
            head += "To: " + String(repeating: "g:", count: count) + "\n"
        case "groups in a part":
            head += "Content-Type: message/rfc822\n"
            body = "To: " + String(repeating: "g:\n ", count: count) + "\n\nx"
        case "long field in a part":
            head += "Content-Type: multipart/mixed; boundary=b\n"
            body = "--b\nContent-Type: text/plain; " + String(repeating: "a=b; ", count: count)
        case "address fields":
            for name in ["To", "Reply-To"] {
                let field = "\(name): " + String(repeating: "\(name)@b,", count: 100) + "\n"
                head += String(repeating: field, count: 400)
            }
        case "broken addresses":
            head += String(
                repeating: "To: " + String(repeating: "a b,", count: 8_000) + "\n",
                count: 20
            )
        case "loose parameters":
            head += "Content-Type: multipart/mixed; boundary=b\n"
            body = "--b\nContent-Type: text/plain;\n" + String(repeating: "a=b;\n", count: count)
        case "flowed lines":
            head += "Content-Type: text/plain; format=flowed\n"
            body = "x" + String(repeating: "\n", count: 10 * count)
        case "long link":
            head += "Content-Type: text/html\n"
            let half = String(repeating: "a", count: 1_000)
            body = "<a href=\"mailto:\(half)b\(half)\">" + String(repeating: "a", count: 5 * count)
        case "copies":
            head +=
                String(repeating: "a:\n", count: 1_000) + String(repeating: "cc:\n", count: count)
        case "blanks":
            head +=
                "X:" + String(repeating: " ", count: 60_000) + "\n"
                + String(repeating: "a\n", count: count)
        default:
            head += "Subject: Re: x\n"
            body = String(repeating: "On 2 Mar 2026 at 08:00 x@y wrote\n", count: 7_000)
        }
        let contact = try MailParser.parse(Array((head + "\n" + body).utf8))
        #expect(contact.text.utf8.count <= IntakeLimits.textBytesMax)
        if kind == "header fields" {
            #expect(contact.title == "found")
            #expect(contact.details.map(\.name) == ["omittedHeaderFields"])
        }
        let isOpaque = [
            "boundaries", "part headers", "groups in a part", "long field in a part",
            "loose parameters",
        ]
        if isOpaque.contains(kind) {
            #expect(contact.details == [ContactDetail(name: "structure", value: "not read")])
        }
    }

    /// HTML parsing stops at the tag limit or the text limit. A large inline image does not hide
    /// the text after it.
    @Test func htmlParsingStopsAtItsLimits() throws {
        func text(_ page: String) throws -> String {
            let head = "From: a@b.se\nContent-Type: text/html\n\n"
            return try MailParser.parse(Array((head + page).utf8)).text
        }
        let picture = String(repeating: "A", count: 3 << 20)
        #expect(try text("early<img src=\"data:image/png;base64,\(picture)\">late") == "earlylate")
        #expect(try text("early" + String(repeating: "<b>", count: 300_000) + "late") == "early")
        let long = try text(String(repeating: "<p>word", count: 200_000) + "late")
        #expect(long.hasSuffix("the rest is left out; the raw contact has it]"))
    }

    @Test func partsBeyondTheLimitAreCounted() throws {
        let head = "From: a@b.se\nContent-Type: multipart/mixed; boundary=b\n\n"
        let part = "--b\nContent-Type: application/pdf\n\nx\n"
        let bytes = Array((head + String(repeating: part, count: 300) + "--b--\n").utf8)
        let contact = try MailParser.parse(bytes)
        #expect(contact.attachments.count == IntakeLimits.partsMax - 1)
        #expect(contact.details == [ContactDetail(name: "omittedParts", value: "45")])
    }

    @Test func longNamesAndTitlesAreTruncatedAtACharacterBoundary() throws {
        let long = String(repeating: "å", count: 2_000)
        let contact = try MailParser.parse(
            Fixtures.simple("Subject: \(long)", from: "\(long) <a@b.se>")
        )
        #expect(contact.title.utf8.count <= IntakeLimits.titleBytesMax)
        #expect(contact.title.hasSuffix("å…"))
        #expect(contact.sender.displayName.utf8.count <= IntakeLimits.nameBytesMax)
    }

    /// Parsing the same bytes gives the same result, even concurrently on several threads.
    @Test func parsingIsAPureFunction() async throws {
        let mails =
            Fixtures.awkward + (Fixtures.hasSamples ? try Fixtures.allSamples().map(\.bytes) : [])
        let expected = try mails.map { try MailParser.parse($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<4 {
                group.addTask {
                    for _ in 0..<20 {
                        for (bytes, contact) in zip(mails, expected) {
                            let again = try MailParser.parse(bytes)
                            #expect(again == contact)
                        }
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    #if os(Linux)
    /// The locale must not affect parsing, even if it has different letter case rules or decimal
    /// separators. This test does not vary the time zone.
    @Test func localeDoesNotMatter() throws {
        let expected = try Fixtures.awkward.map { try MailParser.parse($0) }
        // LC_ALL_MASK, which Swift does not import: categories 0...12 except 6, which is LC_ALL.
        let allCategories: Int32 = 0x1FBF
        for name in ["C", "C.UTF-8", "sv_SE.UTF-8", "tr_TR.UTF-8", "ja_JP.EUC-JP"] {
            // Skip locales that are not installed.
            guard let locale = newlocale(allCategories, name, nil) else { continue }
            let previous = uselocale(locale)
            defer {
                uselocale(previous)
                freelocale(locale)
            }
            for (mail, contact) in zip(Fixtures.awkward, expected) {
                #expect(try MailParser.parse(mail) == contact, "\(name)")
            }
        }
    }

    /// All objects of the MIME library are released, so memory use stays flat over thousands of
    /// emails.
    ///
    /// Caches fill at first, so growth is measured in several rounds.
    /// Only a leak causes growth in every round.
    @Test(.tags(.exclusive)) func nothingLeaks() throws {
        let padding = String(repeating: "All work and no play makes a long mail.\n", count: 200)
        let mails = Fixtures.awkward.map { $0 + Array(padding.utf8) }
        var growth: [Int] = []
        for _ in 0..<8 {
            let before = try residentBytes()
            for _ in 0..<400 { for mail in mails { _ = try MailParser.parse(mail) } }
            growth.append(try residentBytes() - before)
            // Pass as soon as memory grows by less than 1 MB in a round. A leak of just 1 KiB per
            // email would add 1.2 MB.
            if growth.last ?? 0 < 1_000_000 { return }
        }
        Issue.record("memory grew in every round: \(growth) bytes")
    }

    private func residentBytes() throws -> Int {
        let text = try String(contentsOfFile: "/proc/self/statm", encoding: .utf8)
        let pages = try #require(text.split(separator: " ").dropFirst().first.flatMap { Int($0) })
        return pages * 4_096
    }
    #endif
}
