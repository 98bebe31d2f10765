import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct CustomerPageTests {
    /// Mail scanners open links, so the links below a solution lead to a button.
    @Test func aLinkInAnEmailChangesNothingUntilItsButtonIsPressed() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            let kim = Session(node)
            var link = ""
            for (answer, status) in [("fails", "open"), ("works", "closed")] {
                try await node.ctl(
                    "case propose-solution \(id) --note bulb --message 'See if it \(answer).'",
                    as: office.eva
                )
                link = try await outbox.email { $0.text.contains("See if it \(answer).") }.text
                    .match(#"http\S+/case/\#(answer)#\S+"#)
                try await kim.open(link: link)
                check(try await office.shown(id)["status"], is: "resolved")
                try await kim.submit(["text": "Thank you: it \(answer)"], in: "#case-link")
                check(kim.path, is: "/my/\(id)")
                check(try await office.shown(id)["status"].text, is: status)
                kim.see("Thank you: it \(answer)", in: "#log")
            }
            kim.see("How did we do?", in: "#answer")

            // Words that come too late stay in their field.
            try await kim.open(link: link.replacing("/works#", with: "/fails#"))
            try await kim.submit(["text": "Dark again"], in: "#case-link")
            kim.see("Your text was not sent. This case is closed.", in: "[role=alert]")
            check(try kim.field("text").value, is: "Dark again")
            try await kim.open(link: "/case#ccl_" + String(repeating: "x", count: 90))
            try await kim.press("View your case")
            kim.see("This link does not work any more.", in: "[role=alert]")

            // A case that was closed with a comment stays in its owner's list until it is read.
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(id)")
            eva.see(1, of: ".group:has-text(Closed with a comment) + #case-\(id)")
            try await eva.press("Mark as read")
            eva.see(0, of: "#case-\(id)")

            let live = try await node.ctl(
                "case create --message 'We called.' --send --requester-address kim@kund.example",
                as: office.sam
            )[0]["id"].text
            try await kim.open(
                link: outbox.email { $0.text.contains("We called.") }.text.match(
                    #"http\S+/case#\S+"#
                )
            )
            try await kim.press("View your case")
            try await kim.press("Yes, close it")
            check(try await office.shown(live)["status"], is: "closed")
        }
    }

    @Test func aCustomerStartsFollowsAndRatesACase() async throws {
        try await withOffice { office, node in
            try await node.set("centre-name", to: "Tallvik Fibre")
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
                "case comment \(id) --text",
                "Please check:\n- the **cable**\n- https://tallvik.example/status",
                as: office.sam
            )
            try await kim.visit("/my/\(id)")
            kim.see("Waiting for your reply", in: "#moves")
            kim.see(["cable"], in: "#log li li strong")
            try await kim.click("Your cases")
            kim.see("Waiting for your reply", in: ".many")
            try await node.ctl("case resume \(id)", as: office.sam)
            try await node.ctl("case wait-external \(id) --party 'The digger'", as: office.sam)
            try await kim.click("Broadband down")
            kim.see("In progress", in: "#moves")

            try await node.ctl(
                "case resolve \(id) --message 'We have changed a part.'",
                as: office.sam
            )
            try await kim.reload()
            kim.see("Did this solve your problem?", in: "#answer")
            try await kim.press("Yes, this solved it")
            try await kim.press("Send rating", ["Anything to add?": "Quick work"])
            check(try error(of: "rating"), is: "Choose a rating from 1 to 5.")
            try await kim.press("Send rating", ["rating": "5"])
            kim.see("Thank you for your rating.", in: "#answer")
            check(try await office.shown(id)["survey"], is: ["rating": 5, "text": "Quick work"])
            check(kim.html, lacks: "CaseCluster")
        }
    }

    @Test func staffSeeTheCustomersEmailWithoutItsSecretInAFrameThatRunsNothing() async throws {
        try await withOffice { office, node in
            try await node.set("centre-name", to: "Tallvik Fibre")
            try await node.set("signature", to: "Kind regards,\n{agent}\n{company}")
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            try await node.ctl(
                "case resolve \(id) --message",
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
