import TestTraits
import Testing

@testable import Mail

@Suite(.short) struct EmailLayoutTests {
    private static let secret = "ccl_" + String(repeating: "aB3", count: 40)

    private let layout = EmailLayout(
        company: "Lamps <&> Co",
        languageCode: "en",
        [
            .text("Change **the bulb**:\n- off\n- on"), .text(""),
            .buttons([.init("View your case", "https://desk.example/case#\(secret)")]),
            .quote(
                QuotedMessage(
                    heading: ["On 2 March 2026 at 09:00, Ann <ann@example.net> wrote:"],
                    text: "<script>It is dark\r\nhere"
                )
            ),
        ]
    )

    @Test func bothPartsSayTheSameAndOnlyStaffsMarkupBecomesHTML() {
        #expect(
            layout.text == """
                Change the bulb:

                - off
                - on

                View your case:
                https://desk.example/case#\(Self.secret)

                On 2 March 2026 at 09:00, Ann <ann@example.net> wrote:

                > <script>It is dark
                > here

                Lamps <&> Co

                """
        )
        let html = layout.html.markup
        #expect(html.contains("<strong>the bulb</strong>") && html.contains("<li>off</li>"))
        #expect(html.contains("href=\"https://desk.example/case#\(Self.secret)\""))
        #expect(!html.contains("<script>") && !html.contains("<&>") && !html.contains("<ann@"))
    }

    @Test func aReplyThatQuotesOurLogoHasNoPictureAndStillNamesItsCase() throws {
        var branded = layout
        branded.look.logoURL = "https://desk.example/brand/logo/0123456789abcdef"
        branded.footer = "[Case 0123456789ABC]"
        let raw = """
            From: ann@example.net
            Subject: Re: Lamp
            Content-Type: text/html

            <div>It is <b>light</b> again.</div><div>On Mon, 2 Mar 2026 at 10:00, Eva wrote:</div>
            <blockquote>\(branded.html.markup)</blockquote>
            """
        #expect(
            raw.contains("<img src=\"\(branded.look.logoURL)\" alt=\"Lamps &#60;&#38;&#62; Co\"")
        )
        let reply = try MailParser.parse(Array(raw.utf8))
        #expect(reply.html.contains("<b>light</b>") && !reply.html.contains("<img"))
        #expect(reply.fullText.contains("[Case 0123456789ABC]"))
    }

    /// The arguments are what Gmail and Outlook write around the quoted HTML.
    @Test(arguments: [
        (
            "<div>On Mon, 2 Mar 2026 at 10:00, Eva &lt;help@example.com&gt; wrote:</div><blockquote>",
            "</blockquote>"
        ),
        (
            "<hr><div><b>From:</b> Eva &lt;help@example.com&gt;<br><b>Sent:</b> Monday, March 2, 2026<br>"
                + "<b>To:</b> Ann<br><b>Subject:</b> Re: Lamp</div><div>", "</div>"
        ),
    ])
    func replyThatQuotesOurHTMLIsCutAndLosesTheSecret(before: String, after: String) throws {
        let raw = """
            From: ann@example.net
            Subject: Re: Lamp
            Content-Type: text/html

            <div>It is <b>light</b> again.</div><br>\(before)\(layout.html.markup)\(after)
            """
        let reply = try MailParser.parse(Array(raw.utf8))
        #expect(reply.text == "It is light again.")
        #expect(reply.fullText.contains("the bulb") && !reply.fullText.contains("color-scheme"))
        #expect(!(reply.fullText + reply.html).contains("aB3"))
        let shown = try #require(reply.html.firstRange(of: "<details>")).lowerBound
        #expect(!reply.html[..<shown].contains("Lamps"))
    }
}
