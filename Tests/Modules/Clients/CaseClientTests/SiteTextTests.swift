import TestTraits
import Testing

@testable import casectl

/// Tests the conversion of a static site's page, with made-up pages of each generator.
@Suite(.short) struct SiteTextTests {
    private func converted(
        _ page: String,
        _ generator: SiteFolder.Generator? = nil
    ) throws -> String {
        var context = SiteText.Context(variables: ["site.shop": "Lumen"], generator: generator)
        context.include = { ["part.md": "A *part*.", "loop.md": "{% include loop.md %}"][$0] }
        return try SiteText(page, context: context).text.trimmed.replacing("> \n", with: ">\n")
    }

    private static let conversions: [(page: String, text: String)] = [
        // Comments and wrapped lines.
        ("One <!-- a\nb -->two\n<!-- c -->\nthree", "One two three"),
        ("{/* a */}{% comment %}b{% endcomment %}{::comment}c{:/}d\n\n[//]: # (e)", "d"),
        // Call-outs.
        ("> [!WARNING]\n> Hot", "> **Warning**\n>\n> Hot"),
        (":::tip Mind\nOne\ntwo\n:::\nOut", "> **Mind**\n>\n> One two\n\nOut"),
        ("::::note[A]\n:::danger\nB\n:::\n::::", "> **A**\n>\n> > **Danger**\n> >\n> > B"),
        (
            "1. Go\n\n    !!! note\n        Slowly\n\n2. Stop",
            "1. Go\n\n    > **Note**\n    >\n    > Slowly\n\n2. Stop"
        ),
        ("{% hint style=\"info\" %}\nA\n{% endhint %}", "> **Info**\n>\n> A"),
        ("{{% notice tip %}}\nA\n{{% /notice %}}", "> **Tip**\n>\n> A"),
        ("{% include note.html content=\"A\" %}", "> **Note**\n>\n> A"),
        // Tabs and components.
        (
            "=== \"Mac\"\n\n    ```\n    a\n      b\n    ```\n\nOut",
            "**Mac**\n\n```\na\n  b\n```\n\nOut"
        ),
        (
            "import T from 't';\n\n<Tabs>\n  <TabItem label=\"A\">\n    B\n  </TabItem>\n</Tabs>",
            "**A**\n\nB"
        ),
        ("<Card title=\"Go\" href=\"/go\">\n  Now\n</Card>", "[**Go**](/go)\n\nNow"),
        ("<Box moreText=\"A\" moreLink=\"b\" />", "[A](b)"),
        ("| A |\n|---|\n| <h2>B</h2> |", "| A |\n|---|\n| **B** |"),
        (
            "<table><tr><th>A</th></tr><tr><td>`<b>&`</td></tr></table>",
            "| A |\n| --- |\n| `<b>&` |"
        ),
        ("Name <Required />", "Name (Required)"),
        ("<details>\n<summary>Why</summary>\nSo\n</details>", "**Why**\n\nSo"),
        // Images and links.
        ("<img alt=\"A\" src={useBaseUrl('img/a.png')} />", "![A](/img/a.png)"),
        ("<img src={require('./a.png').default} style={{top: \"1\"}} />", "![](./a.png)"),
        ("import a from './a.png';\n\n<img src={a} />", "![](./a.png)"),
        ("<img src=\"{{ \"/a.png\" | relative_url }}\">", "![](/a.png)"),
        ("{{< figure src=\"a.png\" caption=\"B\" >}}", "![](a.png)\n\nB"),
        (
            "![A](a b.png){ width=\"3\" } [B](<c d.md>){:target=\"_blank\"}",
            "![A](a%20b.png) [B](c%20d.md)"
        ),
        (
            "[A]({% link a.md %}) [B]({{< ref \"b#c\" >}}) [C]({{ site.baseurl }}/c)",
            "[A](a.md) [B](b#c) [C](/c)"
        ),
        // HTML.
        (
            "<div markdown=\"1\">\n# A\n</div>\n<a href=\"b\"><b>C</b></a> <kbd>&lt;</kbd>",
            "# A\n\n[**C**](b) `<`"
        ),
        ("<ol>\n<li>A\n<li>B\n</ol><script>c()</script>", "1. A\n1. B"),
        (
            "<table><tr><th>A</th></tr><tr><td><p>B</p><p>C</p></td></tr></table>",
            "| A |\n| --- |\n| B<br>C |"
        ),
        // Other marks.
        ("## Contents {#toc}\n\n* TOC\n{:toc}\n\n---\n\n## A {: #b .c }\n\n[[toc]]", "## A {#b}"),
        (
            "{{ site.shop }}: {% include part.md %} {% raw %}{{ site.shop }}{% endraw %}",
            "Lumen: A *part*. {{ site.shop }}"
        ),
        ("{% highlight sh %}\na <b>c</b>\n{% endhighlight %}", "```sh\na <b>c</b>\n```"),
        ("A[^1]\n\n[^1]: B", "A\\[1\\]\n\n\\[1\\]: B"),
    ]

