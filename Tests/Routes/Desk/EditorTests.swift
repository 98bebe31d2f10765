import CaseClient
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct EditorTests {
    @Test func theServerRendersWhatAnEditorShows() async throws {
        try await withOffice { office, node in
            let eva = try await node.signIn("eva")
            try await node.ctl("saved-reply set Steps --text '**Hi** {first_name} <b>'")
            try await node.ctl("queue set support --sla-target 'first_response 4h'")
            _ = try await office.open("Wrong invoice", in: eva)
            eva.see(1, of: "#composer rich-text textarea")
            eva.see(1, of: "#ways .send > button")
            eva.see("Send and resolve", in: "#ways .send > details")
            eva.see("SLA target for a response", in: "#ways .send > details .later")
            check(
                try require(eva.find("#saved li")["data-html"]),
                has: "<strong>Hi</strong> {first_name} &lt;b&gt;"
            )

            // A draft's images are only in its browser.
            let draft = "_See_ ![](attachment:a.png) <script>"
            try await eva.post("/markdown", ["text": draft, "images": "a.png"])
            eva.see("See", in: "em")
            check(try eva.find("img")["data-name"], is: "a.png")
            eva.see(0, of: "script")
            try await eva.post("/markdown", ["text": "Title\n===", "article": "yes"])
            eva.see("Title", in: "h2")
            let long = String(repeating: "a", count: 300_000)
            check(try await eva.post("/markdown", ["text": long]), is: 413)
        }
    }
}
