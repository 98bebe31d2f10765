import CaseClient
import TestTraits
import Testing

@Suite(.short) struct HelpCenterTests {
    private func addArticles(_ node: TestNode) async throws {
        let returns = """
            Send it back within **30 days**.

            # Before you begin

            1. The receipt, with its <order number>
            2. [A label](https://post.example/label), not [this](javascript:alert(1))

            <script>document.title = "hacked"</script>
            """
        try await node.ctl(
            "article add margins --title 'Secret: return a lamp' --text",
            "Secret discounts for a returned lamp."
        )
        try await node.ctl(
            "article add returns --title 'Return a lamp' --written-in en --public --text",
            returns,
            "--question",
            "Mrs Quist wants her money back"
        )
        try await node.ctl(
            "article add delivery --title 'Delivery times' --written-in en --public --text",
            "A parcel takes three days."
        )
        try await node.ctl(
            "article add faktura --title 'Betala fakturan' --written-in sv --public --text",
            "Betala inom tio dagar."
        )
        try await until("the search knows the articles") {
            try await node.request(.get, "/help?q=betala+fakturan").text.contains("/help/faktura")
        }
    }

    @Test func aCustomerFindsOnlyPublicArticlesInTheHelpCenterAndInTheForm() async throws {
        try await withNode { node in
            let (ann, sam) = (Session(node), try await node.add("sam", .supervisor))
            try await ann.visit("/help")
            ann.see("no articles yet")
            ann.see(no: "Contact us")
            try await node.set("company-name", to: "Lamp & Co")
            try await node.ctl("widget add shop")
            try await ann.visit("/form/shop")
            ann.see(0, of: "script")
            try await addArticles(node)

            // An internal article and an example question show nowhere.
            try await ann.visit("/help/unknown", status: 404)
            let unknown = ann.html
            try await ann.visit("/help/margins", status: 404)
            check(ann.html, is: unknown)
            var pages = [
                try await node.post("/form/shop/suggestions", ["text": "Secret: return a lamp"])
            ]
            for path in ["/help", "/help/returns", "/help?q=secret+return+a+lamp"] {
                pages.append(try await node.request(.get, path))
            }
            for page in pages {
                check(page.status, is: 200)
                check(page.text, has: "Return a lamp")
                for word in ["Secret", "margins", "Quist"] { check(page.text, lacks: word) }
            }

            try await ann.visit("/help")
            ann.see(["English", "Svenska", "Still need help?"], in: "h2")
            try await ann.press("Search", ["q": "can I have my money back?"])
            check(try ann.find("li").text, has: "Send it back within 30 days.")
            try await ann.click("Return a lamp")
            ann.see(["Return a lamp – Lamp & Co"], in: "title")
            ann.see(["Before you begin"], in: "article h2")
            check(try ann.find("article li").text, is: "The receipt, with its <order number>")
            ann.see(["A label"], in: "article a")
            ann.see(0, of: "script")
            try await ann.click("Contact us")
            check(try ann.named("Look for an answer first", "button")["formnovalidate"] != nil)
            try await ann.press(
                "Look for an answer first",
                ["Message": "When does my parcel arrive?"]
            )
            check(try ann.find("#suggestions a").text, is: "Delivery times")
            check(try ann.field("Message").value, is: "When does my parcel arrive?")
            check(try await node.ctl("case list", as: sam), is: [])
            check(
                try await node.post(
                    "/form/shop",
                    ["email": "bo@kund.example", "message": "Return a lamp"]
                ).status,
                is: 303
            )
            check(try await node.ctl("case list", as: sam).items.count, is: 1)

            let elin = Session(node, language: "sv")
            try await elin.visit("/help/returns")
            try await elin.click("Alla artiklar")
            check(try elin.find("li").text, is: "Betala fakturan")

            try await node.ctl("article set returns --no-public")
            try await ann.visit("/help/returns", status: 404)
            try await ann.visit("/help?q=return+a+lamp")
            check(ann.html, lacks: "/help/returns")
        }
    }

    @Test(.long) func aFloodOfSearchesKeepsNobodyFromReadingOrWriting() async throws {
        try await withCentre { _, node in
            try await addArticles(node)
            check(
                try await node.post(
                    "/form/shop/suggestions",
                    ["text": String(repeating: "a", count: 30_000)]
                ).status,
                is: 413
            )
            try await node.set("company-name", to: "Lamp & Co")
            check(try await node.request(.get, "/help").text, has: "Lamp &amp; Co")
            try await node.set("requester-rate", to: "2")
            let flood = (0..<40).map { _ in
                Task { try await node.request(.get, "/help?q=lamp", from: "192.0.2.9") }
            }
            check(try await node.request(.get, "/help/returns", from: "192.0.2.10").status, is: 200)
            check(
                try await node.post(
                    "/form/shop",
                    ["email": "bo@kund.example", "message": "Hello"],
                    from: "192.0.2.9"
                ).status,
                is: 303
            )
            var statuses: Set<Int> = []
            for search in flood {
                let page = try await search.value
                statuses.insert(page.status)
                check(page.text, has: "Lamp &amp; Co")
            }
            check(statuses.isSuperset(of: [200, 429]), "\(statuses)")
        }
    }
}
