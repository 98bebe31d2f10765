import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct ArticleImageTests {
    private static let unknown = "/help/images/" + String(repeating: "0", count: 64)

    private func gif(_ number: UInt8, bytes: Int = 100) -> [UInt8] {
        Array("GIF89a".utf8) + [UInt8](repeating: number, count: bytes - 6)
    }

    private func status(
        _ path: String,
        _ node: TestNode,
        as caller: CaseClient? = nil
    ) async throws -> Int {
        var headers: [String: String] = [:]
        headers["Authorization"] = caller.map { "Bearer \($0.token)" }
        return try await node.request(.get, path, headers: headers).status
    }

    @Test func strangersGetAnImageOnlyWhileAPublicTextNamesIt() async throws {
        try await withNode(largeLog: true) { node in
            let content = gif(1, bytes: 2_500_000)
            let path = try await node.admin.articles.addImage(content)
            check(try await status(path, node), is: 404)
            try await node.ctl("article add lamp --text", "![The lamp](\(path))")
            check(try await status(path, node), is: 404)

            // Staff read it, also those who may only read. A customer does not.
            try await node.add("rita", .reviewer)
            let rita = try await node.signIn("rita")
            try await rita.visit("/articles/lamp")
            rita.see(1, of: "main img")
            try await rita.visit(path)
            check(rita.body == content, "a reviewer gets the image")
            check(try await node.admin.articles.image(at: path) == content, "a client gets it")
            let kim = try await node.add("kim", .requester)
            check(try await status(path, node, as: kim), is: 404)

            try await node.ctl("article set lamp --public")
            let response = try await node.request(.get, path)
            check(response.body == content, "a stranger gets the image")
            check(response["Content-Type"], is: "image/gif")
            check(response["X-Content-Type-Options"], is: "nosniff")
            check(response["Cache-Control"], is: "private, no-cache")
            check(try await status(path, node, as: kim), is: 200)
            let known = ["If-None-Match": try require(response["ETag"])]
            check(try await node.request(.get, path, headers: known).status, is: 304)

            try await node.ctl("article set lamp --no-public")
            check(try await node.request(.get, path, headers: known).status, is: 404)
            try await node.ctl("article set lamp --public --text Gone")
            check(try await status(path, node), is: 404)
            for other in [Self.unknown, "/help/images/x"] {
                check(try await status(other, node, as: node.admin), is: 404)
            }
        }
    }

    @Test func onlyAuthorsAddImagesAndOnlyOfTheFourTypes() async throws {
        try await withNode { node in
            func add(_ content: [UInt8], as caller: CaseClient) async throws -> TestResponse {
                let body = #"{"content": "\#(Data(content).base64EncodedString())"}"#
                return try await node.send("Articles/AddImage", Array(body.utf8), as: caller)
            }
            let eva = try await node.add("eva")
            let first = try await add(gif(1), as: eva)
            check(first.text, has: "/help/images/")
            check(try await add(gif(1), as: eva).text, is: first.text)
            let svg = Array("<svg xmlns='http://www.w3.org/2000/svg' onload='x()'/>".utf8)
            for content in [svg, gif(2, bytes: (5 << 20) + 1)] {
                let refused = try await add(content, as: eva)
                check(refused.status, is: 400)
                check(refused.text, has: "content")
            }
            for (name, role) in [("rita", Role.reviewer), ("kim", .requester)] {
                check(try await add(gif(3), as: node.add(name, role)).status, is: 403)
            }
            let printed = try await node.ctl("article add-image -", as: eva, input: "GIF89a lamp")
            check(try await status(printed[0]["path"].text, node, as: eva), is: 200)

            let session = try await node.signIn("eva")
            let here = ["Sec-Fetch-Site": "same-origin"]
            try await session.request(.post, "/article-images", body: gif(1), headers: here)
            check(first.text, has: session.html)
            try await session.request(.post, "/article-images", body: svg, headers: here)
            check(session.status, is: 400)
        }
    }

    @Test(.long) func anAgentsImagesAreLimitedButRepeatsAreFree() async throws {
        try await withNode(largeLog: true) { node in
            let eva = try await node.add("eva")
            var refusal: CaseClientError?
            for number in UInt8(1)...30 where refusal == nil {
                do throws(CaseClientError) {
                    try await eva.articles.addImage(gif(number, bytes: 5 << 20))
                } catch { refusal = error }
            }
            check(refusal?.kind, is: .quotaExceeded)
            try await eva.articles.addImage(gif(1, bytes: 5 << 20))
            try await node.admin.articles.addImage(gif(31, bytes: 5 << 20))
        }
    }

    @Test func anArticleWithAnUnknownImageIsRefused() async throws {
        try await withNode { node in
            var text = ""
            for number in UInt8(1)...6 {
                text += "![](\(try await node.admin.articles.addImage(gif(number))))"
            }
            try await node.ctl(
                "article add lamp --text",
                "\(text)![](\(Self.unknown))",
                refuses: "shows the image \(Self.unknown)"
            )
            let article: JSON = [
                "slug": "lamp", "title": "Lamp", "text": .string("![](\(Self.unknown))"),
            ]
            let request: JSON = ["article": article]
            let refused = try await node.send("Articles/Put", request.bytes, as: node.admin)
            check(refused.status, is: 400)
            check(refused.text, has: "article.text")
            let escaped = "![](\\\(Self.unknown))"
            try await node.ctl("article add lamp --text", escaped, refuses: "escape")
            // Another site's image is only a link.
            try await node.ctl("article add lamp --text", "![](https://e.example\(Self.unknown))")
        }
    }

    @Test func aPagesImagesDoNotUseUpItsReadersRate() async throws {
        try await withNode { node in
            var paths: [String] = []
            for number in UInt8(1)...30 {
                paths.append(try await node.admin.articles.addImage(gif(number)))
            }
            let text = paths.map { "![](\($0))" }.joined(separator: "\n")
            try await node.ctl("article add lamp --public --text", text)
            // The burst is 30 calls, and a page counts as two.
            try await node.set("requester-rate", to: "3")
            for path in paths { check(try await status(path, node), is: 200) }
            for _ in 1...10 {
                let page = try await node.send("HelpCenter/List", Array("{}".utf8), as: nil)
                check(page.status, is: 200)
            }
        }
    }

    @Test func theNightFreesOnlyImagesThatNoKeptVersionNames() async throws {
        try await withNode { node in
            var paths: [String] = []
            for number in UInt8(1)...4 {
                paths.append(try await node.admin.articles.addImage(gif(number)))
            }
            try await node.ctl("article add lamp --text", "![](\(paths[0]))")
            try await node.ctl("article set lamp --text", "![](\(paths[1]))")
            try await node.ctl("article add shade --text", "![](\(paths[2]))")
            try await node.ctl("article remove shade")
            func lastRun() async throws -> JSON {
                try await node.call("Cluster/ListArchiveRuns")["runs"][0]["number"]
            }
            // The removed article's day begins with a sweep, which may be the next night's.
            for path in paths[2...] {
                try await until("an unused image is gone") { () -> Bool in
                    if try await status(path, node, as: node.admin) == 404 { return true }
                    let run = try await lastRun()
                    node.advance(by: .days(1))
                    try await until("an archive run has begun") { try await lastRun() != run }
                    return false
                }
            }
            for path in paths[..<2] { check(try await status(path, node, as: node.admin), is: 200) }
            try await node.ctl("article set lamp --restore 1")
        }
    }

    @Test func aReplyKeepsAnArticlesImagesAndLinks() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.set("public-url", to: "https://help.example.com")
            let content = gif(1)
            let path = try await node.admin.articles.addImage(content)
            let text = """
                ![The switch](\(path)) {#top}

                [Up](#top), [fuses](/help/fuses), `[a](/b)`

                | Fuse | Size |
                |---|---|
                | Red | 10 A |
                """
            try await node.ctl("article add lamp --public --text", text)
            let id = try await office.open("Dark")
            try await node.ctl("case reply \(id) --article lamp", as: office.eva)
            try await node.ctl("article set lamp --no-public")
            try await node.ctl("case note \(id)", "See ![it](\(path))", as: office.eva)
            try await node.ctl("article remove lamp")

            let email = try await outbox.email { $0.html.contains("The switch") }
            check(Array(email.files.values), is: [content])
            check(email.html, has: "cid:")
            check(email.html, has: #"href="https://help.example.com/help/lamp#top""#)
            check(email.html, has: #"href="https://help.example.com/help/fuses""#)
            check(email.html, has: "10 A</td>")
            check(email.text, has: "[a](/b)")
            check(email.text, lacks: "{#")
            let caseID = try CaseID(checking: id)
            let entries = try await office.eva.cases.listEntries(caseID).entries
                .filter { !$0.attachments.isEmpty }
            check(entries.count, is: 2)
            for entry in entries {
                check(entry.text, has: "](attachment:image-")
                let file = try await office.eva.cases.attachment(
                    caseID,
                    entry: entry.number,
                    attachment: 1
                )
                check(file.content, is: content)
            }
            try await node.ctl(
                "case reply \(id)",
                "![](\(Self.unknown))",
                as: office.eva,
                refuses: "does not exist"
            )
        }
    }
}
