import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@testable import casectl

/// Tests the reading of folders, with a made-up site of each generator.
@Suite(.short) final class MarkdownSiteTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func write(_ files: [String: String]) throws {
        for (name, text) in files {
            let folder = SiteFolder.parent(of: "\(directory.path)/\(name)")
            try FileManager.default.createDirectory(
                atPath: folder,
                withIntermediateDirectories: true
            )
            try directory.write(text, to: name)
        }
    }

    private func site(_ path: String) throws -> MarkdownSite {
        try MarkdownSite("\(directory.path)/\(path)")
    }

    /// Each article as `slug|title|category`, in the help center's order.
    private func outline(_ site: MarkdownSite) -> [String] {
        site.articles.map(\.change).sorted {
            ($0.position ?? 0, $0.name) < ($1.position ?? 0, $1.name)
        }
        .map { "\($0.name)|\($0.title ?? $0.defaultTitle)|\($0.category ?? "")" }
    }

    private func index(_ slug: String, _ site: MarkdownSite) throws -> Int {
        try #require(site.articles.firstIndex { $0.change.name == slug })
    }

    private func targets(
        _ links: [String],
        from slug: String,
        _ site: MarkdownSite
    ) throws -> [String] {
        let from = try index(slug, site)
        return links.map { link in
            switch site.target(of: link, in: from) {
            case .article(let index): site.articles[index].change.name
            case .address(let address): address
            case .oldSite(let address): "old \(address)"
            case .missing: "missing"
            }
        }
    }

    private func image(
        _ link: String,
        from slug: String,
        _ site: MarkdownSite
    ) async throws -> String {
        let from = try index(slug, site)
        do {
            return String(decoding: try await site.image(at: link, in: from), as: UTF8.self)
        } catch { return error.description }
    }

    @Test func pagesInOtherFormatsAndUnreadableNavigationAreListed() throws {
        try write([
            "s/mkdocs.yml": "site_name: Lumen", "s/docs/start.md": "Plug it in.",
            "s/docs/old.html": "<p>Old</p>", "s/docs/404.html": "", "s/docs/logo.png": "",
            "s/docs/SUMMARY.md": String(repeating: "x", count: SiteFolder.pageBytesMax + 1),
        ])
        try Data([0x2F, 0xFF]).write(to: URL(filePath: "\(directory.path)/s/_redirects"))
        let site = try site("s")
        let notes = site.notes.map { "\($0.source.dropFirst(directory.path.count)): \($0.reason)" }
        try #require(notes.count == 3, "\(notes)")
        #expect(notes[0] == "/s/_redirects: is left out: line 1: is not UTF-8")
        #expect(notes[1].hasPrefix("/s/docs/SUMMARY.md: is left out: "))
        #expect(notes[2] == "/s/docs/old.html: is left out: is not Markdown")
        #expect(site.refusals.isEmpty && site.articles.count == 1)
    }

    @Test(arguments: ["s", "s/docs"])
    func docusaurusIsTheSameFromItsRootAndFromItsPages(path: String) async throws {
        try write([
            "s/docusaurus.config.js":
                "module.exports = {\n  url: 'https://lumen.example',\n  baseUrl: '/docs/',\n}",
            "s/sidebars.js":
                "// 'x'\nx = {a: {'First steps': ['start', {label: 'Bulbs', items: ['bulbs/fit']}]}}",
            "s/README.md": "# Build", "s/static/img/a b.png": "A",
            "s/static/_redirects": "/docs/old /docs/start",
            "s/docs/_part.md": "Part",
            "s/docs/hello.mdx": "---\nid: start\ntitle: Start\n---\n# Start\n\nHi",
            "s/docs/bulbs/fit.md": "# Fit\n\nA",
            "s/docs/02-pay/_category_.json": #"{"label": "Paying"}"#,
            "s/docs/02-pay/fit.md": "---\nsidebar_position: 2\n---\nB",
            "s/docs/02-pay/my card.md": "---\nsidebar_position: 1\nslug: /cards\n---\nC",
        ])
        let site = try site(path)
        #expect(
            outline(site) == [
                "start|Start|First steps", "bulbs-fit|Fit|First steps / Bulbs",
                "cards|my card|Paying", "pay-fit|fit|Paying",
            ]
        )
        #expect(site.articles[try index("start", site)].change.text == "Hi")
        let links = [
            "fit.md", "../bulbs/fit", "/pay/fit/", "/docs/start",
            "https://lumen.example/docs/old?a", "../hello.mdx",
        ]
        #expect(
            try targets(links, from: "cards", site) == [
                "pay-fit", "bulbs-fit", "pay-fit", "start", "start", "start",
            ]
        )
        let others = [
            "../02-pay/my%20card.md", "https://lumen.example/start", "/a.pdf", "gone.md",
            "/category/paying",
        ]
        let expected = [
            "cards", "https://lumen.example/start", "old https://lumen.example/docs/a.pdf",
            "missing", "/help/categories/paying",
        ]
        #expect(try targets(others, from: "bulbs-fit", site) == expected)
        for link in [
            "/img/a%20b.png", "/docs/img/a b.png", "../static/img/a b.png",
            "@site/static/img/a b.png",
        ] {
            #expect(try await image(link, from: "start", site) == "A", "\(link)")
        }
    }

    @Test func hugoHasSectionsBundlesAndAliases() async throws {
        try write([
            "s/hugo.toml": "baseURL = 'https://lumen.example/'",
            "s/content/z/_index.md": "+++\ntitle = 'Care'\nweight = 1\n+++",
            "s/content/z/dust/index.md": "+++\ntitle = 'Dust'\naliases = ['/cleaning/']\n+++\nA",
            "s/content/z/dust/a.png": "A",
            "s/content/a/_index.md": "---\ntitle: Buy\nweight: 2\n---\nB",
            "s/content/a/sale.md": "+++\ndraft = true\n+++\nC",
        ])
        let site = try site("s")
        #expect(outline(site) == ["z-dust|Dust|Care", "a|Buy|Buy", "a-sale|sale|Buy"])
        #expect(site.articles.filter(\.isDraft).map(\.change.name) == ["a-sale"])
        let links = ["/cleaning", "../../z/dust/", "dust", "../", "_index.md"]
        #expect(
            try targets(links, from: "a-sale", site) == ["z-dust", "z-dust", "z-dust", "a", "a"]
        )
        #expect(try await image("a.png", from: "z-dust", site) == "A")
    }

    @Test func jekyllHasPermalinksAndPagesThatOnlyALinkFinds() throws {
        try write([
            "s/_config.yml": "url: https://lumen.example", "s/README.md": "# Build",
            "s/_site/a.md": "Old",
            "s/_docs/a.md":
                "---\npermalink: /fuses/\ncategories: [spare-parts]\nredirect_from: /safety\n---\n[B](b)",
            "s/_docs/b.md": "---\nhidden: true\n---\nB",
            "s/_docs/c.md": "---\nhidden: true\n---\nC",
            "s/_docs/d.md": "---\npublished: false\n---\n[C](c)",
        ])
        let site = try site("s/_docs")
        #expect(outline(site) == ["fuses|a|Spare parts", "b|b|", "c|c|", "d|d|"])
        #expect(site.articles.filter(\.isDraft).map(\.change.name) == ["c", "d"])
        #expect(
            try targets(["/safety.html", "_docs/a.md"], from: "b", site) == ["fuses", "fuses"]
        )
        #expect(
            try self.site("s/_docs/b.md").articles.filter(\.isNamed).map(\.change.name) == ["b"]
        )
    }

    @Test(arguments: [
        [
            "s/docs/SUMMARY.md": "# All\n\n## Care\n\n* [Z](z/README.md)\n  * [A](<z/a a.md>)",
            "s/README.md": "Build",
        ],
        [
            "s/mkdocs.yml":
                "x: !!python/name:a.b\nnav:\n  - Care:\n    - Z:\n      - z/README.md\n      - A: 'z/a a.md'\ntheme: a"
        ],
        [
            "s/README.md": "Build",
            "s/docs/.vitepress/config.ts":
                "[{text: 'Care', items: [{text: 'Z', items: [{link: '/z/'}, {text: 'A', link: '/z/a a'}]}]}]",
        ],
    ])
    func navigationGivesCategoriesAndOrder(files: [String: String]) throws {
        try write(files)
        try write([
            "s/docs/z/README.md": "Z\n===\n\nB", "s/docs/z/a a.md": "# A\n\n[README.md](README.md)",
        ])
        let site = try site("s")
        #expect(outline(site) == ["z|Z|Care / Z", "z-a-a|A|Care / Z"])
        #expect(site.articles[try index("z-a-a", site)].change.text == "[Z](README.md)")
    }

    @Test func mkDocsOrdersEachFolderAndIncludesHTML() throws {
        try write([
            "s/mkdocs.yml": "site_name: A", "s/overrides/mail.html": "<b>Write</b>",
            "s/docs/.pages": "nav: [z, a.md]", "s/docs/z/b.md": "B",
            "s/docs/a.md": "{% include \"mail.html\" %}",
        ])
        let site = try site("s")
        #expect(outline(site) == ["z-b|b|Z", "a|a|"])
        #expect(site.articles[try index("a", site)].change.text == "**Write**")
    }

    @Test func aRepositoryMeansItsDocsUnlessItHasOtherArticles() throws {
        try write(["s/README.md": "A", "s/docs/b.md": "B"])
        #expect(try outline(site("s")) == ["b|b|"])
        try write(["s/c.md": "C"])
        #expect(try outline(site("s")) == ["c|c|", "docs-b|b|Docs", "readme|README|"])
    }

    @Test func nothingOutsideTheSiteIsRead() async throws {
        try write([
            "secret.png": "Secret", "private/secret.md": "Secret", "SUMMARY.md": "",
            "help/.env": "Secret",
            "help/a.md": "{% include ../private/secret.md %}", "help/bad.md": "---\na: [\n---",
        ])
        for (link, target) in [
            ("b.png", "../secret.png"), ("c.md", "../private/secret.md"), ("d", ".."), ("e", "."),
            ("g.md", ".env"),
        ] {
            try FileManager.default.createSymbolicLink(
                atPath: "\(directory.path)/help/\(link)",
                withDestinationPath: target
            )
        }
        #expect(mkfifo("\(directory.path)/help/f.md", 0o600) == 0)
        let site = try site("help")
        #expect(site.articles.map(\.change.text) == [""])
        #expect(
            site.refusals.map { SitePage.stem($0.source) }.sorted() == ["bad", "c", "d", "f", "g"]
        )
        for link in [
            "../secret.png", "%2e%2e/secret.png", "b.png", "d/secret.png", "/d/secret.png",
        ] {
            #expect(try await image(link, from: "a", site) == "lies outside the site", "\(link)")
        }
        for link in [
            "/../secret.png", "\(directory.path)/secret.png", "file://\(directory.path)/secret.png",
            "http://127.0.0.1:1/a.png",
        ] {
            #expect(try await image(link, from: "a", site) != "Secret", "\(link)")
        }
    }

    @Test func slugsAreUniqueAndFollowAnExternalID() {
        let wishes: [(String, String?)] = [
            ("a", nil), ("a", nil), ("a-2", nil), ("new", "1"), ("b", "3"),
        ]
        let found = wishes.map {
            FoundArticle(
                source: "",
                change: ArticleChange(name: $0, defaultTitle: "", externalID: $1)
            )
        }
        let stored = [("old", "1"), ("b", "")].map { slug, id in
            Article.with { ($0.slug, $0.externalID) = (slug, id) }
        }
        #expect(
            ArticleImport.slugs(of: found, beside: stored) == ["a", "a-3", "a-2", "old", "b-2"]
        )
    }
}
