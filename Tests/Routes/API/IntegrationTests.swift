import CaseClient
import Foundation
import TestTraits
import Testing

/// The role `integration`, and the customer's words that it hands in.
@Suite(.short) struct IntegrationTests {
    @Test func theFirstMessageIsTheCustomersAndIsAcknowledged() async throws {
        try await withOffice { office, node in
            let (crm, outbox) = try await (CRM(node), office.openOutbox())
            try await node.ctl("queue set support --send-acknowledgement")
            try await node.ctl("trigger add Outage --word signal --add-tag outage")
            try await node.ctl("requester add ann --email ann@kund.example")
            let id = try await crm.create([
                "requester": ["identity": "ann"], "title": "Help",
                "message": "No signal since this morning.",
            ])
            let ann = try await node.client(for: "ann")
            let own = try await node.call("Cases/ListEntries", ["case_id": "\(id)"], as: ann)
            check(
                own["entries"][0].pick("text", "via"),
                is: ["No signal since this morning.", .null]
            )
            let first = try await crm.entries(id)[0]
            check(first.pick("internal", "via", "via_name"), is: [false, "crm", "CRM"])
            check(first["author"]["type"], is: "customer")
            check(try await crm.get(id)["tags"], is: ["outage"])
            let email = try await outbox.email { $0.recipient == "ann@kund.example" }
            check(email.text, has: "We have received it")
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(id)")
            eva.see("via CRM", in: "#log")
            eva.see(no: "Internal note", in: "#log")

            try await node.ctl("sender block spam@kund.example")
            let spam: JSON = ["requester": ["email": "spam@kund.example"], "message": "Buy!"]
            check(try await crm.call("Cases/Create", spam)["status"], is: "deleted")
            check(try await crm.status("Cases/Create", spam.merging(["send": true])), is: 400)
        }
    }

    @Test func itsReplyIsTheCompanysAndTheCustomersAnswerGoesToPeople() async throws {
        try await withOffice { office, node in
            let (crm, outbox) = try await (CRM(node), office.openOutbox())
            try await node.set("company-name", to: "Nordlamp")
            let id = try await crm.create()
            try await crm.execute(id, ["reply": ["text": "Your parcel has left."]])
            let sent = try await outbox.email { $0.text.contains("Your parcel has left.") }
            check(sent["From"], has: "Nordlamp")
            // A link's random letters can spell any short word.
            check(sent["From"] + sent.text.replacing(/http\S+/, with: ""), lacks: "CRM")
            try await crm.execute(id, ["reply": ["text": "Wrong address!", "from_customer": true]])
            let record = try await crm.get(id)
            check(
                record.pick("status", "assignee", "first_response_at"),
                is: ["new", .null, .null]
            )
            let replies = try await crm.entries(id).items.suffix(from: 1).filter {
                ["Your parcel has left.", "Wrong address!"].contains($0["text"].text)
            }
            check(replies.map { $0["author"]["type"].text }, is: ["integration", "customer"])
            check(replies.map { $0["to"].items.count }, is: [1, 0])
            let forged: JSON = [
                "case_id": "\(id)", "reply": ["text": "Hi", "from_customer": true],
            ]
            let refused = try await node.send("Cases/Execute", forged.bytes, as: office.sam)
            check(try refused.json["field"], is: "reply.from_customer")
        }
    }

    @Test func theCustomersReplyReopensAndAfterClosingGoesToOneFollowUp() async throws {
        try await withOffice { office, node in
            let crm = try await CRM(node)
            let id = try await crm.create()
            func say(_ text: String, key: String) async throws -> JSON {
                let reply: JSON = ["text": "\(text)", "from_customer": true]
                return try await crm.execute(id, ["idempotency_key": "\(key)", "reply": reply])
            }
            try await node.ctl("case resolve \(id) Fixed", as: office.eva)
            check(try await say("No.", key: "1").pick("status", "assignee"), is: ["open", "eva"])
            try await node.ctl("case close \(id) Done", as: office.eva)
            let next = try await say("Again.", key: "2")["id"]
            check(next.text != id)
            for (text, key) in [("Again.", "2"), ("And more.", "3"), ("And more.", "3")] {
                check(try await say(text, key: key)["id"], is: next)
            }
            let texts = try await crm.entries(next.text).texts("text")
            check(texts.filter { $0.hasPrefix("A") }, is: ["Again.", "And more."])
            check(try await crm.get(next.text)["assignee"], is: "eva")
            check(try await crm.get(id)["links"].texts("kind"), is: ["followed_up_by"])
        }
    }

