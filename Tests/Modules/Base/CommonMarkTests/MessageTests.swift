import CommonMark
import TestTraits
import Testing

@Suite(.short) struct MessageTests {
    private func html(_ text: String) -> String {
        Markdown(message: text, images: ["", "a b.png"]).html()
            .replacing(#" rel="noopener noreferrer""#, with: "")
    }

    @Test(arguments: [
        "Order:\n\n    1 router\n  2 cables", "Thanks\n---\nEva", "Regards\n-- \nEva", "Sum\n===",
        "Send <order number> and <b>x</b>", "<div>\n<!-- a -->", #"\\server\share\_old C:\dir\"#,
        "a_b_c __init__.py 2*3*4 2 * 3 ** 4", "/var/*/log/*", "**** 1234 ****, #5", "~5 or ~6",
        "4111********1111 5500********0004", "+ VAT\n>= 5\n~~~ Note ~~~", "[1]: see below",
        "rows[0](x) [a](javascript:x)", "| a | b |\n|---|---|",
    ])
    func textThatWasNotMeantAsMarkdownStays(text: String) {
        #expect(!Markdown(message: text).hasMarkup)
        // It also stays beside markup.
        let shown = Markdown(message: "**Hi**\n\n" + text).plainText()
        #expect(shown == "Hi\n\n" + text.replacing("-- \n", with: "--\n"))
    }

    @Test(arguments: [
        (#"5 \* \_a\_ \\ \<b>"#, #"<p>5 * _a_ \ &lt;b&gt;</p>"#),
        ("_a_ ~~b~~ `c\\d <e>`", #"<p><em>a</em> <del>b</del> <code>c\d &lt;e&gt;</code></p>"#),
        ("a ___ b\n\n___\n\n---", "<p>a ___ b</p><hr><hr>"),
        (#"`C:\x`\]"#, #"<p><code>C:\x</code>]</p>"#),
        ("2. a\n5. b", #"<ol start="2"><li>a</li><li value="5">b</li></ol>"#),
        ("1. a\n1. b\n   - c", "<ol><li>a</li><li>b<ul><li>c</li></ul></li></ol>"),
        ("```sh\n  a\n---\n```", "<pre><code>  a\n---\n</code></pre>"),
        (#"https\://a.se www\.a.se a\@a.se"#, "<p>https://a.se www.a.se a@a.se</p>"),
    ])
    func markupBecomesHTML(text: String, expected: String) { #expect(html(text) == expected) }

    @Test(arguments: [
        ("Here: https://a.se/Router_(TP-500) or", "https://a.se/Router_(TP-500)"),
        ("[PDF](https://a.se/manual(2).pdf)", "https://a.se/manual(2).pdf"),
        ("(https://a.se/b_(c)).", "https://a.se/b_(c)"), ("[https://a.se/b]", "https://a.se/b"),
        ("https://a.se/?b[]=1", "https://a.se/?b[]=1"), ("**https://a.se/b**,", "https://a.se/b"),
        ("https://a.se/_b_/*c*/d", "https://a.se/_b_/*c*/d"), ("www.a.se.", "http://www.a.se"),
        (#"https://a.se/b\_c"#, "https://a.se/b_c"), ("https://a.se/b\u{A0}c", "https://a.se/b"),
    ])
    func aLinkLeadsToItsWholeAddress(text: String, address: String) {
        #expect(html(text).contains("<a href=\"\(address)\">"))
    }

    @Test func anImageIsAFileOfTheMessageOrElseLoadsNothing() {
        #expect(
            html("![\"x\"](attachment:a%20b.png)")
                == #"<p><img data-attachment="2" data-name="a b.png" alt="&quot;x&quot;"></p>"#
        )
        for address in [
            "attachment:c.png", "attachment:", "https://a.se/b.png", "/cases/1/files/0",
        ] {
            #expect(!html("![x](\(address))").contains("<img"))
        }
        #expect(Markdown(message: "![](attachment:c.png)").missingImage == "c.png")
        #expect(Markdown(message: "`![](attachment:c.png)`").missingImage == nil)
    }

    @Test(arguments: [
        ("Hi **bold _it", "Hi bold it"), ("a [words](https://exa", "a words"),
        ("x ![shot](attach", "x shot"), ("a\\*b `co*de", "a*b co*de"),
        ("- a\n- **b** c\\", "a b c"),
    ])
    func theStartOfAMessageShowsNoMarkup(start: String, expected: String) {
        #expect(Markdown(startOfMessage: start).excerpt() == expected)
    }

    /// cmark-gfm keeps some of its state in global tables.
    @Test func threadsDoNotDisturbEachOther() async {
        await withTaskGroup { group in
            for _ in 0..<4 {
                group.addTask {
                    let results = Set((0..<500).map { _ in html("a ~~b~~ c ~~d~~") })
                    #expect(results == ["<p>a <del>b</del> c <del>d</del></p>"])
                }
                group.addTask {
                    #expect((0..<500).allSatisfy { _ in html("a www.b.se").contains("<a href") })
                }
            }
        }
    }
}
