import CaseClient
import TestTraits
import Testing

@Suite(.short) struct SuggestionTests {
    @Test func onlyAPublicArticleIsQuotedInAReply() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            let id = try await office.open("Wrong invoice", in: eva)
            eva.see(0, of: "#aids")
            try await node.set("public-url", to: "https://help.example.com")
            try await node.ctl(
                "article add refund --title Refund --public --text '## Refunds\n\nIn 5 days.'"
            )
            try await node.ctl("article add goodwill --title Goodwill --text 'Up to 200 crowns.'")
            try await node.ctl("case reply \(id) 'Hello Kim!' --article refund", as: office.eva)
            let reply = try await node.ctl("case history \(id)", as: office.eva).having(
                "kind",
                "reply"
            )[0]
            let link = "https://help.example.com/help/refund"
            check(
                reply["text"].text,
                is: "Hello Kim!\n\n## Refunds\n\nIn 5 days.\n\nRead more: \(link)"
            )
            check(reply["articles"]["article"]["slug"], is: "refund")
            try await node.ctl(
                "case reply \(id) --article goodwill",
                as: office.eva,
                refuses: "internal"
            )
        }
    }

    @Test func onlyTheCustomersWordsAreMatchedAndInTheirLanguage() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.ctl("settings set send-acknowledgement on")
            try await node.ctl("article add wifi --title 'Restart the router' --written-in en")
            try await node.ctl("article add natet --title 'Starta om din router' --written-in sv")
            try await node.ctl(
                "article add ours --title 'We have received your message, and will reply soon'"
            )
            func suggested(_ subject: String, _ text: String) async throws -> [String] {
                let id = try await office.mail(subject, text: text)
                var request = SuggestRequest()
                request.caseID = try CaseID(checking: id)
                return try await office.eva.assistant.suggest(request).articles.map(\.slug)
            }
            check(try await suggested("Router", "How can I restart the router?"), is: ["wifi"])
            try await outbox.email { _ in true }
            check(try await suggested("Router", "Hur kan jag starta om min router?"), is: ["natet"])
            check(try await suggested("Hello", "Hi, can you help me?"), is: [])
        }
    }
}
