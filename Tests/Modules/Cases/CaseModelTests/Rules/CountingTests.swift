import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests that a case counts once, and that what no longer holds is withdrawn from the row that had it.
@Suite(.short) struct CountingTests {
    private var now = Fixture.now
    private var record: CaseRecord?
    private var rows: [StatisticsKey: CaseStatistics] = [:]
    private var facts = ShardContext()

    private static let resolve = CaseAction.resolve(note: "", message: "Change the fuse.")
    private static let resolveSilently = CaseAction.resolve(note: "", message: "")

    private static func says(_ text: String) -> CaseAction { .reply(CaseMessage(text: text)) }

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
        try act(Self.resolve, by: .assignee)
        #expect(sum().resolved == 1 && sum().firstContactResolutions == 1)
        try act(Self.says("Thank you, but it is dark again."), by: .requester)
        #expect(sum().firstContactResolutions == 1 && sum().reopened == 0)
        try act(Self.says("I will look."), by: .assignee)
        #expect(
            sum().resolved == 0 && sum().firstContactResolutions == 0
                && sum().resolutionTime == DurationSketch()
        )
        try act(Self.resolve, by: .assignee)
        try act(.rejectSolution(reason: ""), by: .requester)
        try act(Self.resolve, by: .assignee)
        #expect(sum().resolved == 1 && sum().firstContactResolutions == 0 && sum().reopened == 1)
        #expect(sum().resolutionTime == DurationSketch(.seconds(6 * 3_600)))
        let quarter = now.rawValue / StatisticsKey.quarterMilliseconds
        #expect(rows.filter { $0.value.resolved == 1 }.map(\.key.quarter) == [quarter])
    }

    @Test mutating func firstContactNeedsACustomerWhoGotOneAnswerAndStayed() throws {
        let answer = (Self.says("Change the fuse."), Fixture.Who.assignee)
        let resolve = (Self.resolveSilently, Fixture.Who.assignee)
        let lives: [(steps: [(CaseAction, Fixture.Who)], isAtOnce: Bool)] = [
            ([answer, resolve], true),
            ([answer, (Self.resolve, .assignee)], false),
            ([(Self.says("Hello?"), .requester), answer, resolve], false),
            ([answer, (.close(notes: ""), .requester)], false),
            ([answer, (.close(notes: "No reply."), .assignee)], false),
            (
                [(.assignToMe, .assignee), (.requestInfo(question: "Which?"), .assignee), resolve],
                false
            ),
            ([answer, (.transferToQueue(Fixture.queue, reason: ""), .assignee), resolve], false),
        ]
        for (number, life) in lives.enumerated() {
            (record, rows) = (nil, [:])
            try begin()
            for (action, who) in life.steps { try act(action, by: who) }
            #expect(
                sum().resolved == 1 && sum().firstContactResolutions == (life.isAtOnce ? 1 : 0),
                "\(number)"
            )
        }
    }

    @Test mutating func aCustomerWhoVanishedIsNoFirstContactResolution() throws {
        try begin()
        try act(Self.says("Does the fuse look black?"), by: .assignee)
        now = try #require(record?.nextTimerAt)
        try act(.noReply, by: .system)
        try act(Self.resolveSilently, by: .assignee)
        #expect(sum().resolved == 1 && sum().firstContactResolutions == 0)
    }

    @Test mutating func aChatIsOneQuestionAndOneAnswer() throws {
        try begin { ($0.channel, $0.chatWidget) = (.chat, "shop") }
        for who in [Fixture.Who.requester, .assignee, .requester, .assignee] {
            try act(Self.says("A line."), by: who)
        }
        try act(Self.resolve, by: .assignee)
        #expect(
            sum().firstContactResolutions == 1
                && sum().firstResponseTime.average == .seconds(2 * 3_600)
        )
    }

    @Test mutating func aCaseCountsUnderItsPresentTagsUntilItIsErased() throws {
        try begin { $0.tags = ["lamp"] }
        #expect(sum(tag: "lamp") == sum())
        try act(Self.resolve, by: .assignee)
        try act(.addTag("fuse"), by: .assignee)
        try act(.removeTag("lamp"), by: .assignee)
        let before = sum()
        var tagged = before
        tagged.replies = 0
        #expect(before.resolved == 1 && before.replies == 1 && sum(tag: "fuse") == tagged)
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
        try act(Self.says("Who is this?"), by: .assignee)
        try act(.transferToQueue(Fixture.otherQueue, reason: ""), by: .assignee)
        try act(.markSpam, by: .supervisor)
        #expect(sum().created == 1 && sum(tag: "lamp").firstResponseTime.count == 1)
    }

    @Test mutating func aFollowUpThatIsOnlyAThankYouIsNoCase() throws {
        try begin { $0.links = [CaseLinkRecord(kind: .followUpOf, other: Fixture.otherID)] }
        try act(Self.resolveSilently, by: .agent)
        try act(.acceptSolution(), by: .requester)
        #expect(sum() == CaseStatistics(noReplyNeeded: 1))
    }

    @Test(arguments: [(5_400, 0), (7_200, 1)] as [(Int64, UInt64)])
    mutating func aPausedCaseMeetsItsTargetOnlyIfTimeWasLeft(seconds: Int64, met: UInt64) throws {
        let levels = [ServiceLevel(.resolution, within: .seconds(seconds))]
        facts = ShardContext(service: [Fixture.queue.id: QueueService(levels: levels)])
        try begin()
        try act(.assignToMe, by: .assignee)
        try act(.requestInfo(question: "Which lamp?"), by: .assignee)
        try act(Self.resolveSilently, by: .assignee)
        #expect(sum().slaTargets == 1 && sum().slaMet == met)
    }

    @Test(arguments: [true, false])
    mutating func aMissedTargetCountsWhenItWasDue(byTimer: Bool) throws {
        let levels = [ServiceLevel(.firstResponse, within: .seconds(3_600))]
        facts = ShardContext(service: [Fixture.queue.id: QueueService(levels: levels)])
        try begin()
        let due = (now + TimeSpan.seconds(3_600)).rawValue / StatisticsKey.quarterMilliseconds
        now = now + .days(2)
        // The first timer says only that the deadline is near.
        for _ in 0..<(byTimer ? 2 : 0) { try act(.sla(.answer), by: .system) }
        try act(Self.says("Sorry for the wait."), by: .assignee)
        #expect(rows.filter { $0.value.slaTargets == 1 }.map(\.key.quarter) == [due])
        #expect(sum().slaMet == 0)
    }

    @Test mutating func businessTimesLeaveOutTheClosedHours() throws {
        let day = OpeningHours.Day([.init(from: 480, to: 1_020)])
        let hours = OpeningHours(week: [OpeningHours.Day](repeating: day, count: 7))
        facts = ShardContext(service: [Fixture.queue.id: QueueService(hours: hours)])
        try begin()
        now = now + TimeSpan.seconds(23 * 3_600)
        try act(Self.resolve, by: .assignee)
        let (whole, open) = (DurationSketch(.days(1)), DurationSketch(.seconds(9 * 3_600)))
        #expect(sum().firstResponseTime == whole && sum().resolutionTime == whole)
        #expect(sum().firstResponseBusinessTime == open && sum().resolutionBusinessTime == open)
        // The time is withdrawn as it was added, although the hours have changed.
        facts = ShardContext()
        try act(.reopen(reason: ""), by: .assignee)
        #expect(sum().resolutionBusinessTime == DurationSketch())
    }

    @Test mutating func repliesCountForTheirAuthorsAndAReviewOnceForTheAssignee() throws {
        try begin()
        try act(Self.says("Which lamp?"), by: .assignee)
        try act(Self.says("The red one."), by: .requester)
        try act(Self.says("Change the fuse."), by: .supervisor)
        try act(.review(Review(rating: 2)), by: .reviewer)
        try act(.review(Review(rating: 4)), by: .supervisor)
        let all = rows
        func sum(of who: Fixture.Who) -> [UInt64] {
            var sum = CaseStatistics()
            for (key, row) in all where key.agent == who.actor.id { sum.add(row) }
            return [sum.replies, sum.reviews, sum.reviewRatingSum]
        }
        #expect(sum(of: .assignee) == [1, 1, 4])
        #expect(sum(of: .supervisor) == [1, 0, 0])
    }

    @Test mutating func aChangedRatingCountsOnce() throws {
        try begin()
        try act(Self.resolve, by: .assignee)
        try act(.rate(SatisfactionRating(rating: 5, text: "")), by: .requester)
        try act(.rate(SatisfactionRating(rating: 1, text: "")), by: .requester)
        let changed = now.rawValue / StatisticsKey.quarterMilliseconds
        try act(.rate(SatisfactionRating(rating: 1, text: "Dark again.")), by: .requester)
        #expect([sum().ratingCount, sum().ratingSum, sum().satisfied] == [1, 1, 0])
        #expect(rows.filter { $0.value.ratingCount == 1 }.map(\.key.quarter) == [changed])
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
