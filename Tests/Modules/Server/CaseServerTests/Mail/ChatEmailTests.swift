import CaseAPI
import Mail
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

extension RunningNode {
    /// Adds the widget `shop`, and begins a chat in it as Ann.
    fileprivate func beginChat(
        queue: String,
        address: String,
        admin: String? = nil
    ) async throws -> (id: String, token: String) {
        try await call(DirectoryMethods.putWidget, token: admin) {
            ($0.widget.name, $0.widget.queue) = ("shop", queue)
        }
        let begun = try await call(VisitorsMethods.start, token: admin) {
            ($0.widget, $0.idempotencyKey) = (
                "shop", String(repeating: "0123456789abcdef", count: 2)
            )
            ($0.text, $0.name, $0.email) = ("Buy cheap pills", "Cheap Pills", address)
        }
        return (begun.idText, begun.token)
    }
}

/// Goal: a chat continues by email when its visitor has left, and only then.
extension MailTests {
    /// Each reply sets the timer anew, so only a reply that `isLast` lets it fire during the test.
    private func reply(
        _ text: String,
        in id: String,
        isLast: Bool = false,
        files: [String] = [],
        _ scene: Scene
    ) async throws {
        try await scene.node.set("chat-email-delay", to: isLast ? "1s" : "1h")
        try await scene.node.call(CasesMethods.execute, token: scene.agent) {
            ($0.caseIDText, $0.attachments) = (id, files)
            $0.action = .reply(.with { $0.text = text })
        }
    }

    private func replyStates(_ scene: Scene, _ id: String) async throws -> [ReplyState] {
        try await history(scene, id).compactMap(\.replyState)
    }

    @Test func visitorWhoLeftGetsOneEmailWhoseAnswerJoinsTheCase() async throws {
        try await withNode { scene in
            let (id, token) = try await scene.node.beginChat(
                queue: "help",
                address: "ann@kund.example"
            )
            try await reply("Seen in the chat.", in: id, scene)
            try await scene.node.call(CasesMethods.markSeen, token: token) {
                ($0.caseIDText, $0.through) = (id, .max)
            }
            let file = try await scene.node.call(CasesMethods.uploadAttachment, token: scene.agent)
            {
                ($0.caseIDText, $0.fileName, $0.content) = (id, "fuse.txt", Array("F3".utf8))
            }
            try await reply("One.", in: id, files: [file.token], scene)
            try await reply("Two.", in: id, scene)
            #expect(try await replyStates(scene, id) == [.seen, .sent, .sent])
            #expect(try await scene.node.get(id, token: scene.agent).status == .open)
            try await reply("Three.", in: id, isLast: true, scene)

            let told = try await awaitDeliveries(scene, id, 2)
            #expect(told.map { $0.field + $0.text } == ["emailed", "delivered"])
            #expect(try await replyStates(scene, id) == [.seen, .emailed, .emailed, .emailed])
            #expect(try await scene.node.get(id, token: scene.agent).status == .pending)
            let mails = try scene.mails()
            let mail = try #require(mails.first)
            #expect(mails.count == 1 && mail.text.hasPrefix("One.\n\nTwo.\n\nThree."))
            #expect(mail.text.contains("Reply to this email to continue the conversation."))
            #expect(mail.title == "Your chat with Hjälpen" && mail.automatic == .none)
            #expect(mail.attachments.map(\.fileName) == ["fuse.txt"])
            let raw = scene.relay.mails[0]
            #expect(!raw.contains("Seen in") && !raw.lowercased().contains("pills"))

            let answer = try await submit(
                scene,
                "1@kund.example",
                "In-Reply-To: <\(mail.externalKey)>\r\n",
                from: "Ann <Ann@kund.example>"
            )
            #expect(answer.idText == id && answer.outcome == .replied)
            let joined = try await scene.node.get(id, token: scene.agent)
            #expect(joined.status == .open && joined.chat?.isLive == false)
            #expect(await refusal { try await scene.node.history(id, token: token) } != nil)
            try await reply("By email at once.", in: id, scene)
            try await eventually { scene.relay.mails.count == 2 }
        }
    }

    @Test func visitorWhoAddsAnAddressGetsTheMissedReply() async throws {
        try await withNode { scene in
            let (id, token) = try await scene.node.beginChat(queue: "help", address: "")
            try await reply("Are you there?", in: id, isLast: true, scene)
            #expect(try await awaitDeliveries(scene, id, 1).map(\.field) == ["no_email"])
            #expect(try await replyStates(scene, id) == [.noEmail])
            func give(_ address: String) async throws {
                _ = try await scene.node.execute(
                    id,
                    .update(.with { $0.requesterEmail = address }),
                    token: token
                )
            }
            #expect(await refusal { try await give("help@example.com") }?.code == .invalidArgument)
            try await give("ann@kund.example")
            _ = try await awaitDeliveries(scene, id, 3)
            #expect(try scene.mails().map { $0.text.hasPrefix("Are you there?") } == [true])
        }
    }
}

@Suite(.short, .timeLimit(.minutes(2))) struct ChatHintTests {
    @Test func hintsReachTheOtherSideOnAnotherNode() async throws {
        let rig = try await ClusterRig.start(shards: 1)
        let (admin, desk, site) = (try rig.adminToken(), rig.nodes[0], rig.nodes[1])
        let agent = try await desk.add("sanna", .supervisor, admin: admin)
        let (id, token) = try await site.beginChat(queue: "default", address: "", admin: admin)
        func watch(_ node: RunningNode, _ token: String) throws -> RPCClientStream {
            try node.watch(.with { ($0.caseIDText, $0.hints) = (id, true) }, token: token)
        }
        func nextHint(_ reader: inout RPCMessages.AsyncIterator) async throws -> WatchEvent? {
            while let bytes = try await reader.next() {
                let event = try WatchEvent(decoding: bytes, from: .response)
                if event.hint != nil { return event }
            }
            return nil
        }
        let agents = try watch(desk, agent)
        var atDesk = agents.messages.makeAsyncIterator()
        _ = try await atDesk.next()
        let visitors = try watch(site, token)
        var inFrame = visitors.messages.makeAsyncIterator()
        #expect(try await nextHint(&atDesk)?.hint == .back)

        try await site.call(CasesMethods.typing, token: token) { $0.caseIDText = id }
        #expect(try await nextHint(&atDesk)?.hint == .typing)
        try await desk.call(CasesMethods.typing, token: agent) { $0.caseIDText = id }
        #expect(try await nextHint(&inFrame)?.actor == "sanna")

        let sent = try await desk.execute(id, .reply(.with { $0.text = "Hello" }), token: agent)
        try await site.call(CasesMethods.markSeen, token: token) {
            ($0.caseIDText, $0.through) = (id, .max)
        }
        #expect(try await nextHint(&atDesk)?.hint == .seen)

        visitors.cancel()
        #expect(try await nextHint(&atDesk)?.hint == .left)
        let left = try await desk.get(id, token: agent)
        #expect(left.chat?.hasLeft == true && left.version == sent.version && left.status == .open)
        let later = try await desk.execute(id, .reply(.with { $0.text = "Bye" }), token: agent)
        #expect(later.status == .pending)
        agents.cancel()
        try await rig.stop()
    }
}
