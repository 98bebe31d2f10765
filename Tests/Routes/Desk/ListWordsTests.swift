import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// Lists say what their times and their emptiness mean, and their forms say what is wrong.
@Suite(.short) struct ListWordsTests {
    @Test func everyRowSaysWhatItsTimeIs() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            func row(_ id: String, in view: String) async throws -> String {
                try await eva.visit("/desk/\(view)")
                return try eva.find("#case-\(id) .due").text
            }
            let (first, second) = (office.cases[0], office.cases[1])
            node.advance(by: .seconds(5 * 3_600 + 60))
            check(try await row(first, in: "unassigned"), is: "waiting 5 h")
            try await eva.visit("/desk/unassigned/\(second)")
            eva.see("waiting 5 h", in: "#moves")
            try await eva.visit("/search?q=broadband")
            try await eva.wait(for: "created ", in: "#hits .when")
            let swedish = try await node.signIn("sam", language: "sv")
            try await swedish.visit("/desk/unassigned")
            swedish.see("väntat 5 tim", in: "#case-\(first) .due")

            try await node.ctl("case assign-to-me \(first)", as: office.eva)
            let park = CaseOperation.park(until: node.now + 2 * 86_400)
            try await office.eva.cases.execute(park, on: CaseID(checking: first))
            check(try await row(first, in: "mine").hasPrefix("parked until 20"))
            try await node.ctl("case reply \(second) Done", as: office.eva)
            check(try await row(second, in: "mine").hasPrefix("replied "))

            try await node.set("sla-targets", to: "first_response 4h")
            let new = try await office.mail("With a target")
            node.advance(by: .minutes(30))
            check(try await row(new, in: "unassigned"), is: "due in 3 h")
            eva.see(0, of: "#case-\(new) .due .soon")
            node.advance(by: .seconds(3 * 3_600))
            _ = try await row(new, in: "unassigned")
            eva.see("due in 30 min", in: "#case-\(new) .due .soon")
            node.advance(by: .seconds(4 * 3_600))
            check(try await row(new, in: "unassigned"), is: "overdue 3 h")
        }
    }

    @Test func anAgentWhoIsAwayReadsHowManyCasesWait() async throws {
        try await withOffice { office, node in
            try await node.admin.directory.put(Team.with { $0.name = "sales" })
            _ = try await node.add("sid") { $0.teams = ["sales"] }
            let sid = try await node.signIn("sid")
            sid.see("All answered", in: "main")

            let eva = try await node.signIn("eva")
            eva.see("4 cases are waiting", in: "main")
            eva.see(no: "All answered")
            let stream = try await eva.follow(["mine"])
            try await office.mail("One more")
            try await until("the new count") { stream.text.contains("5 cases are waiting") }
            try await eva.press("Go available", in: "main")
            eva.see(no: "Go available")
            check(try await office.eva.directory.me().available)
        }
    }

    @Test func aSupervisorsResolvedListHasTheAgentsCases() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Solved by Eva")
            try await node.ctl("case resolve \(id)", as: office.eva)
            let sam = try await node.signIn("sam")
            try await sam.click("Resolved", in: "#views")
            sam.see("closes 20", in: "#case-\(id) .due")
        }
    }

    @Test func aChatThatNobodyHasTakenStandsBeforeOlderEmail() async throws {
        try await withCentre { centre, node in
            _ = try await centre.email("No signal since noon.")
            node.advance(by: .seconds(60))
            let chat = try await node.beginChat("Where is my parcel?").id
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/unassigned")
            check(sam.all("#cases li[id]").first?["id"], is: "case-\(chat)")
        }
    }

    @Test func aCallsTitleTakesTheNameThatStaffGiveItsNumber() async throws {
        try await withCentre { centre, _ in
            let id = try await centre.ring()
            check(try await centre.show(id)["title"].text, is: "Call from +46701234567")
            let naming = CaseOperation.update(.with { $0.requesterName = "Ann Lind" })
            try await centre.sam.cases.execute(naming, on: CaseID(checking: id))
            check(try await centre.show(id)["title"].text, is: "Call from Ann Lind")
        }
    }

    @Test func theFormsOfAListKeepWhatWasTypedBesideTheError() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Eva's case")
            let sam = try await node.signIn("sam")
            try await sam.post("/relieve/eva", ["agent": "nobody", "reason": "Ill today"])
            sam.see(1, of: "details[open] #all-agent-error")
            check(try sam.find("#all-reason").value, is: "Ill today")

            try await sam.visit("/desk/all?assignee=nobody&tag=vip", status: 400)
            sam.see("There is none with this name.", in: "#filter-assignee-error")
            check(try sam.find("#filter-tag").value, is: "vip")

            let long = String(repeating: "x", count: 400)
            try await sam.post(
                "/bulk/tags",
                ["case.\(id)": "1", "step": "run", "key": "k", "add-tags": "vip, \(long)"]
            )
            sam.see("This is too long.", in: "#bulk-add-tags-error")
            check(try await office.shown(id)["tags"].items.isEmpty)

            try await sam.visit("/desk/all/\(id)")
            try await sam.submit(["time": "15:00", "reason": "Calls back"], in: "#do-park")
            sam.see("Choose a date", in: "#do-park-until-error")
            check(try sam.find("#do-park-reason").value, is: "Calls back")
        }
    }

    @Test func theChecklistTicksChatFormAndArticles() async throws {
        try await withOffice { office, node in
            let admin = try await node.signIn("admin")
            func done() async throws -> [String] {
                try await admin.visit("/welcome")
                return admin.texts(".steps .done h2").filter { !$0.contains("teammates") }
            }
            try await office.sam.intake.addSamples()
            check(try await done(), is: [])
            var widget = Widget.with { $0.name = "shop" }
            try await node.admin.directory.put(widget)
            check(try await done(), is: ["Offer a web form"])
            widget.sites = ["https://shop.example"]
            try await node.admin.directory.put(widget)
            var article = Article.with {
                ($0.slug, $0.title, $0.text) = ("hours", "Hours", "9 to 5")
            }
            article.public = true
            try await office.sam.articles.put(article)
            check(
                try await done(),
                is: [
                    "Add live chat to your site", "Offer a web form", "Publish your first article",
                ]
            )
        }
    }
}
