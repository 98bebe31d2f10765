import CaseAPI
import Foundation
import Mail
import TestSupport
import Testing

@testable import CaseServer

/// Goal: a third party can change a case's status by email only if they received one of the case's
/// outgoing emails. Also, mail loops between autoresponders come to an end.
extension MailTests {
    /// Case IDs are not secret, and bounce reports are easy to forge. A bounce therefore affects a
    /// case only if it quotes the full Message-ID of the email that we sent, which only a recipient
    /// knows.
    @Test func forgedBounceDoesNotAffectTheCase() async throws {
        try await withNode { scene in
            let (id, mail) = try await solved(scene)
            let parts = mail.externalKey.split(separator: "@")
            let unmarked = parts[0].split(separator: ".").dropLast().joined(separator: ".")
            let forged = [
                unmarked, "\(unmarked).00000000000000000000", String(parts[0].dropLast()),
            ]
            for (number, key) in forged.enumerated() {
                let report =
                    "Return-Path: <>\r\nX-Failed-Recipients: rolf@kund.example\r\n"
                    + "References: <\(key)@\(parts[1])>\r\n"
                let bounce = try await submit(
                    scene,
                    "forged-\(number)@evil.example",
                    report,
                    from: "MAILER-DAEMON <mailer-daemon@evil.example>",
                    subject: "[Case \(id)]",
                    text: "Mailbox full \(number)"
                )
                #expect(bounce.idText == id && bounce.status == .resolved)
            }
            #expect(try await deliveries(scene, id).map(\.text) == [""])
            // This out-of-office reply must not count as a bounce, although its date and phone
            // number look like SMTP status codes.
            let away = try await submit(
                scene,
                "away@kund.example",
                "Return-Path: <>\r\nIn-Reply-To: <\(mail.externalKey)>\r\n",
                text: "Back on 5.3.26, else call 555 12 34"
            )
            #expect(away.idText == id && away.status == .resolved)
            let real = try await submit(
                scene,
                "real@kund.example",
                "X-Failed-Recipients: x\r\nReferences: <\(mail.externalKey)>\r\n",
                from: "MAILER-DAEMON <mailer-daemon@kund.example>",
                text: "Mailbox full"
            )
            #expect(real.idText == id && real.status == .open)
        }
    }

