import CommonMark
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct ArticleMarkupTests {
    static let digest = String(repeating: "ab", count: 32)
    static let table =
        "| Plan | Price |\n|:--|--:|\n| **One**<br>`a\\|b` | 5 |\n| Two | 7 | a year |"

    @Test func aTableHasHeadersAndAlignmentAndLosesNoCell() {
        let html = """
            <div class="table" role="group" tabindex="0"><table><thead><tr>\
            <th scope="col" align="left">Plan</th><th scope="col" align="right">Price</th></tr></thead>\
            <tr><td align="left"><strong>One</strong><br><code>a|b</code></td><td align="right">5</td></tr>\
            <tr><td align="left">Two</td><td align="right">7 | a year</td></tr></table></div>
            """
        for text in [Markdown(Self.table), Markdown(message: Self.table)] {
            #expect(text.html() == html && text.hasTables)
            #expect(text.plainText() == "Plan | Price\nOne a|b | 5\nTwo | 7 | a year")
        }
        #expect(Markdown(message: Self.table + "\nEva").html() == html + "<p>Eva</p>")
        #expect(!Markdown("| | |\n|-|-|\n|a|b|").html().contains("<th"))
        #expect(Markdown("|a|\n|-|\n# B\n" + Self.table).html().hasSuffix(html))
        #expect(Markdown("a | b<br>c").html() == "<p>a | b&lt;br&gt;c</p>")
    }

    @Test func headingsHaveUniqueAnchorsAndSkipNoLevel() {
        let text = Markdown(
            "# What's `new`?\n#### Åter & igen {#h_01}\n# What's new\n\nA {#_b_}\n\n`{#c}` \\{#d}"
        )
        #expect(text.headings.map(\.anchor) == ["whats-new", "åter--igen", "whats-new-1"])
        #expect(text.anchors == ["whats-new", "åter--igen", "whats-new-1", "h_01", "_b_"])
        let heading =
            #"<h3 id="åter--igen">Åter &amp; igen<span id="h_01" data-anchor></span></h3>"#
        #expect(text.html(hasAnchors: true).contains(heading))
        #expect(!text.html().contains("id=") && text.plainText().hasSuffix("A\n\n{#c} {#d}"))
    }

    @Test func aLinkToAnAnchorNeedsTheArticlesPage() {
        let text = Markdown("[Up](#top)")
        #expect(text.html(hasAnchors: true) == ##"<p><a href="#top">Up</a></p>"##)
        #expect(text.html() == "<p>Up</p>" && text.plainText() == "Up")
        #expect(
            text.html(site: "https://a.se", page: "/help/b").contains("\"https://a.se/help/b#top\"")
        )
        #expect(
            text.plainText(site: "https://a.se", page: "/help/b") == "Up (https://a.se/help/b#top)"
        )
    }

    @Test func onlyAnImageOfTheHelpCenterIsShown() {
        let path = Markdown.imageFolder + Self.digest
        let text = Markdown("![A \"b\"](\(path)) ![c](\(path)/../x) ![d](https://a.se\(path))")
        #expect(
            text.html().hasPrefix(#"<p><img src="\#(path)" alt="A &quot;b&quot;" loading="lazy">"#)
        )
        #expect(text.html().ranges(of: "<img").count == 1 && text.imageDigests == [Self.digest])
        #expect(Markdown("[![](\(path))](/help/a)").html().contains(#"alt="/help/a""#))
    }

    @Test func theFirstParagraphIsProse() {
        let text =
            "# A\n\n![b](/help/images/\(Self.digest))\n\n- c\n\n[d](#a)\n\nRead\n[this](#a).\n\nMore"
        #expect(Markdown(text).firstParagraph == "Read this.")
        #expect(Markdown("> **Warning**\n\nRead.").firstParagraph == "Read.")
    }

    @Test func aLargeArticleIsShownWhole() {
        let rows = (0..<400).map { "| **\($0)** | a\($0)@example.com | [see][ref] |\n" }.joined()
        let code = "```\n" + repeated("[*]\n|-|\n", 16_000) + "```\n\n"
        let text = Markdown(
            "|a|b|c|\n|-|-|-|\n\(rows)\n\(code)" + repeated("Words.\n\n", 24_000) + "[ref]: /help/a"
        )
        #expect(text.exceededLimit == nil)
        #expect(text.html().ranges(of: "<a href").count == 800)
        #expect(text.html().ranges(of: "[*]\n|-|").count == 2_000)
    }

    /// The pieces of a text, each with its size in bytes, by a word of the reason.
    static let excesses: [String: [(String, Int)]] = [
        "table cells": [("|a", 120), ("\n", 1), ("|-", 120), ("\na", 60_000)],
        "columns": [("|a", 200), ("\n", 1), ("|-", 200), ("\na", 2)],
        "formatting marks": [("*a* ", 8_000)], "nests": [("> ", 20), ("a", 1)],
        "paragraphs": [("# a\n", 60_000)],
        "addresses": [("[a]: /", 6), ("a", 2_000), ("\n\n[a]", 2_000)],
        "by reference": [("[a]: /", 6), ("a", 30_000), ("\n\n[a]", 30_000)],
    ]

    @Test(arguments: excesses.keys.sorted())
    func aTextBeyondALimitSaysSo(reason: String) throws {
        let text = try #require(Self.excesses[reason]).map { repeated($0.0, $0.1) }.joined()
        let parsed = Markdown(text)
        #expect(parsed.exceededLimit?.contains(reason) == true)
        #expect(parsed.html(hasAnchors: true).utf8.count < 1 << 20)
    }

    @Test func imagesInALinkDoNotRepeatItsAddress() {
        let link = "[" + repeated("![][a] ", 3_000) + "](/" + repeated("&", 2_000) + ")\n\n"
        let text = Markdown(repeated(link, 60_000) + "[a]: /help/images/" + Self.digest)
        #expect(text.hasImages && text.html().utf8.count < 2 << 20)
    }

    @Test func equalHeadingsCostNoMoreThanOthers() {
        #expect(isLinear({ repeated("# a\n", $0) }, { _ = Markdown($0).html(hasAnchors: true) }))
    }
}
