import CaseClient
import Foundation
import TestTraits
import Testing

/// A customer of each kind uses up their budget, and then the others do their tasks.
@Suite(.short) struct CustomerBudgetTests {
    /// With it, 1 MB lasts for 34 requests.
    private let long = String(repeating: "word ", count: 2_000)

    private func withSmallBudget(_ body: (Office, TestNode) async throws -> Void) async throws {
        try await withOffice(largeLog: true) { office, node in
            try await node.set("requester-budget", to: "1")
            try await node.ctl("widget add shop --queue support")
            try await body(office, node)
            let ann = try await node.add("ann", .requester)
            let id = try await node.call("Cases/Create", ["message": "Hello"], as: ann)["id"]
            try await node.call("Cases/Execute", reply(long, on: id), as: office.sam)
            let form = ["email": "bo@kund.example", "message": "Hello"]
            check(try await node.post("/form/shop", form, from: "192.0.2.7").status, is: 303)
        }
    }

    private func reply(_ text: String, on id: JSON) -> JSON {
        ["case_id": id, "reply": ["text": .string(text)]]
    }

    /// Repeats a call until the budget refuses it, and returns the number of earlier calls.
    private func drain(
        _ node: TestNode,
        _ call: String,
        _ fields: JSON,
        as caller: CaseClient
    ) async throws -> Int {
        for count in 0..<300 {
            let response = try await node.send(call, fields.bytes, as: caller)
            if response.text.contains("requester-budget") { return count }
        }
        return .max
    }

    @Test func casesAreCharged() async throws {
        try await withSmallBudget { _, node in
            let eve = try await node.add("eve", .requester)
            let count = try await drain(node, "Cases/Create", ["message": "Hi"], as: eve)
            check((31...33).contains(count), "\(count)")
            let other = try await node.client(for: "eve")
            check(try await drain(node, "Cases/Create", ["message": "Hi"], as: other) <= 1)

            let page = try await node.signIn("eve")
            try await page.visit("/my/new")
            try await page.press("Send", ["Subject": "Dark", "How can we help?": long])
            page.see("Too many requests.")
            check(try page.field("Subject").value, is: "Dark")
        }
    }

    @Test func refusedRequestsAreCharged() async throws {
        try await withSmallBudget { office, node in
            let eve = try await node.add("eve", .requester)
            let foreign = reply(long, on: .string(office.cases[0]))
            let count = try await drain(node, "Cases/Execute", foreign, as: eve)
            check((33...36).contains(count), "\(count)")
        }
    }

    @Test func allCaseLinksOfAMailboxShareOneBudget() async throws {
        try await withSmallBudget { office, node in
            let outbox = try await office.openOutbox()
            var counts: [Int] = []
            for tag in ["one", "two"] {
                let made = try await node.ctl(
                    "case create --text Hi --send --requester-email eve+\(tag)@kund.example",
                    as: office.sam
                )
                let email = try await outbox.email { $0.recipient == "eve+\(tag)@kund.example" }
                let link = node.client(try email.text.match(#"/case#(\S+)"#))
                let fields = reply(long, on: made[0]["id"])
                counts.append(try await drain(node, "Cases/Execute", fields, as: link))
            }
            check((33...36).contains(counts[0]) && counts[1] <= 1, "\(counts)")
        }
    }

    @Test func theFormsAndChatsOfANetworkAddressShareOneBudget() async throws {
        try await withSmallBudget { _, node in
            try await node.set("visitor-cases", to: "100")
            let (_, visitor) = try await node.beginChat("Hello")
            var statuses: [Int] = []
            for number in 0..<37 {
                let form = ["email": "eve@kund.example", "message": "\(number) \(long)"]
                statuses.append(try await node.post("/form/shop", form).status)
            }
            check([statuses[32], statuses[36]], is: [303, 429])
            let line: JSON = ["text": .string(String(long.prefix(4_000)))]
            check(try await drain(node, "Visitors/Send", line, as: visitor) < 10)
        }
    }

    @Test func ownPreferencesAreNotAudited() async throws {
        try await withOffice { office, node in
            let ann = try await node.add("ann", .requester)
            let before = try await node.ctl("audit list").items.count
            for caller in [ann, office.eva, office.sam] {
                for code in ["sv", "en"] {
                    let fields: JSON = ["language": .string(code)]
                    try await node.call("Directory/SetPreferences", fields, as: caller)
                }
            }
            _ = try await node.signIn("admin")
            check(try await node.ctl("audit list").items.count, is: before)
            try await node.call(
                "Directory/SetPreferences",
                ["name": "eva", "language": "sv"]
            )
            check(try await node.ctl("audit list").items.count, is: before + 1)
        }
    }
}
