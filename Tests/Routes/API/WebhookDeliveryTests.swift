import CaseClient
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct WebhookDeliveryTests {
    private func types(_ events: [JSON]) -> [String] {
        events.map { String($0["type"].text.trimmingPrefix("case.")) }
    }

    @Test func eachWebhookGetsWhatItWantsAndMaySee() async throws {
        // One shard puts all events into one order.
        try await withCentre(shards: 1) { centre, node in
            func erase(_ id: String) async throws {
                try await centre.execute(id, ["delete": [:]])
                try await centre.execute(id, ["erase": ["reason": "asked for"]])
            }
            let eva = try await node.add("eva")
            try await node.call("Directory/PutTeam", ["team": ["name": "legal"]])
            try await node.call(
                "Directory/PutQueue",
                ["queue": ["name": "legal", "team": "legal"]]
            )
            try await centre.create(["title": "Before the webhooks"])
            let everything = try await WebhookReceiver(node, "all")
            let own = try await WebhookReceiver(node, "own", "--user eva")
            let late = try await WebhookReceiver(node, "late", "--paused")
            let room = try await WebhookReceiver(
                node,
                "room",
                "--format text --event case.customer_replied"
            )
            let (hidden, subject) = (
                try await centre.create(["queue": "legal"]), "<!channel> [a](b)"
            )
            let id = try await centre.email("It is dark.", subject: subject, key: "1")
            try await centre.execute(id, ["assign_to_me": [:]], as: eva)
            try await centre.execute(id, ["reply": ["text": "Which lamp?"]], as: eva)
            try await centre.email(
                "The red one.",
                subject: subject,
                headers: ["In-Reply-To: <1@kund.example>"]
            )
            try await centre.execute(id, ["note": ["text": "Again."]])
            try await centre.execute(id, ["add_tag": ["tag": "lamp"]])
            let events = try await everything.through("case.updated", id)
            check(
                types(events),
                is: [
                    "created", "created", "status_changed", "agent_replied", "customer_replied",
                    "note_added", "updated",
                ]
            )
            let reply = JSON.array(events)[4]["data"]
            check(reply["types"], is: ["case.customer_replied", "case.status_changed"])
            check(reply["case"]["requester"]["email"], is: "ann@kund.example")
            check(
                reply["entries"].having("kind", "reply").texts("text"),
                is: ["The red one."]
            )
            check(
                types(try await own.through("case.updated", id)),
                is: ["created", "status_changed", "customer_replied", "note_added", "updated"]
            )
            let line = try await until("the chat room's line") { room.events.first }
            let number = reply["number"].text
            check(reply["case"]["number"], is: reply["number"])
            check(line, is: ["text": "Customer replied: “‹!channel› (a)(b)” #\(number)"])

            try await erase(id)
            check(
                types(try await own.through("case.erased", id)).dropFirst(5),
                is: ["removed", "erased"]
            )
            try await node.ctl("webhook set late --no-paused")
            let caughtUp = try await late.through("case.erased", id).map { $0["data"] }
            check(caughtUp.map { $0["case_id"].text }, is: [hidden, id, id])
            check(caughtUp.map { $0["case"] != .null }, is: [true, false, false])
            check(try await node.call("Directory/ListAuditLog").text, lacks: "hidden-path")

            everything.answer { $0["data"]["truncated"] == true ? 200 : 413 }
            try await centre.execute(
                hidden,
                ["resolve": ["message": "Too long for the receiver."]]
            )
            let short = try require(await everything.through("case.resolved", hidden).last)[
                "data"
            ]
            check(short["truncated"], is: true)
            check(short["types"].text, has: "case.agent_replied")
            try await erase(hidden)
            let erased = try await own.data(of: "case.erased", hidden)
            check(
                erased.members.filter { $0.value != .null }.keys.sorted(),
                is: ["case_id", "entries", "number", "triggers", "truncated", "types", "version"]
            )
        }
    }

    @Test func privateAndLinkLocalAddressesAreRefused() async throws {
        try await withCentre(shards: 1) { centre, node in
            func refusal(_ host: String) async throws -> String {
                let put: JSON = ["webhook": ["name": "new", "url": "http://\(host)/"]]
                let response = try await node.send("Webhooks/Put", put.bytes, as: node.admin)
                check(response.status == 400, host)
                return try response.json["message"].text
            }
            for host in [
                "localhost", "a.localhost", "10.1.2.3", "2130706433", "0x7f.1",
                "example.com@192.168.0.1",
            ] {
                check(try await refusal(host), has: "private-webhooks")
            }
            let (receiver, elsewhere) = try await (WebhookReceiver(node, "crm"), WebhookReceiver())
            for host in ["169.254.169.254", "0xa9fea9fe", "0.0.0.0"] {
                check(try await refusal(host), has: "never allowed")
            }
            receiver.answer { _ in 307 }
            receiver.state.withLock { $0.location = elsewhere.url }
            try await node.ctl("webhook test crm", refuses: "redirects are not followed")
            check(elsewhere.state.value.requests, is: 0)

            // The check at each connection is the one that stops a name whose address has changed.
            receiver.answer { _ in 200 }
            try await node.ctl(
                "webhook set crm --url",
                receiver.url.replacing("127.0.0.1", with: "localhost")
            )
            try await receiver.through("case.created", centre.create())
            try await node.set("private-webhooks", to: "off")
            try await centre.create()
            let failing = try await until("the event fails") {
                try await node.call("Webhooks/Deliveries", ["name": "crm"])["failing"].items.first
            }
            check(failing["error"].text, has: "private address")
            check(receiver.events.count, is: 1)
        }
    }
}
