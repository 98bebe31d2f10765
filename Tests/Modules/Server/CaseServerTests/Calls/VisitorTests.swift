import CaseAPI
import Foundation
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// Goal: a visitor gets their own chat and nothing of anybody's, whatever they type or sign.
@Suite(.short, .timeLimit(.minutes(2))) struct VisitorTests {
    private let key = String(repeating: "5f", count: 16)

    @Test func aRepeatedBeginReturnsTheChatAndOnlyItsKeyDoes() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        try await node.set("visitor-cases", to: "2")
        let first = try await node.begin { $0.idempotencyKey = key }
        let form = try await node.begin {
            ($0.idempotencyKey, $0.form, $0.email) = (key, true, "a@b.example")
        }
        #expect(form.idText != first.idText && form.token.isEmpty)
        // The address is at its limit by now.
        let again = try await node.begin { ($0.idempotencyKey, $0.language) = (key, "sv") }
        #expect(again.idText == first.idText)
        let entries = try await node.history(first.idText, token: again.token)
        #expect(entries.map(\.text) == ["My parcel is late"] && entries[0].chat.isEmpty)
        let other = await refusal {
            try await node.begin("Something else") { $0.idempotencyKey = key }
        }
        #expect(other?.detail.kind == "key-reused")
        try await node.stop()
    }

    @Test func badFieldsAreRefusedByNameAndCountForNothing() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        try await node.putQueue("default") { $0.addresses = ["help@example.com"] }
        try await node.set("visitor-cases", to: "1")
        let changes: [(field: String, (inout StartRequest) -> Void)] = [
            ("widget", { $0.widget = "other" }),
            ("idempotency_key", { $0.idempotencyKey = String(key.dropLast()) }),
            ("text", { $0.text = " \n\u{0}" }),
            ("text", { $0.text = String(repeating: "ö", count: 2_049) }),
            ("name", { $0.name = String(repeating: "n", count: 321) }),
            ("email", { $0.email = "ann@example.com\r\nBcc: eve@example.com" }),
            ("email", { $0.email = "help+1@example.com" }), ("email", { $0.form = true }),
            ("attachments", { $0.attachments = ["AAAA"] }),
        ]
        for (field, change) in changes {
            #expect(await refusal { try await node.begin("Hi", change) }?.detail.field == field)
        }
        try await node.begin(String(repeating: "ö", count: 2_048))
        try await node.stop()
    }

    @Test func aTypedAddressAndAValidJWTOpenOneChatOnly() async throws {
        let node = try await RunningNode.start()
        let signingKey = try await node.addWidget()
        let ann = try await node.add("ann", .requester)
        let secret = try await node.create("Ann's secret", token: ann).idText
        let typed = try await node.begin { ($0.name, $0.email) = ("Ann", "ann@example.com") }
        let signed = try await node.begin { ($0.name, $0.identity) = ("Eve", jwt(key: signingKey)) }
        let hers = try await node.call(CasesMethods.list, token: ann).cases
        #expect(Set(hers.map(\.idText)) == [secret, signed.idText])
        let record = try await node.get(signed.idText, token: signed.token)
        #expect(record.requester.name == "Ann Lind" && record.visitor?.signedAs == "u7")
        for (own, other) in [(typed, signed), (signed, typed)] {
            try await node.send("Any news?", token: own.token)
            for id in [secret, other.idText] {
                #expect(
                    await refusal { try await node.get(id, token: own.token) }?.code == .notFound
                )
            }
            for method in ["Cases/List", "Cases/Create", "Cases/Count", "Directory/SignIn"] {
                let refused = await refusal {
                    try await node.reply(method, MeRequest(), token: own.token)
                }
                #expect(refused?.code == .permissionDenied, "\(method)")
            }
        }
        #expect(await refusal { try await node.send("Hi", token: ann) }?.code == .permissionDenied)
        try await node.stop()
    }

    @Test func aJWTThatDoesNotVerifyCreatesNothing() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        let former = try await node.addWidget()
        let (key, othersKey) = try await (node.addWidget(), node.addWidget("other"))
        try await node.call(DirectoryMethods.putWidget) { $0.widget.name = "keyless" }
        let person = #""sub":"u7","email":"ann@example.com","name":"Ann""#
        let unsigned = jwt(key: key, header: #"{"alg":"none"}"#)
        let bad = [
            jwt(key: key, claims: "{\(person),\"exp\":1700000000}"),
            jwt(key: key, claims: "{\(person)}"),
            jwt(key: key, claims: "{\(person),\"exp\":4102444800,\"nbf\":4102444000}"),
            jwt(key: key, claims: #"{"email":"ann@example.com","name":"Ann","exp":4102444800}"#),
            unsigned, String(unsigned.dropLast(43)), jwt(key: othersKey), jwt(key: former),
            jwt(key: ""), "a.b", String(repeating: ".", count: 5_000),
        ]
        for (widget, identity) in bad.map({ ("shop", $0) }) + [("keyless", jwt(key: ""))] {
            let refused = await refusal {
                try await node.begin { ($0.widget, $0.identity) = (widget, identity) }
            }
            #expect(refused?.detail.field == "identity", "\(identity)")
        }
        #expect(try await node.call(CasesMethods.list, token: boss).cases.isEmpty)
        // Changing a widget keeps its key, which no list or log shows.
        try await node.call(DirectoryMethods.putWidget) {
            ($0.widget.name, $0.widget.greeting) = ("shop", "Hello")
        }
        try await node.begin { $0.identity = jwt(key: key) }
        let shown = try await (
            node.call(DirectoryMethods.listWidgets), node.call(DirectoryMethods.listAuditLog)
        )
        #expect(!"\(shown)".contains(key))
        let byStaff = await refusal {
            try await node.call(DirectoryMethods.newSigningKey, token: boss) { $0.widget = "shop" }
        }
        #expect(byStaff?.code == .permissionDenied)
        try await node.stop()
    }

    @Test func theTokenEndsWithAnotherCustomerOrWithoutTheWidget() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        try await node.addWidget()
        let (first, second) = try await (node.begin { $0.idempotencyKey = key }, node.begin())
        // The first address is the visitor's own, as far as staff know. The next is another's.
        for name in ["ann", "ben"] {
            try await node.send("I am \(name)", token: first.token)
            let update = UpdateAction.with {
                ($0.requesterName, $0.requesterEmail) = (name, "\(name)@example.com")
            }
            _ = try await node.execute(first.idText, .update(update), token: boss)
        }
        #expect(await refusal { try await node.send("Hi", token: first.token) }?.code == .notFound)
        #expect(
            await refusal { try await node.begin { $0.idempotencyKey = key } }?.code == .notFound
        )
        try await node.send("Hi", token: second.token)
        try await node.call(DirectoryMethods.removeWidget) { $0.name = "shop" }
        let refused = await refusal { try await node.get(second.idText, token: second.token) }
        #expect(refused?.code == .unauthenticated)
        try await node.addWidget()
        let revived = await refusal { try await node.get(second.idText, token: second.token) }
        #expect(revived?.code == .unauthenticated)
        let third = try await node.begin { $0.idempotencyKey = key }
        #expect(third.idText != first.idText)
        try await node.addWidget()  // A change of the widget ends no chat.
        try await node.send("Hi", token: third.token)
        try await node.stop()
    }

    @Test func theTitleFollowsTheFirstTopicUnlessStaffHaveSetOne() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        try await node.addWidget()
        let (chat, renamed) = try await (node.begin("Hi") { $0.name = "Ann" }, node.begin("Hello!"))
        var titles: [String] = []
        for line in ["4711", "My parcel is late", "It has a lamp in it"] {
            try await node.send(line, token: chat.token)
            titles.append(try await node.get(chat.idText, token: boss).title)
        }
        #expect(titles == ["Chat with Ann", "My parcel is late", "My parcel is late"])
        _ = try await node.execute(
            renamed.idText,
            .update(.with { $0.title = "VIP" }),
            token: boss
        )
        try await node.send("My parcel is late", token: renamed.token)
        #expect(try await node.get(renamed.idText, token: boss).title == "VIP")
        try await node.stop()
    }

    @Test func linesAfterClosingMakeOneFollowUpAndArriveOnce() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        let chat = try await node.begin { $0.email = "ann@example.com" }
        let file = try await node.call(CasesMethods.uploadAttachment, token: chat.token) {
            ($0.caseIDText, $0.fileName, $0.content) = (chat.idText, "a.txt", [65])
        }.token
        _ = try await node.execute(chat.idText, .close(.init()), token: chat.token)
        var receipts: [VisitorReceipt] = []
        for _ in 0..<2 {
            async let words = node.send("It broke again", key: "a", token: chat.token)
            async let picture = node.send("", key: "b", files: [file], token: chat.token)
            receipts += try await [words, picture]
        }
        let next = receipts[0]
        #expect(Set(receipts.map(\.idText)) == [next.idText])
        #expect(receipts[..<2].map(\.version) == receipts[2...].map(\.version))
        let said = try await node.history(next.idText, token: next.token)
            .filter { $0.kind == .created || $0.kind == .reply }
            .map { $0.text + $0.attachments.map(\.fileName).joined() }
        #expect(said.sorted() == ["It broke again", "a.txt"])
        let record = try await node.get(next.idText, token: next.token)
        #expect(record.title == "It broke again" && record.isUnverified)
        #expect(record.chat?.hasEmail == true)
        #expect(record.links.map(\.idText) == [chat.idText])
        let old = try await node.get(chat.idText, token: chat.token)
        #expect(old.links.map(\.idText) == [next.idText])
        // Closing one's own case is no way around the limit.
        try await node.set("visitor-cases", to: "2")
        _ = try await node.execute(next.idText, .close(.init()), token: next.token)
        let third = await refusal { try await node.send("And again", token: next.token) }
        #expect(third?.detail.field == "visitor-cases")
        try await node.stop()
    }

    @Test func everyCommandOfAVisitorCountsAsALineAndARetryDoesNot() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        try await node.set("visitor-lines", to: "2")
        let (chat, other) = try await (node.begin(), node.begin())
        func comment(_ text: String) async -> Refused? {
            await refusal {
                try await node.execute(
                    chat.idText,
                    .reply(.with { $0.text = text }),
                    token: chat.token
                )
            }
        }
        #expect(await comment(String(repeating: "x", count: 4_097))?.detail.kind == "too-long")
        #expect(await comment("One") == nil)
        let two = try await node.send("Two", key: "2", token: chat.token)
        let refused = try #require(
            await refusal { try await node.send("Three", token: chat.token) }
        )
        #expect(refused.detail.kind == "visitor-limit" && refused.detail.retryAfterMs > 0)
        #expect(await comment("Three")?.detail.field == "visitor-lines")
        #expect(try await node.send("Two", key: "2", token: chat.token) == two)
        let reused = await refusal { try await node.send("Four", key: "2", token: chat.token) }
        #expect(reused?.detail.field == "visitor-lines")
        try await node.send("One", token: other.token)
        try await node.stop()
    }

    @Test func aFormsKeyCannotBeTakenByAnotherMessage() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        var ids: [String] = []
        for text in ["Spam", "My parcel is late", "My parcel is late"] {
            let receipt = try await node.begin(text) {
                ($0.form, $0.idempotencyKey, $0.email) = (true, key, "ann@example.com")
            }
            ids.append(receipt.idText)
        }
        #expect(ids[0] != ids[1] && ids[1] == ids[2])
        try await node.stop()
    }

    @Test func anUploadPermitServesOnlyTheFilesOfItsFirstMessage() async throws {
        let node = try await RunningNode.start()
        try await node.addWidget()
        try await node.set("visitor-cases", to: "1")
        var request = StartRequest.with { ($0.widget, $0.idempotencyKey) = ("shop", key) }
        let permit = try await node.visit(VisitorsMethods.prepareUploads, request).token
        let file = try await node.call(CasesMethods.uploadAttachment, token: permit) {
            ($0.createKey, $0.fileName, $0.content) = ("first", "a.txt", [65])
        }.token
        let stolen = await refusal {
            try await node.begin(from: "203.0.113.2") { $0.attachments = [file] }
        }
        #expect(stolen?.detail.field == "attachments")
        request.attachments = [file]
        let chat = try await node.visit(VisitorsMethods.start, request)
        let entries = try await node.history(chat.idText, token: chat.token)
        #expect(entries.first?.attachments.map(\.fileName) == ["a.txt"])
        let read = await refusal { try await node.get(chat.idText, token: permit) }
        #expect(read?.code == .permissionDenied)
        request.idempotencyKey = UUID().uuidString
        let second = await refusal { try await node.visit(VisitorsMethods.prepareUploads, request) }
        #expect(second?.detail.kind == "visitor-limit")
        try await node.stop()
    }

    @Test func everyNodeKnowsTheWidgetItsKeyAndItsTokens() async throws {
        let rig = try await ClusterRig.start(shards: 1)
        let admin = try rig.adminToken()
        try await rig.nodes[0].call(DirectoryMethods.putWidget, token: admin) {
            $0.widget.name = "shop"
        }
        let signingKey = try await rig.nodes[0].call(DirectoryMethods.newSigningKey, token: admin) {
            $0.widget = "shop"
        }.key
        for (node, next) in zip(rig.nodes, rig.nodes.dropFirst() + rig.nodes) {
            let chat = try await node.begin { $0.identity = jwt(key: signingKey) }
            #expect(
                try await next.send("Any news?", token: chat.token).idText == chat.idText
            )
        }
        try await rig.stop()
    }
}