    @Test func marksGoAndWordsStay() throws {
        for (page, text) in Self.conversions { #expect(try converted(page) == text, "\(page)") }
    }

    @Test(arguments: [
        "```html\n<!-- a -->\n<b>{{ site.shop }}</b>\n\n\n:::tip\n\timport a from 'b'\n```",
        "- A\n\n  ~~~\n  <div>\n  b\n  ~~~", "> ```\n> <b>a</b>\n> ```", "A\n\n    <b>b</b>\n    c",
        "`<b>a</b>` and ``{% if `b` %}``", "Enter <domain>, <YOUR_TOKEN>, {{ name }} or /a/{:id}.",
        "A  \nb\\\nc", "| a | b |\n|---|---|\n| c<br>d | <https://e.example> |",
    ])
    func codeAndPlaceholdersStay(page: String) throws { #expect(try converted(page) == page) }

    @Test func jekyllReplacesItsVariablesInCodeToo() throws {
        let page = "```\n{% raw %}\n{{ a }}\n{% endraw %}\n{{ site.shop }}\n```"
        #expect(try converted(page, .jekyll) == "```\n{{ a }}\nLumen\n```")
    }

    @Test(arguments: [
        "<%= 1 + 1 %>", "{% if a %}", "{% include absent.md %}", "{% include loop.md %}",
        "{{ site.absent }}", "{% include video.html\n  slug=\"a\"\n%}", "<DocCardList />",
        "<Video />",
        ":material-check:", "<i class=\"fa-cog\"></i>", "<script src=\"a\"></script>",
        "<a href=\"a\"></a>",
        "<my-map zoom=\"1\"></my-map>", "`{{ 'now' | date: '%s' }}`", "<Prices plan=\"a\" />",
        "<svg><path/></svg>", "<!-- open",
        "<iframe src=\"https://video.example/1\"></iframe>",
    ])
    func aLossIsListed(page: String) throws {
        var context = SiteText.Context(generator: .jekyll)
        context.include = { $0 == "loop.md" ? "{% include loop.md %}" : nil }
        #expect(try !SiteText(page, context: context).losses.isEmpty)
    }

    /// The scanner counts its steps, so the bound holds on any machine.
    @Test(arguments: ["{{ ", "{% a ", "](", "{/*", "<b c={", "<pre>"])
    func aPageWhoseCostGrowsFasterThanItsSizeIsRefused(piece: String) {
        let page = "`</pre>` </pre x='" + String(repeating: piece, count: 3_000)
        #expect(throws: Failure.self) { try SiteText(page + "\"") }
    }

    @Test func aLongTableOnOneLineIsRead() throws {
        let rows = String(repeating: "<tr><td><b>A</b></td><td>B</td></tr>", count: 600)
        #expect(try converted("<table>\(rows)</table>").count { $0 == "B" } == 600)
    }

    @Test func deepNestingCostsNoWords() throws {
        let (start, end) = (
            String(repeating: ":::a\n", count: 500), String(repeating: ":::\n", count: 500)
        )
        let text = try converted(start + "Deep\n" + end)
        #expect(text.contains("Deep") && text.utf8.count < 8_000)
    }

    @Test func frontMatterIsYAMLOrTOML() throws {
        for text in [
            "---\ntitle: Old\ntitle: >-\n  A: \"b\"\naliases: [/c, '/d']\nmenu:\n  docs:\n    weight: 3\n---\nE",
            "+++\ntitle = \"A: \\\"b\\\"\"\naliases = [\n  \"/c\",\n  '/d',\n]\n[menu.docs]\nweight = 3 # third\n+++\nE",
        ] {
            var lines = text.split(separator: "\n").map(String.init)[...]
            let settings = try FrontMatter(takingFrom: &lines)
            #expect(settings["title"] == "A: \"b\"" && settings.values["aliases"] == ["/c", "/d"])
            #expect(settings.order == 3 && lines == ["E"])
        }
    }

    @Test func aColonNeedsNoQuotes() throws {
        let settings = try FrontMatter(yaml: [
            "title: Refunds: it's how", "draft: true # since: May", "questions:", "- Money: when?",
        ])
        #expect(settings["title"] == "Refunds: it's how" && settings["draft"] == "true")
        #expect(settings.values["questions"] == ["Money: when?"])
    }

    @Test func aliasBombsAndDeepNestingAreRefused() throws {
        let bomb = (1...40).map { "a\($0): &a\($0) [*a\($0 - 1), *a\($0 - 1)]" }
        for lines in [
            ["a0: &a0 x"] + bomb + ["? *a40", ": y"],
            ["a: " + String(repeating: "[", count: 100_000)],
            [String(repeating: "- ", count: 100_000)],
        ] {
            let failure = #expect(throws: Failure.self) { try FrontMatter(yaml: lines) }
            #expect(failure?.description.contains("too many") == true)
        }
        #expect(try FrontMatter(yaml: ["a: &a B", "title: *a"])["title"] == "B")
    }
}
