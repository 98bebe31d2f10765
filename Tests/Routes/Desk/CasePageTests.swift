import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct CasePageTests {
    @Test func factsAreChangedWhereTheyStand() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let id = try await office.open("Dark", in: eva)
            try await eva.press("High", in: "#edit-priority")
            eva.see("High", in: "#customer summary")
            try await eva.submit(["title": "No light in the hall"], in: "#edit-title")
            eva.see("No light in the hall", in: "#title")
            eva.see("No light in the hall", in: "#cases")
            try await eva.submit(["text": "hall"], in: "#edit-tags")
            eva.see(["hall"], in: "#customer .tag")
            try await eva.press("Remove the tag hall")
            eva.see(0, of: "#customer .tag")
            try await eva.submit(
                ["name": "Anna Berg", "address": "anna.kund.example"],
                in: "#edit-customer"
            )
            eva.see(
                "Enter a valid email address",
                in: ".value[open] .field:has([name=address]) [role=alert]"
            )
            try await eva.submit(["address": "anna@kund.example"], in: "#edit-customer")
            eva.see("Anna Berg", in: "#customer")
            eva.see("anna@kund.example", in: "#customer")
            check(
                try await office.shown(id).pick("title", "priority"),
                is: ["No light in the hall", "high"]
            )
        }
    }

    @Test func customFieldsAreDefinedCheckedAndChanged() async throws {
        try await withOffice { office, node in
            try await node.ctl("agent set sam --admin")
            let sam = try await node.signIn("sam")
            try await sam.visit("/settings/fields/new")
            try await sam.submit(["name": "Status", "kind": "choice"])
            sam.see("This field is required.", in: "#field-choices-error")
            try await sam.submit(["choices": "Sent\n\nReturned, unopened\nSent"])
            try await sam.visit("/settings/fields/new")
            try await sam.submit(["name": "Refund (€)", "kind": "number"])
            try await node.ctl("field add due --kind date --display-name 'Delivery date'")
            let fields = try await node.ctl("field list")
            check(fields.texts("name"), is: ["status-2", "refund", "due"])
            check(fields.texts("kind"), is: ["choice", "number", "date"])
            check(fields.texts("choices"), is: [#"["Sent","Returned, unopened"]"#, "[]", "[]"])

            try await sam.visit("/new")
            try await sam.press(
                "Create case",
                [
                    "name": "Kim Ek", "title": "A sofa", "text": "She called.",
                    "field.refund": "much", "field.due": "2030-01-31",
                ]
            )
            sam.see("Enter a number", in: "[id='field-field.refund-error']")
            try await sam.press("Create case", ["field.refund": "1 250,50"])
            sam.see("1250.50", in: "#about")
            let id = sam.caseID
            try await sam.submit(
                ["value": "Returned, unopened"],
                in: "[title='Change “Status”'] + form"
            )
            sam.see("Status changed to Returned, unopened by Sam Holm", in: "#log")
            try await sam.submit(["value": ""], in: "#edit-field-due")
            sam.see("Delivery date removed by Sam Holm", in: "#log")
            try await sam.submit(["value": "1,250"], in: "#edit-field-refund")
            sam.see("Enter a number", in: "#edit-field-refund")
            check(try sam.field("value", in: "#edit-field-refund").value, is: "1,250")

            try await node.ctl(
                "case update \(id) --field due=tomorrow",
                as: office.sam,
                refuses: "due: takes a day"
            )
            try await until("the case is found by its fields") {
                try await node.ctl(
                    "search",
                    #"refund:1250.50 status-2:"returned, unopened""#,
                    as: office.sam
                ).text.contains(id)
            }
            check(try await node.ctl("search status-2:sent", as: office.sam).text, lacks: id)
            try await node.ctl("field remove refund")
            try await node.ctl(
                "case update \(id) --field 'crm=any text'",
                as: office.sam,
                refuses: "there is no custom field"
            )
            check(
                try await office.shown(id)["fields"],
                is: ["refund": "1250.50", "status-2": "Returned, unopened"]
            )
            try await sam.visit("/settings/audit")
            sam.see("removed the custom field Refund (€)", in: "main")
            try await sam.press("Restore")
            check(sam.address, is: "/settings/audit?restored=yes")
            check(try await node.ctl("field list").texts("name"), is: fields.texts("name"))
        }
    }

    @Test func linesAreShownByTheirSpeakers() async throws {
        try await withOffice { office, node in
            let (chat, call) = try await chatAndCall(office)
            let (eva, lines) = (try await node.signIn("eva"), "#log .entry:not(.event)")
            try await eva.visit("/desk/mine/\(chat)")
            eva.see(
                ["Assistant", "Priya Nair", "Assistant", "Erik", "Priya Nair", "Erik"],
                in: "\(lines) b"
            )
            check(
                eva.all(lines).map { $0.closest(".us") != nil },
                is: [true, false, true, true, false, true]
            )
            eva.see(1, of: "#case-\(chat) [aria-label=Chat]")
            eva.see(1, of: "#moves [aria-label*=Chat]")
            try await eva.visit("/desk/mine/\(call)")
            let summary = "#log .entry:has-text(did not come)"
            check(try eva.find(summary)["class"], is: "entry us")
            eva.see(no: "Brf Eken", in: "\(summary) b")
            eva.see(no: "Brf Eken", in: "#case-\(call) p")
        }
    }

    @Test func pagesShowNoInternalNotation() async throws {
        try await withOffice { office, node in
            // Address schemes, field names, changes such as `a → b`, and the API's names of roles.
            let notation =
                /(?:channel|mailto|tel|visitor|unverified):|\((?:visitor|agent|bot)\)|→|ai-agent|user|[a-z]_[a-z]/
            let ((chat, call), email) = try await (chatAndCall(office), office.open("Dark"))
            try await node.ctl("saved-reply set Thanks --text 'Thank you, {customer}!'")
            let (eva, sam, admin) = try await (
                node.signIn("eva"), node.signIn("sam"), node.signIn("admin")
            )
            var visits = [
                (eva, "/new"), (sam, "/desk/unassigned"), (sam, "/dashboard"),
                (admin, "/settings/people"),
            ]
            visits += [email, chat, call].map { (eva, "/desk/mine/\($0)") }
            for (language, people) in [("en", "People"), ("sv", "Personer")] {
                for (session, path) in visits {
                    session.language = language
                    try await session.visit(path)
                    let found = session.all("body *").map(\.ownText).filter {
                        $0.contains(notation)
                    }
                    check(found.isEmpty, "\(path), \(language): \(found)")
                }
                admin.see(people, in: "main")
            }
            try await admin.visit("/settings/queues/new")
            try await admin.submit(["name": "Support"])
            admin.see(["Namnet är upptaget."], in: "main [role=alert]:not([hidden])")
        }
    }

    @Test func aReviewerFindsNoButtonThatEndsInARefusal() async throws {
        try await withOffice { office, node in
            try await node.add("rita", .reviewer) { $0.teams = ["support"] }
            let (rita, id) = try await (node.signIn("rita"), office.open("Dark"))
            for path in ["/desk/unassigned/\(id)", "/dashboard"] {
                try await rita.visit(path)
                rita.see(
                    0,
                    of: "form[method=post]:not([action='/signout'], #do-review), a[href^='/new']"
                )
            }
        }
    }

    /// A browser needs quadratic time for this text as one block.
    @Test func aLongTextOfMixedDirectionsIsSplitIntoBlocks() async throws {
        try await withNode(largeLog: true) { node in
            try await node.add("sam", .supervisor)
            let text = String(repeating: "a א ", count: 20_000)
            let made = try await node.receive(
                email:
                    "From: ann@example.net\nContent-Type: text/html; charset=utf-8\n\n<b>\(text)\n"
            )
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/mine/\(require(made.id))")
            sam.see(13, of: "p.text .block")
        }
    }

    /// A decoder that is quadratic in any of these does not answer within the time limit.
    @Test(.timeLimit(.minutes(2))) func hostileFormsAreDecoded() async throws {
        try await withNode { node in
            try await node.add("sam", .supervisor)
            let sam = try await node.signIn("sam")
            for part in ["\u{301}\u{316}", "\u{1F1F8}"] {
                let text = "a" + String(repeating: part, count: 200_000)
                check(
                    try await sam.request(.post, "/heartbeat", body: Array("text=\(text)".utf8)),
                    is: 204
                )
                check(
                    try await sam.request(.post, "/heartbeat", body: Array("\(text)=1".utf8)),
                    is: 400
                )
            }
            let many = (0..<3_000).flatMap { "f\($0)=1&".utf8 }
            check(try await sam.request(.post, "/heartbeat", body: many), is: 400)
        }
    }

    /// A chat and a call from the samples, which Eva takes.
    private func chatAndCall(_ office: Office) async throws -> (String, String) {
        let (node, exchange) = (office.node, try await office.node.add("exchange", .intake))
        func take(_ kind: String, _ file: String) async throws -> String {
            let path = Checkout.path("Deploy/Samples/\(file).json")
            let id = try await node.ctl("intake \(kind) --queue support", path, as: exchange)[0][
                "id"
            ].text
            try await node.ctl("case assign-to-me \(id)", as: office.eva)
            return id
        }
        return try await (
            take("chat", "11-chat-move-house"), take("call", "13-call-technician-appointment")
        )
    }
}
