import CaseClient
import Foundation
import TestTraits
import Testing

/// Cases reach somebody who can answer them, and none waits for ever.
@Suite(.short) struct WorkingDayTests {
    @Test func anOverdueCaseAlertsASupervisorAndStaysWithItsAssignee() async throws {
        try await withOffice { office, node in
            try await node.ctl("agent add bea --role supervisor")
            try await node.ctl(
                "queue set support --sla-target 'first_response 10m' --alert-when-overdue --supervisor bea"
            )
            let (eva, bea) = try await (node.signIn("eva"), node.signIn("bea"))
            let id = try await office.open("Late already", in: eva)
            eva.see(no: "Supervisor alert", in: "#moves")
            let stream = try await bea.follow(["mine"])
            node.advance(by: .minutes(11))
            try await eva.wait(for: "Supervisor alert: reply overdue", in: "#moves")
            try await until("Bea's open page counts the alert") {
                stream.text.contains(/id="count-alerts">[1-9]/)
            }
            try await bea.click("Supervisor alerts", in: "#views")
            try await bea.click("Late already", in: "#cases")
            bea.see("Supervisor alert: reply overdue", in: "#moves")
            try await bea.press("Dismiss alert")
            bea.see(no: "Late already", in: "#cases")
            check(
                try await office.shown(id).pick("status", "assignee", "alerts"),
                is: ["open", "eva", []]
            )
        }
    }

