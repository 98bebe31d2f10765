import CaseClient
import Foundation
import Primitives
import TestTraits
import Testing

/// Several agents share a queue, and no waiting customer is lost between them.
@Suite(.short) struct TeamworkTests {
    @Test func theFirstAgentGetsThreeCasesAndATeammateCanHelpWithThem() async throws {
        try await withOffice { office, node in
            try await node.add("nils") { $0.teams = ["support"] }
            try await office.eva.directory.setPresence(.available)
            let (sam, nils) = try await (node.signIn("sam"), node.signIn("nils"))
            try await sam.visit("/dashboard")
            try await sam.wait(for: "Each agent has three cases", in: "#board")
            let hers = try await node.ctl("case list --assignee eva", as: office.sam).texts("id")
            _ = try require(hers.count == 3 ? hers : nil, "Eva has \(hers)")
            try await office.eva.directory.setPresence(.away)

            try await nils.visit("/desk/queue.support/\(hers[0])")
            try await nils.press("Assign to me", in: "#moves")
            check(try await office.shown(hers[0]).pick("status", "assignee"), is: ["open", "nils"])
            try await nils.visit("/desk/queue.support/\(hers[1])")
            try await nils.press("Tomorrow", in: "#do-park")
            check(
                try await office.shown(hers[1]).pick("status", "assignee"),
                is: ["parked", "nils"]
            )

            // A case that Eva has accepted stays hers.
            try await node.ctl("case accept \(hers[2])", as: office.eva)
            try await nils.visit("/desk/queue.support/\(hers[2])")
            nils.see(no: "Assign to me", in: "#moves")
            try await nils.press("Send", ["text": "Here is how."])
            check(
                try await office.shown(hers[2]).pick("status", "assignee"),
                is: ["pending", "eva"]
            )
            try await nils.press(nils.find("#moves button[data-key=S]"))
            check(
                try await office.shown(hers[2]).pick("status", "assignee"),
                is: ["resolved", "eva"]
            )
        }
    }

    @Test func anAutomaticAssignmentDoesNotStopAReply() async throws {
        try await withOffice { office, node in
            try await node.add("nils") { $0.teams = ["support"] }
            let (nils, id) = (try await node.signIn("nils"), office.cases[0])
            try await nils.visit("/desk/unassigned/\(id)")
            try await office.eva.directory.setPresence(.available)
            try await until("Eva gets it") { try await office.shown(id)["assignee"] == "eva" }
            try await nils.press("Send", ["text": "Restart the router."])
            check(try await office.shown(id).pick("status", "assignee"), is: ["pending", "nils"])
        }
    }

