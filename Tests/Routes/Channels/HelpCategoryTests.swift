import CaseClient
import TestTraits
import Testing

@Suite(.short) struct HelpCategoryTests {
    private func put(
        _ slug: String,
        in category: String = "",
        at position: UInt32 = 0,
        on node: TestNode,
        _ edit: (inout Article) -> Void = { _ in }
    ) async throws {
        var article = Article()
        (article.slug, article.title, article.text) = (slug, slug.uppercased(), "About \(slug).")
        (article.category, article.position, article.public) = (category, position, true)
        edit(&article)
        try await node.admin.articles.put(article)
    }

    @Test func categoriesStandWhereTheirFirstPublicArticleDoes() async throws {
        try await withNode { node in
            for number in 1...5 {
                try await put("b\(number)", in: "Billing", at: UInt32(20 - number), on: node)
            }
            try await put("refund", in: "billing / Refunds", at: 30, on: node) {
                $0.text = "We refund.\n\n## When\n\n## How\n\n## How much"
            }
            try await put("tls", in: "SSL/TLS", at: 2, on: node)
            try await put("sharp", in: "C#", on: node)
            try await put("zplus", in: "C++", on: node)
            try await put("margins", in: "Secret", at: 1, on: node) { $0.public = false }
            for slug in ["categories", "images"] { try await put(slug, on: node) }

            let ann = Session(node)
            try await ann.visit("/help")
            ann.see(["SSL/TLS", "Billing", "C#", "C++"], in: ".cards h2")
            ann.see(["TLS", "B5", "B4", "B3", "B2", "B1", "SHARP", "ZPLUS"], in: ".cards li")
            ann.see(["CATEGORIES", "IMAGES"], in: ".list li")
            check(ann.html, lacks: "ecret")
            try await ann.click("See all 6 articles")
            ann.see(["Refunds"], in: ".cards h2")
            ann.see(5, of: ".list li")
            try await ann.click("B3")
            ann.see(["B5", "B4", "B2", "B1"], in: ".beside li")

            try await ann.visit("/help/refund")
            ann.see(["All articles", "Billing", "Refunds"], in: ".breadcrumb a")
            ann.see(["When", "How", "How much"], in: ".contents a")
            check(ann.html, has: ##"href="#how-much""##)
            check(ann.html, has: #"id="how-much""#)
            check(ann.html, has: #"<meta name="description" content="We refund.">"#)
            try await ann.click("Refunds")
            check(ann.path, is: "/help/categories/billing/refunds")
            try await ann.visit("/help/categories/c-2")
            ann.see(["ZPLUS"], in: ".list li")
            for slug in ["categories", "images"] {
                try await ann.visit("/help/\(slug)")
                ann.see(["About \(slug)."], in: "article")
            }

            try await node.ctl("article set refund --category 'Orders / Returns' --position 1")
            try await node.ctl("article set refund --text Changed.")
            try await ann.visit("/help/refund")
            ann.see(["All articles", "Orders", "Returns"], in: ".breadcrumb a")
            ann.see(["Changed."], in: "article")
            try await node.set("company-name", to: "Lamp & Co")
            for path in ["/categories/billing/refunds", "/categories/secret", "/a/b", "?page=x"] {
                try await ann.visit("/help\(path)", status: 404)
                ann.see("Lamp & Co", in: "header")
            }
        }
    }

    @Test func aPageOfACategoryIsBoundedAndTheNextContinuesIt() async throws {
        try await withNode { node in
            for slug in ["a", "b", "c"] { try await put(slug, in: "In \(slug)", on: node) }
            for slug in ["x", "y"] { try await put(slug, on: node) }
            var (token, pages) = ("", [[String]]())
            repeat {
                let page = try await node.admin.helpCenter.browse(pageSize: 2, pageToken: token)
                pages.append(page.categories.map(\.slug) + page.articles.map(\.slug))
                token = page.nextPageToken
            } while !token.isEmpty
            check(pages, is: [["in-a", "in-b"], ["in-c", "x"], ["y"]])
        }
    }

    @Test func searchEnginesAndOldLinksFindOnlyPublicArticles() async throws {
        try await withNode { node in
            try await node.set("public-url", to: "https://help.example.com")
            try await put("pay", on: node) { ($0.externalID, $0.language) = ("360", "en") }
            try await put("betala", on: node) { ($0.externalID, $0.language) = ("360", "sv") }
            try await put("margins", on: node) { ($0.externalID, $0.public) = ("7", false) }
            let sitemap = try await node.request(.get, "/sitemap.xml").text
            check(sitemap, has: "<loc>https://help.example.com/help/pay</loc>")
            check(sitemap, lacks: "margins")
            let robots = try await node.request(.get, "/robots.txt").text
            check(robots, has: "Sitemap: https://help.example.com/sitemap.xml")
            let page = try await node.request(.get, "/help/pay").text
            check(page, has: #"rel="canonical" href="https://help.example.com/help/pay""#)
            let links = [
                "en-us/articles/360-How-to-pay": "/help/pay", "sv/articles/360": "/help/betala",
                "en-us": "/help",
            ]
            for (old, new) in links {
                check(try await node.request(.get, "/hc/\(old)")["Location"] == new, "\(old)")
            }
            for id in ["7-Margins", "36", "-"] {
                check(try await node.request(.get, "/hc/en-us/articles/\(id)").status, is: 404)
            }
        }
    }

    @Test func aChatGetsOnlyTheFirstParagraphOfALongArticleOrOneWithATable() async throws {
        try await withNode { node in
            let ends = [
                "plain": "Second.", "table": "| Second |\n|---|\n| 1 |",
                "long": String(repeating: "Second. ", count: 2_200),
            ]
            for (slug, end) in ends {
                try await put(slug, on: node) { $0.text = "First.\n\n\(end)" }
                let article = try require(await node.admin.helpCenter.read(slug).articles.first)
                check(article.html, has: "Second")
                check(article.chatHtml, has: "First.")
                check(article.chatHtml.contains("Second"), is: slug == "plain")
            }
        }
    }

    @Test func anInvalidArticleIsRefusedWithItsField() async throws {
        try await withNode { node in
            let columns = String(repeating: "|a", count: 15) + "|\n"
            let rule = String(repeating: "|-", count: 15) + "|\n"
            let table = columns + rule + String(repeating: columns, count: 1_500)
            let refused = [
                ("article.text", "--text", String(repeating: "x", count: 65_537)),
                ("article.text", "--text", table),
                ("article.category", "--category", "Billing / / Refunds"),
                ("article.position", "--position", "1000001"),
            ]
            for (field, option, value) in refused {
                let words = "article add bad \(option) " + (option == "--text" ? "-" : "'\(value)'")
                try await node.ctl(words, input: value, refuses: field)
            }
            check(try await node.admin.articles.list().isEmpty)
        }
    }
}
