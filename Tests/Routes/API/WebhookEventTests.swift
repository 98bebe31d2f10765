import CaseClient
import Primitives
import TestSupport
import TestTraits
import Testing

/// The types and bodies of events. One shard puts all of a test's events into one order.
@Suite(.short) struct WebhookEventTests {
    @Test func previousHasOnlyTheOldValuesOfWhatChanged() async throws {
        try await withCentre(shards: 1) { centre, node in
            try await node.ctl("field add plan")
            // The events are read after all changes, so the case itself no longer has the old values.
            let crm = try await WebhookReceiver(node, "crm", "--paused")
            let id = try await centre.create(["title": "Dark", "tags": ["lamp"]])
            let changes: [JSON] = [
                ["assign_to_me": [:]],
                ["update": ["title": "Darker", "priority": "high", "fields": ["plan": "Pro"]]],
                ["update": ["fields": ["plan": "Free"], "requester_name": "Ann"]],
                ["update": ["add_tags": ["bulb", "red"], "remove_tags": ["lamp"]]],
                ["remove_tag": ["tag": "red"]],
                ["note": ["text": "Done."]],
            ]
            for change in changes { try await centre.execute(id, change) }
            try await node.ctl("webhook set crm --no-paused")
            let all = try await crm.through("case.note_added", id).map { $0["data"]["previous"] }
            let expected: [JSON] = [
                .null,
                ["status": "new", "assignee": .null],
                ["title": "Dark", "priority": "normal", "fields": ["plan": ""]],
                ["fields": ["plan": "Pro"], "requester": ["name": .null]],
                ["tags": ["lamp"]],
                ["tags": ["bulb", "red"]],
                [:],
            ]
            check(all, is: expected)
        }
    }

    @Test func previousHasNoRedactedWordAndNoErasedPerson() async throws {
        try await withCentre(shards: 1) { centre, node in
            let crm = try await WebhookReceiver(node, "crm", "--paused")
            let id = try await centre.create(["title": "Password swordfish"])
            try await centre.execute(id, ["update": ["title": "Password"]])
            try await centre.execute(id, ["redact": ["words": ["swordfish"]]])
            let former: JSON = ["former@kund.example"]
            try await update(centre, "ben@kund.example", ["add_identities": former])
            try await update(centre, "ben@kund.example", ["remove_identities": former])
            try await node.call("Customers/Erase", ["customer": former[0]], as: centre.sam)
            let last = try await centre.create()
            try await node.ctl("webhook set crm --no-paused")
            let events = JSON.array(try await crm.through("case.created", last))
            check(events[1]["data"]["previous"]["title"].text, has: "Password")
            check(events.having("type", "customer.updated").items.isEmpty, is: false)
            check(events.text, lacks: "swordfish")
            check(events.text, lacks: "former@")
        }
    }

    @Test func previousNamesAFormerCustomerUntilTheyAreErased() async throws {
        try await withCentre(shards: 1) { centre, node in
            let live = try await WebhookReceiver(node, "live")
            let late = try await WebhookReceiver(node, "late", "--paused")
            let id = try await centre.create([
                "requester": ["email": "gone@kund.example", "name": "Gunn"]
            ])
            let exchange: JSON = ["requester_email": "stay@kund.example", "requester_name": "Stig"]
            try await centre.execute(id, ["update": exchange])
            let sent = try await live.data(of: "case.updated", id)
            check(sent["previous"]["requester"]["email"], is: "gone@kund.example")
            let request: JSON = ["customer": "gone@kund.example"]
            let report = try await node.call("Customers/Erase", request, as: centre.sam)
            check(report["other_cases"], is: [.string(id)])
            try await node.ctl("webhook set late --no-paused")
            let waited = try await late.data(of: "case.updated", id)
            check(waited["previous"], is: [:])
            for word in ["gone@", "Gunn"] { check(waited.text, lacks: word) }
        }
    }