    @Test func aQueueThatAssignsChatsOnlySaysSo() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue set support --chats-only")
            try await office.eva.directory.setPresence(.available)
            let sam = try await node.signIn("sam")
            try await sam.visit("/dashboard")
            try await sam.wait(for: "This queue auto-assigns chats only", in: "#board")
            let admin = try await node.signIn("admin")
            try await admin.visit("/settings/queues")
            try await admin.click("support", in: "main")
            try await admin.submit(["Auto-assign chats only": ""])
            try await until("Eva gets an email") {
                try await office.shown(office.cases[0])["assignee"] == "eva"
            }
        }
    }

    @Test func aNoticeIsResolvedSilentlyAndItsFollowUpReturnsToItsAgent() async throws {
        try await withOffice { office, node in
            try await office.openOutbox()
            try await node.ctl("queue add billing --team support")
            let id = try await office.mail("Parcel delivered")
            try await node.ctl("case transfer-to-queue \(id) --to billing", as: office.eva)
            try await node.ctl("case resolve \(id)", as: office.eva)
            check(try await office.shown(id).pick("status", "assignee"), is: ["resolved", "eva"])
            check(try await office.said(id), is: [])
            let total = try await node.ctl("stats --total", as: office.sam)[0]
            check(total.pick("no_reply_needed", "resolved"), is: [1, 0])

            node.advance(by: .days(8))
            try await until("it closes") {
                try await ["closed", "archived"].contains(office.shown(id)["status"].text)
            }
            for queue in ["support", "billing"] {
                try await node.ctl("queue set \(queue) --send-acknowledgement")
            }
            try await node.ctl("trigger add Parcels --word parcel --queue support")
            let next = try await office.mail("Re: Parcel", answers: id, text: "The parcel is wet.")
            check(
                try await office.shown(next).pick("status", "assignee", "queue"),
                is: ["assigned", "eva", "billing"]
            )
            check(try await office.said(next), is: [])
            check(try await office.said(office.mail("Another matter")).count, is: 1)
        }
    }

    /// Goal: with every feature on, a waiting customer's case is before a person in three minutes.
    /// Method: customers come by every channel, and nobody works. Then the clock moves.
    @Test func everyWaitingCustomerIsInSomebodysListWithARunningSLA() async throws {
        try await withCentre { centre, node in
            try await switchEverythingOn(centre)
            let (eva, nils) = try await (node.add("eva"), node.add("nils"))
            let bo = try await node.add("bo") { $0.teams = ["billing"] }
            let evas = try await casesThatReturn(to: eva, centre)
            try await eva.directory.setPresence(.offline)
            for agent in [nils, bo] { try await agent.directory.setPresence(.available) }
            let waiting = try await evas + newCases(centre)

            node.advance(by: .minutes(3))
            for id in waiting {
                let record = try await until("case \(id) is in a list") { () -> Case? in
                    let listed = try await lists(of: [eva, nils, bo], attending: [nils, bo])
                    return listed.first { $0.id.description == id }
                }
                check(record.responseDueAtMs > 0, "“\(record.title)” has no SLA")
                check(
                    evas.contains(id) == (record.assignee == "eva"),
                    "“\(record.title)”: the assignee"
                )
            }
            node.advance(by: .minutes(30))
            for id in evas {
                try await until("Eva's case \(id) returns to her team") {
                    try await lists(of: [nils], attending: [nils]).contains {
                        $0.id.description == id && $0.responseDueAtMs > 0
                    }
                }
            }
        }
    }

    private static let question = "My lamp is dark and the fuse has blown"

    private func switchEverythingOn(_ centre: Centre) async throws {
        let node = centre.node
        try await node.ctl("team add billing")
        try await node.ctl("queue set default --address help@example.com --ai-agent")
        try await node.ctl(
            "queue add billing --team billing --address billing@example.com --ai-agent --chats-only"
        )
        try await node.openOutbox()
        try await node.set("sla-targets", to: "first_response 4h, next_response 4h")
        try await node.set("send-acknowledgement", to: "on")
        try await node.ctl(
            "article add fuse --public --ai-approved --title 'Change a fuse' --text 'Turn the lamp off, and change the fuse.' --question",
            Self.question
        )
        try await centre.ctl("trigger add Invoices --word invoice --queue billing")
        try await centre.ctl("trigger add Fraud --word stolen --priority urgent")
    }

    /// Returns a case whose customer has answered Eva, and a follow-up of one that she closed.
    private func casesThatReturn(to eva: CaseClient, _ centre: Centre) async throws -> [String] {
        var ids: [String] = []
        let steps: [(String, CaseOperation)] = [
            ("asked", .reply("Which lamp?")), ("closed", .close(notes: "Done.")),
        ]
        for (key, step) in steps {
            let sender = "\(key)@kund.example"
            let first = try await centre.email(Self.question, from: sender, key: key)
            for action in [.assignToMe, step] {
                try await eva.cases.execute(action, on: CaseID(checking: first))
            }
            let thread = ["In-Reply-To: <\(key)@kund.example>"]
            ids.append(try await centre.email("It is still dark.", from: sender, headers: thread))
            check((ids.last == first) == (key == "asked"), "only the closed case has a follow-up")
        }
        return ids
    }

    /// Returns new cases from every channel, once the AI agent has had its say on each.
    private func newCases(_ centre: Centre) async throws -> [String] {
        let node = centre.node
        var ids = [try await centre.create(), try await centre.ring()]
        let texts = [Self.question, "Hi", "My invoice is wrong", "My card was stolen"]
        for (number, text) in texts.enumerated() {
            let sender = "customer\(number)@kund.example"
            for queue in ["help", "billing"] {
                ids.append(try await centre.email(text, from: sender, to: queue))
            }
            ids.append(try await node.beginChat(text).id)
        }
        let form = ["email": "form@kund.example", "message": Self.question]
        check(try await node.post("/form/shop", form).status, is: 303)
        let missed: JSON = [
            "callID": "missed", "event": "hangup", "callerNumber": "+46701234568",
            "dialledNumber": "\(Centre.number)",
        ]
        let call = try await centre.sam.intake.submit(.call(missed.bytes))
        ids.append(try require(call.id).description)
        let all = try await centre.sam.cases.list(.with { $0.pageSize = 100 }).cases
        let posted = all.first { $0.requester.email == "form@kund.example" }
        ids.append(try require(posted).id.description)
        for record in all where record.assignee == UserID.assistant.rawValue {
            try await until("the AI agent replies or escalates") {
                () -> Bool in
                let entries = try await centre.sam.cases.listEntries(record.id).entries
                let assignee = try await centre.sam.cases.get(record.id).assignee
                return assignee != record.assignee || entries.contains { $0.role == .aiAgent }
            }
        }
        return ids
    }

    /// The cases under "My cases" for `assignees`, and under "Unassigned" for available agents.
    private func lists(of assignees: [CaseClient], attending: [CaseClient]) async throws -> [Case] {
        var found: [Case] = []
        for assignee in assignees {
            let mine = ListRequest.with { ($0.assignee, $0.statuses) = ("me", [.assigned, .open]) }
            found += try await assignee.cases.list(mine).cases
        }
        for agent in attending {
            found += try await agent.cases.list(.with { $0.statuses = [.new, .escalated] }).cases
        }
        return found
    }
}
