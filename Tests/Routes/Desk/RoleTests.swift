import TestTraits
import Testing

@Suite(.short) struct RoleTests {
    @Test func aReviewStaysInternalAndAWithdrawnCaseIsKept() async throws {
        try await withOffice { office, node in
            try await node.ctl("agent add rita --role reviewer --team support")
            try await node.ctl("requester add kim --email kim@kund.example")
            let id = try await office.open("Lamp")
            try await node.ctl("case resolve \(id) 'Change the fuse.' --note fuse", as: office.eva)
            let (rita, kim) = try await (node.signIn("rita"), node.signIn("kim"))
            try await rita.click("Resolved")
            try await rita.click("Lamp", in: "#cases")
            try await rita.submit(["Remarks": "A little curt."], in: "#do-review")
            rita.see("A little curt.", in: "#log")
            check(
                try await office.shown(id)["review"],
                is: ["rating": 5, "comment": "A little curt."]
            )

            try await kim.visit("/my/\(id)")
            kim.see("Change the fuse.", in: "#solution")
            check(kim.html, lacks: "curt")
            try await kim.submit(in: "form[action$=withdraw]")
            check(kim.path, is: "/my")
            check(kim.html, lacks: id)
            check(try await office.shown(id)["status"], is: "closed")
        }
    }

    @Test(arguments: ["rita", "bot", "admin"])
    func noRoleIsShownAForbiddenLinkOrButton(name: String) async throws {
        try await withOffice { office, node in
            try await node.ctl("agent add rita --role reviewer --team support")
            try await node.ctl("agent add bot --role ai-agent --queue support")
            let session = try await node.signIn(name)
            let files = session.all("a[href^='/'][download]").compactMap { $0["href"] }
            let links = Set(session.all("a[href^='/']:not([download])").compactMap { $0["href"] })
                .filter { $0.split(separator: "/").count < 3 }
            for file in files { try await session.visit(file) }
            let id = try await office.mail(from: "Ben <ben@kund.example>", on: office.mail(on: nil))
            var accepted = 0
            for link in links.sorted() + ["/desk/unassigned/\(id)"] {
                try await session.visit(link)
                for field in session.all("[required]") where field.value.isEmpty {
                    field["value"] = "x"
                }
                // The page is not loaded again, and an escalation to a supervisor ends other rights.
                let forms = [
                    "form[method=post]:not([action='/signout'], [id='do-escalate'])",
                    "form[id='do-escalate']",
                ]
                let buttons = forms.flatMap {
                    session.all("\($0) button:not([type=button], [disabled])")
                }
                for button in buttons {
                    try await session.press(button)
                    check(session.status != 403, "\(link): \(button.labels) is forbidden")
                    if session.status < 400 { accepted += 1 }
                }
            }
            check(accepted > 0)
        }
    }
}