    @Test func aCaseHasEventsForThirdPartiesMissedTargetsMergesAndClosing() async throws {
        try await withCentre(shards: 1) { centre, node in
            let wanted = ["third_party_replied", "sla_breached", "merged", "closed"]
            let crm = try await WebhookReceiver(
                node,
                "crm",
                wanted.map { "--event case.\($0)" }.joined(separator: " ")
            )
            try await node.ctl("queue set default --sla-target 'first_response 1h'")
            let id = try await centre.email("It is dark.", key: "1")
            try await centre.email(
                "I come on Monday.",
                from: "roofer@tak.example",
                headers: ["In-Reply-To: <1@kund.example>"]
            )
            let reply = try await crm.data(of: "case.third_party_replied", id)
            check(reply["types"].text, lacks: "customer_replied")
            node.advance(by: .seconds(2 * 3_600))
            try await crm.through("case.sla_breached", id)
            let twin = try await centre.create()
            try await centre.execute(twin, ["merge": ["into": .string(id)]])
            let merged = try await crm.data(of: "case.merged", twin)
            check(merged["merged_into"].text, is: id)
            check(merged["types"].text, has: "case.closed")
            try await centre.execute(id, ["close": ["notes": "Repaired."]])
            let events = try await crm.through("case.closed", id)
            check(events.map { $0["type"].text }, is: wanted.map { "case.\($0)" })
        }
    }

    @Test func profilesHaveEventsForThoseWhoMaySeeThem() async throws {
        try await withCentre(shards: 1) { centre, node in
            try await node.add("rut", .reviewer)
            let crm = try await WebhookReceiver(node, "crm")
            let review = try await WebhookReceiver(node, "review", "--user rut")
            let details: JSON = ["name": "Ann Berg", "company": "Lamps", "external_id": "C-1"]
            let id = try await centre.create()
            let ann = try await update(centre, "ann@kund.example", details)
            let customer = details.merging(["id": .string(ann)])
            check(try await crm.data(of: "customer.updated", ann)["customer"], is: customer)
            try await update(centre, ann, ["company": "Bulbs"])
            try await update(centre, ann, ["company": "Bulbs"])
            try await centre.execute(id, ["note": ["text": "Moved."]])
            check(try await crm.data(of: "case.note_added", id)["customer"]["company"], is: "Bulbs")
            let changed = try await crm.data(of: "customer.updated", ann)
            check(changed["previous"], is: ["company": "Lamps"])
            check(changed["profile"]["emails"], is: ["ann@kund.example"])
            check(crm.events.count, is: 4)

            // Ben has no case, so a reviewer does not see him.
            let ben = try await update(
                centre,
                "ben@kund.example",
                ["name": "Ben", "external_id": "C-2"]
            )
            try await centre.execute(id, ["add_tag": ["tag": "lamp"]])
            check(JSON.array(try await review.through("case.updated", id)).text, lacks: ben)
            try await review.through("customer.updated", ann)
            try await crm.through("customer.updated", ben)

            let pair: JSON = ["customer": .string(ben), "other": .string(ann)]
            try await node.call("Customers/Merge", pair, as: centre.sam)
            let merged = try await crm.data(of: "customer.merged", ann)
            check(merged["merged_from"].pick("id", "external_id"), is: [.string(ben), "C-2"])
            check(merged["previous"], is: ["identities": ["mailto:ann@kund.example"]])
            // Without its only identity, the merged profile stands alone again.
            let count = crm.events.count
            try await update(centre, ann, ["remove_identities": ["ben@kund.example"]])
            try await until("Ben is back") {
                crm.events.dropFirst(count).contains { $0["data"]["profile"]["id"].text == ben }
            }
            try await node.call("Customers/Merge", pair, as: centre.sam)
            try await node.call("Customers/Erase", ["customer": .string(ann)], as: centre.sam)
            try await crm.through("customer.erased", ben)
            let erased = try await crm.data(of: "customer.erased", ann)
            check(erased["customer"]["external_id"], is: "C-1")
            check([erased["profile"], erased["customer"]["name"]], is: [JSON.null, JSON.null])
            // The search index has passed the profiles' rows.
            let found = try await centre.create(["message": "The chandelier hums."])
            try await until("the case is found") {
                try await centre.ctl("search chandelier").text.contains(found)
            }
        }
    }

