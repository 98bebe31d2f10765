import CaseClient
import TestSupport
import TestTraits
import Testing

/// Goal: a queue has the company's SLA, hours and automatic emails unless it overrides them, and
/// customers are addressed as their profile says.
@Suite(.short) struct CompanyRulesTests {
    private func withQueues(_ body: (Centre, TestNode) async throws -> Void) async throws {
        try await withCentre { centre, node in
            try await node.ctl("queue set default --address help@example.com")
            try await node.ctl("queue add billing --address billing@example.com")
            try await body(centre, node)
        }
    }

    @Test func aSecondQueueFollowsTheCompanyAndSaysSo() async throws {
        try await withQueues { centre, node in
            func hasTarget(_ sender: String) async throws -> Bool {
                let id = try await centre.email("Why?", from: sender, to: "billing")
                return try await centre.sam.cases.get(CaseID(checking: id)).responseDueAtMs > 0
            }
            try await node.set("sla-targets", to: "first_response 4h")
            check(try await hasTarget("ann@kund.example"))
            try await node.ctl("agent add mia --role supervisor --admin")
            let mia = try await node.signIn("mia")
            try await mia.visit("/settings/slas?queue=billing")
            mia.see("As the company: First response: 4 hours", in: "option[selected]")
            try await mia.submit([
                "sla-targets.source": "own", "sla-targets.all.first_response": "",
            ])
            mia.see("Different", in: ".queue-tabs [aria-current]")
            check(try await hasTarget("bo@kund.example"), is: false)
            try await node.ctl("queue set billing --as-company sla-targets")
            check(try await hasTarget("cy@kund.example"))
        }
    }

    @Test func theCompanysHoursFollowItsTimeZone() async throws {
        try await withQueues { centre, node in
            node.beginHour()
            try await node.set("sla-targets", to: "first_response 1h")
            try await node.set("business-hours", to: "mon-sun 08:00-08:30")
            try await node.set("time-zone", to: "Asia/Kolkata")
            let id = try await centre.email("Why?", to: "billing")
            let due = try await centre.sam.cases.get(CaseID(checking: id)).responseDueAtMs
            // The half hour is from 02:30 to 03:00 in UTC.
            check((150...180).contains(due / 60_000 % 1_440), "due at \(due)")
        }
    }

    @Test func aCaseWithoutATargetSortsByItsWait() async throws {
        try await withQueues { centre, node in
            try await node.ctl("queue set default --sla-target 'first_response 1h'")
            var ids: [String] = []
            for (number, queue) in ["help", "billing", "help"].enumerated() {
                ids.append(
                    try await centre.email("Why?", from: "k\(number)@kund.example", to: queue)
                )
                node.advance(by: .seconds(60))
            }
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all")
            let rows = sam.all("#cases li[id]")
            check(rows.map { $0["id"] ?? "" }, is: ids.map { "case-\($0)" })
            let ranks = rows.map { $0["data-rank"] ?? "" }
            check(ranks, is: ranks.sorted())
        }
    }

    @Test func anEditedAcknowledgementGreetsIsSignedAndHasAPreview() async throws {
        try await withQueues { centre, node in
            let outbox = try await node.openOutbox()
            try await node.set("company-name", to: "Tallvik")
            try await node.set("signature", to: "Regards,\n{agent}\nPhone 123\n{company}")
            try await node.set("send-acknowledgement", to: "on")
            let naming = "customer set bo@kund.example --name 'Bo Ek'"
            try await node.ctl("\(naming) --language sv", as: centre.sam, refuses: "--speaks")
            try await centre.ctl("\(naming) --speaks sv")
            try await centre.email("Where is my order, please?", from: "bo@kund.example")
            let swedish = try await outbox.email { $0.recipient == "bo@kund.example" }
            check(swedish.text, has: "Vi har tagit emot det")
            check(swedish.text, has: "Visa ditt ")
            check(swedish.text, has: "Regards,\nTallvik\nPhone 123\n\n")

            await #expect(throws: CaseClientError.self) {
                try await node.admin.cluster.setSetting("acknowledgement-text", to: "Hi {name}")
            }
            try await node.set("acknowledgement-text", to: "Hi {first_name}, we are on it.")
            try await centre.email(
                "Why?",
                from: "\"Dr. Ann Berg\" <ann@kund.example>",
                to: "billing"
            )
            let edited = try await outbox.email { $0.recipient == "ann@kund.example" }
            check(edited.text, has: "Hi Ann, we are on it.")

            let sam = try await node.signIn("sam")
            let frame = "/email/frame?queue=billing&kind=acknowledgement"
            try await sam.visit(frame)
            sam.see("Hi Ann, we are on it.")
            try await sam.visit(frame + "&acknowledgement-text=Unsaved")
            sam.see("Unsaved")
        }
    }

    @Test func macrosBulkRepliesAndTheComposerGreetByTheProfile() async throws {
        try await withQueues { centre, node in
            try await centre.ctl("saved-reply set Done 'Hi {first_name}! It is done.'")
            try await centre.ctl("customer set ann@kund.example --name 'Berg, Ann'")
            let id = try await centre.email("Why?", from: "Reception <ann@kund.example>")
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(id)")
            check(sam.all("#ways").first?["data-first-name"], is: "Ann")
            try await centre.ctl("case macro \(id) Done")
            try await centre.ctl("case bulk \(id) --reply 'Bye {customer}.'")
            let said = try await centre.history(id)
            for text: JSON in ["Hi Ann! It is done.", "Bye Ann Berg."] {
                check(said.having("text", text).items.count, is: 1)
            }
        }
    }
}
