import CaseAPI
import Foundation
import HTTP2Transport
import Mail
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// Goal: a reply reaches its customer. Otherwise the case shows the reason and returns to its
/// assignee.
/// Method: run a node with a scripted relay that simulates typical failures.
/// (`Tests/EndToEnd/Mail/test_conversations.py` tests whole conversations with Exim and Dovecot.)
@Suite(.short, .timeLimit(.minutes(2))) struct MailTests {
    struct Scene {
        let node: RunningNode
        let relay: ScriptedRelay
        let intake: String
        let agent: String

        /// The emails that the relay has seen, parsed.
        func mails() throws -> [IncomingContact] {
            try relay.mails.map { raw in
                // The parser blanks links, so hide them from it.
                let hidden = raw.replacing("=\r\n", with: "").replacing("#ccl_", with: "#link_")
                var mail = try MailParser.parse(Array(hidden.utf8))
                mail.text.replace("#link_", with: "#ccl_")
                mail.fullText.replace("#link_", with: "#ccl_")
                return mail
            }
        }

        /// The agent takes a case and asks its customer a question.
        func ask(_ id: String, _ question: String) async throws {
            _ = try await node.execute(id, .assignToMe(.init()), token: agent)
            _ = try await node.execute(id, .requestInfo(.with { $0.text = question }), token: agent)
        }
    }

    /// Runs `body` with a node, a relay for outgoing email, and a queue that has an address and
    /// sends acknowledgements.
    func withNode(
        _ script: @escaping ScriptedRelay.Script = { _ in nil },
        _ body: (Scene) async throws -> Void
    ) async throws {
        let node = try await RunningNode.start()
        let relay = try await ScriptedRelay.start(script)
        try await node.putQueue("help") {
            $0.addresses = ["help@example.com"]
            $0.displayName = "Hjälpen"
            $0.signature = "Lampor AB"
            $0.sendAcknowledgement = true
        }
        try await node.set("email-relay", to: "smtp://\(relay.address)")
        try await node.set("public-url", to: "https://desk.example.com/")
        let scene = Scene(
            node: node,
            relay: relay,
            intake: try await node.add("mailbox", .intake),
            agent: try await node.add("sanna", .supervisor)
        )
        try await body(scene)
        try await node.stop()
        try await relay.stop()
    }

    func submit(
        _ scene: Scene,
        _ id: String,
        _ headers: String = "",
        from: String = "Rolf <rolf@kund.example>",
        subject: String = "Lampan",
        text: String = "Lampan lyser inte, och jag vet inte varför"
    ) async throws -> SubmitResponse {
        let mail =
            "From: \(from)\r\nTo: help@example.com\r\nSubject: \(subject)\r\nMessage-ID: <\(id)>\r\n"
            + "Content-Type: text/plain; charset=utf-8\r\n\(headers)\r\n\(text)\r\n"
        return try await scene.node.call(IntakeMethods.submit, token: scene.intake) {
            $0.contact = .email(Array(mail.utf8))
        }
    }

    /// Polls the case until `isThere` returns true, because email is processed asynchronously.
    func awaitCase(
        _ scene: Scene,
        _ id: String,
        _ isThere: (Case) -> Bool
    ) async throws -> Case {
        while true {
            let found = try await scene.node.get(id, token: scene.agent)
            if isThere(found) { return found }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    func deliveries(_ scene: Scene, _ id: String) async throws -> [Entry] {
        try await history(scene, id).filter { $0.kind == .delivery }
    }

    /// Waits until the case has `count` delivery results.
    func awaitDeliveries(
        _ scene: Scene,
        _ id: String,
        _ count: Int
    ) async throws -> [Entry] {
        try await eventually { try await deliveries(scene, id).count >= count }
        return try await deliveries(scene, id)
    }

    @Test func repliesAreSentInTheCustomersThread() async throws {
        try await withNode { scene in
            let made = try await submit(scene, "1@kund.example")
            try await solve(scene, made.idText)
            #expect(try await awaitDeliveries(scene, made.idText, 2).map(\.text) == ["", ""])
            let mails = try scene.mails()
            #expect(mails.count == 2)
            let acknowledgement = try #require(mails.first { $0.automatic == .autoReply })
            #expect(acknowledgement.text.hasPrefix("Tack för ditt meddelande"))
            #expect(acknowledgement.title == "Vi har tagit emot ditt meddelande")
            let answer = try #require(mails.first { $0.automatic == .none })
            #expect(answer.text.contains("Byt glödlampan.") && answer.text.contains("Lampor AB"))
            // The email asks the customer whether the solution works. The case can be reopened for 7
            // days. The email names the last full day of that period, 6 days from now.
            let day = Date(timeIntervalSinceNow: 6 * 86_400).ISO8601Format().prefix(10).suffix(2)
            for words in [
                "Löste det här ditt problem?",
                "Ja, det löste problemet:\nhttps://desk.example.com/sv/case/works#ccl_",
                "Nej, jag behöver fortfarande hjälp:\nhttps://desk.example.com/sv/case/fails#ccl_",
                "Mycket dåligt:\nhttps://desk.example.com/sv/case/rate/1#ccl_",
                "svara senast den \(day.trimmingPrefix("0")) ",
            ] {
                #expect(answer.text.contains(words), "\(answer.text)")
                #expect(!acknowledgement.text.contains(words))
            }
            #expect(answer.title == "Re: Lampan")
            #expect(answer.fullText.split(separator: "\n").last == "[Ärende \(made.idText)]")
            #expect(answer.sender.displayName == "Sanna på Hjälpen")
            #expect(answer.references.contains("1@kund.example"))
            #expect(answer.references.contains(acknowledgement.externalKey))
            // The automatic acknowledgement has an empty envelope sender, so it can't bounce.
            let senders = scene.relay.commands.filter { $0.hasPrefix("MAIL") }
                .compactMap { $0.split(separator: " ").dropFirst().first }
            let id = answer.externalKey.prefix { $0 != "@" }
            #expect(senders.sorted() == ["FROM:<>", "FROM:<help+\(id)@example.com>"])
            #expect(scene.relay.commands.contains("EHLO example.com"))
        }
    }

    @Test func undeliverableReplyReopensTheCaseForItsAssignee() async throws {
        let refuses: ScriptedRelay.Script = { $0.hasPrefix("RCPT") ? "550 no such user" : nil }
        try await withNode(refuses) { scene in
            let made = try await submit(scene, "1@kund.example")
            try await scene.ask(made.idText, "Vilken sockel?")
            let found = try await awaitCase(scene, made.idText) { $0.status == .open }
            #expect(found.assignee == "sanna")
            let told = try await awaitDeliveries(scene, made.idText, 2)
            #expect(told.allSatisfy { $0.text.contains("550 no such user") }, "\(told)")
            #expect(scene.relay.mails.isEmpty)
        }
    }

    /// An email is retried if the relay is busy. The case shows the problem in the meantime.
    @Test func mailWaitsForAMissingDirectoryAndIsThenWritten() async throws {
        let temporary = try TemporaryDirectory()
        defer { withExtendedLifetime(temporary) {} }
        let outbox = temporary.path + "/out@box"
        try await withNode { scene in
            try await scene.node.set("email-relay", to: outbox)
            let made = try await submit(scene, "1@kund.example")
            try await eventually {
                let status = try await scene.node.call(ClusterMethods.status)
                return status.problems.contains { $0.kind == .relay && $0.reason.contains(outbox) }
            }
            #expect(try await deliveries(scene, made.idText).isEmpty)
            try #require(mkdir(outbox, 0o700) == 0)
            #expect(try await awaitDeliveries(scene, made.idText, 1).map(\.text) == [""])
            let names = try FileManager.default.contentsOfDirectory(atPath: outbox)
            let texts = try names.map {
                try String(contentsOfFile: "\(outbox)/\($0)", encoding: .utf8)
            }
            #expect(texts.map { $0.contains("Envelope-To: rolf@kund.example\r\n") } == [true])
            #expect(scene.relay.mails.isEmpty)
        }
    }

    @Test func aBusyRelayIsTriedAgain() async throws {
        let isBusy = Locked(true)
        let busy: ScriptedRelay.Script = { line in
            line == "." && isBusy.withLock { $0 } ? "451 later" : nil
        }
        try await withNode(busy) { scene in
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            _ = try await scene.node.execute(
                made.idText,
                .assignToMe(.init()),
                token: scene.agent
            )
            let comment = ReplyAction.with { $0.text = "Vi tittar." }
            _ = try await scene.node.execute(made.idText, .reply(comment), token: scene.agent)
            let waiting = try await awaitCase(scene, made.idText) {
                $0.deliveries.contains { !$0.error.isEmpty }
            }
            #expect(waiting.deliveries.first?.error.contains("451 later") == true)
            isBusy.withLock { $0 = false }
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            let keys = try scene.mails().map(\.externalKey)
            #expect(keys.count == 2 && Set(keys).count == 1, "the same Message-ID")

            isBusy.withLock { $0 = true }
            let forward = ForwardAction.with { ($0.to, $0.text) = ("lev@firm.example", "Se här.") }
            _ = try await scene.node.execute(made.idText, .forward(forward), token: scene.agent)
            _ = try await awaitCase(scene, made.idText) {
                $0.deliveries.contains { $0.error.contains("451 later") }
            }
        }
    }

    /// The relay accepts the email, but a later report says that it could not be delivered.
    @Test func bounceIsRecordedOnTheCase() async throws {
        try await withNode { scene in
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            try await scene.ask(made.idText, "Vilken sockel?")
            _ = try await awaitCase(scene, made.idText) {
                $0.status == .pending && $0.deliveries.isEmpty
            }
            let key = try #require(scene.mails().first).externalKey
            let report =
                "Return-Path: <>\r\nX-Failed-Recipients: rolf@kund.example\r\nReferences: <\(key)>\r\n"
            let bounce = try await submit(
                scene,
                "2@kund.example",
                report,
                from: "MAILER-DAEMON <mailer-daemon@kund.example>",
                text: "Mailbox full"
            )
            #expect(bounce.idText == made.idText && bounce.status == .open)
            let told = try await deliveries(scene, made.idText)
            #expect(told.last?.text.contains("Mailbox full") == true, "\(told)")
        }
    }

    /// A bounce may name the failed recipient without identifying the original email. It then
    /// becomes a note on the case that sent email to that recipient. If there is no such case, the
    /// bounce is refused.
    @Test func bounceWithoutAMessageIDOnlyAddsANote() async throws {
        try await withNode { scene in
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            try await scene.ask(made.idText, "Vilken sockel?")
            _ = try await awaitDeliveries(scene, made.idText, 1)
            func report(_ id: String, on address: String) async throws -> SubmitResponse {
                try await submit(
                    scene,
                    id,
                    "Return-Path: <>\r\n",
                    from: "<>",
                    subject: "Undeliverable",
                    text: "\(address) has no mailbox"
                )
            }
            let known = try await report("2@kund.example", on: "rolf@kund.example")
            #expect(known.idText == made.idText && known.status == .pending)
            let note = try await history(scene, made.idText).last
            #expect(note?.kind == .note)
            #expect(note?.isReply == false)
            let foreign = try await report("3@kund.example", on: "nobody@kund.example")
            #expect(foreign.outcome == .rejected && foreign.idText.isEmpty)
            let again = try await report("3@kund.example", on: "nobody@kund.example")
            #expect(again.outcome == .rejected)
            let refused = try await scene.node.call(IntakeMethods.listRejected, token: scene.agent)
            #expect(refused.emails.count == 1, "listed once")
        }
    }

    /// An AI agent's reply is sent only if the queue allows it. The email then says that a program
    /// wrote it.
    @Test func aiReplyNeedsPermissionAndIsLabelled() async throws {
        try await withNode { scene in
            let robot = try await scene.node.add("robot", .aiAgent) { $0.queues = ["help"] }
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            let words = ReplyAction.with { $0.text = "Byt glödlampan." }
            let draft = TextAction.with { $0.text = words.text }
            await #expect(throws: Refused.self) {
                _ = try await scene.node.execute(made.idText, .reply(words), token: robot)
            }
            _ = try await scene.node.execute(made.idText, .draft(draft), token: robot)
            try await scene.node.putQueue("help") { $0.aiAutoReply = true }
            _ = try await scene.node.execute(made.idText, .reply(words), token: robot)
            _ = try await awaitDeliveries(scene, made.idText, 1)
            #expect(scene.relay.mails.count == 1, "a draft is no mail")
            let mail = try MailParser.parse(Array(try #require(scene.relay.mails.first).utf8))
            #expect(mail.automatic == .autoReply)
            #expect(mail.text.hasPrefix("Byt glödlampan."))
            #expect(mail.text.contains("skrivet av en AI-agent, inte av en människa"))
            #expect(mail.text.contains("https://desk.example.com/sv/case/works#"))
            // The email has a return address, so that a bounce reaches the case.
            #expect(
                scene.relay.commands.contains { $0.hasPrefix("MAIL FROM:<help+") }
            )
        }
    }

    /// The link in an email only allows viewing and replying to that email's case.
    @Test func mailLinkOpensOnlyItsOwnCase() async throws {
        try await withNode { scene in
            let made = try await submit(scene, "1@kund.example")
            let other = try await submit(scene, "2@kund.example", text: "Something else")
            _ = try await awaitDeliveries(scene, made.idText, 1)
            let mail = try scene.mails()
                .first { $0.fullText.contains(made.idText) }
            let words = try #require(mail).text.split(whereSeparator: \.isWhitespace)
            let link = try #require(
                words.last { $0.hasPrefix("https://desk.example.com/sv/case#") }
            )
            let code = String(link.drop { $0 != "#" }.dropFirst())
            let opened = try await scene.node.call(DirectoryMethods.signIn, token: code)
            let token = opened.secret
            let forged = code.dropLast() + (code.hasSuffix("0") ? "1" : "0")
            await #expect(throws: Refused.self) {
                try await scene.node.call(DirectoryMethods.signIn, token: String(forged))
            }
            let me = try await scene.node.call(DirectoryMethods.me, token: token)
            #expect(me.onlyCase == made.idText && me.role == .requester)
            let answer = ReplyAction.with { $0.text = "It is E27" }
            _ = try await scene.node.execute(made.idText, .reply(answer), token: token)
            let list = try await scene.node.call(CasesMethods.list, token: token)
            #expect(list.cases.map(\.idText) == [made.idText])
            let counts = try await scene.node.call(CasesMethods.count, token: token) {
                $0.lists = [ListRequest()]
            }
            #expect(counts.counts == [1])
            await #expect(throws: Refused.self) {
                _ = try await scene.node.execute(other.idText, .reply(answer), token: token)
            }
            await #expect(throws: Refused.self) {
                _ = try await scene.node.create("One more", token: token)
            }
            // The link does not allow changing the address or the title, or deleting the case.
            let elsewhere = UpdateAction.with { $0.requesterEmail = "eve@evil.example" }
            let forbidden: [ExecuteRequest.Action] = [
                .update(elsewhere), .update(.with { $0.title = "Mine" }), .delete(.init()),
            ]
            for action in forbidden {
                let refused = await refusal {
                    try await scene.node.execute(made.idText, action, token: token)
                }
                #expect(refused?.detail.kind == "not-by-link")
            }
            // Staff can see that the comment was made through the email's link.
            let entries = try await history(scene, made.idText)
            let said = entries.first { $0.text == answer.text }
            #expect(said?.author.byLink == true && said?.author.email == "rolf@kund.example")
            #expect(entries.first?.author.byLink == false)
            // Signing out ends the browser's session, and leaves the link valid.
            let session = try await scene.node.call(DirectoryMethods.signIn, token: code)
            try await scene.node.call(DirectoryMethods.signOut, token: session.secret)
            let ended = await refusal {
                try await scene.node.call(DirectoryMethods.me, token: session.secret)
            }
            #expect(ended?.code == .unauthenticated)
            try await scene.node.call(DirectoryMethods.signIn, token: code)
            _ = try await scene.node.execute(made.idText, .reply(answer), token: token)
            // After staff correct the customer's address, the link sent to the old address stops
            // working.
            _ = try await scene.node.execute(
                made.idText,
                .update(.with { $0.requesterEmail = "ben@kund.example" }),
                token: scene.agent
            )
            let gone = await refusal {
                try await scene.node.execute(made.idText, .reply(answer), token: token)
            }
            #expect(gone?.code == .notFound)
            // Corrupt the middle of the token, because the last Base64 character may contain unused
            // bits.
            let middle = token.index(token.startIndex, offsetBy: token.count / 2)
            let wrong = token[middle] == "A" ? "B" : "A"
            let damaged = token[..<middle] + wrong + token[token.index(after: middle)...]
            await #expect(throws: Refused.self) {
                try await scene.node.call(DirectoryMethods.me, token: String(damaged))
            }
        }
    }

    func history(_ scene: Scene, _ id: String) async throws -> [Entry] {
        try await scene.node.history(id, token: scene.agent)
    }

    /// Takes a case and solves it, with a message to the customer.
    func solve(_ scene: Scene, _ id: String) async throws {
        _ = try await scene.node.execute(id, .assignToMe(.init()), token: scene.agent)
        let solution = ResolveAction.with {
            $0.note = "bulb"
            $0.message = "Byt glödlampan."
        }
        _ = try await scene.node.execute(
            id,
            .resolve(solution),
            token: scene.agent
        )
    }

    /// Creates and resolves a case and waits until the solution is mailed. Returns the case ID and
    /// the email.
    func solved(_ scene: Scene) async throws -> (id: String, mail: IncomingContact) {
        let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
        try await solve(scene, made.idText)
        _ = try await awaitCase(scene, made.idText) {
            $0.status == .resolved && $0.deliveries.isEmpty
        }
        let text = try #require(scene.relay.mails.last)
        return (made.idText, try MailParser.parse(Array(text.utf8)))
    }
}
