import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct ArticleEditingTests {
    @Test func anAgentWritesAnArticleAndASupervisorPublishesIt() async throws {
        try await withOffice { office, node in
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            let (name, path) = ("the-lamp-is-red", "/articles/the-lamp-is-red")
            func stored() async throws -> Article { try await node.admin.articles.get(name) }
            try await eva.visit("/articles")
            let id = try await node.ctl(
                "case create --title Red --requester-name Kim --requester-email kim@kund.example --assign-to-me",
                "Why is\nit red? Kim",
                as: office.eva
            )[0]["id"].text
            try await node.ctl("case reply \(id) 'Change the **fuse**.'", as: office.eva)
            let reply = try await node.ctl("case history \(id)", as: office.eva).having(
                "kind",
                "reply"
            )[0]
            try await eva.visit("/new-article?case=\(id)&entry=\(reply["number"])")
            check(try require(eva.find("rich-text")["data-html"]), has: "<strong>fuse</strong>")
            check(try eva.field("questions").value, is: "Why is it red? Kim")
            try await eva.press(
                "Save",
                [
                    "questions": "Why is it red?\nRed light",
                    "text": "Change the **fuse**.\n\n## Still red\n\n- Call <b>us</b>.",
                ]
            )
            eva.see("This field is required.", in: "#field-title-error")
            check(try require(eva.find("rich-text")["data-html"]), has: "Call &lt;b&gt;us")
            try await eva.press("Save", ["title": "The lamp is red"])
            eva.see("Why is it red?", in: ".questions")
            check(try eva.named("Public", "button").isDisabled)

            // A switch approves only the text that the supervisor saw.
            try await sam.visit(path)
            try await eva.visit("\(path)/edit")
            try await node.ctl(
                "article set \(name) --text 'Change the bulb.' --question 'It glows'",
                as: office.eva
            )
            try await sam.press("Public")
            sam.see("Somebody else changed this", in: "main")
            check(try await !stored().public)

            try await eva.press(
                "Save",
                ["text": "Change the fuse.", "questions": "Why is it red?"]
            )
            eva.see("Save again to replace their text", in: "#notice")
            check(try await stored().text, is: "Change the bulb.")
            try await eva.press("Save")
            eva.see("Version 3", in: ".versions")
            check(try await stored().text, is: "Change the fuse.")
            check(try await stored().questions, is: ["Why is it red?", "It glows"])

            try await sam.visit("\(path)/versions/1")
            try await sam.press("Restore this version")
            sam.see("Version 4", in: ".versions")
            try await sam.press("Public")
            sam.see("Anybody can read it.", in: ".article-facts")
            try await sam.press("The AI agent may offer it")
            sam.see("word for word", in: ".article-facts")
            check(try await node.ctl("article show \(name)")[0]["ai_approved"], is: true)
            check(try await stored().text, has: "Still red")

            try await eva.visit("\(path)/question?case=\(id)&entry=1")
            check(try eva.field("question").value, is: "Why is it red? Kim")
            try await eva.press("Add", ["question": "Is red bad?"])
            check(eva.caseID, is: id)
            check(try await stored().questions, is: ["Why is it red?", "Red light", "Is red bad?"])
            try await eva.visit("\(path)/edit", status: 403)
            check(try await eva.post("\(path)/edit", ["title": "Mine", "version": "7"]), is: 400)
            check(try await stored().title, is: "The lamp is red")

            try await node.ctl("article add refunds --title 'Refunds over €100' --text 'Ask Åsa.'")
            for (words, title) in [("asa", "Refunds over €100"), ("BAD+lamp", "The lamp is red")] {
                try await sam.visit("/articles?q=\(words)")
                sam.see([title], in: ".article-list li b")
            }
            try await sam.visit(path)
            try await sam.press("Delete this article")
            check(sam.path, is: "/articles")
            try await sam.visit("\(path)/versions/1", status: 404)
        }
    }

    @Test func theEditorPublishesOnlyWhenASupervisorPressesPublish() async throws {
        try await withOffice { _, node in
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            try await node.ctl("article add fees --category Billing --external-id 7")
            try await eva.visit("/new-article")
            eva.see(["Save"], in: "main header button")
            eva.see(1, of: "datalist option[value='Billing']")
            check(try await eva.post("/new-article", ["title": "Mine", "publish": "on"]) >= 400)

            try await sam.visit("/articles/fees/edit")
            try await sam.press("Publish", ["text": "None.", "position": "first"])
            sam.see("Enter a number", in: "#field-position-error")
            try await sam.press("Save", ["position": "3", "category": "Billing / Fees"])
            sam.see("Billing / Fees", in: ".article-list h3")
            check(try await node.request(.get, "/help/fees").status, is: 404)
            try await sam.visit("/articles/fees/edit")
            try await sam.press("Publish")
            sam.see("The article is published.")
            check(try await node.request(.get, "/help/fees").text, has: "None.")
            let stored = try await node.ctl("article list")
            check(stored.items.count, is: 1)
            check(
                stored[0].pick("category", "position", "external_id"),
                is: ["Billing / Fees", 3, "7"]
            )
        }
    }

    @Test func filesAreImportedTwiceAndExported() async throws {
        try await withNode { node in
            func imported(_ words: String, _ input: String = "") async throws -> [String: JSON] {
                try await node.ctl("article import \(words)", input: input)[0].members.filter {
                    $1 != 0
                }
            }
            func shown(_ words: String) async throws -> JSON {
                try await node.ctl("article show \(words)")[0]
            }
            func contents() async throws -> [String: [String: JSON]] {
                var all: [String: [String: JSON]] = [:]
                for name in try await node.ctl("article list").texts("slug") {
                    all[name] = try await shown(name).members.filter {
                        !["version", "updated_at"].contains($0.key)
                    }
                }
                return all
            }

            let topics =
                "\u{FEFF}topic\ttext\r\nCard_lost?\t\"Lost\" it\r\n-\tHello\r\nfees\tWhy a fee?\r\nCard_lost?\tIt is gone\r\n"
            check(try await imported("-", topics), is: ["added": 2])
            try await node.ctl("article set fees --question 'Too dear'", as: node.add("kim"))
            check(try await imported("-", topics), is: ["unchanged": 2])
            check(
                try await imported("- --public", "topic\ttext\nfees\tNone.\n"),
                is: ["changed": 1]
            )
            check(
                try await shown("card_lost").pick("title", "text", "questions"),
                is: ["Card lost?", .null, ["\"Lost\" it", "It is gone"]]
            )
            check(
                try await shown("fees").pick("public", "text", "questions"),
                is: [true, "None.", ["Why a fee?", "Too dear"]]
            )
            check(try await shown("fees --at-version 1")["questions"], is: ["Why a fee?"])
            try await node.ctl(
                "article import -",
                input: "topic\ttext\na\tb\nno tab\n",
                refuses: "standard input:3: needs a topic"
            )

            try await node.ctl("article set card_lost --text 'Nobody has read this.'")
            try await node.ctl(
                "article import - --public",
                input: topics,
                refuses: "casectl article set card_lost --public"
            )
            check(try await shown("card_lost")["public"], is: false)
            try await node.ctl("article add planted --text Same --category 'Call 555'")
            try await node.ctl(
                "article import - --public",
                input: "topic\ttext\nplanted\tSame\n",
                refuses: "casectl article set planted --public"
            )
            try await node.ctl("article remove planted")

            let folder = node.directory
            try FileManager.default.createDirectory(
                atPath: folder.path + "/help/billing",
                withIntermediateDirectories: true
            )
            try folder.write("\n# Återköp\n\n# Så gör du\n", to: "help/billing/Återköp.md")
            try folder.write(
                "---\ntitle: 'It''s dark: why'\ntags:\n  - light\npublic: yes\nai_approved: true\nquestions:\n- Dark?\n---\nFuse.\n",
                to: "help/lamp.md"
            )
            try folder.write(String(repeating: "x", count: 66_000), to: "help/long.md")
            let partly = try await node.runCtl("article import help")
            check(partly.status != 0)
            check(try partly.lines[0]["added"], is: 2)
            _ = try partly.errors.match(#"long\.md: long: .*more than 65536 bytes"#)
            check(
                try await shown("billing-aterkop").pick("title", "text", "public"),
                is: ["Återköp", "# Så gör du", false]
            )
            check(
                try await shown("lamp").pick("title", "questions", "ai_approved"),
                is: ["It's dark: why", ["Dark?"], true]
            )

            let before = try await contents()
            try await node.ctl("article export out")
            for name in before.keys { try await node.ctl("article remove", name) }
            check(try await imported("out"), is: ["added": 4])
            check(try await contents(), is: before)

            let ann = try await node.add("ann", .requester)
            for words in ["list", "show lamp", "versions lamp", "add own"] {
                try await node.ctl("article \(words)", as: ann, refuses: "requester")
            }
        }
    }
}
