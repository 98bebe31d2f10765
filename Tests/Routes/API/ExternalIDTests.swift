import CaseClient
import Foundation
import TestTraits
import Testing

/// External IDs, and the lists from which another system syncs.
@Suite(.short) struct ExternalIDTests {
    @Test func casesAreFoundByTheirExternalIDAlsoWhenClosed() async throws {
        try await withOffice { office, node in
            let crm = try await CRM(node)
            func found(_ external: String) async throws -> Set<String> {
                let page = try await crm.call("Cases/List", ["external_id": .string(external)])
                return Set(page["cases"].texts("id"))
            }
            let (first, closed) = (try await crm.create(["external_id": "o-1"]), office.cases[1])
            try await node.ctl("case close \(closed) Done", as: office.sam)
            try await node.ctl("case update \(closed) --external-id o-1", as: crm.client)
            check(try await found("o-1"), is: [first, closed])
            try await crm.execute(first, ["update": ["external_id": "o-2"]])
            let listed = try await node.ctl("case list --external-id o-2", as: crm.client)
            check(listed.texts("id"), is: [first])
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(first)")
            eva.see("o-2", in: "#about")
            try await node.ctl("case erase \(closed) --yes", as: office.sam)
            check(try await found("o-1"), is: [])

            let unknown: JSON = ["case_id": .string(first), "update": ["fields": ["plna": "Pro"]]]
            let refused = try await node.send("Cases/Execute", unknown.bytes, as: crm.client)
            check(try refused.json["field"], is: "update.fields.plna")
        }
    }

    @Test func theValueOfARemovedFieldCanBeWrittenBack() async throws {
        try await withCentre { _, node in
            let crm = try await CRM(node)
            try await node.ctl("field add plan")
            let id = try await crm.create(["fields": ["plan": "Pro"]])
            try await node.ctl("field remove plan")
            let steps: [(JSON, Int)] = [("Pro", 200), ("Max", 400), ("", 200), ("Pro", 400)]
            for (value, status) in steps {
                let change: JSON = ["case_id": .string(id), "update": ["fields": ["plan": value]]]
                check(try await crm.status("Cases/Execute", change), is: status)
            }
        }
    }

    @Test func aPhoneNumberMustBeWhole() async throws {
        try await withCentre { _, node in
            let crm = try await CRM(node)
            let requests: [(call: String, field: String, body: JSON)] = [
                (
                    "Cases/Create", "requester.phone",
                    ["requester": ["phone": "070-1"], "message": "Hi"]
                ),
                (
                    "Customers/Update", "add_identities[1]",
                    ["customer": "a@a.example", "add_identities": ["b@a.example", "070-1"]]
                ),
            ]
            for (call, field, body) in requests {
                let error = try await node.send(call, body.bytes, as: crm.client).json
                check(error["field"].text, is: field)
                check(error["message"].text, has: "country code")
            }
        }
    }

    @Test func aProfilesExternalIDIsUniqueAndSurvivesAMerge() async throws {
        try await withCentre(shards: 4) { centre, node in
            let crm = try await CRM(node)
            func holder(_ external: String) async throws -> JSON {
                try await crm.call("Customers/Get", ["external_id": .string(external)])["customer"]
            }
            check(try await crm.status("Customers/Get", ["customer": "ann@a.example"]), is: 404)
            check(try await crm.status("Customers/Get", ["external_id": "1"]), is: 404)
            let ann: JSON = ["customer": "ann@a.example", "name": "Ann", "external_id": "1"]
            let receipt = try await crm.call("Customers/Update", ann)
            check(receipt["unchanged"], is: false)
            check(
                try await crm.call("Customers/Update", ann),
                is: receipt.merging(["unchanged": true])
            )
            check(try await holder("1").pick("id", "version"), is: [receipt["id"], 1])
            let bo: JSON = ["customer": "bo@b.example", "external_id": "1"]
            check(try await crm.status("Customers/Update", bo), is: 409)
            try await crm.call("Customers/Update", bo.merging(["external_id": "2"]))

            let pair: JSON = ["customer": "ann@a.example", "other": "bo@b.example"]
            let kept = try await crm.call("Customers/Merge", pair)["id"]
            for external in ["1", "2"] { check(try await holder(external)["id"], is: kept) }
            // The contact that was merged away must not overwrite the other.
            let second: JSON = ["external_id": "2", "name": "Bo"]
            for change in [second, second.merging(["customer": "bo@b.example"])] {
                check(try await crm.status("Customers/Update", change), is: 409)
            }
            for external: JSON in ["3", "1"] {
                try await crm.call("Customers/Update", ["customer": kept, "external_id": external])
            }
            try await crm.call("Customers/Update", ["external_id": "1", "company": "Berg"])
            check(try await holder("1").pick("name", "company"), is: ["Ann", "Berg"])
            try await crm.call("Customers/UndoMerge", ["customer": kept])
            check(try await holder("2")["emails"], is: ["bo@b.example"])
            let shown = try await node.ctl("customer show --external-id 1", as: crm.client)[0]
            check(shown["name"], is: "Ann")
            try await centre.ctl("customer erase ann@a.example --yes")
            for call in ["Customers/Get", "Customers/Update"] {
                check(try await crm.status(call, ["external_id": "1"]), is: 404)
            }
        }
    }

    @Test func updatedSincePagesThroughTheCustomersThatChanged() async throws {
        try await withCentre(shards: 4) { centre, node in
            let crm = try await CRM(node)
            func set(_ number: Int, company: String) async throws {
                let fields: JSON = ["customer": "p\(number)@a.example", "company": "\(company)"]
                try await crm.call("Customers/Update", fields)
            }
            func changed(since time: String) async throws -> [String] {
                var (emails, token): ([String], JSON) = ([], .null)
                repeat {
                    let asked: JSON = [
                        "updated_since": .string(time), "page_size": 2, "page_token": token,
                    ]
                    let page = try await crm.call("Customers/List", asked)
                    emails += page["customers"].items.flatMap { $0["emails"].items.map(\.text) }
                    token = page["next_page_token"]
                } while token != .null
                return emails.map { String($0.prefix(2)) }.sorted()
            }
            func aMinuteLater() -> String {
                node.advance(by: .seconds(30))
                defer { node.advance(by: .seconds(30)) }
                return node.now.formatted(.iso8601)
            }
            for name in ["c0", "c1", "c2", "p0"] {
                try await centre.email("No profile yet.", from: "\(name)@a.example")
            }
            for number in 0..<5 { try await set(number, company: "Old") }
            let all = ["c0", "c1", "c2", "p0", "p1", "p2", "p3", "p4"]
            check(try await changed(since: "2020-01-01T00:00:00Z"), is: all)
            let start = aMinuteLater()
            try await set(1, company: "Old")
            try await set(2, company: "New")
            try await crm.call(
                "Customers/Merge",
                ["customer": "p3@a.example", "other": "p4@a.example"]
            )
            check(try await changed(since: start), is: ["p2", "p3", "p4"])
            let later = aMinuteLater()
            try await crm.call("Customers/UndoMerge", ["customer": "p3@a.example"])
            check(try await changed(since: later), is: ["p3", "p4"])
        }
    }
}
