import CaseModel
import Primitives
import TestTraits
import Testing

/// Tests the order of checks, required fields and limits.
@Suite(.short) struct RuleTests {
    @Test func accessRefusalsRevealNoMoreThanNeeded() {
        let record = Fixture.record(.open)
        func refusal(_ who: Fixture.Who) -> CaseRefusal? {
            Fixture.result(record, .note("hi"), by: who).refusal
        }
        #expect(refusal(.otherRequester) == .notFound)
        #expect(refusal(.otherTeam) == .wrongTeam(team: Fixture.support))
        #expect(refusal(.otherQueueAI) == .wrongTeam(team: Fixture.support))
        #expect(refusal(.admin) == .wrongRole(action: .note, role: .admin))
        #expect(refusal(.reviewer) == .wrongRole(action: .note, role: .reviewer))
        #expect(refusal(.requester) == .wrongRole(action: .note, role: .requester))
        #expect(Fixture.result(nil, .accept, by: .agent).refusal == .notFound)
        let elsewhere = Fixture.command(.accept, by: .assignee)
        var other = record
        other.id = Fixture.otherID
        #expect(CaseMachine.decide(other, elsewhere, at: Fixture.now).refusal == .notFound)
    }

    @Test func staleVersionIsReportedBeforeWrongStatus() {
        var command = Fixture.command(.accept, by: .assignee)
        command.expectedVersion = 4
        let open = Fixture.record(.open)
        #expect(
            CaseMachine.decide(open, command, at: Fixture.now).refusal == .staleVersion(current: 5)
        )
        command.expectedVersion = 5
        #expect(
            CaseMachine.decide(open, command, at: Fixture.now).refusal
                == .wrongStatus(action: .accept, status: .open)
        )
        var word = Fixture.command(.reply(CaseMessage(text: "hi")), by: .requester)
        word.expectedVersion = 4
        #expect(CaseMachine.decide(open, word, at: Fixture.now).value != nil)
    }

    @Test func assigneeActionsAreRefusedForNonAssignees() {
        let refusal = Fixture.result(Fixture.record(.assigned), .accept, by: .supervisor).refusal
        #expect(refusal == .notAssignee(action: .accept))
        let close = Fixture.result(Fixture.record(.open), .close(notes: "x"), by: .agent).refusal
        #expect(close == .notAssignee(action: .close))
        let ai = Fixture.result(Fixture.record(.open), .close(notes: "x"), by: .ai).refusal
        #expect(ai == .wrongRole(action: .close, role: .aiAgent))
    }

    @Test(arguments: [
        (CaseAction.requestInfo(question: "\n"), CaseStatus.open, "question"),
        (.waitOnThirdParty(party: "", reason: "r"), .open, "party"),
        (.close(notes: "\t"), .open, "notes"),
        (.note(""), .open, "note"),
        (.reply(CaseMessage(text: "")), .open, "text"),
        (.addTag(" "), .open, "tag"),
        (.update(FieldUpdate(title: " ")), .open, "title"),
    ])
    func missingRequiredFieldsAreRefused(action: CaseAction, status: CaseStatus, field: String) {
        let result = Fixture.result(Fixture.record(status), action, by: .assignee)
        #expect(result.refusal == .missing(field: field))
    }

    @Test(arguments: [
        (CaseAction.escalate(reason: " ", target: .supervisor, summary: ""), CaseStatus.open),
        (.park(reason: "", until: nil), .open), (.waitOnThirdParty(party: "p", reason: ""), .open),
        (.reopen(reason: ""), .resolved), (.delete(reason: ""), .open), (.erase(reason: ""), .open),
    ])
    func reasonsAreOptional(action: CaseAction, status: CaseStatus) throws {
        let (record, command) = (Fixture.record(status), Fixture.command(action, by: .supervisor))
        let after = try CaseMachine.step(record, command, at: Fixture.now).get().record
        #expect(try CaseRecord(decoding: after.encodedBytes) == after)
    }

    /// A first reply or solution skips the status open, but must start the work all the same.
    @Test(arguments: [ActionName.reply, .resolve])
    func firstAnswerMovesAnEscalatedCaseToItsNewTeam(name: ActionName) throws {
        var record = Fixture.record(.escalated)
        record.escalation?.target = .team(Fixture.billing)
        var command = Fixture.command(Fixture.action(name, by: .otherTeam), by: .otherTeam)
        command.setsPending = true
        let after = try CaseMachine.step(record, command, at: Fixture.now).get().record
        #expect(after.status == (name == .reply ? .pending : .resolved))
        #expect(after.team == Fixture.billing && after.firstWorker == command.actor.id)
    }

    @Test func aContactWithoutTextIsAMessageToo() {
        let photo = CaseMessage(text: "", interaction: Interaction(channel: .email, raw: [1]))
        #expect(Fixture.result(Fixture.record(.open), .reply(photo), by: .requester).value != nil)
    }

    @Test func aContactWithoutSubjectGetsATitle() {
        var new = Fixture.newCase()
        new.title = " "
        let made = Fixture.result(nil, .create(new), by: .requester).value?.record
        #expect(made?.title == LastMessageRecord.firstLine(new.firstMessage.text))
    }

    @Test func tagsAndFieldsAreSorted() {
        var new = Fixture.newCase()
        new.tags = ["b", "a", "b"]
        new.fields = [NamedValue("z", "1"), NamedValue("a", "2"), NamedValue("m", "")]
        let made = Fixture.result(nil, .create(new), by: .agent).value?.record
        #expect(made?.tags == ["a", "b"])
        #expect(made?.fields == [NamedValue("a", "2"), NamedValue("z", "1")])
        new.fields = [NamedValue("z", "1"), NamedValue("z", "2")]
        let twice = Fixture.result(nil, .create(new), by: .agent).refusal
        #expect(twice == .invalid(field: "fields", reason: "one is named twice"))
    }

    @Test func sizeLimitsAreExact() {
        let record = Fixture.record(.open)
        func note(_ bytes: Int) -> CaseRefusal? {
            Fixture.result(record, .note(String(repeating: "x", count: bytes)), by: .assignee)
                .refusal
        }
        #expect(note(CaseLimits.textBytesMax) == nil)
        #expect(note(CaseLimits.textBytesMax + 1) == .tooLong(field: "note", limit: 262_144))
        func raw(_ bytes: Int) -> CaseRefusal? {
            let raw = [UInt8](repeating: 0, count: bytes)
            let message = CaseMessage(text: "", interaction: Interaction(channel: .email, raw: raw))
            return Fixture.result(record, .reply(message), by: .requester).refusal
        }
        #expect(raw(CaseLimits.rawBytesMax) == nil)
        #expect(
            raw(CaseLimits.rawBytesMax + 1) == .tooLong(field: "interaction.raw", limit: 4_194_304)
        )
        var full = record
        full.tags = (0..<CaseLimits.tagsMax).map { "tag\($0)" }
        #expect(
            Fixture.result(full, .addTag("one more"), by: .assignee).refusal
                == .tooLong(field: "tags", limit: 64)
        )
        full.fields = (0..<CaseLimits.fieldsMax).map { NamedValue("f\(100 + $0)", "v") }
        let another = CaseAction.update(FieldUpdate(fields: [NamedValue("g", "v")]))
        #expect(
            Fixture.result(full, another, by: .assignee).refusal
                == .tooLong(field: "fields", limit: 64)
        )
        let swap = CaseAction.update(
            FieldUpdate(fields: [NamedValue("f100", ""), NamedValue("g", "v")])
        )
        #expect(Fixture.result(full, swap, by: .assignee).value?.record.fields.count == 64)
    }

    @Test func followUpLinkIsAllowedBeyondTheLinkLimit() {
        var record = Fixture.record(.closed)
        record.links = (0..<CaseLimits.linksMax).map {
            CaseLinkRecord(
                kind: .relatedTo,
                other: CaseID(tick: 1, shard: ShardID(0), sequence: UInt64($0))
            )
        }
        let link = CaseAction.link(CaseLinkRecord(kind: .followedUpBy, other: Fixture.otherID))
        #expect(Fixture.result(record, link, by: .thirdParty).value != nil)
        record.status = .open
        let more = CaseAction.link(CaseLinkRecord(kind: .relatedTo, other: Fixture.otherID))
        #expect(
            Fixture.result(record, more, by: .assignee).refusal
                == .tooLong(field: "links", limit: 256)
        )
    }

    @Test func theSystemHearsThatItsLinkExists() {
        var closed = Fixture.record(.closed)
        let link = CaseAction.link(CaseLinkRecord(kind: .followedUpBy, other: Fixture.otherID))
        closed = Fixture.result(closed, link, by: .system).value?.record ?? closed
        #expect(Fixture.result(closed, link, by: .system).refusal == .alreadyDone(action: .link))
    }

    @Test func aRatingChangesNoStatusAndIsAskedForAgainAfterAReopening() throws {
        func rate(_ record: CaseRecord, _ rating: UInt8) -> Result<CaseStep, CaseRefusal> {
            Fixture.result(record, .rate(SatisfactionRating(rating: rating, text: "")), by: .link)
        }
        func step(
            _ record: CaseRecord,
            _ name: ActionName,
            by who: Fixture.Who
        ) throws -> CaseRecord {
            try Fixture.result(record, Fixture.action(name, by: who), by: who).get().record
        }
        let resolved = Fixture.record(.resolved)
        var record = try rate(rate(resolved, 2).get().record, 1).get().record
        #expect(record.status == .resolved && record.nextTimerAt == resolved.nextTimerAt)
        #expect(record.redactedForRequester().satisfactionRating?.rating == 1)

        record = try step(record, .rejectSolution, by: .link)
        #expect(
            record.satisfactionRating?.rating == 1
                && record.redactedForRequester().satisfactionRating == nil
        )
        #expect(rate(record, 5).refusal == .wrongStatus(action: .rate, status: .open))
        record = try step(step(record, .resolve, by: .assignee), .acceptSolution, by: .link)
        record = try rate(record, 5).get().record
        #expect(record.status == .closed && record.satisfactionRating?.rating == 5)
        #expect(rate(record, 4).refusal == .alreadyDone(action: .rate))
    }

    @Test func theNextCustomerOfACaseDoesNotReadTheFormerOnesRating() throws {
        let rating = CaseAction.rate(SatisfactionRating(rating: 1, text: "My code is 4711"))
        let rated = try Fixture.result(Fixture.record(.resolved), rating, by: .requester).get()
            .record
        let update = CaseAction.update(FieldUpdate(requesterEmail: "other@example.org"))
        let record = try Fixture.result(rated, update, by: .assignee).get().record
        #expect(
            record.satisfactionRating != nil
                && record.redactedForRequester().satisfactionRating == nil
        )
    }

    @Test(arguments: [UInt8(0), 6, 255])
    func aRatingIsOneToFive(rating: UInt8) {
        let survey = CaseAction.rate(SatisfactionRating(rating: rating, text: ""))
        #expect(
            Fixture.result(Fixture.record(.closed), survey, by: .requester).refusal
                == .invalid(field: "rating", reason: "not 1 to 5")
        )
    }

    @Test func aCommandNeedsItsSaltAndItsActor() {
        var command = Fixture.command(.accept, by: .assignee)
        command.salt = [1]
        let record = Fixture.record(.assigned)
        #expect(
            CaseMachine.decide(record, command, at: Fixture.now).refusal
                == .invalid(field: "salt", reason: "not 16 bytes")
        )
        command = Fixture.command(.accept, by: .assignee)
        command.actor.id = UserID("")
        #expect(
            CaseMachine.decide(record, command, at: Fixture.now).refusal == .missing(field: "actor")
        )
    }
}
