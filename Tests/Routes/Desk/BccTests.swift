import TestTraits
import Testing

@Suite(.short) struct BccTests {
    @Test func typedRecipientsGetTheEmailAndBccStaysHidden() async throws {
        try await withOffice { office, node in
            let (outbox, sam) = try await (office.openOutbox(), node.signIn("sam"))
            func recipients(of words: String) async throws -> [String] {
                try await until("the outbox is empty") { try await node.ctl("email list") == [] }
                let emails = try outbox.emails().filter { $0.text.hasPrefix(words) }
                for email in emails {
                    // The folder writes the envelope as a header.
                    let message = email.raw.replacing("Envelope-To: \(email.recipient)", with: "")
                    check(message, lacks: "@firm.example")
                }
                return emails.map(\.recipient).sorted()
            }
            try await sam.visit("/new/email")
            try await sam.press(
                "Send",
                [
                    "To": "ann@kund.example", "Name": "Ann Berg", "Cc": "ben@kund",
                    "Bcc": "support@example.com", "Message": "We dig on Monday.",
                ]
            )
            sam.see("“ben@kund” is not an email address.", in: "#field-cc-error")
            sam.see("our own support addresses", in: "#field-bcc-error")
            sam.see("This field is required.", in: "#field-title-error")
            try await sam.press("Send", ["Cc": "mailto:ben@kund.example"])
            sam.see("is not an email address.", in: "#field-cc-error")
            try await sam.press(
                "Send",
                [
                    "Cc": #""Ek, Ben" <ben@kund.example>"#, "Bcc": "boss@firm.example",
                    "Subject": "Digging",
                ]
            )
            sam.see(
                "To: ann@kund.example · Cc: ben@kund.example · Bcc: boss@firm.example",
                in: "#log"
            )
            sam.see("Pending", in: "#moves")
            let open = ["ann@kund.example", "ben@kund.example"]
            check(try await recipients(of: "We dig"), is: open + ["boss@firm.example"])

            // The reply keeps the Cc, but not the Bcc.
            let id = try require(sam.find("#moves")["data-case"])
            try await sam.press(
                "Send and resolve",
                ["text": "Restart it **today**", "bcc": "lawyer@firm.example"]
            )
            check(try await recipients(of: "Restart it"), is: open + ["lawyer@firm.example"])
            try await sam.visit("/desk/mine/\(id)")
            sam.see("Resolved", in: "#moves")
            sam.see("today", in: "#log .us strong")

            try await node.ctl("requester add ann --email ann@kund.example")
            let ann = try await node.client(for: "ann")
            let history = try await node.ctl("case history \(id)", as: ann).text
            check(history, has: "We dig on Monday.")
            check(history, lacks: "firm.example")
            check(try await node.ctl("case show \(id)", as: ann).text, lacks: "firm.example")
        }
    }
}
