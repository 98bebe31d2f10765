import TestSupport
import TestTraits
import Testing

@Suite(.short) struct StepTests {
    @Test func stepsWorkWithoutScripts() async throws {
        try await withOffice { office, node in
            let (sam, id) = try await (node.signIn("sam"), office.mail("Buy now"))
            try await sam.visit("/desk/unassigned/\(id)")
            try await sam.press("Move to Trash", in: "main")
            try await sam.press("Restore", in: "#strip")
            sam.see(["Case restored"], in: "#strip")
            for (action, refusal) in [
                ("close", "This field is required."), ("erase", "Tick the box to confirm."),
            ] {
                try await sam.visit("/desk/unassigned/\(id)")
                try await sam.submit(in: "#do-\(action)")
                sam.see([refusal], in: "#do-\(action) .field [role=alert]")
                let field = try sam.find("#do-\(action) [aria-invalid]")
                check(field.closest("details:not([open]), [hidden]") == nil, "the field is hidden")
            }
            check(try await office.shown(id)["status"], is: "new")
            let select = try require(sam.find("#do-transfer-to-queue select")["name"])
            try await sam.submit([select: "Eva Lind"], in: "#do-transfer-to-queue")
            sam.see(["Assigned to Eva Lind"], in: "#strip")
        }
    }

    @Test func oneOfTwoSimultaneousRepliesIsHeldBack() async throws {
        try await withOffice { office, node in
            let id = try await office.mail("Two at once")
            let ready = Locked(0)
            @Sendable func reply(as name: String) async throws -> Int {
                let session = try await node.signIn(name)
                try await session.visit("/desk/unassigned/\(id)")
                ready.withLock { $0 += 1 }
                try await until("both have the page") { ready.value == 2 }
                try await session.press("Send and keep open", ["text": "I am \(name)."])
                return session.all("#notice:not([hidden])").count
            }
            async let eva = reply(as: "eva")
            async let sam = reply(as: "sam")
            let notices = try await [eva, sam]
            check(notices.sorted(), is: [0, 1])
            check(try await office.said(id).count, is: 1)
        }
    }
}
