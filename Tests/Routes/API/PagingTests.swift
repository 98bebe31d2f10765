import CaseClient
import TestTraits
import Testing

/// Goal: a list gives the same items in small pages as in one, and refuses a bad page.
@Suite(.short) struct PagingTests {
    /// `keys` identify an item. The list must not change meanwhile.
    private func checkPages(
        _ call: String,
        _ fields: JSON = [:],
        of items: String,
        by keys: [String],
        _ node: TestNode,
        as caller: CaseClient
    ) async throws {
        func page(_ paging: JSON) async throws -> (items: [[JSON]], next: JSON) {
            let page = try await node.call(call, fields.merging(paging), as: caller)
            return (
                page[items].items.map { item in keys.map { item[$0] } }, page["next_page_token"]
            )
        }
        let whole = try await page(["page_size": 20])
        try #require(whole.items.count >= 3 && whole.next == .null, "\(call): \(whole)")
        var (found, next) = try await page(["page_size": 1])
        while next != .null {
            try #require(found.count < whole.items.count, "\(call) does not end")
            let later = try await page(["page_size": 2, "page_token": next])
            #expect((1...2).contains(later.items.count), "\(call)")
            (found, next) = (found + later.items, later.next)
        }
        #expect(found == whole.items, "\(call)")
        try await checkBadPages(call, fields, node, as: caller)
    }

    private func checkBadPages(
        _ call: String,
        _ fields: JSON = [:],
        _ node: TestNode,
        as caller: CaseClient
    ) async throws {
        // The second token is well formed, but no list's.
        let faults: [(String, JSON)] = [
            ("page_token", "?"), ("page_token", "b3RoZXI6MQ"), ("page_size", 100_000),
        ]
        for (field, value) in faults {
            let body = fields.merging(.object([field: value])).bytes
            let response = try await node.send(call, body, as: caller)
            #expect(response.status == 400, "\(call) \(field)")
            check(try response.json["field"].text, is: field)
        }
    }

    @Test func entriesEmailsAndCustomersComeInPages() async throws {
        try await withCentre { centre, node in
            let sam = centre.sam
            _ = try await node.openOutbox()
            try await node.ctl("queue set default --address help@example.com")
            // No relay listens there, so the emails stay in the outbox.
            try await node.set("email-relay", to: "smtp://127.0.0.1:1")
            var id = ""
            for number in 1...5 {
                let email = JSON.string("berg\(number)@kund.example")
                let requester: JSON = ["email": email, "name": .string("Berg \(9 - number)")]
                id = try await centre.create([
                    "requester": requester, "send": true, "cc": ["ben@kund.example"],
                ])
                try await centre.email("Undeliverable", from: "<>", headers: ["Return-Path: <>"])
            }
            for text in ["One", "Two", "Three"] {
                try await centre.execute(id, ["note": ["text": .string(text)]])
            }
            let lists: [(String, JSON, String, [String])] = [
                ("Cases/ListEntries", ["case_id": .string(id)], "entries", ["number"]),
                ("Cases/ListOutbox", [:], "emails", ["case_id", "entry"]),
                ("Intake/ListRejected", [:], "emails", ["created_at"]),
            ]
            for (call, fields, items, keys) in lists {
                try await checkPages(call, fields, of: items, by: keys, node, as: sam)
            }

            // The order of a search depends on the size of its first page.
            var (emails, next): ([String], JSON) = ([], .null)
            repeat {
                let search: JSON = ["query": "berg", "page_size": 2, "page_token": next]
                let page = try await node.call("Customers/Search", search, as: sam)
                emails += page["customers"].items.map { $0["emails"][0].text }
                next = page["next_page_token"]
            } while next != .null && emails.count < 10
            check(emails.sorted(), is: (1...5).map { "berg\($0)@kund.example" })
            try await checkBadPages("Customers/Search", ["query": "berg"], node, as: sam)
        }
    }

    @Test func articlesAndTheAuditLogComeInPages() async throws {
        try await withCentre { centre, node in
            for name in ["one", "two", "three", "four"] {
                try await node.ctl(
                    "article add \(name) --title 'Lamp \(name)' --public --text Lamp"
                )
                try await node.ctl("article set one --text 'A lamp, take \(name)'")
            }
            try await until("the search knows the articles") {
                let search: JSON = ["query": "lamp", "page_size": 20]
                return try await node.call("HelpCenter/Search", search)["articles"].items.count == 4
            }
            let lists: [(String, JSON, String, [String])] = [
                ("HelpCenter/List", [:], "articles", ["slug"]),
                ("HelpCenter/Search", ["query": "lamp"], "articles", ["slug"]),
                ("Articles/Versions", ["slug": "one"], "versions", ["version"]),
                ("Directory/ListAuditLog", [:], "events", ["number"]),
            ]
            for (call, fields, items, keys) in lists {
                try await checkPages(call, fields, of: items, by: keys, node, as: node.admin)
            }
            let reports: [(String, JSON)] = [
                ("CountArticles", [:]), ("ListQuestions", [:]), ("ListCases", ["kind": "handled"]),
            ]
            for (call, fields) in reports {
                try await checkBadPages("AssistantReports/\(call)", fields, node, as: centre.sam)
            }
        }
    }

    @Test func archiveRunsComeInPages() async throws {
        try await withCentre(shards: 1) { centre, node in
            let call = "Cluster/ListArchiveRuns"
            for count in 1...3 {
                node.advance(by: .days(1))
                try await until("\(count) archive runs have begun") {
                    try await node.call(call)["runs"].items.count >= count
                }
            }
            try await checkPages(call, of: "runs", by: ["number"], node, as: centre.sam)
        }
    }
}