    @Test func anUrgentCasesHeaderShowsItsDeadlineBesideTheAlert() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue set support --sla-target 'first_response 10m'")
            let eva = try await node.signIn("eva")
            let id = try await office.open("Smoke from the lamp")
            try await node.ctl("case update \(id) --priority urgent", as: office.eva)
            try await eva.visit("/desk/mine/\(id)")
            eva.see("First response by", in: "#deadline")
            eva.see(1, of: "#deadline [aria-label='Supervisor alert: urgent']")
        }
    }

    @Test func aTransferCanBeTakenBack() async throws {
        try await withOffice { office, node in
            try await node.ctl("team add elsewhere")
            try await node.ctl("queue add elsewhere --team elsewhere")
            let liv = try await node.add("liv") { $0.teams = ["elsewhere"] }
            let eva = try await node.signIn("eva")
            let id = try await office.open("Wrong click", in: eva)
            try await eva.press(
                "Transfer",
                ["queue": "elsewhere", "reason": "An invoice"],
                in: "#customer"
            )
            eva.see("New", in: "#moves .facts")
            eva.see("Transferred to elsewhere by Eva Lind An invoice", in: "#log")
            try await eva.press("Undo transfer", in: "#strip")
            eva.see("Open", in: "#moves .facts")
            check(try await office.shown(id)["assignee"], is: "eva")

            // A call that is meant for another team becomes a case in that team's queue.
            try await eva.visit("/new")
            try await eva.press(
                "Create case",
                [
                    "phone": "+46701234567", "title": "Wrong team", "text": "An invoice, too.",
                    "queue": "elsewhere",
                ]
            )
            check(eva.path, is: "/desk/mine")
            check(
                try await node.ctl("case list --queue elsewhere", as: liv).texts("title"),
                is: ["Wrong team"]
            )
        }
    }

    @Test func aThankYouIsResolvedWithoutAMessageUnlessMoreHasCome() async throws {
        try await withOffice { office, node in
            let (eva, id) = try await (node.signIn("eva"), office.open("Dark"))
            try await node.ctl("case resolve \(id) --text 'Change the fuse.'", as: office.eva)
            check(try await office.mail("Re: Dark", answers: id, text: "Thank you!"), is: id)
            try await eva.visit("/desk/mine/\(id)")
            eva.see("Thank you!", in: "#log")
            try await office.mail("Re: Dark", answers: id, text: "NO, it is dark again.")
            try await eva.press(eva.find("#moves button[data-key=S]"))
            eva.see("NO, it is dark again.", in: "#notice")
            eva.see("Open", in: "#moves .facts")
            try await eva.press(eva.find("#moves button[data-key=S]"))
            eva.see("resolved", in: "#strip")
            check(try await office.said(id).count, is: 3)
        }
    }

    @Test func anUnansweredQuestionReopensItsCase() async throws {
        try await withOffice { office, node in
            try await node.ctl("queue set support --no-reply-timeout 2d")
            let eva = try await node.signIn("eva")
            try await office.open("Which lamp", in: eva)
            try await eva.press("Send", ["text": "Which lamp is it?"])
            eva.see("Pending", in: "#moves .facts")
            node.advance(by: .days(2))
            try await eva.wait(for: "Resumed because no reply came", in: "#log")
            eva.see("Open", in: "#moves .facts")
        }
    }

    @Test func anAvailableAgentGetsCasesUpToTheMaximum() async throws {
        try await withOffice { _, node in
            try await node.ctl("agent set eva --case-limit 2")
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            try await eva.press("Available", in: "#availability")
            eva.see("Available", in: "#availability summary")
            try await sam.visit("/dashboard")
            try await sam.wait(for: "All agents are at their case limit", in: "#board")
            try await eva.click("My cases")
            eva.see(2, of: "#cases li[id]")
            check(try await takeNext(eva, from: "mine"))
            eva.see("Open · Eva Lind", in: "#moves")
            try await eva.press("Away", in: "#availability")
            eva.see("Away", in: "#availability summary")
        }
    }

    @Test(.long) func thirtyEmailsChatsAndCallsAreAllAnswered() async throws {
        try await withNode { node in
            let (count, admin) = (30, try await node.signIn("admin"))
            try await node.ctl("queue set default --address support@example.com")
            let agents = try await [admin.invited("Eva"), admin.invited("Nils")]
            let sam = try await admin.invited("Sam", as: "supervisor")
            let door = try await node.add("exchange", .intake)
            for number in 0..<count {
                _ = try await door.intake.submit(contact(number, node.now), queue: "default")
            }
            for agent in agents { try await agent.press("Available", in: "#availability") }
            var answeredEmail: (number: Int, agent: Session)?
            for turn in 0..<count {
                let agent = try await until("an agent gets case \(turn)") { () -> Session? in
                    for agent in turn % 2 == 0 ? agents : agents.reversed() {
                        if try await takeNext(agent, from: "mine") { return agent }
                    }
                    return nil
                }
                if turn % 10 == 4 {
                    try await agent.submit(
                        ["reason": "She asks for whoever leads us"],
                        in: "[data-key=E] + #do-escalate"
                    )
                    agent.see("escalated", in: "#strip")
                    try await sam.visit("/desk/unassigned/\(agent.caseID)")
                    try await resolve(sam)
                    continue
                }
                let number = try require(Int(agent.find("#title").text.match(#"\d+"#)))
                if number % 3 == 0 { answeredEmail = (number, agent) }
                try await resolve(agent)
            }
            let (number, agent) = try require(answeredEmail)
            try await node.receive(
                email: """
                    From: customer\(number)@kund.example\nTo: support@example.com\nSubject: Re: Lamp
                    In-Reply-To: <day-\(number)@kund.example>\n\nNo, it still blinks.
                    """
            )
            check(try await takeNext(agent, from: "mine"))
            try await resolve(agent)
            try await sam.visit("/dashboard")
            try await sam.wait(for: "No unassigned cases.", in: "#board")
            let resolved = try await node.ctl(
                "case list --status resolved --limit 100",
                as: node.client(for: "sam")
            )
            check(resolved.items.count, is: count)
        }
    }

    /// Opens and accepts the first case that needs an answer. Returns false if there is none.
    private func takeNext(_ desk: Session, from view: String) async throws -> Bool {
        let rows = "[data-stage=to-answer], [data-stage=offered]"
        try await desk.visit("/desk/\(view)")
        guard let row = desk.all("#cases li:is(\(rows)) a").first else { return false }
        try await desk.visit(row["href"] ?? "")
        desk.see(row.all("b").map(\.text), in: "#title")
        if let accept = desk.all("#moves button[data-key=A]").first { try await desk.press(accept) }
        desk.see("Open", in: "#moves .facts")
        return true
    }

    private func resolve(_ desk: Session) async throws {
        let id = desk.caseID
        // A caller has no address to write to.
        if desk.all("#composer [value=resolve]").isEmpty {
            try await desk.press(desk.find("#moves button[data-key=S]"))
        } else {
            try await desk.press("Send and resolve", ["text": "It is mended."])
        }
        desk.see("Resolved", in: "#moves .facts")
        desk.see(0, of: "#case-\(id)")
    }

    private func contact(_ number: Int, _ now: Date) -> SubmitRequest.Contact {
        let (name, address) = ("Customer \(number)", "customer\(number)@kund.example")
        let (title, time) = ("Lamp \(number) blinks", now.ISO8601Format())
        let email = """
            From: \(name) <\(address)>\nTo: support@example.com\nSubject: \(title)
            Message-ID: <day-\(number)@kund.example>\n\nIt began this morning.
            """
        let chat = """
            {"chatID": "day-\(number)", "widget": "web", "startedAt": "\(time)", "subject": "\(title)",
            "visitor": {"name": "\(name)", "email": "\(address)", "verified": true},
            "messages": [{"at": "\(time)", "from": "visitor", "name": "\(name)", "text": "Anybody?"}]}
            """
        let call = """
            {"callID": "day-\(number)", "direction": "inbound", "callerNumber": "+4670123\(1_000 + number)",
            "callerName": "\(name)", "dialledNumber": "+46846500400", "startedAt": "\(time)",
            "subject": "\(title)", "summary": "Calls back when there is news."}
            """
        switch number % 3 {
        case 0: return .email(Array(email.utf8))
        case 1: return .chat(Array(chat.utf8))
        default: return .call(Array(call.utf8))
        }
    }
}
