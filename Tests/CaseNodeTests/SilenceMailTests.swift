import CaseDelivery
import CaseProtocol
import Testing

@testable import CaseNode

/// Tests the mails sent to customers who don't reply to a question.
extension MailTests {
    @Test func aSilentCustomerIsRemindedAndToldOfTheEnd() async throws {
        try await withNode { scene in
            let queue = PBPutQueueRequest.with {
                $0.queue = .with {
                    $0.name = "help"
                    $0.team = "default"
                    $0.addresses = ["help@example.com"]
                    $0.remindAfter = "1s"
                    $0.silenceAfter = "3s"
                    $0.silenceSolves = true
                }
            }
            let admin = try scene.node.adminToken()
            let _: PBDirectoryReceipt = try await scene.node.call(
                "Directory/PutQueue",
                queue,
                token: admin
            )
            let id = try await submit(scene, "silent@kund.example").caseID
            _ = try await scene.node.execute(id, .assignToMe(.init()), token: scene.agent)
            let question = PBQuestionAction.with { $0.text = "Vilken lampa?" }
            _ = try await scene.node.execute(id, .requestInfo(question), token: scene.agent)
            let solved = try await awaitCase(scene, id) {
                $0.status == .resolved && $0.deliveries.isEmpty
            }
            #expect(solved.dueAt > solved.resolvedAt)
            let mails = try scene.relay.mails.map { try MailParser.parse(Array($0.utf8)) }
            #expect(mails.count == 3)
            let history: PBHistoryResponse = try await scene.node.call(
                "Cases/History",
                PBHistoryRequest.with { $0.caseID = id },
                token: scene.agent
            )
            let said = history.entries.filter { $0.kind == .comment }.map(\.text)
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
