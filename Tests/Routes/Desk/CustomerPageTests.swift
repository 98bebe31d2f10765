import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct CustomerPageTests {
    @Test func automaticEmailsAreNotShownOnTheCasesPage() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.set("send-acknowledgement", to: "on")
            try await node.set("remind-after", to: "1d")
            let id = try await office.open("Dark hall")
            try await outbox.email { $0.text.contains("to add something, reply to this email") }
            try await node.ctl("case request-info \(id) 'Which lamp?'", as: office.eva)
            try await outbox.email { $0.text.contains("Which lamp?") }
            try await until("the question is delivered") { () -> Bool in
                try await office.shown(id)["next_timer_at"] != .null
            }
            node.advance(by: .hours(25))
            let reminder = try await outbox.email { $0.text.contains("Just reply to this email") }
            let kim = Session(node)
            try await kim.open(link: reminder.text.match(#"http\S+/case#\S+"#))
            kim.see("Which lamp?", in: "#log")
            kim.see(2, of: "#log > li")
            kim.see(no: "reply to this email", in: "main")
        }
    }

    /// Mail scanners open links and run their scripts, so a choice in an email leads to a button.
    @Test func aLinkOpensItsCaseAtOnceAndChangesNothingUntilAButtonIsPressed() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            let kim = Session(node)
            var link = ""
            for (answer, status) in [("fails", "open"), ("works", "closed")] {
                try await node.ctl(
                    "case resolve \(id) --note bulb --text 'See if it \(answer).'",
                    as: office.eva
                )
                let email = try await outbox.email { $0.text.contains("See if it \(answer).") }
                try await until("the delivery is recorded") {
                    try await office.shown(id)["next_timer_at"] != .null
                }
                let before = try await office.shown(id)["version"]
                let links = email.text.split(separator: "\n").filter { $0.contains("#ccl_") }
                check(links.count, is: 8)
                for found in links {
                    let scanner = Session(node)
                    check(try await scanner.request(.head, String(found)), is: 200)
                    try await scanner.open(link: String(found))
                    let isChoice = !found.contains("/case#")
                    scanner.see("See if it \(answer).", in: isChoice ? "#log" : "#solution")
                    if isChoice { scanner.see(1, of: "main button") }
                    check(scanner.address + scanner.html, lacks: "ccl_")
                    check(scanner.header("Cache-Control"), is: "no-store")
                }
                check(try await office.shown(id)["version"], is: before)
                link = try email.text.match(#"http\S+/case/\#(answer)#\S+"#)
                try await kim.open(link: link)
                try await kim.submit(["text": "Thank you: it \(answer)"], in: "#answer form")
                check(kim.path, is: "/my/\(id)")
                check(try await office.shown(id)["status"].text, is: status)
                kim.see("Thank you: it \(answer)", in: "#log")
            }
            kim.see("How did we do?", in: "#answer")

            try await kim.open(link: link.replacing("/works#", with: "/fails#"))
            kim.see("This case is closed.", in: "#answer")
            // Words that come too late can still be copied.
            try await kim.post("/my/\(id)/reject-solution", ["key": "late", "text": "Dark again"])
            kim.see("Your text was not sent", in: "[role=alert]")
            check(try kim.find("#kept textarea").value, is: "Dark again")
            try await kim.open(link: "/case#ccl_" + String(repeating: "x", count: 90))
            kim.see("This link does not work any more.", in: "[role=alert]")

            // A case that was closed with a comment stays in its assignee's list until it is read.
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(id)")
            eva.see(1, of: ".group:has-text(Closed with a comment) + #case-\(id)")
            try await eva.press("Mark as read")
            eva.see(0, of: "#case-\(id)")

            let live = try await node.ctl(
                "case create --text 'We called.' --send --requester-email kim@kund.example",
                as: office.sam
            )[0]["id"].text
            try await kim.open(
                link: outbox.email { $0.text.contains("We called.") }.text.match(
                    #"http\S+/case#\S+"#
                )
            )
            try await kim.press("Yes, close it")
            check(try await office.shown(live)["status"], is: "closed")
        }
    }

    @Test func aLinkOpensOneCaseAndSignsNobodyInOrOut() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            var links: [(id: String, link: String)] = []
            for subject in ["Dark hall", "Dark attic"] {
                let id = try await office.open(subject)
                try await node.ctl(
                    "case reply \(id) --text 'About the \(subject)'",
                    as: office.eva
                )
                let email = try await outbox.email { $0.text.contains("About the \(subject)") }
                links.append((id, try email.text.match(#"http\S+/case#\S+"#)))
            }
            let (hall, attic) = (links[0], links[1])
            let browser = try await node.signIn("eva")
            try await browser.open(link: hall.link)
            browser.see("Via the link sent to kim@kund.example", in: "main > footer")
            try await browser.visit("/my/\(attic.id)")
            check(browser.path, is: "/desk/mine")

            // Each case keeps its own link, and its forms and files don't use the agent's session.
            try await browser.open(link: attic.link)
            try await browser.visit("/my/\(hall.id)")
            try await browser.press("Send", ["Write to us": "A photo"], files: ["a.txt": [65]])
            browser.see("A photo", in: "#log .me")
            try await browser.click("a.txt")
            check(browser.html, is: "A")

            try await browser.visit("/my/\(hall.id)")
            try await browser.press("Sign out")
            for (id, path) in [(hall.id, "/desk/mine"), (attic.id, "/my/\(attic.id)")] {
                try await browser.visit("/my/\(id)")
                check(browser.path, is: path)
            }

            // A sign-in link needs its button, also at the address of a case's link.
            let (stranger, signIn) = (Session(node), try await node.link(for: "sam"))
            try await stranger.open(link: signIn.replacing("/signin#", with: "/case#"))
            check(stranger.status == 401 && stranger.cookies.isEmpty)
            try await stranger.open(link: signIn)
            check(stranger.path, is: "/desk/mine")
        }
    }

    @Test func anUnhappyCustomerRatesInTwoClicksAndCanStillReject() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            func resolve(_ words: String, choosing word: String) async throws -> String {
                try await node.ctl("case resolve \(id) --text", words, as: office.eva)
                let email = try await outbox.email { $0.text.contains(words) }
                let link = try email.text.match("\n\(word):\n(\\S+)")
                check(email.html, has: #"href="\#(link)""#)
                return link
            }
            let (kim, bad) = (Session(node), try await resolve("Try the switch.", choosing: "Bad"))
            let eva = try await node.signIn("eva")
            let stream = try await eva.follow(["mine"])
            try await kim.open(link: bad)
            check(try kim.find("[name=rating][checked]").value, is: "2")
            check(try await office.shown(id)["satisfaction_rating"], is: .null)
            try await kim.press("Send rating", ["text": "Slow"])
            try await kim.click("Change your rating")
            try await kim.press("Send rating", ["rating": "1"])
            check(
                try await office.shown(id).pick("status", "satisfaction_rating"),
                is: ["resolved", ["rating": 1, "text": "Slow"]]
            )
            kim.see(["No, I still need help", "Yes, this solved it"], in: ".pairs button")
            try await until("the assignee is told") { stream.text.contains("<b>Bad rating</b>") }
            try await eva.visit("/desk/resolved")
            eva.see("Bad rating", in: "#case-\(id)")
            try await kim.press("No, I still need help")
            kim.see("Your case is open again", in: "#answer")
            try await kim.open(link: bad.replacing("/case/", with: "/sv/case/"))
            kim.see("Ditt ärende är öppet igen", in: "#answer")
            try await kim.open(link: bad.replacing("/case/", with: "/en/case/"))
            kim.see("You can rate it once it is resolved.", in: "#answer")

            try await kim.open(link: resolve("A new bulb.", choosing: "Very good"))
            try await kim.press("Send rating")
            check(try await office.shown(id)["satisfaction_rating"]["rating"], is: 5)
            check(try await office.shown(id)["status"], is: "resolved")
        }
    }

    @Test func aMergedCaseLeadsToTheCustomersOwnCaseThatGoesOn() async throws {
        try await withOffice { office, node in
            try await node.add("kim", .requester) { $0.emails = ["kim@kund.example"] }
            let outbox = try await office.openOutbox()
            let (first, second) = try await (office.mail("Dark hall"), office.mail("Still dark"))
            try await node.ctl("case reply \(second) --text Coming", as: office.sam)
            let email = try await outbox.email { $0.text.contains("Coming") }
            try await node.ctl("case merge \(second) --into \(first)", as: office.sam)
            let reader = Session(node)
            try await reader.open(link: email.text.match(#"\S+/case#ccl_\S+"#))
            try await reader.click("Sign in to see case #")
            check(reader.path, is: "/my/signin")
            let kim = try await node.signIn("kim")
            try await kim.visit("/my/\(second)")
            try await kim.click("Go to case #")
            check(kim.path, is: "/my/\(first)")
        }
    }

    @Test func aCustomerStartsFollowsAndRatesACase() async throws {
        try await withOffice { office, node in
            try await node.set("company-name", to: "Tallvik Fibre")
            try await node.add("kim", .requester)
            let kim = try await node.signIn("kim")
            func error(of name: String) throws -> String {
                try kim.find("[name=\(name)][aria-invalid]").accessibleDescription
            }
            try await kim.press("Send", ["How can we help?": "Nothing loads."])
            check(try error(of: "title"), is: "This field is required.")
            check(try kim.field("How can we help?").value, is: "Nothing loads.")
            try await kim.press("Send", ["Subject": "Broadband down"])
            kim.see(["Broadband down – Tallvik Fibre"], in: "head title")
            kim.see("Received", in: "#moves")
            let id = kim.caseID
            try await kim.press("Send")
            check(try error(of: "text"), is: "This field is required.")

            try await node.ctl(
                "case reply \(id) --text",
                "Please check:\n- the **cable**\n- https://tallvik.example/status",
                as: office.sam
            )
            try await kim.visit("/my/\(id)")
            kim.see("Waiting for your reply", in: "#moves")
            kim.see(["cable"], in: "#log li li strong")
            try await kim.click("Your cases")
            kim.see("Waiting for your reply", in: ".many")
            try await node.ctl("case resume \(id)", as: office.sam)
            try await node.ctl(
                "case wait-on-third-party \(id) --party 'The digger'",
                as: office.sam
            )
            try await kim.click("Broadband down")
            kim.see("In progress", in: "#moves")

            try await node.ctl(
                "case resolve \(id) --text 'We have changed a part.'",
                as: office.sam
            )
            try await kim.reload()
            kim.see("Did this solve your problem?", in: "#solution + form")
            kim.see("How did we do?", in: "#solution + form + #rating")
            try await kim.press("Yes, this solved it")
            try await kim.press("Send rating", ["Anything to add?": "Quick work"])
            check(try error(of: "rating"), is: "Choose a rating.")
            try await kim.press("Send rating", ["rating": "5"])
            kim.see("Thank you for your rating.", in: "#answer")
            check(
                try await office.shown(id)["satisfaction_rating"],
                is: ["rating": 5, "text": "Quick work"]
            )
            check(kim.html, lacks: "CaseCluster")
        }
    }

    @Test func staffSeeTheCustomersEmailWithoutItsSecretInAFrameThatRunsNothing() async throws {
        try await withOffice { office, node in
            try await node.set("company-name", to: "Tallvik Fibre")
            try await node.set("signature", to: "Kind regards,\n{agent}\n{company}")
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            try await node.ctl(
                "case resolve \(id) --text",
                "Change **the fuse**:\n1. Switch off\n2. <script>",
                as: office.eva
            )
            let email = try await outbox.email { $0.text.contains("the fuse") }
            check(email["From"], is: "Eva at Tallvik Fibre <support@example.com>")
            // The text is not in Base64.
            check(email.raw, has: "Change the fuse")
            let preview = try await node.ctl("email preview \(id)", as: office.eva)[0]["html"].text
            let sent = email.html.replacing(/ccl_[\w-]+/, with: "preview")
            check(preview.split { $0.isWhitespace }, is: sent.split { $0.isWhitespace })
            let eva = try await node.signIn("eva")
            try await eva.visit("/email/preview?case=\(id)")
            try await eva.visit(require(eva.find("iframe[sandbox='']")["src"]))
            eva.see("Eva at Tallvik Fibre <support@example.com>", in: "dl")
            try await eva.visit("/email/frame?sender-name=Ask+%7Bagent%7D&language=sv")
            eva.see("Ask Eva Lind")
            eva.see("Var är min beställning?")
            check(eva.header("Content-Security-Policy"), has: "sandbox")
        }
    }
}
