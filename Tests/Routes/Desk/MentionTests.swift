import TestTraits
import Testing

@Suite(.short) struct MentionTests {
    @Test func aMentionReachesOnlyThoseWhoMayReadUntilTheyOpenTheCase() async throws {
        try await withOffice { office, node in
            try await node.ctl("team add sales")
            try await node.ctl("agent add evert --team sales --display-name 'Evert Ny'")
            let id = try await office.mail("Dark hall")
            try await node.ctl("case assign-to-me \(id)", as: office.sam)
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            try await eva.visit("/desk/mentions")
            eva.see("No unread mentions", in: "main")

            try await sam.visit("/desk/all/\(id)")
            try await sam.press(
                "Add note",
                ["kind": "note", "text": "Not kim@eva.example or @evert, but @eva Lind."]
            )
            sam.see("but @Eva Lind.", in: "#log")
            sam.see("Not notified, because they can't see this case: Evert Ny", in: "#log")
            sam.see(["@Eva Lind"], in: "#log .mention")
            let listed = try await node.ctl("case list --mentions", as: office.eva)
            check(listed.texts("id"), is: [id])

            try await eva.reload()
            eva.see(["1"], in: "#count-mentions")
            try await eva.click("Dark hall", in: "#cases")
            try await eva.press("Mark mention as read")
            check(try await node.ctl("case list --mentions", as: office.eva), is: [])
            check(try await office.shown(id)["version"], is: listed[0]["version"])

            let receipt = try await node.ctl(
                "case note \(id) '@Eva and @evert, again'",
                as: office.sam
            )
            check(receipt[0]["not_mentioned"], is: ["evert"])
        }
    }
}
