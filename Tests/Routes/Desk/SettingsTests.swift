import CaseClient
import HTTPTypes
import Hummingbird
import NIOCore
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct SettingsTests {
    @Test func aRefusedFormKeepsItsValuesAndSavesNothing() async throws {
        try await withNode { node in
            let mia = try await openSettings(node)
            check(try mia.field("public-url").value, is: node.address)
            try await mia.submit([
                "company-name": "Tallvik Fibre", "time-zone": "Europe/Stockholm",
                "public-url": "tallvik.example/help",
            ])
            mia.see("without a path", in: "#field-public-url-error")
            check(try mia.field("company-name").value, is: "Tallvik Fibre")
            check(try await entry("settings", "company-name", node)["value"], is: "")
            try await mia.submit(["public-url": node.address, "reopen-window": "3"])
            mia.see("Saved", in: "main [role=status]")
            check(try await entry("settings", "company-name", node)["value"], is: "Tallvik Fibre")
            check(try await entry("settings", "time-zone", node)["value"], is: "Europe/Stockholm")
            check(try await entry("settings", "reopen-window", node)["value"], is: "3d")
        }
    }

    @Test func aQueueGetsHoursAndTargetsAndKeepsAnotherAdminsChange() async throws {
        try await withNode { node in
            try await node.set("time-zone", to: "Europe/Stockholm")
            let mia = try await openSettings(node)
            try await mia.go("Queues", "Add queue")
            try await mia.submit(["name": "Kundtjänst Syd", "addresses": "syd@example.com"])
            try await mia.go("Kundtjänst Syd", "Business hours")
            try await mia.submit([
                "business-hours": "weekly", "business-hours.sat": "on",
                "business-hours.sat.0.to": "07:00",
                "holidays.0": "2030-12-25", "business-hours.source": "own",
                "holidays.source": "own",
            ])
            mia.see("after the start", in: "[role=group][aria-label=Saturday] [role=alert]")
            try await mia.submit(["business-hours.sat.0.to": "00:00"])
            try await mia.visit("/settings/slas?queue=kundtjanst-syd&back=/settings/teams")
            try await mia.submit([
                "sla-targets.all.resolution": "48", "sla-targets.urgent.first_response": "30",
                "sla-targets.urgent.first_response.unit": "m", "sla-targets.source": "own",
            ])
            check(mia.address, is: "/settings/teams")
            var queue = try await entry("queue", "kundtjanst-syd", node)
            check(queue["business_hours"], is: "mon-fri 08:00-17:00, sat 08:00-24:00")
            check(queue["holidays"], is: ["2030-12-25"])
            check(
                queue["sla_targets"],
                is: [
                    ["metric": "resolution", "priority": .null, "within": "2d"],
                    ["metric": "first_response", "priority": "urgent", "within": "30m"],
                ]
            )
            check(queue.pick("addresses", "ai_agent"), is: [["mailto:syd@example.com"], false])
            try await mia.go("Queues", "Kundtjänst Syd")
            try await mia.submit(["ai-agent": "on"])

            try await mia.go("Queues", "Kundtjänst Syd")
            try await node.ctl(
                "queue set kundtjanst-syd --signature 'From casectl' --accept-timeout 45s"
            )
            try await mia.submit(["signature": "From Mia"])
            mia.see("changed this to “From casectl”", in: "#field-signature-error")
            try await mia.submit()
            queue = try await entry("queue", "kundtjanst-syd", node)
            check(queue.pick("signature", "accept_timeout"), is: ["From Mia", "45s"])
            check(queue.pick("holidays", "ai_agent"), is: [["2030-12-25"], true])
            try await mia.go("Audit log")
            mia.see("Mia Ek changed the signature of the queue Kundtjänst Syd.", in: "main")
        }
    }

    @Test func aTeammateIsInvitedRemovedAndRestored() async throws {
        try await withNode { node in
            try await node.ctl("queue set default --address syd@example.com")
            let (mia, nils) = (try await openSettings(node), Session(node))
            try await mia.go("People", "Invite teammate")
            try await mia.submit([
                "name": "Nils Wik", "email": "syd@example.com", "role": "supervisor",
            ])
            mia.see("become cases", in: "#field-email-error")
            try await mia.submit(["email": "nils@example.com"])
            try await nils.open(link: mia.find("#invitation-link").value)
            try await nils.visit("/settings/people", status: 403)

            try await mia.go("People", "Nils Wik")
            try await mia.submit([
                "maximum": "5", "skills": "billing systems, fibre",
                "phones": "201\n+46 8 465 004 01",
            ])
            try await mia.go("Nils Wik")
            try await mia.press("Revoke")
            try await nils.visit("/settings")
            check(nils.path, is: "/signin")
            try await mia.press("Remove Nils Wik")
            mia.see("“Nils Wik” was removed.", in: "main [role=status]")
            try await mia.go("Audit log")
            try await mia.press("Restore")
            let restored = try await entry("agent", "nils", node)
            check(restored.pick("case_limit", "teams"), is: [5, ["default"]])
            check(restored["skills"], is: ["billing-systems", "fibre"])
            check(restored["phones"], is: ["+46846500401", "201"])

            try await mia.go("Integrations", "Add integration")
            try await mia.submit(["name": "Triage bot", "role": "ai-agent"])
            let bot = node.client(try mia.find("#secret").value)
            check(try await node.ctl("whoami", as: bot)[0]["name"], is: "triage-bot")
            try await mia.go("Teams", "default")
            try await mia.press("Remove team")
            mia.see("belongs to this team", in: "main [role=alert]")
        }
    }

    @Test func aSupervisorRenamesRemovesAndRestoresASavedReply() async throws {
        try await withNode { node in
            try await node.add("nils", .supervisor)
            let nils = try await node.signIn("nils")
            try await nils.visit("/settings")
            try await nils.go("Saved replies and macros", "Add saved reply")
            try await nils.submit(["name": "Restart / router?", "text": "Hello {customer}!"])
            try await nils.go("Restart / router?")
            try await nils.submit(["name": "Restart"])
            try await nils.go("Restart")
            try await nils.press("Remove saved reply")
            check(try await node.ctl("saved-reply list"), is: [])
            try await nils.press("Restore")
            let replies = try await node.ctl("saved-reply list").items
            check(replies.map { $0.pick("name", "text") }, is: [["Restart", "Hello {customer}!"]])
        }
    }

    @Test func aModelIsSavedAndTestedAndItsKeyIsNeverShown() async throws {
        let (key, requests) = ("sk-a-very-secret-key", Locked<[[String]]>([]))
        let model = try await TestServer { request, body in
            let (sent, name) = (request.headers[.authorization], try JSON(parsing: body)["model"])
            requests.withLock { $0.append([sent ?? "no key", name.text]) }
            guard sent != nil else { return Response(status: .unauthorized) }
            let answer = #"{"choices": [{"message": {"role": "assistant", "content": "Hello"}}]}"#
            return Response(status: .ok, body: .init(byteBuffer: ByteBuffer(string: answer)))
        }
        defer { withExtendedLifetime(model) {} }
        try await withNode { node in
            let mia = try await openSettings(node)
            try await mia.visit("/settings/models")
            try await mia.submit(["model-url": "\(model.url)/v1?key=1", "model-key": key])
            mia.see("without a user name or a query", in: "#field-model-url-error")
            try await mia.submit(["model-url": "\(model.url)/v1", "model-key": key])
            try await mia.submit(["model-name": "small"])
            check(try mia.field("model-key")["placeholder"], is: "A key is saved")
            try await mia.press("Test the saved models")
            mia.see("The language model answered", in: "main")
            check(requests.value.last, is: ["Bearer \(key)", "small"])
            check(mia.html, lacks: key)
            try await mia.submit(["model-key.remove": "on"])
            try await mia.press("Test the saved models")
            mia.see("check the API key", in: "main")
            check(requests.value.last, is: ["no key", "small"])
        }
    }

    private func openSettings(_ node: TestNode) async throws -> Session {
        try await node.ctl("agent add mia --role supervisor --admin --display-name 'Mia Ek'")
        let mia = try await node.signIn("mia")
        try await mia.click("Settings", in: "#nav")
        try await mia.go("General")
        return mia
    }

    private func entry(_ kind: String, _ name: JSON, _ node: TestNode) async throws -> JSON {
        try await node.ctl("\(kind) list").having("name", name)[0]
    }
}

extension Session {
    /// Follows links of the settings. A link in the page goes before the menu's with the same words.
    fileprivate func go(_ links: String..., at: SourceLocation = #_sourceLocation) async throws {
        for words in links {
            let link = all(".settings a").last { $0.labels.contains(words) }
            try await visit(
                require(link?["href"], "no link “\(words)” at \(address)", at: at),
                at: at
            )
        }
    }
}
