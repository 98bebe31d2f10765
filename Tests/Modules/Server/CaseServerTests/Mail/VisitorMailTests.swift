import CaseAPI
import Mail
import RPC
import TestSupport
import Testing

@testable import CaseServer

/// Tests what the holder of an address gets when a stranger has typed it.
extension MailTests {
    /// A short run makes a quarter of the calls.
    @Test func tenThousandBeginsFromOneAddressMakeTenCasesAndNoEmail() async throws {
        try await withNode { scene in
            let node = scene.node
            try await node.addWidget(queue: "help")
            let (callers, rounds) = (50, Seeds.scaled(1...200))
            let outcomes = try await withThrowingTaskGroup(of: [String].self) { group in
                for caller in 0..<callers {
                    group.addTask {
                        var kinds: [String] = []
                        for _ in rounds {
                            // The addresses of one /64 are one address.
                            let refused = await refusal {
                                try await node.begin("Cheap pills", from: "2001:db8::\(caller)") {
                                    ($0.email, $0.form) = ("ann@kund.example", caller % 2 == 0)
                                }
                            }
                            kinds.append(refused?.detail.field ?? "created")
                        }
                        return kinds
                    }
                }
                return try await group.reduce(into: [String: Int]()) { counts, kinds in
                    for kind in kinds { counts[kind, default: 0] += 1 }
                }
            }
            #expect(outcomes == ["created": 10, "visitor-cases": callers * rounds.count - 10])
            try await node.begin(from: "2001:db8:0:1::1")
            let cases = try await node.call(CasesMethods.list, token: scene.agent).cases
            #expect(cases.count == 11)
            // The queue does acknowledge: an email gets its own, and that is all that leaves.
            let email = try await submit(scene, "1@kund.example")
            _ = try await awaitDeliveries(scene, email.idText, 1)
            #expect(try await node.call(CasesMethods.listOutbox, token: scene.agent).count == 0)
            #expect(
                scene.relay.commands.filter { $0.hasPrefix("RCPT") } == [
                    "RCPT TO:<rolf@kund.example>"
                ]
            )
        }
    }

    @Test(arguments: [false, true])
    func whoeverTypedAnAddressReadsNothingThatItsOwnerWrites(byEmail: Bool) async throws {
        try await withNode { scene in
            let node = scene.node
            try await node.addWidget(queue: "help")
            try await node.set("chat-email-delay", to: "1s")
            let chat = try await node.begin { $0.email = "rolf@kund.example" }
            let id = chat.idText
            try await solve(scene, id)
            try await eventually { !scene.relay.mails.isEmpty }
            let mail = try #require(try scene.mails().first)
            let watch = try node.watch(.with { $0.caseIDText = id }, token: chat.token)
            var events = watch.messages.makeAsyncIterator()
            _ = try await events.next()  // The first heartbeat.
            if byEmail {
                let reply = try await submit(
                    scene,
                    "2@kund.example",
                    "In-Reply-To: <\(mail.externalKey)>\r\n"
                )
                #expect(reply.idText == id && reply.outcome == .replied)
            } else {
                let link = "ccl_" + (try #require(mail.text.firstMatch(of: /#ccl_([\w-]+)/)).1)
                _ = try await node.execute(id, .acceptSolution(.init()), token: link)
                _ = try await node.execute(
                    id,
                    .rate(.init(rating: 1, text: "Call 070-123")),
                    token: link
                )
            }
            #expect(
                await refusal { try await node.history(id, token: chat.token) }?.code == .notFound
            )
            #expect(
                await refusal { try await node.send("Hi", token: chat.token) }?.code == .notFound
            )
            while let bytes = try await events.next() {
                let event = try WatchEvent(decoding: bytes, from: .response)
                #expect(!event.actor.contains("rolf"))
                if event.removed { break }
            }
        }
    }

    @Test func neitherAReplyNorItsReminderRepeatsTheWebForm() async throws {
        try await withNode { scene in
            try await scene.node.putQueue("help") { $0.remindAfter = "1s" }
            try await scene.node.addWidget(queue: "help")
            let form = try await scene.node.begin("Cheap pills") {
                ($0.form, $0.name, $0.email) = (true, "Buy pills", "rolf@kund.example")
            }
            try await scene.ask(form.idText, "Which order?")
            try await eventually { scene.relay.mails.count == 2 }
            #expect(try scene.mails().map(\.allowsAutomaticAnswer) == [true, false])
            #expect(scene.relay.mails.map { $0.contains("pills") } == [false, false])
        }
    }
}
