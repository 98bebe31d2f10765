import CaseClient
import Foundation
import NIOCore
import NIOPosix
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct ChatRouteTests {
    @Test func aSignedVisitorChatsFromTheTerminal() async throws {
        try await withNode { node in
            let sam = try await node.add("sam", .supervisor)
            try await node.ctl("widget add shop --site Shop.example.com/cart")
            let key = try await node.ctl("widget key shop")[0]["key"].text
            check(
                try await node.ctl("widget list").items.map { $0.pick("queue", "sites") },
                is: [["default", ["https://shop.example.com"]]]
            )

            try node.directory.write("One lamp", to: "receipt.txt")
            let chat = try await node.ctl(
                "chat start shop Hi --identity \(siteJWT(key)) --attach receipt.txt",
                as: node.client("none")
            )[0]
            let (id, visitor) = (chat["id"].text, node.client(chat["token"].text))
            try await node.ctl("chat send 'My lamp is broken'", as: visitor)
            try await node.ctl("case reply \(id) 'We will send another.'", as: sam)
            let lines = try await node.ctl("chat show", as: visitor)
            check(lines.texts("text"), is: ["Hi", "My lamp is broken", "We will send another."])
            check(lines[0]["attachments"].texts("file_name"), is: ["receipt.txt"])
            check(
                try await node.ctl("case show \(id)", as: sam)[0].pick("title", "visitor"),
                is: ["My lamp is broken", ["widget": "shop", "signed_as": "17"]]
            )
            try await node.ctl("chat send Hello", as: sam, refuses: "not a visitor's")
        }
    }

    @Test func theChatsOfOneAddressShareItsMemoryAndGetStatusesThatTheFrameKnows() async throws {
        try await withCentre { _, node in
            try await node.set("visitor-lines", to: "1")
            node.beginHour()
            var tokens: [String] = []
            for _ in 1...2 {
                tokens.append(
                    try await node.post("/chat/shop/begin", ["key": "\(UUID())", "text": "Hi"])
                        .json["token"].text
                )
            }
            let ann = ["Authorization": "Bearer \(tokens[0])"]
            for status in [200, 429] {
                check(
                    try await node.post(
                        "/chat/shop/lines",
                        ["key": "\(status)", "text": "Hi"],
                        headers: ann
                    ).status,
                    is: status
                )
            }
            check(
                try await node.request(.get, "/chat/shop/attachments/1/1", headers: ann).status,
                is: 404
            )
            check(
                try await node.post("/calls/\(tokens[0])", ["event": "newCall", "callId": "x"])
                    .status,
                is: 401
            )

            // Each upload fits a share of 26 MB. Neither ends, so only a refusal is a response.
            var uploads: [RawConnection] = []
            for token in tokens {
                let headers = ["Authorization": "Bearer \(token)", "Content-Length": "\(15 << 20)"]
                uploads.append(
                    try await node.connect("POST /chat/shop/files?name=a", headers: headers)
                )
            }
            let bytes = Array(Data(count: 14 << 20))
            for upload in uploads { upload.send(bytes) }
            check(try await until("a refusal") { uploads.compactMap(\.status).first }, is: 503)
        }
    }

    @Test func unfinishedFirstMessagesHoldOnlyTheShareOfTheirAddress() async throws {
        try await withNode { node in
            let client = RPCClient(
                .init(targets: [try require(RPCTarget(node.callAddress))]),
                group: MultiThreadedEventLoopGroup.singleton
            )
            let refusals = Locked("")
            let calls = (0..<50).map { _ in client.stream(VisitorsMethods.start.path) }
            for call in calls {
                call.writer.write(Array(Data(count: 60_000)))
                call.messages.receive {
                    if case .failed(let status) = $0 { refusals.withLock { $0 += status.message } }
                }
            }
            try await until("a call is refused") {
                refusals.value.contains("too many large messages")
            }
            for call in calls { call.cancel() }
            await client.shutdown()
        }
    }
}
