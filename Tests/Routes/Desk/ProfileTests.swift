import CaseClient
import TestTraits
import Testing

@Suite(.short) struct ProfileTests {
    private let number = "+46701740612"

    @Test func anAddedNumberBringsItsCasesWhichCanThenBeAnsweredByEmail() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let (eva, _) = try await openKim(office)
            eva.see("Storgatan Bakery", in: "#customer .who")
            eva.see(number, in: "#customer .ways")
            try await eva.click("Slow in the evening", in: "#customer .others")
            try await eva.press("Reply to kim@kund.example")
            eva.see("To: kim@kund.example", in: "#composer")
        }
    }

    @Test func aVisitorUnderAKnownAddressIsMarkedWhereverSheIsDrawn() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await openKim(office)
            let chat = try await beginChat(node, name: "Kimmy", address: "kim@kund.example")
            try await eva.visit("/desk/unassigned/\(chat)")
            for place in ["#case-\(chat)", "#moves", "#customer", "#log .line"] {
                eva.see("Unverified", in: place)
            }
            // A name that is corrected here may be a stranger's.
            try await eva.submit(["name": "Kimberly"], in: "#edit-customer")
            eva.see(["Kim Ek"], in: "#customer .who b")
            try await eva.visit("/desk/mine/\(id)")
            eva.see(1, of: "#customer .others .unverified")
            eva.see(0, of: "#moves .unverified")
            eva.see("several other live cases", in: "#twin")
            try await eva.click("Show all 3")
            eva.see(1, of: "main .unverified")
            try await eva.visit("/search?q=Kimberly")
            try await eva.wait(for: "Unverified", in: ".hits")
            for words in [
                "case show \(chat)", "case history \(chat)", "case list", "customer show \(id)",
            ] {
                let shown = try await node.runCtl(words, ["--output", "table"], as: office.eva)
                    .output
                check(shown, has: "Unverified")
            }
            check(try await office.shown(chat)["is_unverified"], is: true)
        }
    }

    @Test func anAddressAddedBesideAChatGetsTheReplies() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let chat = try await beginChat(node, name: "", address: "")
            try await node.ctl("case assign-to-me \(chat)", as: office.eva)
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(chat)")
            eva.see(["Add an address…"], in: "#customer .edits summary")
            try await eva.submit(["address": "pia@kund.example"], in: "#edit-customer")
            eva.see(["Change the customer"], in: "#customer .edits summary")
            check(try await office.shown(chat)["reply_to"], is: "pia@kund.example")
        }
    }

    @Test func aCallThatGetsAnAddressStandsUnderItAndAnotherCustomerInheritsNoNumber() async throws
    {
        try await withOffice { office, node in
            let call = try await node.ctl(
                "case create Called --requester-phone \(number) --assign-to-me",
                as: office.eva
            )[0]["id"].text
            try await node.ctl(
                "case update \(call) --requester-email pia@kund.example",
                as: office.eva
            )
            let shown = try await node.ctl("customer show pia@kund.example", as: office.sam)[0]
            check(shown["cases"].texts("id"), is: [call])
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(call)")
            try await eva.submit(["name": "Pia Berg"], in: "#edit-customer")
            try await eva.submit(["address": "bo@kund.example"], in: "#edit-customer")
            let bo = try await node.ctl("customer show bo@kund.example", as: office.sam)[0]
            check(bo["version"], is: 0)
            try await eva.visit("/customers/pia@kund.example")
            eva.see("Pia Berg", in: "h1")
        }
    }

    @Test func aCallersProfileTakesTheNameOfTheAddressThatStaffAdd() async throws {
        try await withOffice { office, node in
            let call = try await node.ctl(
                "case create Called --requester-phone \(number) --assign-to-me",
                as: office.eva
            )[0]["id"].text
            try await node.ctl(
                "case update \(call) --requester-email kofi@example.com",
                as: office.eva
            )
            let profile = try await office.eva.customers.get(number).customer
            check(profile.profileName, is: "Kofi Mensah")
        }
    }

    @Test func mergedProfilesAreEditedExportedAndErasedAsOne() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await openKim(office)
            try await node.ctl(
                "case create 'At work' --requester-name 'K. Ek' --requester-phone +46701740613",
                "--requester-email=kim@bakery.example",
                as: office.eva
            )
            try await eva.visit("/customers/\(id)")
            try await eva.submit(
                ["identity": "kim@bakery.example"],
                in: "form:has([name=identity])"
            )
            eva.see("is in another customer's profile", in: "main")
            try await eva.submit(in: ".matches li:has-text('K. Ek')")
            eva.see("At work", in: "main")
            try await eva.submit(["Customer note": "Call after eleven."], in: ".remark")
            eva.see(["Call after eleven."], in: ".remark > p")
            try await eva.press("Remove from the profile", in: ".ways li:has-text('+46701740613')")
            eva.see(["kim@kund.example", number, "kim@bakery.example"], in: ".ways summary")
            for line in [
                "Removed +46701740613", "Note edited", "Company: Storgatan Bakery", "Eva Lind",
            ] {
                eva.see(line, in: "#profile-history")
            }
            try await eva.visit("/customers/\(id)/erase", status: 403)

            let sam = try await node.signIn("sam")
            try await sam.visit("/customers/\(id)")
            try await sam.press("Export all data")
            check(sam.header("Content-Disposition"), has: "attachment")
            let history = try JSON(parsing: sam.html)["customer"]["history"]
            check(history.texts("new_value").contains("tel:\(number)"))
            let titles = try JSON(parsing: sam.html)["cases"].items.map { $0["case"]["title"].text }
            check(titles.sorted(), is: ["At work", "No light", "Slow in the evening"])
            try await sam.visit("/customers/\(id)")
            try await sam.click("Erase this customer")
            sam.see("the profile and 3 cases", in: "main")
            try await sam.press("Erase this customer")
            sam.see("Tick the box", in: "main")
            try await sam.press("Erase this customer", ["Erase this customer for good": "on"])
            sam.see("The customer is erased", in: "main")
            try await sam.visit("/customers/%2B\(number.dropFirst())", status: 404)
            for word in ["Kim", "Bakery", "eleven"] { sam.see(no: word, in: "main") }
        }
    }

    /// Eva opens an email from Kim, and adds a company, a note, and the number of an earlier call.
    private func openKim(_ office: Office) async throws -> (eva: Session, id: String) {
        try await office.node.ctl(
            "case create 'Slow in the evening' --requester-phone \(number)",
            as: office.sam
        )
        let eva = try await office.node.signIn("eva")
        let id = try await office.open("No light", in: eva)
        try await eva.submit(["phone": "+46 70 174 06 12"], in: "#edit-customer")
        try await eva.click("Profile and notes")
        try await eva.submit(["company": "Storgatan Bakery"], in: "form:has([name=company])")
        try await eva.submit(
            ["Customer note": "Call after ten."],
            in: ".value:has-text('Add a customer note')"
        )
        try await eva.visit("/desk/mine/\(id)")
        return (eva, id)
    }

    /// Returns the case of a new chat, whose visitor has typed a name and an address, or left them empty.
    private func beginChat(_ node: TestNode, name: String, address: String) async throws -> String {
        try await node.ctl("widget add shop --queue support")
        let (visitor, key) = (Session(node), String(repeating: "0123456789abcdef", count: 2))
        try await visitor.post(
            "/chat/shop/begin",
            ["key": key, "text": "My invoice?", "name": name, "address": address]
        )
        return try JSON(parsing: visitor.html)["case"].text
    }
}
