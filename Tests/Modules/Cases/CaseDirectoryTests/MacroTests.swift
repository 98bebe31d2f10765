import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct MacroTests {
    private var cluster = TestCluster.founded()

    private func macro(_ text: String, _ steps: MacroStep...) -> SystemCommand {
        var reply = SavedReply(name: "M", text: text)
        reply.steps = MacroSteps(steps)
        return .put(reply)
    }

    @Test mutating func aMacroThatCouldNotRunIsRefusedForItsField() {
        let invalid = [
            ("saved_reply.status", macro("Hi", .queue("default"), .status(.resolved))),
            ("saved_reply.status", macro("Hi", .status(.closed))),
            ("saved_reply.text", macro("", .status(.pending))),
            ("saved_reply.text", macro("")),
            ("saved_reply.text", macro(" ", .addTag("a"))),
            ("saved_reply.add_tags", macro("", .addTag(" "))),
            ("saved_reply.remove_tags", macro("", .addTag("a"), .removeTag("a"))),
        ]
        for (field, command) in invalid {
            guard case .invalid(field, _)? = cluster.apply(command).refusal else {
                Issue.record("\(command) was not refused for \(field)")
                continue
            }
        }
        #expect(
            cluster.apply(macro("", .queue("none"))).refusal
                == .unknown("queue", field: "saved_reply.queue")
        )
    }

    @Test mutating func aMacroWithoutTextStaysAndHoldsItsQueue() throws {
        let queue = QueueID("billing")
        cluster.must(
            .put(WorkQueue(id: queue, team: TeamID("default"))),
            macro("", .queue("billing"))
        )
        #expect(try cluster.reloaded().all(SavedReply.self).map(\.queue) == ["billing"])
        guard case .inUse(_, _, "macro M")? = cluster.apply(.remove(queue)).refusal else {
            Issue.record("the queue was removed")
            return
        }
        cluster.must(.remove(.savedReply, "M"), .remove(queue))
    }
}
