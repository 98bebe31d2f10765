import CaseModel
import HistoryChecker
import Primitives
import TestTraits
import Testing

@testable import ChaosHarness

@Suite(.short) struct LifecycleLoadTests {
    /// The last response is impossible, so the checker has to try all that may have happened before.
    @Test func aHistoryFullOfUnknownOutcomesIsDecidedInFewSteps() throws {
        let (id, customer) = (try CaseID(parsing: "2EH8ST710000R"), People.requesters[0])
        let new = NewCase(
            title: "Lamp",
            requester: Requester(identity: UserID(customer)),
            channel: .api,
            firstMessage: CaseMessage(text: "It is dark."),
            queue: LifecycleDraw.queue
        )
        let create = CaseInput.command(LifecycleLoad.command(customer, nil, .create(new)))
        let created = LifecycleModel.Output.accepted(version: 1, status: .new, assignee: nil)
        var history = [LifecycleModel.Step(create, created, from: 0, to: 1)]
        func reply() -> CaseInput {
            let message = CaseMessage(text: "Reply \(history.count)")
            return .command(LifecycleLoad.command(customer, id, .reply(message)))
        }
        // The other workers each have a call under way when the case becomes full.
        while !LifecycleLoad.isFull(history.dropLast(LifecycleLoad.workers - 1)) {
            history.append(LifecycleModel.Step(unknown: reply(), from: 2))
        }
        history.append(LifecycleModel.Step(reply(), created, from: 3, to: 4))
        let checker = LinearizabilityChecker(LifecycleModel(id), stepsMax: 20_000)
        let verdict = checker.check(history)
        #expect(verdict == .violated(explained: Array(history.indices.dropLast())))
    }
}
