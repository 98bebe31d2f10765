import CaseAPI
import Mail
import TestSupport
import Testing

@testable import CaseServer

/// Goal: an email names the company and the agent, and quotes only what its recipient may read. A
/// preview shows the same email without its secrets.
extension MailTests {
    private static let english = "The lamp is dark, and I do not know why."
    /// A mailing list gets no acknowledgement.
    private static let unacknowledged = "Precedence: list\r\n"

    private func reply(_ scene: Scene, _ id: String, _ text: String) async throws {
        let action = ExecuteRequest.Action.reply(.with { $0.text = text })
        _ = try await scene.node.execute(id, action, token: scene.agent)
    }

    private func preview(_ scene: Scene, _ id: String) async throws -> EmailPreview {
        try await scene.node.call(CasesMethods.previewEmail, token: scene.agent) {
            $0.caseIDText = id
        }
    }

    @Test func replyNamesItsSenderAndQuotesTheCustomerAsItsPreviewDoes() async throws {
        try await withNode { scene in
            try await scene.node.putQueue("help") { $0.signature = "" }
            try await scene.node.set("company-name", to: "Tallvik Fibre")
            try await scene.node.set("signature", to: "Regards,\n{agent}\n{company}")
            let id = try await submit(scene, "1@kund.example", text: Self.english).idText
            _ = try await awaitDeliveries(scene, id, 1)
            let note = ExecuteRequest.Action.note(.with { $0.text = "He is cross" })
            _ = try await scene.node.execute(id, note, token: scene.agent)
            try await reply(scene, id, "Change **the bulb**.")
            _ = try await awaitDeliveries(scene, id, 2)

            let mails = try scene.mails()
            #expect(mails.map(\.sender.displayName) == ["Tallvik Fibre", "Sanna at Tallvik Fibre"])
            #expect(mails[0].fullText.contains("Regards,\nTallvik Fibre\n\nView your case"))
            #expect(!scene.relay.mails[0].contains("The lamp"), "the sender may be forged")
            let sent = mails[1].fullText
            #expect(sent.hasPrefix("Change the bulb.\n\nRegards,\nSanna\nTallvik Fibre\n"))
            #expect(sent.contains("Rolf <rolf@kund.example> wrote:\n\n> \(Self.english)"))
            #expect(!scene.relay.mails[1].contains("cross"))

            let shown = try await preview(scene, id)
            #expect(shown.fromName == "Sanna at Tallvik Fibre" && shown.subject == "Re: Lampan")
            #expect(shown.text == sent.replacing(/ccl_\S+/, with: "preview") + "\n")
            #expect(
                shown.html.contains("<strong>the bulb</strong>") && !shown.html.contains("ccl_")
            )
            for (name, role) in [("kim", Role.requester), ("outsider", .agent)] {
                let token = try await scene.node.add(name, role)
                await #expect(throws: Refused.self) {
                    try await scene.node.call(CasesMethods.previewEmail, token: token) {
                        $0.caseIDText = id
                    }
                }
            }
        }
    }

    @Test func copyQuotesOnlyAMessageThatItsRecipientGot() async throws {
        try await withNode { scene in
            let headers = Self.unacknowledged + "Cc: ben@kund.example\r\n"
            let id = try await submit(scene, "1@kund.example", headers).idText
            try await reply(scene, id, "Vilken lampa?")
            try await eventually { scene.relay.mails.count == 2 }
            let first = try #require(try taken(scene)["rolf@kund.example"])
            let link = try #require(first.text.firstMatch(of: /ccl_\S+/)).output
            let words = ReplyAction.with { $0.text = "My door code is 4711. \(link)" }
            _ = try await scene.node.execute(id, .reply(words), token: String(link))
            try await reply(scene, id, "Tack.")
            try await eventually { scene.relay.mails.count == 4 }
            let own = try #require(try taken(scene)["rolf@kund.example"]).fullText
            let copy = try #require(try taken(scene)["ben@kund.example"]).fullText
            #expect(own.contains("> My door code is 4711. [removed]"))
            #expect(copy.hasPrefix("Tack.") && !copy.contains("4711"))
        }
    }

    @Test func forgedReplyToGetsNothingThatTheCustomerWroteOnTheirPage() async throws {
        try await withNode { scene in
            let rolf = try await scene.node.add("rolf", .requester) {
                $0.emails = ["rolf@kund.example"]
            }
            let headers = Self.unacknowledged + "Reply-To: thief@evil.example\r\n"
            let id = try await submit(scene, "1@kund.example", headers).idText
            let words = ReplyAction.with { $0.text = "My door code is 4711." }
            _ = try await scene.node.execute(id, .reply(words), token: rolf)
            try await reply(scene, id, "Tack.")
            try await eventually { scene.relay.mails.count == 1 }
            #expect(scene.relay.mails[0].contains("thief@evil.example"))
            #expect(try !scene.mails()[0].fullText.contains("4711"))
        }
    }

    @Test func caseNumberAloneAddsNoCopy() async throws {
        try await withNode { scene in
            let id = try await submit(scene, "1@kund.example", Self.unacknowledged).idText
            let headers = Self.unacknowledged + "Cc: thief@evil.example\r\n"
            let second = try await submit(
                scene,
                "2@kund.example",
                headers,
                subject: "Re: Lampan",
                text: "Hello\r\n\r\n> [Case \(id)]"
            )
            #expect(second.idText == id)
            #expect(try await scene.node.get(id, token: scene.agent).cc.isEmpty)
        }
    }

    @Test func settingsChooseTheLanguageAndTheSatisfactionQuestion() async throws {
        try await withNode { scene in
            await #expect(throws: Refused.self) { try await scene.node.set("language", to: "tlh") }
            try await scene.node.set("language", to: "sv")
            try await scene.node.set("satisfaction-question", to: "off")
            try await scene.node.set("sender-name", to: "{queue} ({agent})")
            let id = try await submit(scene, "1@kund.example", Self.unacknowledged, text: "E27?")
                .idText
            try await solve(scene, id)
            _ = try await awaitDeliveries(scene, id, 1)
            let mail = try scene.mails()[0]
            #expect(mail.sender.displayName == "Hjälpen (Sanna)")
            #expect(mail.text.contains("Visa ditt ärende") && !mail.text.contains("/case/"))
            let link = String(try #require(mail.text.firstMatch(of: /ccl_\S+/)).output)
            _ = try await scene.node.execute(id, .acceptSolution(.init()), token: link)
            #expect(try await !scene.node.get(id, token: link).actions.contains("rate"))
            try await scene.node.set("satisfaction-question", to: "on")
            #expect(try await scene.node.get(id, token: link).actions.contains("rate"))
        }
    }

    @Test func replyWithoutAnAddressToSendFromWaitsAndItsCaseSaysSo() async throws {
        try await withNode { scene in
            let id = try await submit(scene, "1@kund.example", Self.unacknowledged).idText
            try await scene.node.putQueue("help") { $0.addresses = [] }
            try await reply(scene, id, "Vi tittar.")
            let waiting = try await awaitCase(scene, id) {
                $0.deliveries.contains { !$0.error.isEmpty }
            }
            #expect(waiting.deliveries[0].error == "no queue has an email address to send from")
            try await scene.node.putQueue("other") { $0.addresses = ["info@example.com"] }
            try await scene.node.call(CasesMethods.retryOutbox, token: scene.agent)
            _ = try await awaitDeliveries(scene, id, 1)
            let mail = try scene.mails()[0]
            #expect(mail.sender.address.value == "info@example.com")
            #expect(mail.externalKey.hasSuffix("@example.com") && mail.text.contains("Lampor AB"))
        }
    }
}
