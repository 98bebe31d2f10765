import CaseClient
import Foundation
import TestTraits
import Testing

/// Goal: an integrator reads from an entry who wrote it, to whom, and where its attachments are.
@Suite(.short) struct EntryTests {
    private func messages(
        _ id: String,
        _ centre: Centre,
        as caller: CaseClient? = nil
    ) async throws
        -> [JSON]
    {
        try await centre.history(id, as: caller).items.filter { !$0["text"].text.isEmpty }
    }

    private func addAnn(_ node: TestNode) async throws -> CaseClient {
        try await node.add("ann", .requester) { $0.emails = ["ann@kund.example"] }
    }

    @Test func everyMessageNamesItsAuthorAndCustomersLearnNothingInternal() async throws {
        try await withCentre { centre, node in
            _ = try await node.openOutbox()
            try await node.ctl(
                "queue set default --address help@example.com --send-acknowledgement"
            )
            try await node.set("trusted-email-server", to: "mx.example.com")
            let ann = try await addAnn(node)
            let eva = try await node.add("eva", .supervisor) {
                ($0.displayName, $0.email) = ("Eva Lind", "eva@staff.example")
            }
            let id = try await centre.email(
                "It is dark.",
                from: "Ann Berg <ann@kund.example>",
                headers: [
                    "Authentication-Results: mx.example.com; dmarc=pass header.from=kund.example",
                    "Cc: ben@kund.example",
                ],
                key: "first"
            )
            let reply: JSON = ["reply": ["text": "Try the fuse."], "bcc": ["boss@firm.example"]]
            try await centre.execute(id, reply, as: eva)
            try await centre.email(
                "I sell fuses.",
                from: "Cia Ek <cia@supplier.example>",
                headers: ["In-Reply-To: <first@kund.example>", "Cc: ann@kund.example"]
            )
            try await centre.execute(id, ["reply": ["text": "It works."]], as: ann)

            let all = try await messages(id, centre)
            let authors: JSON = [
                ["customer", "Ann Berg", "ann@kund.example"], ["system", .null, .null],
                ["agent", "Eva Lind", "eva@staff.example"],
                ["third_party", "Cia Ek", "cia@supplier.example"],
                ["customer", "Ann Berg", "ann@kund.example"],
            ]
            check(JSON.array(all.map { $0["author"].pick("type", "name", "email") }), is: authors)
            try #require(all.count == 5)
            check(all[0].pick("channel", "message_id"), is: ["email", "first@kund.example"])
            check(all[0].pick("to", "cc"), is: [["help@example.com"], ["ben@kund.example"]])
            check(all[2].pick("to", "bcc"), is: [["ann@kund.example"], ["boss@firm.example"]])
            check(all[2]["author"]["id"], is: "eva")
            let verified = JSON.array(all.map { $0["sender_verified"] })
            check(verified, is: [true, .null, .null, false, .null])
            check(all[3]["is_reply"], is: false)

            let hers = try await centre.history(id, as: ann).description
            check(hers, has: "Eva Lind")
            for secret in ["eva@staff", "boss@firm", "cia@supplier"] { check(hers, lacks: secret) }
        }
    }

    @Test func oneGetWithTheTokenReturnsAWholeAttachment() async throws {
        try await withCentre(largeLog: true) { centre, node in
            let (ann, bob) = try await (addAnn(node), node.add("bob", .requester))
            let id = try await centre.email("It is dark.")
            let large = (0..<(2 << 20) + 7).map { UInt8(truncatingIfNeeded: $0 % 251) }
            let contents = [Array("small".utf8), large]
            for action in ["reply", "note"] {
                var tokens: [JSON] = []
                for content in contents {
                    let token = try await centre.sam.cases
                        .upload(content, named: "a.bin", for: CaseID(id))
                    tokens.append(.string(token))
                }
                let fields: [String: JSON] = [
                    action: ["text": "See these."], "attachments": .array(tokens),
                ]
                try await centre.execute(id, .object(fields))
            }
            let urls = try await centre.history(id).items.flatMap { $0["attachments"].texts("url") }
            try #require(urls.count == 4)
            check(urls[0].hasPrefix(node.address + "/") && urls[0].hasSuffix("/attachments/1"))
            func get(_ url: String, as caller: CaseClient?) async throws -> TestResponse {
                let headers = caller.map { ["Authorization": "Bearer \($0.token)"] } ?? [:]
                let path = String(url.dropFirst(node.address.count))
                return try await node.request(.get, path, headers: headers)
            }
            for (url, content) in zip(urls, contents + contents) {
                check(try await get(url, as: centre.sam).body == content)
            }
            check(try await get(urls[1], as: ann).body == large)

            let stem = String(urls[0].dropLast())
            let refusals: [(String, CaseClient?, Int, String)] = [
                (urls[2], ann, 404, "not_found"), (urls[0], bob, 404, "not_found"),
                (stem + "0", ann, 404, "not_found"), (stem + "3", ann, 404, "not_found"),
                (urls[0], nil, 401, "unauthenticated"),
                (urls[0], node.client("wrong"), 401, "unauthenticated"),
                (urls[0], node.admin, 403, "permission_denied"),
            ]
            for (url, caller, status, code) in refusals {
                let response = try await get(url, as: caller)
                check(response.status, is: status)
                check(try response.json["code"].text, is: code)
            }
        }
    }

    @Test func aCaseHasTheURLOfItsReadersPage() async throws {
        try await withCentre { centre, node in
            let ann = try await addAnn(node)
            let id = try await centre.email("It is dark.")
            check(try await centre.get(id)["url"].text, is: "\(node.address)/desk/mine/\(id)")
            try await node.set("public-url", to: "https://help.example.com")
            for (reader, path) in [(centre.sam, "desk/mine"), (ann, "my")] {
                let listed = try await node.call("Cases/List", as: reader)["cases"].texts("url")
                check(listed, is: ["https://help.example.com/\(path)/\(id)"])
            }
        }
    }

    @Test func theWebFormIsAChannelOfItsOwn() async throws {
        try await withCentre { centre, node in
            try await node.ctl("trigger add forms --channel web-form --add-tag form")
            let fields: JSON = ["email": "ann@kund.example", "form": true]
            let form = try await node.beginChat("It is dark.", fields).id
            let call = try await centre.create()
            check(try await centre.get(form).pick("channel", "tags"), is: ["web_form", ["form"]])
            check(try await centre.get(call).pick("channel", "tags"), is: ["api", []])
            for (channel, id) in [("web_form", form), ("api", call)] {
                let filter: JSON = ["channel": .string(channel)]
                let found = try await node.call("Cases/List", filter, as: centre.sam)
                check(found["cases"].texts("id"), is: [id])
            }
        }
    }
}
