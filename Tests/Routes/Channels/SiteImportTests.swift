import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct SiteImportTests {
    private static let picture = "GIF89a made up"
    private static let files = [
        "mkdocs.yml":
            "site_url: https://lumen.example/\nnav:\n  - Orders:\n    - returns.md\n    - fees.md",
        "docs/img/label.gif": picture, "docs/img/plan.svg": "<svg onload='alert(1)'/>",
        "docs/fees.md":
            "# Fees\n\nFirst.\n\n## 1. Small & light\n\n<a name=\"old\"></a>\n## Large\n\nMore.",
        "docs/soon.md": "---\ndraft: true\n---\nNot yet.",
        "docs/broken.md": "---\ntitle: [\n---\nA",
        "docs/returns.md": """
        ---
        title: Returning a lamp
        ---
        # Returning a lamp

        See [small](fees.md#small-light), [large][1],
        [all](https://lumen.example/fees/#fees) and [none](gone.md). <!-- waive it -->

        ![The label][2] ![The plan](img/plan.svg)

        | size | fee |
        |---|---|
        | small | 5 |

        [1]: ../fees/#old
        [2]: /img/label.gif
        """,
    ]

    @Test func aLongPageIsSplitAndAnUnrelatedArticleStays() async throws {
        try await withNode(largeLog: true) { node in
            func words(_ stem: String, _ count: Int) -> String {
                (0..<count).map { "\(stem)\($0)" }.joined(separator: " ")
            }
            let long =
                "[End][1]\n\n## A\n\n\(words("a", 6_000))\n\n## B\n\n\(words("b", 6_500))\n\n[1]: #b"
            try node.directory.write(long, to: "manual.md")
            check(try await node.ctl("article import manual.md --public")[0]["added"], is: 2)
            let ann = Session(node)
            try await ann.visit("/help/manual")
            check(
                ann.all("article a").map { $0["href"] },
                is: ["/help/manual-part-2#b", "/help/manual-part-2"]
            )

            try node.directory.write(words("c", 50), to: "manual.md")
            try await node.ctl("article import manual.md", refuses: "add --replace")
            let replaced = try await node.runCtl("article import manual.md --replace")
            check(replaced.errors, has: "manual.md: the article manual is changed")
        }
    }

    @Test func aSiteArrivesWholeAndSurvivesAnExport() async throws {
        try await withNode { node in
            let folder = node.directory.path
            try FileManager.default.createDirectory(
                atPath: folder + "/site/docs/img",
                withIntermediateDirectories: true
            )
            for (name, text) in Self.files { try node.directory.write(text, to: "site/\(name)") }
            func imported(_ words: String) async throws -> [String: JSON] {
                try await node.runCtl("article import \(words)").lines[0].members.filter { $1 != 0 }
            }
            func exported(to name: String) async throws -> [String: String] {
                try await node.ctl("article export", name)
                var files: [String: String] = [:]
                for path in try FileManager.default.subpathsOfDirectory(atPath: "\(folder)/\(name)")
                where path != "images" {
                    files[path] = try String(
                        contentsOfFile: "\(folder)/\(name)/\(path)",
                        encoding: .utf8
                    )
                }
                return files
            }

            let first: [String: JSON] = ["added": 3, "refused": 1, "incomplete": 1, "images": 1]
            check(try await imported("site --public --dry-run"), is: first)
            check(try await node.ctl("article list").texts("slug"), is: [])
            check(try await imported("site --public"), is: first)
            let again = try await node.runCtl("article import site/docs --public")
            check(try again.lines[0].pick("unchanged", "images"), is: [3, 0])
            check(again.errors, has: "site/docs/broken.md: is refused: the front matter is not")
            check(again.errors, has: "site/docs/returns.md: the image img/plan.svg is not shown")
            check(
                again.errors,
                has: "site/docs/returns.md: the link to gone.md leads to no article"
            )

            let ann = Session(node)
            try await ann.visit("/help/soon", status: 404)
            try await ann.visit("/help/returns")
            ann.see("See small, large, all and none.")
            ann.see(no: "waive")
            ann.see(["small", "5"], in: "td")
            check(ann.texts("h2").contains("Returning a lamp"), is: false)
            let links = ann.all("a").filter { ["small", "large", "all", "none"].contains($0.text) }
            check(
                links.map { $0["href"] },
                is: ["/help/fees#1-small--light", "/help/fees#large", "/help/fees"]
            )
            let image = try ann.find("article img")["src"]
            check(try await node.request(.get, image ?? "").text, is: Self.picture)
            check(
                try await node.ctl("article show fees")[0].pick("category", "position"),
                is: ["Orders", 2]
            )

            try await node.ctl(
                "article add license --category Legal --position 9 --external-id 7 --question [*{",
                "--title",
                "A \"b\": \\c",
                "--text",
                "# A\nb <!-- c --> {% d %}\n[e](f.md) [g](/help/fees#h)"
            )
            let before = try await exported(to: "one")
            check(before.values.contains(Self.picture))
            for slug in try await node.ctl("article list").texts("slug") {
                try await node.ctl("article remove", slug)
            }
            check(try await imported("one"), is: ["added": 4, "images": 1])
            check(try await exported(to: "two"), is: before)
        }
    }
}