    @Test func anIntegrationGetsNoneOfItsOwnChanges() async throws {
        try await withCentre(shards: 1) { centre, node in
            let token = try await node.add("crm", .integration)
            let own = try await WebhookReceiver(node, "own", "--user crm")
            let all = try await WebhookReceiver(node, "all")
            let new: JSON = ["requester": ["email": "ann@kund.example"], "message": "It is dark."]
            let id = try await node.call("Cases/Create", new, as: token)["id"].text
            let changes: [JSON] = [
                ["reply": ["text": "Still dark.", "from_customer": true]],
                ["reply": ["text": "We have your order."]],
                ["add_tag": ["tag": "lamp"]],
            ]
            for change in changes { try await centre.execute(id, change, as: token) }
            let profile: JSON = ["customer": "ann@kund.example", "company": "Lamps"]
            try await node.call("Customers/Update", profile, as: token)
            try await centre.execute(id, ["note": ["text": "Mine."]])
            check(try await own.through("case.note_added", id).count, is: 1)
            let events = try await all.through("case.note_added", id).dropLast()
            check(
                events.map { $0["type"].text },
                is: [
                    "case.created", "case.customer_replied", "case.agent_replied", "case.updated",
                    "customer.updated",
                ]
            )
            check(Set(events.map { $0["data"]["actor"].text }), is: ["crm"])
        }
    }

    @Test func anIntegrationGetsTheSideEffectsOfItsCallsWithoutItsOwnMessages() async throws {
        try await withCentre(shards: 1) { centre, node in
            let token = try await node.add("crm", .integration)
            let own = try await WebhookReceiver(node, "own", "--user crm")
            let id = try await centre.create()
            let reply: JSON = ["reply": ["text": "From the app.", "from_customer": true]]
            try await centre.execute(id, ["request_info": ["text": "Which lamp?"]])
            try await centre.execute(id, reply, as: token)
            let reopened = try await own.data(of: "case.status_changed", id)
            check(reopened["previous"], is: ["status": "pending"])
            check(reopened["entries"].text, lacks: "From the app.")
            let macro: JSON = ["name": "VIP", "add_tags": ["vip"]]
            try await node.call("Directory/PutSavedReply", ["saved_reply": macro], as: centre.sam)
            try await centre.execute(id, ["macro": ["name": "VIP"]], as: token)
            check(try await own.data(of: "case.updated", id)["previous"], is: ["tags": []])
            try await centre.execute(id, ["close": ["notes": "Over."]])
            try await own.through("case.closed", id)
            let request = reply.merging(["case_id": .string(id)])
            let followUp = try await node.call("Cases/Execute", request, as: token)["id"].text
            let created = try await own.data(of: "case.created", followUp)
            check(created["entries"].text, lacks: "From the app.")
            try await until("the closed case has its link") {
                own.events.contains { $0["data"]["case"]["links"][0]["id"].text == followUp }
            }
        }
    }

    @Test func anErasureNamesTheCopiesThatTheReceiverHas() async throws {
        try await withCentre(shards: 1) { centre, node in
            let crm = try await WebhookReceiver(node, "crm", "--paused")
            try await node.call("Directory/PutTeam", ["team": ["name": "legal"]])
            try await node.add("law", .integration) { $0.teams = ["legal"] }
            let other = try await WebhookReceiver(node, "other", "--user law")
            let id = try await centre.create(["external_id": "T-1"])
            try await centre.execute(id, ["delete": [:]])
            try await node.call("Customers/Erase", ["customer": "ann@kund.example"], as: centre.sam)
            try await node.ctl("webhook set crm --no-paused")
            let digest = SHA256Digest(hashing: Array("mailto:ann@kund.example".utf8))
            let events = try await crm.through("customer.erased", "sha256:\(digest)")
            check(events.map { $0["data"]["external_id"] }, is: ["T-1", "T-1", .null])
            check(JSON.array(events).text, lacks: "ann@")
            check(try await other.data(of: "case.erased", id)["external_id"], is: .null)
            let listed = try await until("the deliveries are saved") { () -> JSON? in
                let latest = try await node.call("Webhooks/Deliveries", ["name": "crm"])["latest"]
                return latest.items.count == 3 ? latest : nil
            }
            check(listed.text, lacks: "sha256")
        }
    }

    /// Changes a customer's profile as Sam, and returns its ID.
    @discardableResult
    private func update(_ centre: Centre, _ customer: String, _ fields: JSON) async throws -> String
    {
        let request = fields.merging(["customer": .string(customer)])
        return try await centre.node.call("Customers/Update", request, as: centre.sam)["id"].text
    }
}
