import Primitives
import TestTraits
import Testing

@testable import Mail

/// Tests the parts of reading mailboxes and sending email that need no server.
@Suite(.short) struct MailboxTests {
    private let start = ContinuousClock.now
    private let id = CaseID(tick: 7, shard: ShardID(1), sequence: 0)

    private func mail(_ text: String) -> OutgoingMail {
        OutgoingMail(
            sender: .init(name: "", address: "support@example.com"),
            recipient: .init(name: "", address: "ann@example.net"),
            subject: "Re: Lamp",
            text: text,
            messageID: "1@example.com",
            date: Timestamp(rawValue: 1_772_000_000_000)
        )
    }

    @Test func anArticlesTableAndAnchorsWorkInAnEmail() {
        let (text, url) = (
            "| Plan | Price |\n|---|--:|\n| [One](#one) | 5 |", "https://a.se/help/b"
        )
        let layout = EmailLayout(
            company: "",
            languageCode: "en",
            [.article(title: "B", url: url, text: text)]
        )
        #expect(layout.text.hasSuffix("Plan | Price\nOne (\(url)#one) | 5\n"))
        for part in ["<thead><tr><th scope=\"col\" style=", "<td style=", "href=\"\(url)#one\""] {
            #expect(layout.html.markup.includes(part))
        }
    }

    @Test func refusedSignInIsTriedRarelyButForEver() {
        var (pause, attempts) = (SignInPause(credentials: []), [Int]())
        for minute in 0..<120 where pause.refusal(at: start + .seconds(minute * 60)) == nil {
            attempts.append(minute)
            pause.refused("535 no", at: start + .seconds(minute * 60))
        }
        #expect(attempts == [0, 5, 10, 20, 40, 70, 100])
        pause.accepted()
        #expect(pause.isProved && pause.refusal(at: start) == nil)
    }

    @Test func refusedTokenIsRenewedOnceWithoutAPause() {
        var pause = SignInPause(credentials: [])
        pause.refused("expired", at: start, isRenewable: true)
        #expect(pause.refusal(at: start) == nil)
        pause.refused("expired", at: start, isRenewable: true)
        #expect(pause.refusal(at: start) == "expired")
    }

    @Test func foldersAreFoundByPurposeAndThenByName() {
        let lines = [
            #"* LIST (\HasNoChildren) "." INBOX.spam"#, #"* LIST () "/" "Customers/Spam""#,
            #"* LIST (\Noselect \Junk) "/" "Gone""#, #"* LIST () NIL "Sent Items""#,
            #"* LIST (\HasNoChildren \Junk) "/" "[Gmail]/Skr&AOQ-ppost (2)""#, "* LIST (",
        ]
        #expect(
            IMAPFolder.all(for: .junk, in: lines, namespace: "") == [
                .listed(#""[Gmail]/Skr&AOQ-ppost (2)""#), .listed("INBOX.spam"),
            ]
        )
        #expect(IMAPFolder.all(for: .sent, in: lines, namespace: "") == [.listed(#""Sent Items""#)])
    }

    @Test func arrivalTimeHonoursItsZone() {
        let line = #"* 1 FETCH (INTERNALDATE " 7-Jul-2026 02:44:25 -0700" BODY[]<0> {3}"#
        #expect(IMAPConnection.arrival(in: [line])?.description == "2026-07-07T09:44:25.000Z")
    }

    @Test func forwardShowsItsPicturesAndEndsWithTheTag() throws {
        var forward = mail("Known?\n")
        let quote = QuotedMessage(
            heading: ["From: Ann <ann@example.net>"],
            text: "Dark",
            html: #"<b>Dark</b><img data-attachment="1" alt="">"#
        )
        var layout = EmailLayout(company: "", languageCode: "en", [.text("Known?"), .quote(quote)])
        (layout.firstQuotedFile, layout.footer) = (1, "[Case \(id)]")
        forward.setBody(layout)
        forward.files = ["own.txt", "lamp.gif"].map { MailFile(name: $0, content: [1]) }
        #expect(forward.text.hasSuffix("> Dark\n\n[Case \(id)]\n") && forward.pictures == [1])
        #expect(forward.html?.contains(#"<img src="cid:file-1@casecluster" alt="">"#) == true)
        #expect(forward.html?.contains("<ann@") == false)
        let raw = String(decoding: forward.bytes, as: UTF8.self).lowercased()
        #expect(raw.contains("multipart/related") && raw.contains("content-id: <file-1@"))
        #expect(try MailParser.parse(forward.bytes).quotedCaseIDs == [id])
    }

    @Test func secretLeavesNeitherInTextNorInFiles() {
        let secret = "ccl_" + String(repeating: "aB3", count: 30)
        var forward = mail("See https://desk.example.com/case#\(secret)\n")
        (forward.subject, forward.html) = (secret, "<a href=\"https://desk/case#\(secret)\">a</a>")
        forward.files = [MailFile(name: "old.eml", content: Array("Hi \(secret)\n".utf8))]
        let blank = forward.withoutLinkSecrets()
        let file = String(decoding: blank.files[0].content, as: UTF8.self)
        #expect(![blank.subject, blank.text, blank.html ?? "", file].joined().contains("aB3"))
    }
}
