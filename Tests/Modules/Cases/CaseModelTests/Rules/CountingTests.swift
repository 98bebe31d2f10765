import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests that a case counts once, and that what no longer holds is withdrawn from the row that had it.
@Suite(.short) struct CountingTests {
    private var now = Fixture.now
    private var record: CaseRecord?
    private var rows: [StatisticsKey: CaseStatistics] = [:]
    private var facts = ShardFacts()

    private static let resolve = CaseAction.proposeSolution(note: "", message: "Change the fuse.")
    private static let resolveSilently = CaseAction.proposeSolution(note: "", message: "")

    private static func says(_ text: String) -> CaseAction { .comment(CaseMessage(text: text)) }

    /// Performs an action an hour later. A person's reply makes the case pending.
    private mutating func act(_ action: CaseAction, by who: Fixture.Who) throws {
        now = now + .seconds(3_600)
        var command = Fixture.command(action, by: who)
        command.setsPending = true
        let step = try CaseMachine.step(record, command, at: now, facts: facts, newID: Fixture.id)
            .get()
        for (key, more) in step.statistics(after: record) {
            rows[key, default: CaseStatistics()].add(more)
        }
        for row in rows.values { #expect(row.created >= 0 && row.resolved <= 1) }
        record = step.record
    }

    private mutating func begin(_ change: (inout NewCase) -> Void = { _ in }) throws {
        var new = Fixture.newCase()
        change(&new)
        try act(.create(new), by: .thirdParty)
    }

    private func sum(tag: String = "") -> CaseStatistics {
        var sum = CaseStatistics()
        for (key, row) in rows where key.quarter != StatisticsKey.now && key.tag == Array(tag.utf8)
        {
            sum.add(row)
        }
        return sum
    }

    @Test mutating func aCaseCountsOnceWithItsLastResolution() throws {
        try begin()
        try act(Self.resolve, by: .owner)
        #expect(sum().resolved == 1 && sum().solvedAtOnce == 1)
        try act(Self.says("Thank you, but it is dark again."), by: .requester)
        #expect(sum().solvedAtOnce == 1 && sum().reopened == 0)
        try act(Self.says("I will look."), by: .owner)
        #expect(
            sum().resolved == 0 && sum().solvedAtOnce == 0 && sum().solution == DurationSketch()
        )
        try act(Self.resolve, by: .owner)
        try act(.rejectSolution(reason: ""), by: .requester)
        try act(Self.resolve, by: .owner)
        #expect(sum().resolved == 1 && sum().solvedAtOnce == 0 && sum().reopened == 1)
        #expect(sum().solution == DurationSketch(.seconds(6 * 3_600)))
        let quarter = now.rawValue / StatisticsKey.quarterMilliseconds
        #expect(rows.filter { $0.value.resolved == 1 }.map(\.key.quarter) == [quarter])
    }

