import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// The page on which people change their own name, signature and language.
@Suite(.short) struct PreferencesTests {
    @Test func anAgentChangesNameSignatureAndLanguageWithoutAnAdmin() async throws {
        try await withOffice { office, node in
            try await node.ctl("agent set eva --email eva@staff.example")
            try await node.set("signature", to: "The whole team")
            try await node.set("public-url", to: "https://help.example.com")
            let outbox = try await office.openOutbox()
            let eva = try await node.signIn("eva")
            try await eva.click("Profile and notifications", in: "#me")
            try await eva.submit([
                "name": "Eva Ek", "signature": "Warmly, {agent}", "language": "sv",
            ])
            eva.see("Sparat", in: "main [role=status]")
            eva.see("Eva Ek", in: "#me")

            // The language is the person's, in every browser.
            let other = try await node.signIn("eva", language: "en")
            check(try other.find("html")["lang"], is: "sv")

            let id = try await office.open("Slow line")
            try await node.ctl("case reply \(id) Fixed", as: office.eva)
            let reply = try await outbox.email { $0.text.contains("Fixed") }
            check(reply.text, has: "Warmly, Eva Ek")
            check(reply.text, lacks: "The whole team")
            check(try await office.sam.cases.previewEmail().text, has: "The whole team")

            let stranger = Session(node, language: "en")
            try await stranger.post("/signin/email", ["email": "eva@staff.example"])
            let link = try await outbox.email { $0.recipient == "eva@staff.example" }
            check(link.html, has: #"lang="sv""#)

            // An admin's change of something else keeps them.
            try await node.ctl("agent set eva --case-limit 7")
            let me = try await office.eva.directory.me()
            check([me.signature, me.language], is: ["Warmly, {agent}", "sv"])

            try await node.ctl("agent preferences --signature Bye", as: office.eva)
            let admin = try await node.signIn("admin")
            try await admin.visit("/settings/audit")
            // Otherwise an agent could push all other entries out of the log.
            admin.see(no: "Eva Ek changed", in: "main")

            try await eva.visit("/profile")
            try await eva.press("Spara", ["email": "on"], in: "#email-switch")
            check(try await office.eva.directory.me().emailNotifications)
            try await eva.submit(["language": ""])
            check(try eva.find("html")["lang"], is: "en")
        }
    }

    @Test func aNameCannotPassForSomebodyElses() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let refused = [
                ("sam  HOLM.", "A teammate has this name"),
                ("\u{FF33}am Holm", "A teammate has this name"),
                ("S\u{430}m Holm", "in one alphabet"),
                ("AI-agent", "A teammate has this name"),
                ("[Sam](https://evil.example)", "without symbols"),
                ("Sam <sam@example.com>", "without symbols"),
                ("Eva \u{202E}mloH", "without symbols"), ("", "required"),
                (String(repeating: "x", count: 300), "too long"),
            ]
            for (name, words) in refused {
                try await eva.visit("/profile")
                try await eva.submit(["name": name, "signature": "Kept"])
                eva.see(words, in: "#field-name-error")
                check(try eva.field("name").value, is: name)
                check(try eva.field("signature").value, is: "Kept")
            }
            // The form gives no way to anything else.
            try await eva.post("/profile", ["name": "Éva O'Lind", "role": "admin", "admin": "on"])
            let me = try await office.eva.directory.me()
            check(me.displayName == "Éva O'Lind" && me.role == .agent && !me.admin)
            check(me.signature, is: "")

            let ann = try await node.add("ann", .requester)
            let body = Array(#"{"display_name": "Support"}"#.utf8)
            check(try await node.send("Directory/SetPreferences", body, as: ann).status, is: 403)
        }
    }
}