    @Test func anIntegrationIsNoColleague() async throws {
        try await withOffice { office, node in
            let (crm, id) = (try await CRM(node), office.cases[0])
            let actions: [JSON] = [
                ["resolve": ["message": "Done"]], ["close": ["notes": "Done"]], ["erase": [:]],
                ["redact": ["entry": 1]], ["delete": [:]], ["assign_to_me": [:]],
            ]
            for action in actions {
                let body = action.merging(["case_id": "\(id)"])
                check(try await crm.status("Cases/Execute", body), is: 403)
            }
            check(try await crm.status("Customers/Erase", ["customer": "\(id)"]), is: 403)
            check(try await crm.status("Directory/GetDashboard"), is: 403)
            try await node.ctl("agent presence available", as: crm.client, refuses: "integration")
            try await node.ctl("case assign \(id) --to crm", as: office.sam, refuses: "no agent")
            try await node.ctl("case note \(id) '@crm look'", as: office.sam)
            check(try await crm.get(id)["mentions"], is: [])
            let users = try await node.call("Directory/ListUsers", as: office.eva)["users"]
            check(users.texts("name").contains("crm"), is: false)
            let board = try await node.call("Directory/GetDashboard", as: office.sam)
            check(board.description, lacks: "crm")
        }
    }

    @Test func anIntegrationReachesOnlyItsTeams() async throws {
        try await withOffice { office, node in
            try await node.ctl("team add sales")
            try await node.ctl("queue add orders --team sales")
            try await node.ctl("agent set eva --email eva@firm.example")
            let crm = try await CRM(node, teams: ["sales"])
            let new: JSON = ["requester": ["email": "bo@kund.example"], "message": "An invoice?"]
            check(try await crm.status("Cases/Create", new), is: 400)
            check(try await crm.status("Cases/Create", new.merging(["queue": "support"])), is: 403)
            let id = try await crm.create(new.merging(["queue": "orders"]))
            check(try await crm.call("Cases/List")["cases"].texts("id"), is: [id])
            try await until("the search finds only its own case") {
                try await node.ctl("search invoice", as: crm.client).texts("id") == [id]
            }
            let other: JSON = ["case_id": "\(office.cases[1])"]
            check(try await crm.status("Cases/Get", other), is: 404)
            let words = other.merging(["reply": ["text": "Hi", "from_customer": true]])
            check(try await crm.status("Cases/Execute", words), is: 403)
            check(try await crm.status("Customers/Get", ["customer": "kofi@example.com"]), is: 404)
            for list in ["ListQueues", "ListTeams", "ListFields"] {
                try await crm.call("Directory/\(list)")
            }
            check(try await crm.call("Directory/ListUsers").description, has: "eva@firm.example")
        }
    }
}

/// An integration's calls over HTTP.
struct CRM {
    let node: TestNode
    let client: CaseClient

    init(_ node: TestNode, teams: [String] = []) async throws {
        self.node = node
        client = try await node.add("crm", .integration) {
            ($0.displayName, $0.teams) = ("CRM", teams)
        }
    }

    @discardableResult
    func call(
        _ name: String,
        _ fields: JSON = [:],
        at: SourceLocation = #_sourceLocation
    ) async throws -> JSON {
        try await node.call(name, fields, as: client, at: at)
    }

    func status(_ name: String, _ fields: JSON = [:]) async throws -> Int {
        try await node.send(name, fields.bytes, as: client).status
    }

    func create(_ fields: JSON = [:]) async throws -> String {
        let usual: JSON = ["requester": ["email": "ann@kund.example"], "message": "It is dark."]
        return try await call("Cases/Create", usual.merging(fields))["id"].text
    }

    @discardableResult
    func execute(_ id: String, _ action: JSON) async throws -> JSON {
        try await call("Cases/Execute", action.merging(["case_id": .string(id)]))
    }

    func get(_ id: String) async throws -> JSON {
        try await call("Cases/Get", ["case_id": .string(id)])
    }

    func entries(_ id: String) async throws -> JSON {
        try await call("Cases/ListEntries", ["case_id": .string(id)])["entries"]
    }
}
