import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// The list of customers.
@Suite(.short) struct CustomerListTests {
    private let names = "#all-customers tbody b"

    @Test func theListHasEachCustomerOnceAndFindsThem() async throws {
        try await withOffice { office, node in
            try await node.ctl(
                "customer set kofi@example.com --company Bakery --add +46701740612",
                as: office.sam
            )
            try await node.ctl("customer set new@example.com --name Nils", as: office.sam)
            let eva = try await node.signIn("eva")
            try await eva.click("Customers", in: "#views")
            check(
                eva.texts(names).sorted(),
                is: ["Ann Berg", "Elin Åkesson", "Kofi Mensah", "Nils"]
            )
            let ann = try require(eva.all("#all-customers tr").first { $0.text.contains("Ann") })
            check(ann.all("td").last?.text, is: "2")
            check(ann.text.contains("min ago"))
            eva.see("kofi@example.com · +46701740612", in: "#all-customers")

            for (words, name) in [("bakery", "Kofi Mensah"), ("akes", "Elin Åkesson")] {
                try await eva.submit(["q": words])
                eva.see([name], in: names)
            }
            try await eva.click("Elin Åkesson", in: "#all-customers")
            eva.see("Ny adress", in: "main")

            let long = String(repeating: "x", count: 300)
            try await eva.visit("/customers?q=\(long)", status: 400)
            eva.see("too long", in: "#field-q-error")
            check(try eva.field("q", in: "main").value, is: long)
            check(try await node.ctl("customer list --limit 3", as: office.eva).items.count, is: 3)
        }
    }

    @Test func peopleSeeOnlyTheCustomersWhosePagesTheyMayRead() async throws {
        try await withOffice { office, node in
            try await node.admin.directory.put(Team.with { $0.name = "sales" })
            try await node.ctl("customer set new@example.com --name Nils", as: office.sam)
            let seller = try await node.add("sid") { $0.teams = ["sales"] }
            let reviewer = try await node.add("rita", .reviewer) { $0.teams = ["support"] }
            check(try await seller.customers.list().customers.map(\.name), is: ["Nils"])
            check(try await seller.customers.list(matching: "ann").customers.isEmpty)
            check(try await reviewer.customers.list().customers.count, is: 3)
            check(try await reviewer.customers.list(matching: "nils").customers.isEmpty)
            for stranger in [try await node.add("ann", .requester), node.admin] {
                let response = try await node.send("Customers/List", Array("{}".utf8), as: stranger)
                check(response.status, is: 403)
            }
        }
    }

    /// One customer has more cases than a step of the walk reads, and another has two addresses.
    @Test func pagesKeepOneOrderAcrossShards() async throws {
        try await withCentre(shards: 4) { centre, _ in
            let (sam, people) = (centre.sam, (0..<7).map { "p\($0)@example.com" })
            var newest: [String: CaseID] = [:]
            let robot = Array(repeating: "robot@example.com", count: 110)
            for address in people + robot + people.prefix(2) {
                let request = CreateRequest.with {
                    ($0.requester, $0.message) = (.init(email: address), "Hello")
                }
                let id = try await sam.cases.create(request).id
                newest[address] = max(id, newest[address] ?? id)
            }
            try await sam.customers.merge(people[3], with: people[4])
            let merged = [newest[people[3]], newest[people[4]]].compactMap { $0 }.max()
            newest[people[3]] = merged
            newest[people[4]] = nil
            let expected = newest.sorted { $0.value > $1.value }.map(\.key)
            for size: UInt32 in [1, 3, 50] {
                var (found, token) = ([Customer](), "")
                repeat {
                    let page = try await sam.customers.list(pageSize: size, pageToken: token)
                    found += page.customers
                    token = page.nextPageToken
                } while !token.isEmpty
                check(found.compactMap { $0.emails.min() }, is: expected)
                check(found.compactMap(\.caseCount).reduce(0, +), is: 119)
            }
        }
    }
}
