import CaseAPI
import Mail
import Testing

@testable import CaseServer

/// Tests the emails sent to customers who don't reply to a question.
extension MailTests {
    @Test func silentCustomerGetsAReminderAndTheCaseReturns() async throws {
        try await withNode { scene in
            try await scene.node.putQueue("help") {
                $0.sendAcknowledgement = false
                $0.remindAfter = "1s"
                $0.noReplyTimeout = "3s"
            }
            let id = try await submit(scene, "silent@kund.example").idText
            try await scene.ask(id, "Vilken lampa?")
            _ = try await awaitCase(scene, id) { $0.replyTimedOut && $0.deliveries.isEmpty }
            let mails = try scene.mails()
            #expect(mails.count == 2)
            let entries = try await history(scene, id)
            let said = entries.filter { $0.kind == .reply }.map(\.text)
            #expect(said.first == "Vilken lampa?" && said.count == 2)
            for (mail, text) in zip(mails, said) { #expect(mail.text.hasPrefix(text)) }
            // The reminder is in the customer's language and is marked as automatic.
            #expect(said[1].hasPrefix("Vi väntar på ditt svar"))
            #expect(mails.map(\.allowsAutomaticAnswer) == [true, false])
        }
    }
}
