import CaseClient
import Foundation
import TestTraits
import Testing

/// A text reaches only the people whom the agent meant, and an email shows its real sender.
@Suite(.short) struct RecipientTests {
    @Test func aCcThatIsStruckOutOrArrivesUnseenGetsNoSolution() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let sam = try await open(
                "From: ann@kund.example\nTo: support@example.com\nCc: ben@kund.example, cia@kund.example\n\nDark.",
                office
            )
            let id = sam.caseID
            try await node.ctl(
                "case mark-sender \(id) --email dan@kund.example --as participant",
                as: office.sam
            )
            try await sam.press(
                "Send and resolve",
                ["Leave out cia@kund.example": "on", "text": "Press the button."]
            )
            check(
                try await office.shown(id).pick("status", "cc"),
                is: ["resolved", ["ben@kund.example"]]
            )
        }
    }

    @Test func aCallerCanBeWrittenToOnceTheyHaveAnAddress() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let call = """
                {"callID": "p1", "direction": "inbound", "callerNumber": "+46701239876",
                "dialledNumber": "+46846500400", "startedAt": "2026-12-17T09:00:12Z"}
                """
            let id = try await node.ctl(
                "intake call -",
                as: node.add("exchange", .intake),
                input: call
            )[0]["id"].text
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/unassigned/\(id)")
            sam.see("Call back +46701239876", in: "#people")
            sam.see(0, of: "#as-reply")
            try await sam.press("Add email address", ["address": "lou@kund.example"], in: "#people")
            try await sam.press("Send and keep open", ["text": "We will call you."])
            sam.see("We will call you.", in: "#log")
        }
    }

    @Test func blindCopiesForgeriesAndForwardsShowTheirRealPeople() async throws {
        try await withOffice { office, _ in
            try await office.openOutbox()
            var sam = try await open(
                "From: ann@kund.example\nTo: landlord@house.example\nCc: ben@kund.example\n\nDark.",
                office
            )
            check(try await office.shown(sam.caseID)["cc"], is: [])
            sam.see(no: "Unverified sender", in: "#log")

            sam = try await open(
                "From: Support <support@example.com>\nTo: support@example.com\n\nPay the refund at once.",
                office
            )
            sam.see("Unverified sender", in: "#log")
            sam.see(0, of: "#log .us")

            let forward = """
                From: Bo <bo@example.com>\nTo: support@example.com\nSubject: Fwd: that woman again

                She is cross.\n\n---------- Forwarded message ---------
                From: Lou <lou@kund.example>\nSubject: No light\n\nIt is dark.
                """
            sam = try await open(forward, office)
            try await sam.press("Make Lou (lou@kund.example) the customer")
            sam.see("Bo (bo@example.com)", in: "#log .note")
            let shown = try await office.shown(sam.caseID)
            check(shown["title"], is: "No light")
            check(shown["requester"]["email"], is: "lou@kund.example")
        }
    }

    @Test func theCustomerSeesNothingOfAThirdParty() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            let question = emailWithFile(
                "From: ann@example.com\nSubject: Leaking roof",
                "It is urgent",
                file: "bill.pdf"
            )
            let sam = try await open(question, office)
            try await sam.submit(
                ["to": "roofer@kund.example", "entry": "1", "text": "Your price?"],
                in: "#do-forward"
            )
            let email = try await outbox.email { $0.recipient == "roofer@kund.example" }
            check(email.text, has: "> It is urgent")
            check(email.text, lacks: node.address)
            check(Array(email.files.keys), is: ["bill.pdf"])
            check(email["In-Reply-To"], is: "")
            let headers =
                "From: roofer@kund.example\nSubject: Re: \(email.subject)\nIn-Reply-To: \(email["Message-ID"])"
            try await node.receive(email: emailWithFile(headers, "900 crowns.", file: "offer.pdf"))
            try await sam.reload()
            sam.see("900 crowns", in: "#log")
            try await node.add("ann", .requester)
            let ann = try await node.signIn("ann")
            try await ann.visit("/my/\(sam.caseID)")
            for words in ["crowns", "roofer", "Your price"] { check(ann.html, lacks: words) }
            try await sam.click("offer.pdf")
            try await ann.visit(sam.address, status: 404)
            check(try outbox.emails().map(\.recipient), is: ["roofer@kund.example"])
        }
    }

    @Test func onlyStaffReadAScheduledReplyAndCanDiscardIt() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            let eva = try await node.signIn("eva")
            let id = try await office.open("Where is my lamp?", in: eva)
            try await eva.press(
                "Tomorrow at 8:00",
                ["text": "Paid with 4111 1111 1111 1111.", "bcc": "depot@firm.example"],
                in: "#composer",
                files: ["waybill.txt": Array("No. 7".utf8)]
            )
            check(try await office.shown(id)["scheduled_reply"].text, has: "4111 1111 1111 1111")
            let robot = try await node.add("robot", .aiAgent) { $0.queues = ["support"] }
            let kim = try await node.add("kim", .requester) { $0.emails = ["kim@kund.example"] }
            let export = try await node.runCtl("customer export \(id)", as: office.sam)
            check(export.output, has: "Where is my lamp?")
            var seen = export.output
            for caller in [robot, kim] {
                for verb in ["show", "history"] {
                    seen += try await node.ctl("case", verb, id, as: caller).text
                }
            }
            for words in ["Paid with", "waybill", "depot@"] {
                eva.see(words, in: "#scheduled")
                check(seen, lacks: words)
            }
            try await eva.press("Send now", in: "#scheduled")

            try await node.ctl("case send-later \(id) 'Has it arrived?' --at 3d", as: office.eva)
            try await eva.reload()
            try await eva.press("Cancel", in: "#scheduled")
            eva.see("It was cancelled.", in: "#scheduled")
            try await eva.press("Discard", in: "#scheduled")
            eva.see(0, of: "#scheduled")
            check(try await office.shown(id).members["scheduled_reply"], is: .null)
            check(try await office.said(id).map { $0.prefix(9) }, is: ["Paid with"])
        }
    }

    /// Sam takes an email's case, and opens it.
    private func open(_ email: String, _ office: Office) async throws -> Session {
        let made = try await office.node.receive(
            email: "Message-ID: <\(UUID())@kund.example>\n\(email)",
            queue: "support"
        )
        let sam = try await office.node.signIn("sam")
        try await sam.visit("/desk/mine/\(require(made.id))")
        try await sam.press("Assign to me", in: "#moves")
        return sam
    }

    private func emailWithFile(_ headers: String, _ text: String, file: String) -> String {
        """
        \(headers)\nTo: support@example.com\nContent-Type: multipart/mixed; boundary=b

        --b\n\n\(text)\n--b\nContent-Type: application/pdf
        Content-Disposition: attachment; filename=\(file)\n\n%PDF-1.4\n--b--\n
        """
    }
}
