import CommonMark
import TestTraits
import Testing

@Suite(.short) struct MarkdownTests {
    static let article = """
        # Restart it

        Hold **Reset** for `10 s`,
        then see [the lights](/help/lights) or https://example.com/a_b.

        3. Off
        4. On
           - Wait

        > Write <order number> & go. <!-- staff only -->
        """

    @Test func anArticleBecomesHTMLBelowThePagesTitle() {
        let rel = #"rel="noopener noreferrer""#
        let expected = """
            <h2>Restart it</h2><p>Hold <strong>Reset</strong> for <code>10 s</code>,<br>then see \
            <a href="/help/lights" \(rel)>the lights</a> or \
            <a href="https://example.com/a_b" \(rel)>https://example.com/a_b</a>.</p>\
            <ol start="3"><li><p>Off</p></li><li><p>On</p><ul><li><p>Wait</p></li></ul></li></ol>\
            <blockquote><p>Write &lt;order number&gt; &amp; go. &lt;!-- staff only --&gt;</p></blockquote>
            """
        #expect(Markdown(Self.article).html() == expected)
    }

    @Test func plainTextKeepsLinesListsAndAddresses() {
        let expected = """
            Restart it

            Hold Reset for 10 s,
            then see the lights (https://help.example/help/lights) or https://example.com/a_b.

            3. Off
            4. On
               - Wait

              Write <order number> & go. <!-- staff only -->
            """
        #expect(Markdown(Self.article).plainText(site: "https://help.example") == expected)
    }

    @Test(arguments: [
        "Hello Åsa,\n\nIt's 5 * 3 -- \"fine\".\nEva", "2024. ", "", "<!-- a -->", "- a\n- b\n\nc",
    ])
    func proseStaysAsItWasWritten(text: String) {
        #expect(Markdown(text).plainText() == text)
    }

    @Test func anExcerptEndsAfterAWord() {
        #expect(Markdown(Self.article).excerpt(count: 24) == "Restart it Hold Reset…")
    }

    @Test(arguments: [
        "<script>alert(1)</script>", "a <img src=x onerror=alert(1)>", "[a](javascript:alert(1))",
        "[a](JaVa&#9;Script:alert(1))", "<javascript:alert(1)>", "[a](data:text/html,x)",
        "[a](//evil.example)", #"[a](/\\evil.example)"#, "[a](/&#9;/evil.example)",
        "![a](vbscript:x)", "[a]\n\n[a]: javascript:x", "<!-- a --><iframe>",
    ])
    func anAuthorAddsNoMarkupAndNoScript(text: String) {
        let html = Markdown(text).html()
        #expect(!html.replacing("<p>", with: "").replacing("</p>", with: "").contains("<"))
    }

    @Test func anImageIsOnlyALinkAndAnAddressStaysInItsAttribute() {
        #expect(
            Markdown(#"![Map](<https://x.example/" onclick="a>)"#).html()
                == #"<p><a href="https://x.example/&quot; onclick=&quot;a" rel="noopener noreferrer">Map</a></p>"#
        )
    }

    /// Unbounded, each of these would take hours or gigabytes, or overflow the stack.
    @Test(
        .timeLimit(.minutes(5)),
        arguments: [
            ">", "- ", "[", "*a **a ", "[a](<b", "<!--", "`a``", "[a]", "\u{301}", "http://",
        ]
    )
    func hostileTextCostsLittle(piece: String) {
        let reference = "[a]: https://x.example/\(String(repeating: "a", count: 2_000))\n\n"
        let text = reference + String(repeating: piece, count: (128 << 10) / piece.utf8.count)
        let parsed = Markdown(text)
        for output in [parsed.html(), parsed.plainText(), parsed.excerpt()] {
            #expect(output.utf8.count < 5 * text.utf8.count)
        }
    }
}
