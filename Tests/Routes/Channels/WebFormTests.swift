import CaseClient
import Foundation
import NIOCore
import NIOPosix
import RPC
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct WebFormTests {
    /// Fills in a multipart form, and sends it as a browser on the site `origin` does.
    private func send(
        _ form: Element,
        _ values: [String: String],
        files: [Int] = [],
        from origin: String,
        in session: Session
    ) async throws {
        check([form["method"], form["enctype"]], is: ["post", "multipart/form-data"])
        var body = Multipart()
        for field in form.all("input, textarea") {
            let name = try require(field["name"])
            guard field["type"] == "file" else {
                body.add(
                    name,
                    Array((values[name] ?? field.value).replacing("\n", with: "\r\n").utf8)
                )
                continue
            }
            if files.isEmpty { body.add(name, [], fileName: "") }
            for (number, size) in files.enumerated() {
                body.add(
                    name,
                    Array(String(repeating: "\r\n-", count: size / 3).utf8),
                    fileName: "lampa å\(number).txt"
                )
            }
        }
        let site = [
            "Origin": origin,
            "Sec-Fetch-Site": origin == session.node.address ? "same-origin" : "cross-site",
        ]
        try await session.request(
            .post,
            require(form["action"]),
            body: body.bytes,
            headers: Multipart.headers.merging(site) { $1 }
        )
    }

    private func post(_ message: String, to node: TestNode) async throws -> TestResponse {
        try await node.post("/form/shop", ["email": "ann@kund.example", "message": message])
    }

    @Test func aVisitorWithoutScriptsKeepsARefusedTextAndGetsOneCase() async throws {
        try await withCentre { centre, node in
            try await node.ctl(
                "queue set default --address help@example.com --send-acknowledgement"
            )
            let (ann, outbox) = (Session(node), try await node.openOutbox())
            let text =
                "The lamp <b>flickers</b>.\n\(String(repeating: "It began on Monday. ", count: 1_500))Help!"
            try await ann.visit("/form/shop")
            try ann.fill(["Email address": "ann@kund.example", "Message": text])
            check(try ann.field("Attachments")["type"], is: "file")
            try await send(
                require(ann.named("Send message", "button").form),
                [:],
                files: [22 << 20],
                from: node.address,
                in: ann
            )
            ann.see("fewer or smaller", in: "#files-notes")
            ann.see("help@example.com", in: "[role=alert]")
            check(try ann.field("Message").value == text)
            try await send(
                ann.find("form"),
                [:],
                files: [30_000, 300],
                from: node.address,
                in: ann
            )
            ann.see(["Thank you"], in: "h1, h2")
            let cases = try await centre.ctl("case list")
            let id = cases[0]["id"].text
            check(cases.texts("title"), is: ["The lamp <b>flickers</b>."])
            ann.see("Your case number is #\(cases[0]["number"].text).", in: "main")
            check(ann.html + ann.address, lacks: "ccl_")
            check(ann.cookies, is: [:])
            let entries = try await centre.ctl("case history \(id)").items.filter {
                ![JSON.null, ""].contains($0["text"])
            }
            check(JSON.array(entries).texts("text") == [text])
            check(
                JSON.array(entries)[0]["attachments"].items.map { $0.pick("file_name", "size") },
                is: [["lampa å0.txt", 30_000], ["lampa å1.txt", 300]]
            )

            node.beginHour()
            let thanks = try require(await post("Sent again", to: node)["Location"])
            check(try await post("Sent again", to: node)["Location"], is: thanks)

            try await centre.ctl("case assign-to-me \(id)")
            try await centre.ctl("case reply \(id) 'Tighten the bulb.'")
            let reply = try await outbox.email { $0.text.contains("Tighten the bulb.") }
            check(reply.text + reply.subject, lacks: "flickers")
            // A typed address gets no acknowledgement.
            check(try outbox.emails().map(\.recipient), is: ["ann@kund.example"])
        }
    }

    @Test func theGuidesFormWorksOnlyOnAListedSite() async throws {
        try await withCentre { centre, node in
            try await node.ctl("widget add support --site https://www.example.com")
            let sample = try Checkout.text("Deploy/Guide/form.md").match("(?s)```html\n(.*?)```")
            let (form, bo) = (try require(Element(html: sample).all("form").first), Session(node))
            let values = [
                "email": "bo@kund.example", "Order number": "1042",
                "message": "Where is my parcel?",
            ]
            try await send(form, values, from: "https://stranger.example", in: bo)
            bo.see("a site that we don't know", in: "[role=alert]")
            check(try bo.field("Message").value, is: "Where is my parcel?\n\nOrder number: 1042")
            check(try await centre.ctl("case list"), is: [])
            try await send(form, values, from: "https://www.example.com", in: bo)
            check("\(bo.status) \(bo.header("Location"))", is: "303 https://www.example.com/thanks")
            check(try await centre.ctl("case list").items.count, is: 1)
        }
    }

    @Test func aListedSitePostsByScriptAndUnderAnyReferrerPolicy() async throws {
        try await withCentre { centre, node in
            let (site, allowed) = ("https://www.example.com", "Access-Control-Allow-Origin")
            try await node.ctl("widget set shop --site \(site)")
            func post(_ text: String, _ headers: [String: String]) async throws -> TestResponse {
                let fields = [
                    "email": "ann@kund.example", "message": text, "next": "\(site)/thanks",
                ]
                return try await node.post("/form/shop", fields, headers: headers)
            }
            let hidden = try await post(
                "Private",
                ["Origin": "null", "Sec-Fetch-Mode": "navigate"]
            )
            check(hidden["Location"], is: "\(site)/thanks")
            for (name, value) in [("Sec-Fetch-Mode", "cors"), ("Accept", "*/*")] {
                let sent = try await post("By \(name)", ["Origin": site, name: value])
                check(sent.status == 200 && sent[allowed] == site, sent.text)
                check(try await centre.show(sent.json["case"].text)["title"].text, is: "By \(name)")
            }
            let empty = try await post("", ["Origin": site, "Accept": "application/json"])
            check(empty.status == 400 && empty[allowed] == site, empty.text)
            check(try empty.json["fields"], is: ["message": "This field is required."])
            let other = try await post("Copied", ["Origin": "https://x.example", "Accept": "*/*"])
            check(other.status == 403 && other[allowed] == nil, other.text)

            let asked = ["Origin": site, "Access-Control-Request-Headers": "content-type"]
            let preflight = try await node.request(.options, "/form/shop", headers: asked)
            check(preflight[allowed], is: site)
            check(preflight["Access-Control-Allow-Headers"], is: "content-type")
            func post(json: String) async throws -> TestResponse {
                let headers = ["Origin": site, "Content-Type": "application/json"]
                return try await node.request(
                    .post,
                    "/form/shop",
                    headers: headers,
                    body: Array(json.utf8)
                )
            }
            let sent = try await post(
                json:
                    #"{"email":"a@kund.example","message":"Dark","order":1042,"rooms":["hall"],"x":null,"yes":true}"#
            )
            check(
                try await centre.history(sent.json["case"].text)[0]["text"],
                is: "Dark\n\norder: 1042\nrooms: [\"hall\"]\nyes: true"
            )
            let broken = try await post(json: "{")
            check(broken.status == 400 && broken[allowed] == site, broken.text)
            check(try await centre.ctl("case list").items.count, is: 4)
        }
    }

    @Test func noFieldIsDroppedSilentlyAndTheHoneypotFillsTheTrash() async throws {
        try await withCentre { centre, node in
            let fields = [
                "email": "ann@kund.example", "message": "Dark", "Token number": "17",
                "_order": "1042", "annonce": "Lamp", "next": "Call me", "password": "hunter2",
                "csrf_token": "abc", "_gotcha": "",
            ]
            let json = ["Accept": "application/json"]
            let id = try await node.post("/form/shop", fields, headers: json).json["case"].text
            let lines = [
                "Dark", "", "Token number: 17", "_order: 1042", "annonce: Lamp", "next: Call me",
                "csrf_token: (not stored)", "password: (not stored)",
            ]
            check(try await centre.history(id)[0]["text"].text, is: lines.joined(separator: "\n"))
            let onlySecret = ["email": "ann@kund.example", "csrf_token": "abc"]
            check(try await node.post("/form/shop", onlySecret).status, is: 400)

            let robot = Session(node)
            try await robot.visit("/form/shop")
            let honeypot = try require(robot.find("form [hidden] input")["name"])
            let filled = ["email": "x@spam.example", "message": "Pills", honeypot: "Pills"]
            let spam = try await node.post("/form/shop", filled, headers: json).json["case"].text
            let shown = try await centre.show(spam)
            check(
                [shown["status"].text, shown["spam"]["reason"].text],
                is: ["deleted", "honeypot"]
            )
        }
    }

    @Test func aVisitorIsLimitedByAnAddressThatOnlyATrustedProxyCanName() async throws {
        try await withCentre { centre, node in
            func proxy(
                _ message: String,
                for forwarded: String,
                after first: [UInt8]
            ) async throws -> RawConnection {
                let connection = try await RawConnection(to: node.address)
                connection.send(first)
                connection.send(
                    "POST /form/shop",
                    headers: ["X-Forwarded-For": forwarded],
                    body: Array("email=ann%40kund.example&message=\(message)".utf8)
                )
                try await connection.end()
                return connection
            }
            try await node.set("visitor-cases", to: "1")
            node.beginHour()
            let text = Array("PROXY TCP4 192.0.2.2 127.0.0.1 4711 443\r\n".utf8)
            var binary = Array("\r\n\r\n\0\r\nQUIT\n".utf8)
            binary += [0x21, 0x11, 0, 12, 192, 0, 2, 3, 127, 0, 0, 1, 0x12, 0x67, 0x01, 0xBB]
            check(try await post("First", to: node).status, is: 303)
            let refused = try await proxy("Forged", for: "192.0.2.1", after: text)
            check(refused.status, is: 429)
            for words in ["Retry-After: ", "from your network", ">Forged</textarea>"] {
                check(refused.text, has: words)
            }

            try await node.set("trusted-proxies", to: "127.0.0.0/8")
            let client = RPCClient(
                .init(targets: [try require(RPCTarget(node.callAddress))]),
                group: MultiThreadedEventLoopGroup.singleton
            )
            let begin = StartRequest.with {
                ($0.widget, $0.idempotencyKey, $0.text) = ("shop", "\(UUID())", "Forged")
            }
            let call = RPCRequest(
                VisitorsMethods.start.path,
                begin.encodedBytes,
                metadata: ["x-forwarded-for": "192.0.2.1"],
                deadline: .now() + TimeAmount(patience),
                sender: .init("192.0.2.1")
            )
            check(
                await thrown(RPCStatus.self) { try await client.unary(call) }?.message ?? "",
                has: "visitor-cases"
            )
            await client.shutdown()

            let posts: [(String, [UInt8], Int)] = [
                ("192.0.2.1", [], 303), ("192.0.2.77, 192.0.2.1", [], 429),
                ("192.0.2.1", text, 303), ("192.0.2.78", text, 429), ("192.0.2.1", binary, 303),
                ("2001:db8::1", [], 303), ("2001:db8::2", [], 429), ("2001:db8:0:1::1", [], 303),
            ]
            for (number, (forwarded, first, status)) in posts.enumerated() {
                check(
                    try await proxy("Message+\(number)", for: forwarded, after: first).status
                        == status,
                    "post \(number)"
                )
            }
            check(try await centre.ctl("case list").items.count, is: 6)
        }
    }

    @Test func aStrangerSendsALongLetterButNoFloodOfBytes() async throws {
        try await withCentre(largeLog: true) { _, node in
            /// Begins a post whose body never comes.
            func announce(_ megabytes: Int, _ subtype: String) async throws -> RawConnection {
                let headers = [
                    "Content-Type": "multipart/\(subtype); boundary=b",
                    "Content-Length": "\(megabytes << 20)", "X-Forwarded-For": "192.0.2.1",
                ]
                return try await node.connect("POST /form/shop", headers: headers)
            }
            try await node.set("trusted-proxies", to: "127.0.0.0/8")
            check(try await announce(2, "other").awaitStatus(), is: 413)
            let posts = try await [announce(250, "form-data"), announce(250, "form-data")]
            check(try await until("a refusal") { posts.compactMap(\.status).first }, is: 429)
            let letter = String(repeating: "å", count: 128 << 10)
            check(try await post(letter, to: node).status, is: 303)
            let refused = try await post(letter + "!", to: node)
            check(refused.status, is: 400)
            check(Element(html: refused.text).all("textarea").map(\.value) == [letter + "!"])
        }
    }
}
