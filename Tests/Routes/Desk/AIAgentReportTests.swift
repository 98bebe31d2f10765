import CaseClient
import TestTraits
import Testing

@Suite(.short) struct AIAgentReportTests {
    @Test func aSupervisorSeesResultsUnansweredQuestionsAndThresholds() async throws {
        try await withNode { node in
            let sam = try await node.add("sam", .supervisor) { $0.admin = true }
            let (eva, ann) = try await (node.add("eva"), node.add("ann", .requester))
            let (fixed, server) = (
                "Can I get a fixed IP address?", "I need a fixed IP address for my server"
            )
            let (bulb, invoice) = ("How do I change the bulb?", "When is my invoice due?")
            func ask(_ text: String) async throws -> String {
                let id = try await node.ctl("case create --message", text, as: ann)[0]["id"].text
                try await until("the AI agent answers or hands over") { () -> Bool in
                    try await node.ctl("case history \(id)", as: sam).items.contains {
                        $0.pick("articles", "hand_over") != [.null, .null]
                    }
                }
                return id
            }
            func questions() async throws -> [[String]] {
                try await node.ctl("assistant questions", as: sam).items.map {
                    $0["questions"].texts("text")
                }
            }

            let desk = try await node.signIn("sam")
            try await desk.visit("/ai-agent")
            desk.see("There are no articles yet.", in: "main")
            desk.see("No queue uses the AI agent.", in: "main")
            for (name, title, question) in [
                ("bulb", "Change the bulb", bulb), ("invoice", "Your invoice", invoice),
            ] {
                try await node.ctl(
                    "article add \(name) --public --automatic --title",
                    title,
                    "--question",
                    question,
                    "--text",
                    "\(title): see the leaflet."
                )
            }
            try await node.ctl("article add recall --title 'Secret recall' --text 'Say nothing.'")
            try await node.ctl("queue set default --ai-agent")

            let (helped, rejected) = try await (ask(bulb), ask(invoice))
            try await node.ctl("case accept-solution \(helped)", as: ann)
            try await node.ctl("case reject-solution \(rejected)", as: ann)
            let unknown = try await [ask("Hello,\n\n\(fixed)"), ask("Hello,\n\n\(server)")]
            let history = try await node.ctl("case history \(helped)", as: ann).items
            let quote = try require(history.map { $0["articles"] }.first { $0 != .null })
            check(
                quote["article"],
                is: ["id": "bulb", "title": "Change the bulb", "version": .null]
            )
            check(quote.pick("suggested", "lead_thousandths"), is: [[], 0])
            check(try await questions(), is: [[server, fixed], [invoice]])
            let days = try await node.ctl("stats").items.filter { $0["closed"] != 0 }
            check(days.map { $0.pick("resolved", "resolved_by_ai") }, is: [[0, 1]])
            for (caller, verb) in [
                (eva, "report"), (eva, "questions"), (ann, "report"), (node.admin, "questions"),
            ] {
                try await node.ctl("assistant \(verb)", as: caller, refuses: "supervisor")
            }

            // Sending the best suggestion settles that question, and feeds the thresholds.
            try await desk.visit("/suggestions/\(rejected)")
            desk.see("Your invoice", in: "li:has(#take-invoice)")
            let suggested = try require(desk.find("[data-aid]")["data-suggested"])
            try await desk.visit("/suggestions/\(rejected)/articles/invoice")
            let insert = try desk.find("[data-use]")
            let (text, use) = try (require(insert["data-insert"]), require(insert["data-use"]))
            check(text, has: "see the leaflet")
            try await desk.visit("/desk/all/\(rejected)")
            desk.see("Article sent: Your invoice", in: "#log .handover")
            try await desk.press("Send", ["text": text, "article": "\(use) \(suggested)"])
            check(try await node.ctl("assistant report")[0]["choices"], is: 1)
            check(try await questions(), is: [[server, fixed]])

            try await desk.visit("/ai-agent")
            desk.see("Articles that it may send: 2 of 3", in: "main")
            desk.see(["4", "2", "1", "3"], in: ".figures dd:not(.soft)")
            desk.see(["1", "0", "1", "1"], in: "tr:has-text(Your invoice) .number")
            try await desk.visit(desk.find("tr:has-text(The answer did not help) a")["href"] ?? "")
            desk.see([invoice], in: "main tbody a")
            try await desk.visit("/articles/bulb")
            desk.see(["1", "1", "0", "0"], in: ".article-facts dd")

            try await desk.visit("/ai-agent/threshold")
            desk.see("Based on 1 case", in: "main")
            desk.see(
                ["0.20 In use", "1 (100%)", "1 (100%)", "0", "0"],
                in: "tr:has-text(In use) td"
            )
            try await desk.submit(["threshold": "high"])
            desk.see("Enter a number from 0 to 1", in: "main")
            check(try desk.field("threshold").value, is: "high")
            try await desk.submit(["threshold": "0,25"])
            desk.see("0.25", in: "tr:has-text(In use)")

            try await desk.visit("/ai-agent/questions")
            desk.see("1 similar question", in: "main")
            try await desk.click("Write an article")
            check(try desk.field("questions").value, has: server)

            // Erasure takes a case out of the numbers and the list, and a new article its question.
            try await node.ctl("case erase \(unknown[1]) --yes", as: sam)
            check(try await questions(), is: [[fixed]])
            check(try await node.ctl("assistant report")[0]["handed_over"], is: 2)
            try await node.ctl(
                "article add ip --title 'A fixed IP address' --text 'Order one on your page.' --question",
                fixed
            )
            try await until("the article answers the question") { try await questions().isEmpty }
        }
    }
}
