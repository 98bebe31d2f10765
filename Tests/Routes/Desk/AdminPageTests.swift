import CaseClient
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct AdminPageTests {
    @Test func anAdminConnectsACRMWithATokenAWebhookAndALink() async throws {
        try await withNode { node in
            try await node.add("mia", .supervisor) { ($0.admin, $0.displayName) = (true, "Mia Ek") }
            let (mia, receiver) = try await (node.signIn("mia"), WebhookReceiver())
            try await mia.visit("/settings/api-tokens")
            try await mia.submit(["name": "Shop CRM"])
            let crm = node.client(try mia.find("#secret").value)
            let me = try await node.call("Directory/Me", [:], as: crm)
            check(me.pick("name", "role"), is: ["shop-crm", "integration"])

            try await mia.click("Webhooks")
            try await mia.click("Add webhook")
            try await mia.submit(["name": "Shop CRM", "url": receiver.url])
            mia.see("not a public address", in: "#field-url-error")
            try await node.set("private-webhooks", to: "on")
            try await mia.submit()
            try await mia.press("Show secret")
            let secret = try mia.find("#secret").value
            receiver.state.withLock { $0.secret = secret }
            try await mia.press("Send a test")
            mia.see("The test arrived", in: "main [role=status]")
            receiver.answer { $0["type"] == "case.created" ? 500 : 200 }
            let id = try await node.ctl(
                "case create Dark --requester-email ann+1@kund.example",
                as: crm
            )[0]["id"].text
            try await node.ctl(
                "case note \(id) --text 'It waits behind the failing event.'",
                as: crm
            )

            try await mia.click("CRM link")
            try await mia.submit(["crm-link": "https://crm.example.com/find?q={email}"])
            for path in ["/desk/mine/\(id)", "/customers/\(id)"] {
                try await mia.visit(path)
                check(
                    try mia.named("Open in CRM", "a")["href"],
                    is: "https://crm.example.com/find?q=ann%2B1%40kund.example"
                )
            }

            try await until("the alert's metric") {
                try await node.metrics().contains("casecluster_webhooks_failing 1")
            }
            try await mia.wait(for: "The webhook Shop CRM is failing", in: "#problems")
            try await mia.click("Fix this")
            mia.see("HTTP 500", in: "[aria-label='Failing events']")
            check(receiver.events.count, is: 1)
            try await mia.press("Skip this event")
            try await receiver.through("case.note_added", id)
            try await mia.click("Audit log")
            mia.see("Mia Ek skipped an event of the webhook Shop CRM.", in: "main")
            try await until("the banner goes") { () -> Bool in
                try await mia.reload()
                return mia.texts("#problems") == [""]
            }

            try await mia.click("API tokens")
            try await mia.press("Revoke token", in: "tbody")
            check(try await node.send("Directory/Me", Array("{}".utf8), as: crm).status, is: 401)
        }
    }

    @Test func anAdminStartsABackupAndTestsARestore() async throws {
        try await withNode { node in
            let admin = try await node.signIn("admin")
            try await admin.click("Backup")
            admin.see("There is no backup", in: "main")
            let key = try admin.field("encryption-key").value
            try await admin.submit(["location": node.directory.path + "/backup"])
            admin.see("Tick the box", in: "#field-kept-error")
            check(try admin.field("encryption-key").value, is: key)
            try await admin.submit(["kept": "on"])
            admin.see("No test restore has passed yet", in: "main")
            check(try await node.ctl("backup status")[0]["encrypted"], is: true)
            try await admin.wait(for: "You can restore", in: "main")
            try await admin.press("Test a restore now")
            try await admin.wait(for: "Last passed:", in: "main")
        }
    }
}
