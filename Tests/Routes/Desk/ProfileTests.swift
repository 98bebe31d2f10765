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

    @Test func aVisitorJoinsAProfileOnlyByAMergeThatCanBeUndone() async throws {
        try await withOffice { office, node in
            let (eva, _) = try await openKim(office)
            try await node.ctl("widget add shop --queue support")
            let (visitor, key) = (Session(node), String(repeating: "0123456789abcdef", count: 2))
            try await visitor.post(
                "/chat/shop/begin",
                ["key": key, "text": "My invoice?", "name": "Kimmy", "address": "kim@kund.example"]
            )
            try await eva.visit("/desk/waiting/" + JSON(parsing: visitor.html)["case"].text)
            eva.see("Is this Kim Ek?", in: "#customer")
            eva.see(no: "Call after", in: "#customer")
            try await eva.press("Merge profiles")
            eva.see("Call after", in: "#customer")
            try await eva.click("Show all 3")
            eva.see("Kimmy", in: ".beside")
            try await eva.press("Undo", in: ".beside")
            eva.see("2 cases", in: ".split header")
        }
    }

    @Test func mergedProfilesAreEditedExportedAndErasedAsOne() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await openKim(office)
            try await node.ctl(
                "case create 'At work' --requester-name 'K. Ek' --requester-phone +46701740613",
                "--requester-address=kim@bakery.example",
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
            try await eva.visit("/customers/\(id)/erase", status: 403)

            let sam = try await node.signIn("sam")
            try await sam.visit("/customers/\(id)")
            try await sam.press("Export all data")
            check(sam.header("Content-Disposition"), has: "attachment")
            let titles = try JSON(parsing: sam.html)["cases"].items.map { $0["case"]["title"].text }
            check(titles.sorted(), is: ["At work", "No light", "Slow in the evening"])
            try await sam.visit("/customers/\(id)")
            try await sam.click("Erase this customer")
            sam.see("the profile and 3 cases", in: "main")
            try await sam.press("Erase this customer")
            sam.see("Tick the box", in: "main")
            try await sam.press("Erase this customer", ["Erase this customer for good": "on"])
            sam.see("The customer is erased", in: "main")
            try await sam.visit("/customers/%2B\(number.dropFirst())")
            sam.see("0 cases", in: "main")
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
        try await eva.submit(["company": "Storgatan Bakery"], in: "form:has([name=company])")
        try await eva.submit(
            ["Customer note": "Call after ten."],
            in: ".value:has-text('Add a customer note')"
        )
        try await eva.submit(["identity": "+46 70 174 06 12"], in: "form:has([name=identity])")
        return (eva, id)
    }
}
