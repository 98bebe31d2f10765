import CaseClient
import TestTraits
import Testing

@Suite(.short) struct AIAgentReportTests {
    @Test func aSupervisorSeesResultsAndUnansweredQuestions() async throws {
        try await withNode { node in
            let sam = try await node.add("sam", .supervisor) { $0.admin = true }
            let (eva, ann) = try await (node.add("eva"), node.add("ann", .requester))
            let (fixed, server) = (
                "Can I get a fixed IP address?", "I need a fixed IP address for my server"
            )
            let (bulb, invoice) = ("How do I change the bulb?", "When is my invoice due?")
            try await node.ctl("widget add shop")
            try await node.set("ai-chat-wait", to: "1m")
            func ask(_ text: String) async throws -> (id: String, visitor: CaseClient) {
                let chat = try await node.beginChat(text)
                try await until("the AI agent offers articles") { () -> Bool in
                    try await node.ctl("case history \(chat.id)", as: sam).items.contains {
                        $0["articles"] != .null
                    }
                }
                return chat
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
                    "article add \(name) --public --ai-approved --title",
                    title,
                    "--question",
                    question,
                    "--text",
                    "\(title): see the leaflet."
                )
            }
            try await node.ctl("article add recall --title 'Secret recall' --text 'Say nothing.'")
            try await node.ctl("queue set default --ai-agent")

            let (helped, refusing) = try await (ask(bulb), ask(invoice))
            let rejected = refusing.id
            try await node.ctl("chat helped", as: helped.visitor)
            try await node.ctl("case reject-solution \(rejected)", as: refusing.visitor)
            let unknown = try await [
                node.beginChat("Hello,\n\n\(fixed)").id, node.beginChat("Hello,\n\n\(server)").id,
            ]
            let history = try await node.ctl("case history \(helped.id)", as: helped.visitor).items
            let offer = try require(history.map { $0["articles"] }.first { $0 != .null })
            check(
                offer["offered"],
                is: [["slug": "bulb", "title": "Change the bulb", "version": .null]]
            )
            check(try await questions(), is: [[server, fixed], [invoice]])
            let days = try await node.ctl("stats").items.filter { $0["closed"] != 0 }
            check(days.map { $0.pick("resolved", "resolved_by_ai") }, is: [[0, 1]])
            for (caller, verb) in [
                (eva, "report"), (eva, "questions"), (ann, "report"), (node.admin, "questions"),
            ] {
                try await node.ctl("assistant \(verb)", as: caller, refuses: "supervisor")
            }

            // Sending the best suggestion settles that question.
            try await desk.visit("/suggestions/\(rejected)")
            desk.see("Your invoice", in: "li:has(#take-invoice)")
            let suggested = try require(desk.find("[data-aid]")["data-suggested"])
            try await desk.visit("/suggestions/\(rejected)/articles/invoice")
            let insert = try desk.find("[data-use]")
            let (text, use) = try (require(insert["data-html"]), require(insert["data-use"]))
            check(text, has: "see the leaflet")
            try await desk.visit("/desk/all/\(rejected)")
            desk.see("Articles offered: Your invoice", in: "#log .handover")
            try await desk.press(
                "Send",
                ["text": "See the leaflet.", "article": "\(use) \(suggested)"]
            )
            check(try await questions(), is: [[server, fixed]])

            try await desk.visit("/ai-agent")
            desk.see("Articles that it may offer: 2 of 3", in: "main")
            desk.see(["2", "2", "1", "1"], in: ".figures dd:not(.soft)")
            desk.see(["1", "0", "1", "1"], in: "tr:has-text(Your invoice) .number")
            try await desk.visit(desk.find("tr:has-text(The answer did not help) a")["href"] ?? "")
            desk.see([invoice], in: "main tbody a")
            try await desk.visit(require(desk.find("[download]")["href"]))
            check(desk.html, has: ",\(invoice),")
            for (kind, count) in ["handled": 2, "resolved": 1, "working": 0, "ended": 0] {
                check(try await node.ctl("assistant cases \(kind)", as: sam).items.count, is: count)
            }
            try await desk.visit("/articles/bulb")
            desk.see(["1", "1", "0", "0"], in: ".article-facts dd")

            try await desk.visit("/ai-agent/questions")
            desk.see("1 similar question", in: "main")
            try await desk.click("Write an article")
            check(try desk.field("questions").value, has: server)

            // Erasure takes a case out of the numbers and the list, and a new article its question.
            try await node.ctl("case erase \(unknown[1]) --yes", as: sam)
            check(try await questions(), is: [[fixed]])
            try await node.ctl("case erase \(rejected) --yes", as: sam)
            check(try await node.ctl("assistant report")[0]["handed_over"], is: 0)
            try await node.ctl(
                "article add ip --title 'A fixed IP address' --text 'Order one on your page.' --question",
                fixed
            )
            try await until("the article answers the question") { try await questions().isEmpty }
        }
    }
}
