import TestTraits
import Testing

@Suite(.short) struct MergeTests {
    @Test func aMergeShowsOneConversationAndCanBeUndone() async throws {
        try await withOffice { office, node in
            let first = try await office.mail("Sofa late", text: "It was to come on Friday.")
            let second = try await office.mail("Sofa again", text: "Tell me a new day.")
            try await node.ctl("case note \(first) 'The carrier says Thursday.'", as: office.sam)
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(second)")
            eva.see("This customer has another live case: Sofa late", in: "#twin")
            try await eva.click("Compare and merge")
            eva.see("arrive in “Sofa late”", in: ifOlderGoesOn)
            try await eva.press("Merge cases")
            eva.see("Cases merged", in: ".strip")
            eva.see(
                ["It was to come on Friday.", "Tell me a new day.", "The carrier says Thursday."],
                in: "#log > .entry:not(.event) .text"
            )
            eva.see(["From “Sofa again”"], in: "#log .tag")
            eva.see([""], in: "#twin")
            try await eva.press("Undo merge", in: "#log")
            eva.see("Merge undone by Eva Lind", in: "#log")
        }
    }

    @Test func onlyASupervisorUndoesTheMergeOfACaseThatWaitedForOne() async throws {
        try await withCentre { centre, node in
            let eva = try await node.add("eva")
            let (escalated, other) = try await (centre.create(), centre.create())
            try await node.ctl("case escalate \(escalated) --to-supervisor Refund", as: eva)
            try await centre.ctl("case merge \(escalated) --into \(other)")
            try await node.ctl("case undo-merge \(escalated)", as: eva, refuses: "supervisor")
            try await node.set("archive-time", to: "every 1s")
            try await until("the merged case is archived") {
                try await centre.get(escalated)["status"] == "archived"
            }
            try await node.ctl("case undo-merge \(escalated)", as: eva, refuses: "supervisor")
            try await centre.ctl("case undo-merge \(escalated)")
        }
    }

    @Test func theCustomerOfAMergedCaseCanStillWriteAndIsOfferedAsCc() async throws {
        try await withOffice { office, node in
            let (outbox, kofis) = (try await office.openOutbox(), office.cases[1])
            let first = try await office.mail("Sofa late")
            try await node.ctl("case reply \(kofis) 'We are looking into it.'", as: office.sam)
            let email = try await outbox.email { $0.text.contains("We are looking into it.") }
            let eva = try await node.signIn("eva")
            try await eva.visit("/merge/\(first)")
            try await eva.press("Find case", ["Case number, subject or customer": "invoice"])
            try await eva.click("Invoice charged twice")
            eva.see("(kofi@example.com) gets none of these replies", in: ifNewerGoesOn)
            try await eva.press("Merge cases", ["keep": first])
            eva.see("Your replies here don't reach Kofi Mensah.", in: "#log")
            eva.see("They also get the earlier messages.", in: "#log")

            let kofi = Session(node)
            try await kofi.open(link: email.text.match(#"\S+/case#ccl_\S+"#))
            kofi.see("We handle this together with another case.", in: "#answer")
            kofi.see(no: "How did we do?")
            check(kofi.html, lacks: first)
            try await kofi.press("Send", ["Write to us": "Any news?"])
            kofi.see("We have received your message.", in: "#answer")
            try await eva.wait(for: "Any news?", in: "#log")
            let link = try email.text.match(#"\S+/case#ccl_\S+"#)
            try await kofi.open(link: link.replacing("/case#", with: "/case/works#"))
            try await kofi.press("Send")
            kofi.see("We have received your message.", in: "#answer")
            try await eva.wait(for: "Yes, this solved it", in: "#log")

            // After an undo, the Cc recipient can be removed, and their message split off.
            try await eva.press("Add kofi@example.com as Cc")
            eva.see("Added as Cc", in: "#log")
            try await node.ctl("case undo-merge \(kofis)", as: office.sam)
            try await eva.reload()
            eva.see("Split into a new case", in: "#log button")
            try await eva.press("Remove from Cc")
            check(try await office.shown(first)["cc"], is: [])
        }
    }

    @Test func aMergedCaseOfTheSameProfileLendsItsAddress() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let call = try await node.ctl(
                "case create Called --requester-phone +46705551234",
                as: office.sam
            )[0]["id"].text
            try await node.ctl("customer merge \(call) --with \(office.cases[1])", as: office.sam)
            try await node.ctl("case merge \(office.cases[1]) --into \(call)", as: office.sam)
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(call)")
            try await eva.press("Send replies to kofi@example.com")
            check(try await office.shown(call)["requester"]["email"], is: "kofi@example.com")
        }
    }

    @Test func anUnverifiedChatCannotGoOnInPlaceOfAVerifiedCase() async throws {
        try await withOffice { office, node in
            try await node.ctl("widget add shop")
            let chat = try await node.ctl(
                "chat start shop 'Where is my sofa?'",
                as: node.client("none")
            )[0]["id"].text
            let (eva, email) = (try await node.signIn("eva"), office.cases[0])
            for path in ["\(email)?with=\(chat)", "\(chat)?with=\(email)&keep=\(chat)"] {
                try await eva.visit("/merge/\(path)")
                check(try eva.find("[name=keep][checked]").value, is: email)
                check(try eva.find("[name=keep][disabled]").value, is: chat)
            }
            eva.see(1, of: ".side .unverified")
            eva.see("sees none of these replies in the chat", in: ifOlderGoesOn)
        }
    }

    // The page has both outcomes, and its styles show the chosen one.
    private let ifOlderGoesOn = ".preview + .outcome"
    private let ifNewerGoesOn = ".outcome + .outcome"
}