    @Test mutating func firstContactNeedsACustomerWhoGotOneAnswerAndStayed() throws {
        let answer = (Self.says("Change the fuse."), Fixture.Who.owner)
        let resolve = (Self.resolveSilently, Fixture.Who.owner)
        let lives: [(steps: [(CaseAction, Fixture.Who)], isAtOnce: Bool)] = [
            ([answer, resolve], true),
            ([answer, (Self.resolve, .owner)], false),
            ([(Self.says("Hello?"), .requester), answer, resolve], false),
            ([answer, (.close(notes: ""), .requester)], false),
            ([answer, (.close(notes: "No reply."), .owner)], false),
            ([(.assignToMe, .owner), (.requestInfo(question: "Which?"), .owner), resolve], false),
            ([answer, (.transferToQueue(Fixture.queue, reason: ""), .owner), resolve], false),
        ]
        for (number, life) in lives.enumerated() {
            (record, rows) = (nil, [:])
            try begin()
            for (action, who) in life.steps { try act(action, by: who) }
            #expect(
                sum().resolved == 1 && sum().solvedAtOnce == (life.isAtOnce ? 1 : 0),
                "\(number)"
            )
        }
    }

    @Test mutating func aCustomerWhoVanishedIsNoFirstContactResolution() throws {
        try begin()
        try act(Self.says("Does the fuse look black?"), by: .owner)
        now = try #require(record?.dueAt)
        try act(.noAnswer, by: .system)
        try act(Self.resolveSilently, by: .owner)
        #expect(sum().resolved == 1 && sum().solvedAtOnce == 0)
    }

    @Test mutating func aChatIsOneQuestionAndOneAnswer() throws {
        try begin { ($0.channel, $0.chatWidget) = (.chat, "shop") }
        for who in [Fixture.Who.requester, .owner, .requester, .owner] {
            try act(Self.says("A line."), by: who)
        }
        try act(Self.resolve, by: .owner)
        #expect(sum().solvedAtOnce == 1 && sum().firstAnswer.average == .seconds(2 * 3_600))
    }

    @Test mutating func aCaseCountsUnderItsPresentTagsUntilItIsErased() throws {
        try begin { $0.tags = ["lamp"] }
        #expect(sum(tag: "lamp") == sum())
        try act(Self.resolve, by: .owner)
        try act(.addTag("fuse"), by: .owner)
        try act(.removeTag("lamp"), by: .owner)
        let before = sum()
        #expect(before.resolved == 1 && sum(tag: "fuse") == before)
        try act(.erase(reason: ""), by: .supervisor)
        #expect(sum() == before)
        #expect(rows.allSatisfy { $0.key.tag.isEmpty || $0.value == CaseStatistics() })
    }

    @Test mutating func spamCountsNowhereUntilItIsRestored() throws {
        try begin { $0.tags = ["lamp"] }
        let before = sum()
        try act(.markSpam, by: .supervisor)
        #expect(sum() == CaseStatistics() && sum(tag: "lamp") == CaseStatistics())
        try act(.restore, by: .supervisor)
        #expect(sum() == before && before.created == 1)
    }

    @Test mutating func anAnsweredCaseStaysCountedWhenItIsCalledSpam() throws {
        try begin { $0.tags = ["lamp"] }
        try act(Self.says("Who is this?"), by: .owner)
        try act(.transferToQueue(Fixture.otherQueue, reason: ""), by: .owner)
        try act(.markSpam, by: .supervisor)
        #expect(sum().created == 1 && sum(tag: "lamp").firstAnswer.count == 1)
    }

    @Test mutating func aFollowUpThatIsOnlyAThankYouIsNoCase() throws {
        try begin { $0.links = [CaseLinkRecord(kind: .followUpOf, other: Fixture.otherID)] }
        try act(Self.resolveSilently, by: .agent)
        try act(.acceptSolution(), by: .requester)
        #expect(sum() == CaseStatistics(thanks: 1))
    }

    @Test(arguments: [(5_400, 0), (7_200, 1)] as [(Int64, UInt64)])
    mutating func aPausedCaseMeetsItsTargetOnlyIfTimeWasLeft(seconds: Int64, met: UInt64) throws {
        let levels = [ServiceLevel(.solution, within: .seconds(seconds))]
        facts = ShardFacts(service: [Fixture.queue.id: QueueService(levels: levels)])
        try begin()
        try act(.assignToMe, by: .owner)
        try act(.requestInfo(question: "Which lamp?"), by: .owner)
        try act(Self.resolveSilently, by: .owner)
        #expect(sum().promised == 1 && sum().inTime == met)
    }

    @Test mutating func aMergedCaseCountsNoThankYou() throws {
        try begin { $0.links = [CaseLinkRecord(kind: .followUpOf, other: Fixture.otherID)] }
        try act(Self.resolveSilently, by: .agent)
        try act(.merge(MergeOrder(target: Fixture.otherID, version: 2)), by: .supervisor)
        #expect(sum() == CaseStatistics())
        try act(.archive(boundary: now + .seconds(1)), by: .system)
        try act(.undoMerge(defaultQueue: Fixture.queue), by: .supervisor)
        #expect(sum() == CaseStatistics())
    }
}
