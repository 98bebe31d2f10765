import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct SenderTests {
    private let ben = "Ben <ben@kund.example>"

    @Test func anAddressAddedToTheProfileSpeaksForTheCustomer() async throws {
        try await withOffice { office, node in
            let home = "Ann at home <ann@home.example>"
            let (eva, id) = try await mark(
                home,
                "Add ann@home.example to the profile of Ann",
                office
            )
            eva.see("Undo", in: "#log")
            eva.see("ann@home.example", in: "#customer .ways")
            check(try await office.shown(office.mail(from: home, on: id))["status"], is: "open")
            try await node.ctl("case close \(id) --text done", as: office.eva)
            let followUp = try await office.mail(from: "\(home)\nCc: eve@evil.example", on: id)
            let shown = try await office.shown(followUp)
            check(followUp != id)
            check(shown["cc"] == [], "only Ann says who gets her answers")
            check(shown["requester"]["email"], is: "ann@kund.example")
            check(try await office.mail(from: home, on: id), is: followUp)
        }
    }

    @Test func anotherCustomersAddressIsNotAddedToTheProfile() async throws {
        try await withOffice { office, node in
            try await node.ctl("requester add cia --email cia@kund.example")
            let (eva, id) = try await mark(
                "Cia <cia@kund.example>",
                "Add cia@kund.example to the profile of Ann",
                office
            )
            eva.see("belongs to another customer", in: "#notice")
            check(try await office.shown(id)["senders"], is: [])
        }
    }

    @Test func aSenderWhoIsSplitOffGoesOnInTheirOwnCase() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await mark(ben, "Split into a new case", office)
            let split = try await office.shown(id)["links"][0]["id"].text
            check(try eva.find("#log small a.link")["href"], is: split)
            try await eva.visit("/desk/mine/\(split)")
            eva.see("ben@kund.example", in: "#customer")
            eva.see("The one in the hall.", in: "#log")
            eva.see(no: "The lamp is dark.", in: "#log")
            check(try await office.mail(from: ben, on: id), is: split)
        }
    }

    @Test func anAutomatedSenderIsSetApartUntilUnmarked() async throws {
        try await withOffice { office, node in
            let shop = "Shop <robot@shop.example>"
            let (eva, id) = try await mark(shop, "Mark as automated sender", office)
            try await office.mail(from: shop, on: id, text: "Your parcel is on its way.")
            try await eva.reload()
            eva.see("Your parcel is on its way.", in: "#log .machine")
            try await eva.press("Undo", in: "#log")
            eva.see("robot@shop.example unmarked by Eva Lind", in: "#log")
        }
    }

    @Test func aSenderAddedAsCcStaysUntilStaffLeaveThemOut() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await mark(ben, "Add ben@kund.example as Cc", office)
            eva.see("ben@kund.example", in: "#people label.in")
            check(try await office.shown(office.mail(on: id))["cc"], is: ["ben@kund.example"])
            try await node.ctl(
                "case reply \(id) 'For you alone.' --remove-cc ben@kund.example",
                as: office.eva
            )
            check(try await office.shown(office.mail(on: id))["cc"], is: [])
        }
    }

    @Test func theOutsiderToWhomAColleagueWritesIsTheCustomer() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            try await node.ctl("queue set support --send-acknowledgement")
            let id = try await office.mail(
                from: "Lea <lea@example.com>",
                to: "Ann <ann@kund.example>"
            )
            let shown = try await office.shown(id)
            check(shown["requester"].pick("name", "email"), is: ["Ann", "ann@kund.example"])
            check(shown.pick("is_unverified", "cc"), is: [true, ["lea@example.com"]])
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/unassigned/\(id)")
            eva.see(["Lea (lea@example.com)"], in: "#log .entry:not(.event) > header > b")
            eva.see("lea@example.com: Dear customer", in: "#case-\(id)")
        }
    }

    @Test func theCustomersPageNamesTheAssigneeOnceTheyHaveWritten() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.ctl("queue set support --send-acknowledgement")
            let id = try await office.mail("Lamp")
            let (ann, email) = (
                Session(node), try await outbox.email { $0.text.contains("/case#") }
            )
            try await ann.open(link: email.text.match(#"http\S+/case#\S+"#))
            ann.see(no: "looking after", in: "#moves")
            try await node.ctl("case reply \(id) Hello", as: office.eva)
            try await ann.reload()
            ann.see("is looking after your case", in: "#moves")
        }
    }

    @Test func aStrangerWhoClaimsToBeAColleagueGetsNoReplies() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let (lea, both) = ("lea@example.com", "ann@kund.example, eve@evil.example")
            let believed = try await office.mail(from: lea, to: both)
            check(try await office.shown(believed)["cc"], is: ["lea@example.com"])
            try await node.ctl("settings set trusted-email-server mx.example.com")
            let unproved = try await office.mail(from: lea, to: both)
            check(try await office.shown(unproved)["cc"], is: [])
            let history = try await node.ctl("case history \(unproved)", as: office.sam)
            check(history[0]["is_unverified"], is: true)
            let verdict =
                "Authentication-Results: mx.example.com; dmarc=pass header.from=example.com"
            let proved = try await office.mail(from: "\(lea)\n\(verdict)", to: both)
            check(
                try await office.shown(proved)["cc"],
                is: ["lea@example.com", "eve@evil.example"]
            )
        }
    }

    @Test func otherWritersWithUsInCcStayTheCustomer() async throws {
        try await withOffice { office, node in
            func customer(from: String, to: String, _ header: String = "") async throws -> JSON {
                let id = try await office.mail(from: from + header, to: to)
                return try await office.shown(id)["requester"]["email"]
            }
            let (lea, ann) = ("lea@example.com", "ann@kund.example")
            check(try await customer(from: lea, to: "bo@example.com").text, is: lea)
            check(try await customer(from: lea, to: "\(ann), support@example.com").text, is: lea)
            try await node.ctl("queue add shop --team support --address shop@gmail.com")
            check(try await customer(from: "eve@gmail.com", to: ann), is: "eve@gmail.com")
            try await node.ctl("settings set trusted-email-server mx.example.com")
            let forged =
                "\nAuthentication-Results: mx.example.com; dmarc=fail header.from=example.com"
            check(try await customer(from: lea, to: ann, forged).text, is: lea)
        }
    }

    /// A stranger writes on Ann's pending case, and Eva presses a button below the message.
    private func mark(
        _ sender: String,
        _ button: String,
        _ office: Office
    ) async throws -> (eva: Session, id: String) {
        let node = office.node
        try await office.openOutbox()
        try await node.ctl("requester add ann --email ann@kund.example")
        let id = try await office.mail(on: nil)
        try await node.ctl("case assign-to-me \(id)", as: office.eva)
        try await node.ctl("case request-info \(id) --text 'Which lamp?'", as: office.eva)
        check(try await office.mail(from: sender, on: id, text: "The one in the hall."), is: id)
        check(try await office.shown(id)["status"], is: "pending")
        let eva = try await node.signIn("eva")
        try await eva.visit("/desk/mine/\(id)")
        eva.see("This sender is not the customer", in: "#log")
        try await eva.press(button)
        return (eva, id)
    }
}

extension Office {
    /// Takes in an email that has the help desk in Cc, and returns its case.
    fileprivate func mail(from sender: String, to recipients: String) async throws -> String {
        let email = """
            From: \(sender)\nTo: \(recipients)\nCc: support@example.com\nSubject: Your new line
            Message-ID: <\(UUID())@example.com>\n\nDear customer, when may we come?\n
            """
        return try await node.receive(email: email).idText
    }

    /// Takes in an email whose subject names the case `id`, if any. Returns the email's case.
    @discardableResult
    func mail(
        from sender: String = "Ann <ann@kund.example>",
        on id: String?,
        text: String = "The lamp is dark."
    ) async throws -> String {
        let subject = id.map { "Re: Lamp [Case \($0)]" } ?? "Lamp"
        let email = """
            From: \(sender)\nTo: support@example.com\nSubject: \(subject)
            Message-ID: <\(UUID())@kund.example>\n\n\(text)\n
            """
        return try await node.receive(email: email).idText
    }
}
