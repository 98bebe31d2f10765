import CommonMark
import TestSupport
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
            <ol start="3"><li>Off</li><li>On<ul><li>Wait</li></ul></li></ol>\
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

            > Write <order number> & go. <!-- staff only -->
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
        #expect(Markdown("Så\u{A0} här\t👍\n\n`är `").excerpt(count: 11) == "Så här 👍 är")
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

    /// Unbounded, many of these would take minutes or gigabytes, or overflow the stack.
    @Test(arguments: [
        ">", "- ", "[", "![l", "*a **a ", "*t _t*_ ", "[a](<b", "[a](", "](<?", "](<!A ", "<!--",
        "`a``", "[a]", "\u{301}", "http://", "_www.", ")", "a@b.c ", "~~a ", "|a\n|-\n",
        "> > > > > > > > a\n\n", "|", "a|b\n:-\n", "2. *t _t*_\n", "![[]()", "](a(", "[a]: b\n",
        "{#a}",
    ])
    func costAndOutputGrowWithTheSize(piece: String) {
        let start = "[a]: https://x.example/\(repeated("a", 1_000))\n\nhttp://a.b/"
        func make(_ bytes: Int) -> String {
            (piece.first == ">" || piece == "- " ? "" : start) + repeated(piece, bytes)
        }
        let grewLinearly = isLinear(bytes: 6_000, make) { text in
            for parsed in [Markdown(text), Markdown(message: text)] {
                #expect(parsed.html().utf8.count + parsed.plainText().utf8.count < 1 << 20)
            }
            _ = Markdown.rewriting(Markdown.unwrapped(text)) { _ in "/help/a" }
        }
        #expect(grewLinearly)
        let text = make(128 << 10)
        for parsed in [Markdown(text), Markdown(message: text)] {
            for output in [parsed.html(), parsed.plainText(), parsed.excerpt()] {
                #expect(output.utf8.count < 5 * text.utf8.count)
            }
        }
    }
}
