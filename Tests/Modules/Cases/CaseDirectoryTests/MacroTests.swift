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
        .putReply(
            CannedReply(name: "M", text: text, steps: steps.isEmpty ? nil : MacroSteps(steps))
        )
    }

    @Test mutating func aMacroThatCouldNotRunIsRefusedForItsField() {
        let invalid = [
            ("reply.steps.status", macro("Hi", .queue("default"), .status(.resolved))),
            ("reply.steps.status", macro("Hi", .status(.closed))),
            ("reply.text", macro("", .status(.pending))),
            ("reply.text", macro(" ", .addTag("a"))),
            ("reply.steps.add_tags", macro("", .addTag(" "))),
            ("reply.steps.remove_tags", macro("", .addTag("a"), .removeTag("a"))),
        ]
        for (field, command) in invalid {
            guard case .invalid(field, _)? = cluster.apply(command).refusal else {
                Issue.record("\(command) was not refused for \(field)")
                continue
            }
        }
        #expect(
            cluster.apply(macro("", .queue("none"))).refusal
                == .notFound(field: "reply.steps.queue", id: "none")
        )
    }

    @Test mutating func aMacroWithoutTextStaysAndHoldsItsQueue() throws {
        let queue = QueueID("billing")
        cluster.must(
            .putQueue(WorkQueue(id: queue, team: TeamID("default"))),
            macro("", .queue("billing"))
        )
        #expect(try cluster.reloaded().all(CannedReply.self).map(\.steps?.queue) == ["billing"])
        guard case .inUse(_, _, "macro M")? = cluster.apply(.removeQueue(queue)).refusal else {
            Issue.record("the queue was removed")
            return
        }
        cluster.must(macro(""), .removeQueue(queue))
    }
}
