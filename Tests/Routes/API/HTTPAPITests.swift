import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing
import WebPages

@Suite(.short) struct HTTPAPITests {
    private let new: JSON = ["requester": ["name": "Åsa"], "message": "No signal 📵"]
    private let packed = ["Content-Encoding": "gzip"]

    @Test func aKeyInTheHeaderOrInTheBodyMakesOneCase() async throws {
        try await withCentre { centre, node in
            let headers = ["Content-Encoding": "gzip", "Idempotency-Key": "k"]
            let first = try await node.send(
                "Cases/Create",
                require(gzip(new.bytes)),
                as: centre.sam,
                headers: headers
            ).json
            check(
                try await node.call(
                    "Cases/Create",
                    new.merging(["idempotency_key": "k"]),
                    as: centre.sam
                ),
                is: first
            )
            check(first["status"], is: "new")
            check(
                try await centre.history(first["id"].text).texts("text").contains(
                    new["message"].text
                )
            )
        }
    }

    @Test func aBadRequestGetsItsStatusAndChangesNothing() async throws {
        try await withCentre { centre, node in
            let before = try await node.call("Cases/List", as: centre.sam)
            let faults: [String: JSON] = [
                "titel": ["titel": ""], "links[0].kind": ["links": [["kind": .number(1.5)]]],
                "message": ["message": ""],
            ]
            for (name, fields) in faults {
                let response = try await node.send(
                    "Cases/Create",
                    new.merging(fields).bytes,
                    as: centre.sam
                )
                let error = try response.json
                check(response.status, is: 400)
                check(
                    [error["code"].text, error["field"].text],
                    is: ["invalid_argument", name]
                )
                check(error["message"].text, has: name)
            }
            var wrongSize = try require(gzip(new.bytes))
            wrongSize[wrongSize.count - 4] = 3
            let (bomb, long) = (
                try require(gzip(Array(Data(count: 2 << 20)))),
                String(repeating: "a", count: 2 << 20)
            )
            let requests: [(Int, [UInt8], [String: String])] = [
                (400, Array(#"{"message": "#.utf8), [:]),
                (415, new.bytes, ["Content-Type": "text/plain"]),
                (415, new.bytes, ["Content-Encoding": "br"]), (400, wrongSize, packed),
                (413, bomb, packed),
                (413, new.merging(["title": .string(long)]).bytes, [:]),
                (400, new.bytes, ["Connect-Timeout-Ms": "soon"]),
                (504, new.bytes, ["Connect-Timeout-Ms": "0"]),
                (401, new.bytes, ["Authorization": "Bearer x"]),
            ]
            for (status, body, headers) in requests {
                let response = try await node.send(
                    "Cases/Create",
                    body,
                    as: centre.sam,
                    headers: headers
                )
                check(
                    try response.status == status && response.json["code"] != .null,
                    "\(headers): \(response.text)"
                )
            }
            check(try await node.request(.get, "/casecluster.v1.Cases/Create").status, is: 405)
            for (call, status) in ["Cases/Watch": 404, "Peer/Read": 404, "Webhooks/List": 403] {
                check(
                    try await node.send(call, Array("{}".utf8), as: centre.sam).status,
                    is: status
                )
            }
            check(try await node.call("Cases/List", as: centre.sam), is: before)
        }
    }

    @Test func everyDocumentedCallIsServedAndNoneAcceptsACookie() async throws {
        try await withCentre { _, node in
            let cookie = [
                "Cookie": "session=\(try require(await node.signIn("sam").cookies["session"]))"
            ]
            var paths: [String] = []
            for document in ["/openapi.json", "/api/cluster/openapi.json"] {
                paths += try await node.request(.get, document).json["paths"].members.keys
            }
            let calls = paths.filter { $0.hasPrefix("/casecluster.v1.") }.map {
                String($0.trimmingPrefix("/casecluster.v1."))
            }
            var open: Set<Substring> = []
            for call in calls {
                let status = try await node.send(call, Array("{}".utf8), as: nil, headers: cookie)
                    .status
                check(status < 500, "\(call): \(status)")
                if status != 401 { open.insert(call.prefix { $0 != "/" }) }
            }
            check(calls.count > 100)
            check(open, is: ["HelpCenter", "Visitors"])
        }
    }

    @Test func eachCallIsOnThePageOfItsReadersAndAnInternalOneOnNone() async throws {
        try await withCentre { _, node in
            let pages = [
                "/api": "Cases/Create", "/openapi.json": "Cases/Create",
                "/api/cluster": "Backups/Create", "/api/cluster/openapi.json": "Backups/Create",
            ]
            let calls = ["Cases/Create", "Backups/Create", "Cases/Desk", "Access/OpenLink"]
            for (path, call) in pages {
                let text = try await node.request(.get, path).text
                check(calls.filter { text.contains("/casecluster.v1.\($0)") }, is: [call])
            }
        }
    }

    @Test func strangersHaveLimitsOnUnreadResponsesAndUnpackedBytes() async throws {
        try await withCentre(largeLog: true) { centre, node in
            func connect(
                _ call: String,
                _ body: String,
                _ header: String,
                _ value: String,
                stalls: Bool = false
            ) async throws -> RawConnection {
                try await node.connect(
                    "POST /casecluster.v1.\(call)",
                    headers: ["Content-Type": "application/json", header: value],
                    body: Array(body.utf8),
                    stalls: stalls
                )
            }
            check(
                try await connect("Directory/Me", "{}", "Expect", "100-continue").awaitStatus(),
                is: 100
            )
            let chunks = [
                #"{"widget": "shop", "text": "Hi", "#, #""idempotency_key": "\#(UUID())"}"#, "",
            ]
            let body = chunks.map { "\(String($0.count, radix: 16))\r\n\($0)\r\n" }.joined()
            let begun = try await connect("Visitors/Start", body, "Transfer-Encoding", "chunked")
            try await begun.end()
            check(begun.status, is: 200)
            let chat = try JSON(parsing: begun.text.match(#"\{.*\}"#))
            let (id, visitor) = (chat["id"], node.client(chat["token"].text))

            let content = JSON.string(Data(repeating: 97, count: 1_000_000).base64EncodedString())
            let file = try await node.call(
                "Cases/UploadAttachment",
                ["case_id": id, "file_name": "a.txt", "content": content],
                as: visitor
            )
            try await node.call(
                "Visitors/Send",
                ["idempotency_key": "k", "text": "See this.", "attachments": [file["token"]]],
                as: visitor
            )
            let entry = try require(
                await centre.history(id.text, as: visitor).items.first { $0.text.contains("a.txt") }
            )
            let read: JSON = ["case_id": id, "entry": entry["number"], "attachment": 1]
            check(
                try await node.call("Cases/GetAttachment", read, as: visitor).members.values
                    .contains(
                        content
                    )
            )

            var unread: [RawConnection] = []
            defer { withExtendedLifetime(unread) {} }
            while try await unread.last?.awaitStatus() != 429, unread.count < 40 {
                unread.append(
                    try await connect(
                        "Cases/GetAttachment",
                        read.text,
                        "Authorization",
                        "Bearer \(visitor.token)",
                        stalls: true
                    )
                )
            }
            check(unread.last?.status, is: 429)
            let bomb = try require(gzip(Array(repeating: UInt8(ascii: "["), count: 1_000_000)))
            var status = 0
            for _ in 0..<600 where status != 429 {
                status = try await node.send("Visitors/Start", bomb, as: nil, headers: packed)
                    .status
            }
            check(status, is: 429)
            check(
                try await node.call("Cases/GetAttachment", read, as: centre.sam).members.values
                    .contains(
                        content
                    )
            )
        }
    }

    @Test(.release) func theLargestFileFitsInBase64() async throws {
        try await withCentre(largeLog: true) { centre, node in
            let content = JSON.string(Data(repeating: 0xA7, count: 25 << 20).base64EncodedString())
            let upload: JSON = [
                "case_id": .string(try await centre.create()), "file_name": "film.mp4",
                "content": content,
            ]
            check(
                try await node.call("Cases/UploadAttachment", upload, as: centre.sam)["token"]
                    != .null
            )
        }
    }
}
