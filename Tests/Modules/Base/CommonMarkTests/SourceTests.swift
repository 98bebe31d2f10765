import CommonMark
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct SourceTests {
    @Test func rewritingChangesAddressesAndNothingElse() {
        let text = """
            [![a](a.png "A")](<b c.md>) `[d](d)` [*e*](gone "E") ![f][1] https://a.se/g.

                [h](h)

            [1]: f\\(1\\).png
            """
        let found = Markdown.destinations(in: text).map { ($0.isImage ? "!" : "") + $0.address }
        #expect(found == ["!a.png", "b c.md", "gone", "https://a.se/g", "!f(1).png"])
        let expected = """
            [![a](/a.png "A")](/b%20c.md) `[d](d)` *e* ![f][1] [https://a.se/g](/https://a.se/g).

                [h](h)

            [1]: /f\\(1\\).png
            """
        #expect(
            Markdown.rewriting(text) { $0.address == "gone" ? "" : "/" + $0.address } == expected
        )
        #expect(Markdown.rewriting(text) { _ in nil } == text)
        #expect(Markdown.destinations(in: "`[hh]:[mm]` or `x`, `a](b` `c`").isEmpty)
    }

    @Test(arguments: [
        ("a\nb  \nc\\\nd", "a b  \nc\\\nd"), ("- a\n  b\n- c\n\n> d\n> e", "- a b\n- c\n\n> d e"),
        ("```\na\nb\n```", "```\na\nb\n```"), ("a|b\n-|-\nc|d", "a|b\n-|-\nc|d"),
        ("|a|\n|-|-|\n|b|c|", "|a| |\n|-|-|\n|b|c|"), ("|a|b|\n|-|\n|c|", "|a|b|\n|-| --- |\n|c|"),
        ("[a]: b\n[c]: d\ne\nf", "[a]: b\n[c]: d\ne f"),
        ("a\nb\n|c|\n|-|\n|d|", "a\nb\n|c|\n|-|\n|d|"),
    ])
    func onlyWrappedLinesAreJoined(text: String, expected: String) {
        #expect(Markdown.unwrapped(text) == expected)
    }

    @Test(arguments: [
        "# a", "1. a", "- a", "> a", "---", "*a* _b_ ~~c~~ `d`", "[a](b) ![c]", #"a\*b\"#,
        "&amp; <b> <https://a.se>", "a {#b}", "~~~",
    ])
    func wordsThatLookLikeMarkupStayWords(words: String) {
        #expect(Markdown(Markdown.escaped(text: words)).plainText() == words)
    }

    @Test(arguments: [
        ("<p>a\n b<br>c<br><br>d<p>&nbsp;</p><!-- x --><script>y</script>", "a b\nc\n\nd"),
        ("<b>Note: </b>a <b>b:</b>c<i> </i><b>d</b><b>e</b>", "**Note:** a **b**:c **de**"),
        ("Go!<a href='a (1)'> <em>b</em> </a>c", #"Go! [*b*](a%20\(1\)) c"#),
        ("<a href=a><img src=b alt='[c]'></a>", #"[![\[c\]](b)](a)"#),
        ("<h1 id=h_1><b>A</b></h1><h2></h2><h2 id=b>B</h2>", "# **A** {#h_1}\n\n## B"),
        ("<a href=#c>a</a><p id=b>b<p id=c>c", "[a](#c)\n\nb\n\nc {#c}"),
        ("<ol start=3><li>a<ul><li>b</ul><li>c</ol><ol><li>d</ol>", "3. a\n   - b\n4. c\n\n1) d"),
        ("<ul><li>a</li><li><ul><li>b</li></ul></li></ul>", "- a\n  - b"),
        ("<blockquote><pre>a\n  ```&lt;</pre></blockquote>", "> ````\n> a\n>   ```<\n> ````"),
        (
            "<table><tr><td><b>A</b><td align=right><b>B</b><tr><td><p>a|b<ul><li>c</ul><td>1</table>",
            "| **A** | **B** |\n| --- | ---: |\n| a\\|b<br>• c | 1 |"
        ),
        (
            "<table><tr><td rowspan=2>a<td>b<tr><td>c</table>",
            "|  |  |\n| --- | --- |\n| a | b |\n|  | c |"
        ),
    ])
    func htmlBecomesMarkdown(html: String, expected: String) {
        #expect(Markdown.converting(html: html).text == expected)
    }

    @Test func aVideoBecomesALinkAndIsListed() {
        let html =
            "<iframe title=Tour src='//www.youtube-nocookie.com/embed/abcdefghijk?a=b'></iframe>"
        let converted = Markdown.converting(html: html + "<video><source src=a.mp4></video>")
        #expect(
            converted.text == "[Tour](https://www.youtube.com/watch?v=abcdefghijk)\n[a.mp4](a.mp4)"
        )
        #expect(converted.omitted.count == 2)
    }

    @Test(arguments: [
        "<div>", "<ul><li>a", "<blockquote>a", "<b>a<i>.", "<table><td>a",
        "<td colspan=99 rowspan=999>a<tr>",
        "<a name=a></a><a name=b></a>", "<p>a", "<a href=\"", "&a", "<code>`", "<h1>a", "</p>",
        "<b>.</b>a",
    ])
    func convertingCostsWhatTheSizeDoes(piece: String) {
        let grewLinearly = isLinear({
            (piece.hasPrefix("<td") ? "<table><tr>" : "") + repeated(piece, $0)
        }) {
            #expect(Markdown.converting(html: $0).text.utf8.count < 20 * $0.utf8.count)
        }
        #expect(grewLinearly)
    }
}
