import CaseModel
import ClusterSimulator
import HistoryChecker
import Primitives
import TestTraits
import Testing

/// Tests the checker with valid and invalid histories of one case.
@Suite(.short) struct CaseHistoryTests {
    private typealias Step = Operation<CaseInput, CaseOutput>

    private static let id = CaseID(tick: 5_000_000, shard: ShardID(1), sequence: 1)
    private static let team = TeamID("support")
    private static let queue = QueueRef(id: QueueID("mail"), team: team)
    private static let kim = Actor(id: UserID("mailto:kim@example.org"), role: .requester)
    private static let anna = Actor(id: UserID("anna"), role: .agent, teams: [team])

    private func verdict(_ history: [Step]) -> Verdict {
        LinearizabilityChecker(CaseHistoryModel(Self.id)).check(history)
    }

    private func isViolated(_ history: [Step]) -> Bool {
        if case .violated = verdict(history) { true } else { false }
    }

    private func command(_ actor: Actor, _ action: CaseAction) -> CaseInput {
        var target: CaseID? = Self.id
        if case .create = action { target = nil }
        return .command(
            CaseCommand(
                actor: actor,
                target: target,
                action: action,
                salt: [UInt8](repeating: 1, count: CaseLimits.saltBytes)
            )
        )
    }

    private func creation() -> Step {
        let new = NewCase(
            title: "Lamp",
            requester: Requester(identity: Self.kim.id),
            channel: .email,
            firstMessage: CaseMessage(text: "It is dark."),
            queue: Self.queue
        )
        let made = CaseOutput.accepted(version: 1, status: .new, assignee: nil)
        return Step(command(Self.kim, .create(new)), made, from: 0, to: 1)
    }

    private func comment(_ version: UInt64, _ from: Int64, _ to: Int64) -> Step {
        Step(
            command(Self.kim, .reply(CaseMessage(text: "hello"))),
            .accepted(version: version, status: .new, assignee: nil),
            from: from,
            to: to
        )
    }

    private func take(_ version: UInt64, _ from: Int64, _ to: Int64) -> Step {
        Step(
            command(Self.anna, .assignToMe),
            .accepted(version: version, status: .open, assignee: Self.anna.id),
            from: from,
            to: to
        )
    }

    private func solve(_ version: UInt64, _ from: Int64, _ to: Int64) -> Step {
        Step(
            command(Self.anna, .resolve(note: "n", message: "m")),
            .accepted(version: version, status: .resolved, assignee: Self.anna.id),
            from: from,
            to: to
        )
    }

    @Test func sequentialCommandsAreLinearizable() {
        #expect(verdict([creation(), comment(2, 2, 3), take(3, 4, 5)]) == .linearizable)
    }

    @Test func concurrentCommandsAreOrderedByVersion() {
        #expect(verdict([creation(), comment(3, 2, 9), comment(2, 2, 9)]) == .linearizable)
    }

    @Test func duplicateVersionIsAViolation() {
        #expect(isViolated([creation(), comment(2, 2, 3), comment(2, 4, 5)]))
    }

    @Test func skippedVersionIsAViolation() {
        #expect(isViolated([creation(), comment(3, 2, 3)]))
    }

    @Test func decreasingVersionIsAViolation() {
        #expect(isViolated([creation(), comment(3, 2, 3), comment(2, 4, 5)]))
    }

    @Test func commandWithUnknownOutcomeMayOrMayNotApply() {
        let unknown = Step(unknown: comment(2, 0, 0).input, from: 2)
        #expect(verdict([creation(), unknown, comment(3, 4, 5)]) == .linearizable)
        #expect(verdict([creation(), unknown, comment(2, 4, 5)]) == .linearizable)
    }

    @Test func unacknowledgedCommandAppliedTwiceIsAViolation() {
        let unknown = Step(unknown: comment(2, 0, 0).input, from: 2)
        #expect(isViolated([creation(), unknown, comment(4, 4, 5)]))
    }

    @Test func caseClaimedTwiceIsAViolation() {
        #expect(isViolated([creation(), take(2, 2, 3), take(3, 4, 5)]))
    }

    @Test func theTimerClosesOnceAndOnlyWhatIsResolved() {
        let timer = Step(unknown: .closeByTimer, from: 6)
        let refused = CaseOutput.refused(.wrongStatus(action: .park, status: .closed))
        let park = command(Self.anna, .park(reason: "r", until: nil))
        let late = Step(park, refused, from: 8, to: 9)
        let start = [creation(), take(2, 2, 3), solve(3, 4, 5)]
        #expect(verdict(start + [timer, late]) == .linearizable)
        #expect(isViolated(start + [late]), "nobody closed it")
        #expect(isViolated([creation(), take(2, 2, 3), timer, late]), "it was not resolved")
    }

    @Test func caseMissingAfterCreationIsAViolation() {
        let nothing = Step(.read, .seen(nil), from: 4, to: 5)
        #expect(isViolated([creation(), nothing]))
        let during = Step(.read, .seen(nil), from: 0, to: 5)
        #expect(verdict([creation(), during]) == .linearizable)
    }
}
