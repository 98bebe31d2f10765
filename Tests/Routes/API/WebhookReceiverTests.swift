import CaseClient
import HTTPTypes
import TestSupport
import TestTraits
import Testing

/// Receivers that refuse an event, want a header, or get a new secret.
@Suite(.short) struct WebhookReceiverTests {
    @Test func aRefusedEventIsSetAsideUntilAnAdminResendsIt() async throws {
        try await withCentre(shards: 1) { centre, node in
            try await node.add("mia", .supervisor) { $0.admin = true }
            let crm = try await WebhookReceiver(node, "crm", "--paused")
            crm.answer { $0["data"]["entries"].text.contains("indigestible") ? 422 : 200 }
            let ann = try await centre.create(["message": "indigestible"])
            try await centre.execute(ann, ["note": ["text": "Later."]])
            let ben = try await centre.create()
            try await centre.execute(ben, ["add_tag": ["tag": "last"]])
            try await node.ctl("webhook set crm --no-paused")
            let events = try await crm.through("case.updated", ben)
            check(events.map { $0["data"]["case_id"].text }, is: [ben, ann, ben])
            let listed = try await until("the event is listed") {
                try await node.admin.webhooks.deliveries(of: "crm").setAside.first
            }
            #expect(listed.caseID == ann && listed.refusals == 3)
            try await node.ctl("webhook resend crm \(listed.eventID)", refuses: "HTTP 422")

            let mia = try await node.signIn("mia")
            try await mia.visit("/settings/webhooks?name=crm")
            try await mia.wait(for: "The webhook crm has refused events", in: "#problems")
            mia.see("Attempt 4 failed", in: "[aria-label='Events set aside']")
            crm.answer { _ in 200 }
            try await mia.press("Resend")
            mia.see("The event arrived.", in: "main [role=status]")
            check(crm.events.last?["id"].text, is: listed.eventID)
            check(try await node.admin.webhooks.deliveries(of: "crm").setAside.count, is: 0)
            try await node.ctl("webhook resend crm \(listed.eventID)", refuses: "set-aside event")
        }
    }

    @Test func aHeadersValueIsSentButNeverShownOrTakenToAnotherHost() async throws {
        try await withCentre(shards: 1) { _, node in
            let (crm, other) = try await (WebhookReceiver(node, "crm"), WebhookReceiver())
            func put(_ fields: JSON) async throws -> JSON {
                let usual: JSON = [
                    "name": "crm", "url": .string(crm.url), "header_name": "Authorization",
                ]
                let request: JSON = ["webhook": usual.merging(fields)]
                return try await node.send("Webhooks/Put", request.bytes, as: node.admin).json
            }
            func sent() async throws -> String? {
                try await node.ctl("webhook test crm")
                return crm.state.value.headers[.authorization]
            }
            let value: JSON = ["header_value": "Bearer open-sesame"]
            let saved = try await put(value)
            check(try await put(value), is: saved)
            check(try await put(["url": .string(crm.url + "/v2")])["field"], is: .null)
            let faults: [(JSON, String)] = [
                (["url": .string(other.url)], "header_value"),
                (["header_name": "X-Key"], "header_value"),
                (["header_value": "a\r\nHost: b"], "header_value"),
                (value.merging(["header_name": "Webhook-Signature"]), "header_name"),
                (value.merging(["header_name": "A: b"]), "header_name"),
                (value.merging(["header_name": .null]), "header_name"),
            ]
            for (fields, field) in faults {
                check(try await put(fields)["field"].text, is: "webhook.\(field)")
            }
            check(try await sent(), is: "Bearer open-sesame")
            for call in ["Webhooks/List", "Directory/ListAuditLog"] {
                let text = try await node.call(call).text
                check(text, has: "Authorization")
                check(text, lacks: "sesame")
            }
            let said = try await node.ctl(
                "webhook set crm --header-value-file -",
                input: "sesame\n"
            )
            check(said.text, lacks: "sesame")
            check(try await sent(), is: "sesame")
            try await node.ctl("webhook set crm --header-name", "")
            #expect(try await sent() == nil)
        }
    }

    @Test func aReplacedSecretSignsForOneMoreDay() async throws {
        try await withCentre(shards: 1) { _, node in
            let crm = try await WebhookReceiver(node, "crm")
            let old = crm.state.value.secret
            let new = try await node.admin.webhooks.secret(of: "crm", renew: true)
            func accepted() async throws -> [Bool] {
                var results: [Bool] = []
                for secret in [old, new] {
                    crm.state.withLock { $0.secret = secret }
                    results.append(try await node.admin.webhooks.test("crm").status == 200)
                }
                return results
            }
            try await node.ctl("webhook set crm --event case.created")
            node.advance(by: .seconds(23 * 3_600))
            check(try await accepted(), is: [true, true])
            node.advance(by: .seconds(2 * 3_600))
            check(try await accepted(), is: [false, true])
        }
    }
}
