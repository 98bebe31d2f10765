import TestTraits
import Testing

@Suite(.short) struct SavedViewTests {
    @Test func aFilteredListIsSavedForItsUserRenamedAndDeleted() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/unassigned;priority=urgent")
            try await eva.click("Save as view")
            eva.see("Save as view", in: "h1")
            try await eva.submit(["name": "Hot / now"])
            eva.see("Hot / now", in: "#cases h2")
            eva.see(1, of: "#cases li[id]")
            check(try await node.ctl("view list", as: office.sam), is: [])
            try await eva.click("Edit view")
            eva.see("Edit view", in: "h1")
            try await eva.submit(["name": "Hotter"])
            eva.see("Hotter", in: "#cases h2")
            try await eva.click("Edit view")
            try await eva.press("Delete view")
            eva.see("My cases", in: "#cases h2")
            eva.see(no: "Hot", in: "#views")

            // A saved search keeps its phrases and filters, reads messages, and has no count.
            try await eva.visit("/search?q=november%20-%22no%20such%22%20after:2020-01-01&days=7")
            let found = eva.texts("#hits b")
            try await eva.click("Save as view")
            try await eva.submit(["name": "Invoices"])
            eva.see(["Invoice charged twice"], in: "#cases li[id] b")
            eva.see(found, in: "#cases li[id] b")
            eva.see(["Invoices"], in: "#views [aria-current]")
        }
    }

    @Test func aViewShowsEachReaderOnlyTheirCasesAndOutlivesItsQueue() async throws {
        try await withOffice { office, node in
            try await node.ctl("team add billing")
            try await node.ctl("queue add billing --team billing")
            let hidden = try await node.ctl(
                "case create Invoice --requester-name Bo --queue billing --priority urgent",
                as: office.sam
            )[0]["id"].text
            try await node.ctl("view add Billing --queue billing --shared", as: office.sam)
            let eva = try await node.signIn("eva")
            eva.see(["0"], in: "[id='count-shared.Billing']")
            for (name, list) in [
                "Hot": "/desk/unassigned;priority=urgent", "Bills": "/search?q=invoice",
            ] {
                try await eva.visit(list)
                try await eva.click("Save as view")
                try await eva.submit(["name": name])
                eva.see(1, of: "#cases li[id]")
            }
            check(try await node.ctl("view list", as: office.sam).texts("name"), is: ["Billing"])
            check(
                try await node.ctl("case list --view Billing", as: office.sam).texts("id"),
                is: [hidden]
            )
            check(try await node.ctl("case list --view Billing", as: office.eva), is: [])
            try await node.ctl(
                "view remove Billing --shared",
                as: office.eva,
                refuses: "wrong-role"
            )

            try await node.ctl("case close \(hidden) Done", as: office.sam)
            try await node.ctl("queue remove billing")
            try await eva.visit("/desk/shared.Billing")
            eva.see("The queue of this view has been removed.", in: "#cases")
        }
    }
}
