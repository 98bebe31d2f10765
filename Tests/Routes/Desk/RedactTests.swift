import ProcessSupport
import TestTraits
import Testing

@Suite(.short) struct RedactTests {
    @Test func onlyASupervisorRedactsAndOnlyAfterConfirming() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Dark hall")
            let file = try node.directory.write("private", to: "passport.txt")
            try await node.ctl(
                "case note \(id) 'The password is zebrafinch' --attach",
                file,
                as: office.eva
            )
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            try await eva.visit("/redact/\(id)", status: 403)
            try await eva.visit("/desk/mine/\(id)")
            eva.see("passport.txt", in: "#log")
            check(eva.html, lacks: "Redact a message")

            try await sam.visit("/desk/mine/\(id)")
            try await sam.click("Redact a message")
            sam.see("zebrafinch", in: "main form")
            try await sam.submit()
            sam.see("Choose a message or an attachment.", in: "main form")
            try await sam.submit(["item": "passport.txt"])
            sam.see("This field is required.", in: "main form")
            sam.see(["passport.txt"], in: "main label:has([checked])")
            try await sam.submit(["sure": "on"])
            sam.see("Attachment removed", in: "#log")
            sam.see("An attachment was redacted by", in: "#log")

            try await sam.visit("/redact/\(id)")
            try await sam.submit(["item": sam.field("zebrafinch").value, "sure": "on"])
            try await eva.reload()
            for reader in [sam, eva] {
                reader.see("This message was removed.", in: "#log")
                reader.see(no: "zebrafinch", in: "#log")
                reader.see("Please help.", in: "#log")
            }
        }
    }

    /// A restore repeats redactions by the same command, whatever the status at the restored time.
    @Test func aCaseInTheTrashIsRedactedAndStaysThere() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Login with zebrafinch")
            try await node.ctl("case delete \(id)", as: office.sam)
            try await node.ctl("case redact \(id) --words zebrafinch", as: office.sam)
            try await node.ctl("case redact \(id) --entry 1", as: office.sam)
            try await node.ctl("case restore \(id)", as: office.sam)
            try await node.ctl("case verify \(id)", as: office.sam)
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(id)")
            sam.see("This message was removed.", in: "#log")
            check(sam.html, lacks: "zebrafinch")
        }
    }

    @Test func aSupervisorSeesThePlacesOfWordsAndThenRedactsThem() async throws {
        try await withOffice { office, node in
            let id = try await office.open("Login with zebrafinch")
            try await node.ctl("case note \(id) 'Is it ZEBRAFINCH or okapi?'", as: office.eva)
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            try await eva.visit("/redact/\(id)/words", status: 403)

            try await sam.visit("/desk/mine/\(id)")
            try await sam.click("Redact words")
            sam.see("or okapi?", in: "#selectable")
            try await sam.submit(["words": "ok"])
            sam.see("at least 3 characters", in: "main form")
            try await sam.submit(["words": "quetzal"])
            sam.see("These words are not in this case.", in: "main form")
            try await sam.submit(["words": "zebrafinch\r\n\r\nokapi"])
            sam.see("Found in 3 places", in: "main form")
            sam.see("1 original message holds the words", in: "main form")
            try await sam.submit()
            sam.see("This field is required.", in: "main form")
            try await sam.submit(["sure": "on"])
            sam.see("Words were redacted by", in: "#log")
            sam.see("Is it XXXXXXXXXX or XXXXX?", in: "#log")
            check(sam.html.lowercased(), lacks: "zebrafinch")
        }
    }
}
