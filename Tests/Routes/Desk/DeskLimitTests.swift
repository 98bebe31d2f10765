import TestTraits
import Testing

@Suite(.short) struct DeskLimitTests {
    @Test func aTextBeyondItsLimitIsRefusedAtItsFieldAndTheFormIsKept() async throws {
        try await withOffice { office, node in
            _ = try await office.openOutbox()
            let sam = try await node.signIn("sam")
            try await sam.visit("/new/email")
            try await sam.press(
                "Send",
                [
                    "To": "ann@kund.example", "Name": String(repeating: "n", count: 321),
                    "Subject": "Digging", "Message": "We dig on Monday.",
                ]
            )
            sam.see("The limit is about 320 characters.", in: "#field-name-error")
            try await sam.press(
                "Send",
                ["Name": "Ann Berg", "Subject": String(repeating: "s", count: 1_025)]
            )
            sam.see("This is too long.", in: "#field-title-error")
            try await sam.press("Send", ["Subject": "Digging"])
            sam.see("We dig on Monday.", in: "#log")
        }
    }
}
