import CaseAPI
import Foundation
import HTTP2Server
import HTTP2Transport
import Mail
import TestSupport
import Testing

@testable import CaseServer

/// Goal: sending adapts to each relay's requirements, and distinguishes permanent refusals from
/// temporary failures.
extension MailTests {
    /// Sends one email to the relay, then stops the relay.
    private func deliver(
        to relay: ScriptedRelay,
        scheme: String = "smtp://",
        from: String = "a@b.se",
        recipient: String = "c@d.se"
    ) async throws -> MailRelay.Outcome {
        let mail = Array("Subject: x\r\n\r\nx".utf8)
        let outcome = MailRelay(url: scheme + relay.address, secret: "hidden")
            .send(mail, from: from, orFrom: "a@b.se", to: recipient, domain: "b.se")
        try await relay.stop()
        return outcome
    }

    /// Some relays reject an empty envelope sender. Automatic email is then sent from the help
    /// desk's own address.
    @Test func retriesWithASenderIfTheEmptySenderIsRejected() async throws {
        let relay = try await ScriptedRelay.start {
            $0.hasPrefix("MAIL FROM:<>") ? "501 a sender is required" : nil
        }
        let outcome = try await deliver(to: relay, from: "")
        #expect(outcome == .taken)
        #expect(relay.mails.count == 1)
    }

    /// A password is sent only over TLS with a certificate that the system trusts.
    @Test func aLoginNeedsTLS() async throws {
        let relay = try await ScriptedRelay.start { line in
            line.hasPrefix("EHLO") ? "250-relay\r\n250 AUTH PLAIN LOGIN" : nil
        }
        let outcome = try await deliver(to: relay, scheme: "smtp://support@")
        #expect(outcome.outage != nil, "\(outcome)")
        #expect(!relay.commands.contains { $0.hasPrefix("AUTH") || $0.hasPrefix("MAIL") })
    }

    /// Waiting email is sent soon after an outage ends, however many attempts have failed.
    @Test func mailIsSentSoonAfterAnOutage() async throws {
        let isOut = Locked(true)
        let outage: ScriptedRelay.Script = { line in
            line.hasPrefix("MAIL") && isOut.withLock { $0 } ? "421 closing for now" : nil
        }
        try await withNode(outage) { scene in
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            _ = try await scene.node.execute(
                made.idText,
                .assignToMe(.init()),
                token: scene.agent
            )
            for number in 1...6 {
                let comment = ReplyAction.with { $0.text = "Svar \(number)" }
                _ = try await scene.node.execute(
                    made.idText,
                    .reply(comment),
                    token: scene.agent
                )
            }
            while scene.relay.commands.count(where: { $0.hasPrefix("MAIL") }) < 6 {
                let waiting = try await mails(scene)
                let soon = Int64(Date().timeIntervalSince1970 * 1_000) + 8_000
                #expect(waiting.count == 6)
                #expect(waiting.emails.allSatisfy { $0.error.isEmpty || $0.nextAtMs < soon })
            }
            isOut.withLock { $0 = false }
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            #expect(scene.relay.mails.count == 6)
        }
    }

    /// Admins and supervisors can list waiting email and retry it immediately.
    @Test func waitingMailIsListedAndTriedAgain() async throws {
        let isOut = Locked(true)
        let later: ScriptedRelay.Script = { line in
            line.hasPrefix("RCPT") && isOut.withLock { $0 } ? "450 later" : nil
        }
        try await withNode(later) { scene in
            let made = try await submit(scene, "1@kund.example", "Precedence: list\r\n")
            _ = try await scene.node.execute(
                made.idText,
                .assignToMe(.init()),
                token: scene.agent
            )
            let comment = ReplyAction.with { $0.text = "Vi tittar." }
            _ = try await scene.node.execute(made.idText, .reply(comment), token: scene.agent)
            var waiting = ListOutboxResponse()
            while waiting.emails.first?.error.isEmpty ?? true { waiting = try await mails(scene) }
            #expect(waiting.emails.map(\.caseIDText) == [made.idText])
            #expect(waiting.emails[0].error == "450 later")
            isOut.withLock { $0 = false }
            let retried = try await scene.node.call(CasesMethods.retryOutbox, token: scene.agent) {
                $0.caseIDText = made.idText
            }
            #expect(retried.count == 1)
            _ = try await awaitCase(scene, made.idText) { $0.deliveries.isEmpty }
            await #expect(throws: Refused.self) {
                try await scene.node.call(CasesMethods.listOutbox, token: scene.intake)
            }
        }
    }

    private func mails(_ scene: Scene) async throws -> ListOutboxResponse {
        try await scene.node.call(CasesMethods.listOutbox, token: scene.agent)
    }

    /// With `smtps://`, nothing is sent to a relay with an untrusted certificate, whether or not a
    /// login is configured.
    @Test(arguments: ["", "support@"])
    func relayWithAnUntrustedCertificateIsRejected(user: String) async throws {
        let request = CertificateRequest(
            commonName: "relay",
            dnsNames: ["relay"],
            usage: .server,
            days: 1
        )
        let issued = try CertificateAuthority.make(commonName: "stranger", days: 1).issue(request)
        var settings = TLSConfiguration.server(
            certificate: .bytes(issued.certificatePEM),
            key: .bytes(issued.keyPEM)
        )
        settings.speaksHTTP2 = false
        let relay = try await ScriptedRelay.start(tls: try TLSContext(settings))
        let outcome = try await deliver(to: relay, scheme: "smtps://\(user)")
        #expect(outcome.outage != nil, "\(outcome)")
        #expect(relay.commands.isEmpty)
    }

    @Test func internationalDomainIsSentAsPunycode() async throws {
        let relay = try await ScriptedRelay.start()
        let outcome = try await deliver(to: relay, recipient: "ute@bücher.se")
        #expect(outcome == .taken)
        #expect(relay.commands.contains("RCPT TO:<ute@xn--bcher-kva.se>"))
    }

    /// Some SMTP errors would affect every email, such as an error before the RCPT command. They
    /// count as a relay outage, not as a failure of this email.
    @Test(arguments: [("MAIL", "530 sign in first"), ("DATA", "421 closing")])
    func generalSMTPErrorsCountAsARelayOutage(command: String, answer: String) async throws {
        let relay = try await ScriptedRelay.start { $0.hasPrefix(command) ? answer : nil }
        let outcome = try await deliver(to: relay)
        #expect(outcome.outage?.contains(answer) == true, "\(outcome)")
    }

    @Test(arguments: [
        ("RCPT", "550 go away", MailRelay.Outcome.refused("550 go away")),
        ("MAIL", "552 too large", .refused("552 too large")),
        ("DATA", "554 no", .refused("554 no")),
        (".", "552 too large", .refused("552 too large")),
        ("RCPT", "450 later", .postponed("450 later")),
    ])
    func refusals(command: String, answer: String, expected: MailRelay.Outcome) async throws {
        let relay = try await ScriptedRelay.start { $0.hasPrefix(command) ? answer : nil }
        let outcome = try await deliver(to: relay)
        #expect(outcome == expected)
    }
}

extension MailRelay.Outcome {
    fileprivate var outage: String? {
        if case .unavailable(let reason) = self { reason } else { nil }
    }
}
