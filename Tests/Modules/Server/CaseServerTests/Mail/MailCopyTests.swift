import CaseAPI
import Mail
import Testing

@testable import CaseServer

/// Goal: a reply has exactly the Cc recipients that the customer chose. A failed delivery to a Cc
/// recipient does not change the case's status.
extension MailTests {
    private static let family = """
        Cc: Ben <ben@kund.example>, Help <help@example.com>, club@lists.example\r
        List-Id: Club <club.lists.example>\r\n
        """

    /// Returns the last email that the relay received for each recipient.
    func taken(_ scene: Scene) throws -> [String: IncomingContact] {
        let mails = try scene.mails()
        return Dictionary(zip(scene.relay.recipients, mails)) { $1 }
    }

    private func say(
        _ scene: Scene,
        _ id: String,
        _ text: String,
        to added: [String] = [],
        without removed: [String] = []
    ) async throws {
        try await scene.node.call(CasesMethods.execute, token: scene.agent) {
            $0.caseIDText = id
            $0.action = .reply(.with { $0.text = text })
            $0.cc = added
            $0.removeCc = removed
        }
    }

    @Test func replyIsCopiedToTheOriginalRecipients() async throws {
        try await withNode { scene in
            try await scene.node.set("email-rate", to: "0")
            let made = try await submit(scene, "1@kund.example", Self.family)
            _ = try await scene.node.execute(
                made.idText,
                .assignToMe(.init()),
                token: scene.agent
            )
            try await say(scene, made.idText, "Byt glödlampan.")
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            var mails = try taken(scene)
            #expect(mails.keys.sorted() == ["ben@kund.example", "rolf@kund.example"])
            let (own, copy) = try #require(
                mails["rolf@kund.example"].flatMap { own in
                    mails["ben@kund.example"].map { (own, $0) }
                }
            )
            #expect(own.copies == ["rolf@kund.example", "ben@kund.example"])
            #expect(own.copies == copy.copies && own.externalKey != copy.externalKey)
            #expect(own.text.contains("/case") && !copy.text.contains("desk.example.com"))
            // Staff remove Ben from Cc and add Cia. The change also applies to later replies.
            try await say(
                scene,
                made.idText,
                "E27.",
                to: ["cia@kund.example"],
                without: ["BEN@kund.example"]
            )
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            try await say(scene, made.idText, "Eller LED.")
            let found = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            #expect(found.cc == ["cia@kund.example"])
            mails = try taken(scene)
            #expect(mails["ben@kund.example"]?.text.hasPrefix("Byt") == true)
            #expect(mails["cia@kund.example"]?.text.hasPrefix("Eller LED.") == true)
            // The customer's next email has no Cc, which clears the case's Cc list.
            let key = try #require(mails["rolf@kund.example"]).externalKey
            _ = try await submit(scene, "2@kund.example", "In-Reply-To: <\(key)>\r\n", text: "Tack")
            #expect(try await awaitCase(scene, made.idText) { _ in true }.cc.isEmpty)
            let refused = await refusal {
                try await say(scene, made.idText, "?", to: ["help+x@example.com"])
            }
            #expect(refused?.detail.field == "cc[0]")
        }
    }

    /// The relay refuses one Cc recipient. The email to the other Cc recipient bounces later.
    @Test func failedCcIsReportedWithoutChangingTheStatus() async throws {
        let refuses: ScriptedRelay.Script = { $0.contains("<ben@") ? "550 no such user" : nil }
        try await withNode(refuses) { scene in
            let headers = "Cc: ben@kund.example, cia@kund.example\r\nPrecedence: list\r\n"
            let made = try await submit(scene, "1@kund.example", headers)
            try await solve(scene, made.idText)
            let told = try await awaitDeliveries(scene, made.idText, 2)
            #expect(told.flatMap(\.to).sorted() == ["ben@kund.example", "rolf@kund.example"])
            let found = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            #expect(found.status == .resolved && found.nextTimerAtMs > 0)
            let copy = try #require(
                try scene.mails()
                    .first { !$0.text.contains("desk.example.com") }
            )
            let report = "X-Failed-Recipients: x\r\nReferences: <\(copy.externalKey)>\r\n"
            // The bounce includes the header of the undelivered email.
            let returned =
                "Mailbox full\r\n\r\nX-Case-Mail: <\(copy.externalKey)>\r\nSubject: x\r\n"
            let bounce = try await submit(scene, "3@kund.example", report, text: returned)
            #expect(bounce.idText == made.idText && bounce.status == .resolved)
            #expect(try await deliveries(scene, made.idText).last?.to == ["cia@kund.example"])
            // Now submit a bounce without the undelivered email's header. It names only the email
            // thread and the failed recipient.
            let thread = try #require(copy.references.first)
            let bare = try await submit(
                scene,
                "4@kund.example",
                "X-Failed-Recipients: cia@kund.example\r\nReferences: <\(thread)>\r\n",
                from: "MAILER-DAEMON <mailer-daemon@kund.example>",
                text: "Mailbox full"
            )
            #expect(bare.idText == made.idText && bare.status == .resolved)
        }
    }

    /// An agent starts an email with a Cc and a Bcc recipient. The Bcc recipient's copy bounces.
    @Test func bccGetsACopyThatNoOtherRecipientLearnsOf() async throws {
        try await withNode { scene in
            try await scene.node.set("email-rate", to: "0")
            func start(bcc: String) async throws -> Receipt {
                try await scene.node.call(CasesMethods.create, token: scene.agent) {
                    $0.requester = Requester(email: "rolf@kund.example")
                    ($0.title, $0.message, $0.send, $0.assignToMe) = ("Lampa", "Hej", true, true)
                    ($0.cc, $0.bcc) = (["ben@kund.example"], [bcc])
                }
            }
            let refused = await refusal { _ = try await start(bcc: "help@example.com") }
            #expect(refused?.detail.field == "bcc[0]")
            let made = try await start(bcc: "boss@firm.example")
            #expect(made.status == .pending)
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            let mails = try taken(scene)
            #expect(
                mails.keys.sorted() == [
                    "ben@kund.example", "boss@firm.example", "rolf@kund.example",
                ]
            )
            #expect(!scene.relay.mails.contains { $0.contains("boss@") })
            let copy = try #require(mails["boss@firm.example"])
            #expect(copy.text.hasPrefix("Hej") && !copy.text.contains("desk.example.com"))
            let thread = try #require(copy.references.first)
            let bounce = try await submit(
                scene,
                "4@firm.example",
                "X-Failed-Recipients: boss@firm.example\r\nReferences: <\(thread)>\r\n",
                from: "MAILER-DAEMON <mailer-daemon@firm.example>",
                text: "Mailbox full"
            )
            #expect(bounce.idText == made.idText && bounce.status == .pending)
            #expect(try await deliveries(scene, made.idText).last?.to == ["boss@firm.example"])
        }
    }

    /// A queue with two addresses replies from the address that the customer wrote to.
    @Test func replyIsSentFromTheAddressTheCustomerUsed() async throws {
        try await withNode { scene in
            try await scene.node.putQueue("help") { $0.addresses.append("sales@example.com") }
            let headers = "X-Original-To: sales+spring@example.com\r\nPrecedence: list\r\n"
            let made = try await submit(scene, "1@kund.example", headers)
            try await say(scene, made.idText, "Hej")
            _ = try await awaitDeliveries(scene, made.idText, 1)
            let mail = try MailParser.parse(Array(try #require(scene.relay.mails.first).utf8))
            #expect(mail.sender.address.value == "sales@example.com")
        }
    }
}