    /// A reply to one of our emails is added to that email's case, even if it comes from an unknown
    /// address. A stranger's email that merely has the case ID in its subject creates a new case.
    @Test func replyToOurMailCountsFromAnySender() async throws {
        try await withNode { scene in
            let (id, mail) = try await solved(scene)
            let named = "Re: Lampan [Case \(id)]"
            let stranger = try await submit(
                scene,
                "2@evil.example",
                "Reply-To: rolf@kund.example\r\n",
                from: "noreply@evil.example",
                subject: named,
                text: "Please pay me instead"
            )
            #expect(stranger.idText != id && stranger.outcome == .created)
            // Simulate a reply to an email whose Message-ID the relay replaced. The References header
            // still identifies the thread.
            let references = mail.references.map { "<\($0)>" }.joined(separator: " ")
            let answer = try await submit(
                scene,
                "3@home.example",
                "In-Reply-To: <x@relay.example>\r\nReferences: \(references) <x@relay.example>\r\n",
                from: "Rolf at home <rolf@home.example>",
                text: "No, it is still dark"
            )
            #expect(
                answer.idText == id && answer.outcome == .attached && answer.status == .open
            )
            let said = try #require(try await history(scene, id).last { $0.kind == .reply })
            #expect(said.author.type == .thirdParty && said.author.email == "rolf@home.example")
            // On a live case, an unknown sender's email is shown but does not change the status.
            let question = QuestionAction.with { $0.text = "Vilken sockel?" }
            _ = try await scene.node.execute(id, .requestInfo(question), token: scene.agent)
            let again = try await submit(
                scene,
                "4@evil.example",
                "Reply-To: rolf@kund.example\r\n",
                from: "\"Rolf via Post\" <me@evil.example>",
                subject: named,
                text: "Pay me!"
            )
            #expect(again.idText == id && again.status == .pending)
            let flagged = try #require(try await history(scene, id).last { $0.kind == .reply })
            #expect(flagged.text == "Pay me!" && flagged.author.email == "me@evil.example")
            #expect(
                flagged.isReply == false
            )
        }
    }

    /// The help desk's trusted mail server reports that an email's sender is forged.
    @Test func forgedSenderIsNotTreatedAsTheCustomer() async throws {
        try await withNode { scene in
            try await scene.node.set("trusted-email-server", to: "mx.example.com")
            let verdict = "Authentication-Results: mx.example.com; dmarc="
            let made = try await submit(scene, "1@kund.example", "\(verdict)pass\r\n")
            _ = try await awaitDeliveries(scene, made.idText, 1)
            try await scene.ask(made.idText, "Vilken sockel?")
            let answers = "In-Reply-To: <1@kund.example>\r\n"
            let forged = try await submit(
                scene,
                "2@kund.example",
                "\(verdict)fail\r\n\(answers)",
                text: "Send it to my new address"
            )
            #expect(forged.idText == made.idText && forged.status == .pending)
            let own = try await submit(scene, "3@kund.example", answers, text: "E27")
            #expect(own.outcome == .replied && own.status == .open)
            let marks = try await history(scene, made.idText).filter {
                $0.senderVerified == false
            }
            .map { $0.detail("sender_warning") }
            #expect(marks == ["forged", nil])
            // A new case from a forged sender is unverified, and no acknowledgement is sent.
            let other = try await submit(scene, "4@kund.example", "\(verdict)fail\r\n", text: "Hi")
            let found = try await awaitCase(scene, other.idText) { _ in true }
            #expect(
                found.requester.identity.rawValue == "mailto:rolf@kund.example"
                    && found.isUnverified
            )
            #expect(try await history(scene, other.idText).count == 1)
        }
    }

    /// An attacker could forge a victim's address, so that the victim receives our automatic
    /// acknowledgements. Acknowledgements are therefore rate-limited and contain no text from the
    /// incoming email.
    @Test func acknowledgementsAreRateLimitedAndQuoteNothing() async throws {
        try await withinOneHour { scene, isSameHour in
            try await scene.node.set("acknowledgements", to: "3")
            let words = "parcel.example"
            for number in 1...6 {
                let made = try await submit(
                    scene,
                    "pay-\(number)@\(words)",
                    from: "\"Pay at \(words)\" <victim\(number)@kund.example>",
                    subject: "Pay at \(words)",
                    text: "Pay at \(words)"
                )
                #expect(made.outcome == .created)
                if number <= 3 { _ = try await awaitDeliveries(scene, made.idText, 1) }
            }
            guard isSameHour() else { return }
            // An address that appears only in Reply-To gets no acknowledgement.
            try await scene.node.set("acknowledgements", to: "")
            let elsewhere = try await submit(
                scene,
                "7@kund.example",
                "Reply-To: victim7@kund.example\r\n"
            )
            #expect(try await history(scene, elsewhere.idText).count == 1)
            #expect(scene.relay.mails.count == 3)
            #expect(!scene.relay.mails.contains { $0.contains(words) })
        }
    }

    /// A loop between two autoresponders stops after a fixed number of emails.
    @Test func autoresponderLoopStops() async throws {
        try await withinOneHour { scene, isSameHour in
            for number in 1...7 {
                _ = try await submit(scene, "\(number)@kund.example", text: "Thank you! \(number)")
            }
            let last = try await submit(scene, "8@kund.example", from: "eva@kund.example")
            guard isSameHour() else { return }
            _ = try await awaitDeliveries(scene, last.idText, 1)
            // Emails leave side by side, so the last one may have overtaken another.
            try await eventually {
                try await scene.node.call(CasesMethods.listOutbox, token: scene.agent).count == 0
            }
            let recipients = scene.relay.commands.filter { $0.hasPrefix("RCPT") }
            #expect(recipients.filter { $0.contains("rolf@") }.count == 4)
            #expect(recipients.filter { $0.contains("eva@") }.count == 1)
        }
    }

    @Test func theSpellingsOfAnAddressShareItsLimit() async throws {
        try await withinOneHour { scene, isSameHour in
            let spellings = [
                "ann@kund.example", "ann+1@kund.example", "ann@ku\u{AD}nd.example",
                "ann@\u{FF4B}und.example", "ann@kund\u{3002}example", #""ann"@kund.example"#,
                #""a\nn"@kund.example"#,
            ]
            var acknowledged: [Bool] = []
            for (number, address) in spellings.enumerated() {
                let made = try await submit(scene, "\(number)@kund.example", from: address)
                acknowledged.append(try await history(scene, made.idText).count > 1)
            }
            guard isSameHour() else { return }
            #expect(acknowledged == [true, true, true, true, false, false, false])
        }
    }

    /// The limits on acknowledgements start anew at each full hour. If one passes, `body` must
    /// return without counting, and runs again on a new node.
    private func withinOneHour(
        _ body: (Scene, _ isSameHour: @escaping () -> Bool) async throws -> Void
    ) async throws {
        let hour = Int(Date().timeIntervalSince1970) / 3_600
        let isSameHour: @Sendable () -> Bool = { Int(Date().timeIntervalSince1970) / 3_600 == hour }
        try await withNode { scene in try await body(scene, isSameHour) }
        if !isSameHour() { try await withinOneHour(body) }
    }
}
