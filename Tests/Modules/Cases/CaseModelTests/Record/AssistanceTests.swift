import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests what a case records about AI agents and articles, and what the reports count of it.
@Suite(.short) struct AssistanceTests {
    private static let fuse = ArticleReference(slug: "fuse", title: "Change a fuse", version: 3)
    private static let quote = ArticleUse(
        article: fuse,
        suggested: ["fuse", "internal"],
        scoring: .lexical
    )
    private let reply = CaseAction.reply(CaseMessage(text: "Change the fuse."))

    private func step(
        _ record: CaseRecord,
        _ action: CaseAction,
        by who: Fixture.Who,
        _ articles: ArticleUse? = nil,
        reason: HandOverReason? = nil
    ) throws(CaseRefusal) -> CaseStep {
        var command = Fixture.command(action, by: who)
        command.actor.sendsIn = command.actor.queues
        (command.articles, command.handOver) = (articles, reason)
        return try CaseMachine.step(record, command, at: Fixture.now).get()
    }

    private func quoted() throws -> CaseRecord {
        let create = Fixture.command(.create(Fixture.newCase()), by: .requester)
        let new = try CaseMachine.step(nil, create, at: Fixture.now, newID: Fixture.id).get()
        return try step(new.record, reply, by: .assigneeAI, Self.quote).record
    }

    private func articles(in event: CaseEvent?) -> ArticleUse? {
        if case .commentAdded(let message, _) = event { message.articles } else { nil }
    }

    @Test func customerReadsOnlyTheTitlesOfPublicArticles() throws {
        var use = Self.quote
        use.offered = [ArticleReference(slug: "internal"), Self.fuse]
        let event = try step(Fixture.record(.open), reply, by: .assignee, use).events.first
        #expect(articles(in: event) == use)
        let shown = ArticleReference(slug: "fuse", title: "Change a fuse")
        #expect(
            articles(in: event?.redactedForRequester()) == .init(article: shown, offered: [shown])
        )
    }

    @Test func onlyStaffRecordArticlesAndOnlyAIAgentsAReason() throws {
        let forged = try step(Fixture.record(.open), reply, by: .requester, Self.quote)
        #expect(articles(in: forged.events.first) == nil && forged.record.assistance == nil)
        let escalate = CaseAction.escalate(reason: "", target: .supervisor, summary: "")
        let byAgent = try step(Fixture.record(.open), escalate, by: .assignee, reason: .legal)
            .record
        #expect(byAgent.escalation?.cause == nil && byAgent.assistance == nil)
        let byAI = try step(Fixture.record(.new), escalate, by: .ai, reason: .legal).record
        #expect(byAI.escalation?.cause == .legal && byAI.assistance?.handOver == .legal)
        #expect(throws: CaseRefusal.tooLong(field: "articles.suggested", limit: 3)) {
            try step(
                Fixture.record(.open),
                reply,
                by: .assignee,
                .init(suggested: ["a", "b", "c", "d"])
            )
        }
    }

    @Test func acceptedAnswerIsCountedApart() throws {
        let before = try quoted()
        let accepted = try step(before, .acceptSolution(words: ""), by: .requester)
        let marks: Set<AssistanceMark> = [
            .init(.handled), .init(.answered), .init(.answered, "fuse"), .init(.resolved),
            .init(.resolved, "fuse"),
        ]
        #expect(Set(accepted.record.assistanceMarks) == marks)
        var sum = CaseStatistics()
        for part in accepted.statistics(after: before).values {
            sum.add(part)
        }
        #expect(sum.resolvedByAI == 1 && sum.closed == 1)
        #expect(
            sum.resolved == 0 && sum.firstContactResolutions == 0 && sum.resolutionTime.count == 0
        )
        #expect(
            try step(before, .close(notes: ""), by: .requester).record.assistance?.outcome == .ended
        )
    }

    @Test func handOverWithoutAReasonGetsOne() throws {
        let ways: [(CaseAction, Fixture.Who, HandOverReason)] = [
            (.rejectSolution(reason: "No."), .requester, .rejected),
            (.close(notes: "Spam."), .supervisor, .takenOver),
            (.release(note: "Removed."), .system, .unavailable),
            (.escalate(reason: "", target: .supervisor, summary: ""), .assigneeAI, .other),
        ]
        for (action, who, reason) in ways {
            let marks = try step(quoted(), action, by: who).record.assistanceMarks
            #expect(
                marks.compactMap(\.reason) == [reason] && marks.contains(.init(.handedOver, "fuse"))
            )
            #expect(marks.contains(.init(.unanswered)) == (reason == .rejected))
        }
    }

    @Test func aQuestionIsUnansweredUntilAPersonSendsAnArticle() throws {
        var greeting = Self.quote
        greeting.article = nil
        var record = try step(Fixture.record(.open), reply, by: .assignee, greeting).record
        #expect(record.assistanceMarks == [.init(.unanswered)])
        for use in [Self.quote, greeting] {
            record = try step(record, reply, by: .assignee, use).record
        }
        #expect(record.assistanceMarks == [.init(.inserted, "fuse")])
    }

    private func acknowledged(offering articles: [ArticleReference]) throws -> CaseStep {
        var new = Fixture.newCase()
        new.requester.email = "ann@example.com"
        (new.acknowledgement, new.offer) = ("Thank you.", ArticleUse(offered: articles))
        var create = Fixture.command(.create(new), by: .thirdParty)
        create.mail = MailContext(domain: "example.com", incarnation: 1)
        return try CaseMachine.step(nil, create, at: Fixture.now, newID: Fixture.id).get()
    }

    @Test func articlesInTheAcknowledgementLeaveTheCaseNew() throws {
        let created = try acknowledged(offering: [Self.fuse])
        let record = created.record
        #expect(articles(in: created.events.last)?.offered == [Self.fuse])
        #expect(record.status == .new && record.waitsSince == Fixture.now && !record.isAnswered)
        #expect(record.assistanceMarks.contains(.init(.acknowledged)))
        let solved = try step(record, .acceptSolution(), by: .requester).record
        #expect(solved.status == .closed && solved.milestones[.resolvedByAIAgent] != nil)
        #expect(solved.assistanceMarks.contains(.init(.resolved, "fuse")))

        // The button still closes the case after a person's reply, but that person has resolved it.
        let answered = try step(record, reply, by: .agent).record
        let late = try step(answered, .acceptSolution(), by: .requester).record
        #expect(late.status == .closed && late.milestones[.resolvedByAIAgent] == nil)
        #expect(late.milestones[.resolved] != nil && late.assistance?.outcome == .acknowledged)
    }

    @Test func anAIAgentsAnswerDoesNotCloseAMergedQuestion() throws {
        let source = MergeSource(id: Fixture.otherID, version: 1, waitsSince: Fixture.now)
        for record in [try acknowledged(offering: [Self.fuse]).record, try quoted()] {
            #expect(try step(record, .acceptSolution(), by: .requester).record.status == .closed)
            let merged = try step(record, .receiveMerge(source), by: .supervisor).record
            #expect(throws: CaseRefusal.self) {
                try step(merged, .acceptSolution(), by: .requester)
            }
        }
    }

    @Test func withoutArticlesThereIsNothingToAccept() throws {
        let record = try acknowledged(offering: []).record
        #expect(record.assistanceMarks == [.init(.unanswered)])
        #expect(throws: CaseRefusal.wrongStatus(action: .acceptSolution, status: .new)) {
            try step(record, .acceptSolution(), by: .requester)
        }
    }
}
