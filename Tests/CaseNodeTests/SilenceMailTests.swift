import CaseDelivery
import CaseProtocol
import Testing

@testable import CaseNode

/// Tests the mails sent to customers who don't reply to a question.
extension MailTests {
    @Test func silentCustomerGetsAReminderAndAResolutionMail() async throws {
        try await withNode { scene in
            try await scene.node.putQueue("help") {
                $0.acknowledges = false
                $0.remindAfter = "1s"
                $0.silenceAfter = "3s"
                $0.silenceSolves = true
            }
            let id = try await submit(scene, "silent@kund.example").caseID
            try await scene.ask(id, "Vilken lampa?")
            let solved = try await awaitCase(scene, id) {
                $0.status == .resolved && $0.deliveries.isEmpty
            }
            #expect(solved.dueAt > solved.resolvedAt)
            let mails = try scene.mails()
            #expect(mails.count == 3)
            let entries = try await history(scene, id)
            let said = entries.filter { $0.kind == .comment }.map(\.text)
            #expect(said.first == "Vilken lampa?" && said.count == 3)
            for (mail, text) in zip(mails, said) { #expect(mail.text.hasPrefix(text)) }
            // The reminder and the final notice are in the customer's language and are marked as
            // automatic.
            #expect(said[1].hasPrefix("Vi har ställt en fråga"))
            #expect(
                mails[2].text.contains("Det fungerar inte: https://desk.example.com/case/fails#")
            )
            #expect(mails.map(\.allowsAutomaticAnswer) == [true, false, false])
        }
    }
}
